/** Tests the nymCHAT client against servers, senders and networks that lie, are silent or are late. */
import t from 'tap'
import type { NymchatClientDeps } from '../../client/nymchat/ports.js'
import { createServerKey, recoverCandidateSigningKeys } from '../../client/nymchat/server-key.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { encryptAndSignBody } from '../../proto/nymchat/encryption.js'
import {
  clientFrames,
  serialiseChallengeContent,
  serialiseServerReply,
  serialiseUserFoundResponse,
  type UnsignedServerReply,
} from '../../proto/nymchat/frames.js'
import { stringifyLikePython } from '../../proto/nymchat/json.js'
import { serialiseSendContent } from '../../proto/nymchat/message.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { p256Signer } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { matches } from '../support/matches.js'
import { deliverFrame, idle, randomSecrets, rig, until } from './client-rig.js'

const serverSigner = p256Signer(new Uint8Array(32).fill(11))
const thief = p256Signer(new Uint8Array(32).fill(12))
const bobKey = new Uint8Array(32).fill(13)
const bobSigner = p256Signer(bobKey)
const aliceKey = new Uint8Array(32).fill(14)
const aliceSigner = p256Signer(aliceKey)

function by(signer: Signer, reply: UnsignedServerReply): string {
  return serialiseServerReply(reply, signTextAsDerHex(signer, reply.content))
}

const says = (
  action: UnsignedServerReply['action'],
  context: UnsignedServerReply['context'],
  content: string,
) => by(serverSigner, { action, context, content })
const nonce = serialiseChallengeContent('0a'.repeat(16))

/** Returns a client for alice that has logged in and has received two signed replies from her server. */
async function settledAlice(changes: Partial<NymchatClientDeps> = {}) {
  const made = rig('alice', aliceKey, changes)
  const { client, sent } = made
  const login = client.login()
  await until(() => sent.length === 1)
  deliverFrame(client, says('challenge', 'login', nonce))
  await until(() => sent.length === 2)
  deliverFrame(client, says('challengeResponse', 'login', 'success'))
  await login
  sent.length = 0
  return made
}

function messageOf(signer: Signer, text: string, attached?: string): string {
  const body = encryptAndSignBody(
    { kind: 'chat', text },
    signer,
    aliceSigner.publicKey,
    randomSecrets(),
  )
  const first =
    attached === undefined ? '' : `, "senderPublicKey": ${stringifyLikePython(attached)}`
  return `{"sender": "bob", "body": ${stringifyLikePython(body)}${first}}`
}

t.test(
  'confirms received messages to the server after a delay, with one request for all',
  async (t) => {
    const { client, sent, messages, passTime } = await settledAlice({ firstContact: 'trust' })
    t.equal(await client.waitForDeliveryConfirmation(), true, 'nothing came')
    t.strictSame(sent, [])
    const pem = pemOfKey(bobSigner.publicKey)
    for (const text of ['one', 'two']) {
      deliverFrame(client, says('incomingMessage', 'chat', messageOf(bobSigner, text, pem)))
    }
    await idle(client)
    t.equal(messages.length, 2)
    t.strictSame(sent, [], 'they may still count as on their way')
    const confirmed = client.waitForDeliveryConfirmation()
    passTime()
    await until(() => sent.length === 1)
    t.strictSame(JSON.parse(sent[0]?.text ?? ''), { action: 'query', username: 'alice' })
    deliverFrame(client, says('queryResponse', 'query', 'No user found'))
    t.equal(await confirmed, true)
    t.equal(await client.waitForDeliveryConfirmation(), true)
  },
)

t.test(
  'confirmed() waits for an answer from the server, and is false if the client closes first',
  async (t) => {
    const { client, sent, passTime } = await settledAlice({ firstContact: 'trust' })
    const pem = pemOfKey(bobSigner.publicKey)
    const come = async (text: string) => {
      deliverFrame(client, says('incomingMessage', 'chat', messageOf(bobSigner, text, pem)))
      await idle(client)
    }
    await come('one')
    const unanswered = client.waitForDeliveryConfirmation()
    passTime()
    await until(() => sent.length === 1)
    await come('two')
    passTime()
    await idle(client)
    const second = client.waitForDeliveryConfirmation()
    passTime()
    await until(() => sent.length === 2)
    deliverFrame(client, says('queryResponse', 'query', 'No user found'))
    t.strictSame(await Promise.all([unanswered, second]), [true, true], 'the second question did')
    await come('three')
    const left = client.waitForDeliveryConfirmation()
    client.close()
    t.equal(await left, false)
  },
)

t.test('cannot be used as a signing oracle', async (t) => {
  const { client, sent, problems } = await settledAlice()
  deliverFrame(client, says('challenge', 'login', nonce))
  deliverFrame(client, says('challenge', 'registration', nonce))
  await idle(client)
  t.strictSame(sent, [], 'a challenge that nobody asked for is not answered')
  t.equal(problems.length, 2)
  const login = client.login()
  await until(() => sent.length === 1)
  deliverFrame(client, by(thief, { action: 'challenge', context: 'login', content: nonce }))
  deliverFrame(client, says('challenge', 'registration', nonce))
  deliverFrame(client, says('challenge', 'login', nonce), 'a sender tag')
  deliverFrame(
    client,
    serialiseServerReply({ action: 'challenge', context: 'login', content: nonce }, 'rubbish'),
  )
  await idle(client)
  t.equal(sent.length, 1, 'nor one that is not the server’s, or for something else')
  const forged = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'x' })
  deliverFrame(client, says('challenge', 'login', serialiseChallengeContent(forged)))
  await t.rejects(login, { code: 'refused' })
  t.equal(sent.length, 1, 'and nothing but 32 hex digits is signed')
})

t.test('pins keys only from answers to its own queries, and never replaces them', async (t) => {
  const { client, sent, contacts, problems } = await settledAlice()
  const bobFound = serialiseUserFoundResponse('bob', pemOfKey(bobSigner.publicKey))
  deliverFrame(client, says('queryResponse', 'query', bobFound))
  await idle(client)
  t.equal(contacts.pinned.size, 0, 'nobody has asked')
  const asked = client.lookUp('bob')
  await until(() => sent.length === 1)
  const other = serialiseUserFoundResponse('carol', pemOfKey(thief.publicKey))
  deliverFrame(client, says('queryResponse', 'query', other))
  deliverFrame(client, by(thief, { action: 'queryResponse', context: 'query', content: other }))
  deliverFrame(client, says('queryResponse', 'query', bobFound))
  t.strictSame(await asked, bobSigner.publicKey)
  t.strictSame([...contacts.pinned], ['bob'])
  const again = client.lookUp('bob')
  await until(() => sent.length === 2)
  deliverFrame(
    client,
    says('queryResponse', 'query', serialiseUserFoundResponse('bob', pemOfKey(thief.publicKey))),
  )
  await t.rejects(again, { code: 'key-changed' })
  t.strictSame(await contacts.keyOf('bob'), bobSigner.publicKey)
  t.equal(problems.length, 3)
})

t.test('checks a first message against the key that the server has', async (t) => {
  const { client, sent, contacts, messages, problems } = await settledAlice()
  const forged = messageOf(thief, 'it is me, bob', pemOfKey(thief.publicKey))
  const deliver = async (content: string, answer: string) => {
    const before = sent.length
    deliverFrame(client, says('incomingMessage', 'chat', content))
    await until(() => sent.length > before)
    t.equal(sent.at(-1)?.text, clientFrames.query('bob'))
    deliverFrame(client, says('queryResponse', 'query', answer))
    await idle(client)
  }
  await deliver(forged, 'No user found')
  t.strictSame(problems.splice(0), [{ code: 'unknown-sender', sender: 'bob' }])
  t.equal(contacts.pinned.size, 0)
  await deliver(forged, serialiseUserFoundResponse('bob', pemOfKey(bobSigner.publicKey)))
  t.strictSame(problems.splice(0), [{ code: 'key-changed', sender: 'bob' }])
  t.strictSame(
    await contacts.keyOf('bob'),
    bobSigner.publicKey,
    'what the server has, not what came',
  )
  const genuine = messageOf(bobSigner, 'hello', pemOfKey(bobSigner.publicKey))
  deliverFrame(client, says('incomingMessage', 'chat', genuine))
  await idle(client)
  matches(t, messages, [{ sender: 'bob', text: 'hello', isVerified: true }])
})

t.test('shows a first message without pinning a key if the server does not answer', async (t) => {
  const { client, sent, contacts, messages, problems, passTime } = await settledAlice()
  deliverFrame(
    client,
    says('incomingMessage', 'chat', messageOf(bobSigner, 'hello', pemOfKey(bobSigner.publicKey))),
  )
  await until(() => sent.length === 1)
  passTime()
  await idle(client)
  matches(t, messages, [{ sender: 'bob', text: 'hello', isVerified: false }])
  t.equal(contacts.pinned.size, 0)
  deliverFrame(client, says('incomingMessage', 'chat', messageOf(bobSigner, 'no key')))
  await until(() => sent.length === 2)
  passTime()
  await idle(client)
  t.strictSame(problems, [{ code: 'unknown-sender', sender: 'bob' }])
})

t.test('with trust on first contact, an invalid message pins no key', async (t) => {
  const { client, contacts, messages, problems } = await settledAlice({ firstContact: 'trust' })
  const forged = messageOf(thief, 'x', pemOfKey(bobSigner.publicKey))
  deliverFrame(client, says('incomingMessage', 'chat', forged))
  await idle(client)
  t.strictSame(problems.splice(0), [{ code: 'bad-message', sender: 'bob' }])
  t.equal(contacts.pinned.size, 0)
  const genuine = messageOf(bobSigner, 'hello', pemOfKey(bobSigner.publicKey))
  for (let i = 0; i < 2; i++) deliverFrame(client, says('incomingMessage', 'chat', genuine))
  await idle(client)
  t.equal(messages.length, 1)
  t.strictSame(problems.splice(0), [{ code: 'repeated', sender: 'bob' }])
  deliverFrame(client, by(thief, { action: 'incomingMessage', context: 'chat', content: genuine }))
  for (const bad of [
    '[]',
    '{}',
    '{"sender": 5, "body": {}}',
    '{"sender": "bob", "body": "text"}',
  ]) {
    deliverFrame(client, says('incomingMessage', 'chat', bad))
  }
  await idle(client)
  t.strictSame(problems.map(({ code }) => code).sort(), [
    ...Array(4).fill('bad-message'),
    'foreign-reply',
  ])
})

t.test('direct messages must be signed by their sender, for this recipient', async (t) => {
  const { client, sent, contacts, messages, problems } = await settledAlice()
  await contacts.pin('bob', bobSigner.publicKey)
  const direct = (
    recipient: string,
    signer: Signer,
    saying: Parameters<typeof encryptAndSignBody>[0],
  ) => {
    const body = encryptAndSignBody(saying, bobSigner, aliceSigner.publicKey, randomSecrets())
    const content = serialiseSendContent({ sender: 'bob', recipient, body })
    return clientFrames.direct(content, signTextAsDerHex(signer, content))
  }
  const chat = (text: string) => ({ kind: 'chat', text }) as const
  deliverFrame(client, direct('alice', bobSigner, chat('straight')), 'a tag')
  deliverFrame(client, direct('alice', thief, chat('forged')), 'a tag')
  deliverFrame(client, direct('carol', bobSigner, chat('not for alice')), 'a tag')
  deliverFrame(
    client,
    direct('alice', bobSigner, { kind: 'handshake', address: 'no address' }),
    'a tag',
  )
  await idle(client)
  matches(t, messages, [{ text: 'straight', isDirect: true }])
  t.strictSame(
    problems.map(({ code }) => code),
    Array(3).fill('bad-message'),
  )
  await t.rejects(client.sendDirect('bob', chat('x')), { code: 'no-address' })
  deliverFrame(
    client,
    direct('alice', bobSigner, { kind: 'handshake', address: 'bob@gateway' }),
    'a tag',
  )
  await idle(client)
  await client.sendDirect('bob', chat('x'))
  matches(t, sent, [{ address: 'bob@gateway', replySurbs: 10 }])
})

t.test(
  'adopts a changed key only when the user accepts it, and forgets the old address',
  async (t) => {
    const { client, sent, contacts } = await settledAlice()
    await contacts.pin('bob', bobSigner.publicKey)
    await contacts.noteAddress('bob', 'bob@gateway')
    const answer = async (content: string) => {
      await until(() => sent.length === 1)
      deliverFrame(client, says('queryResponse', 'query', content))
      sent.length = 0
    }
    const changed = serialiseUserFoundResponse('bob', pemOfKey(thief.publicKey))
    const refused = client.lookUp('bob')
    await answer(changed)
    await t.rejects(refused, { code: 'key-changed' })
    t.strictSame(await contacts.keyOf('bob'), bobSigner.publicKey, 'not by itself')
    const accepted = client.accept('bob')
    await answer(changed)
    t.strictSame(await accepted, { key: thief.publicKey, former: bobSigner.publicKey })
    t.strictSame(await contacts.keyOf('bob'), thief.publicKey)
    t.equal(await contacts.addressOf('bob'), undefined)
    const found = client.lookUp('bob')
    await answer(changed)
    t.strictSame(await found, thief.publicKey)
    const nobody = client.accept('carol')
    await answer('No user found')
    await t.rejects(nobody, { code: 'unknown-name' })
  },
)

t.test(
  'matches an answer without a request id to the oldest request, and a late one not to the next',
  async (t) => {
    const { client, sent, passTime } = await settledAlice()
    const first = client.lookUp('bob')
    const ended = first.catch((error: unknown) => error)
    await until(() => sent.length === 1)
    passTime()
    matches(t, await ended, { code: 'timeout' })
    const second = client.lookUp('carol')
    await until(() => sent.length === 2)
    deliverFrame(client, says('queryResponse', 'query', 'No user found'))
    const found = serialiseUserFoundResponse('carol', pemOfKey(thief.publicKey))
    deliverFrame(client, says('queryResponse', 'query', found))
    t.strictSame(await second, thief.publicKey, 'the first no was for bob')
    const lost = client.lookUp('frank').catch((error: unknown) => error)
    await until(() => sent.length === 3)
    passTime()
    matches(t, await lost, { code: 'timeout' })
    const again = client.lookUp('frank')
    await until(() => sent.length === 4)
    deliverFrame(client, says('queryResponse', 'query', 'No user found'))
    t.equal(await again, undefined, 'the answer to either asking will do')
    const third = client.lookUp('dave')
    await until(() => sent.length === 5)
    deliverFrame(client, says('queryResponse', 'query', 'No user found'))
    deliverFrame(client, says('queryResponse', 'query', "error: missing 'username' field"))
    await t.rejects(third, { code: 'refused' })
    const last = client.lookUp('erin')
    const closed = last.catch((error: unknown) => error)
    await until(() => sent.length === 6)
    client.close()
    matches(t, await closed, { code: 'closed' })
    await t.rejects(client.login(), { code: 'closed' })
  },
)

t.test(
  'reports an exception in a callback as a fault, and continues with the next message',
  async (t) => {
    const broken = new Error('disk')
    const { client, contacts, faults } = await settledAlice({
      onMessage: () => {
        throw broken
      },
    })
    await contacts.pin('bob', bobSigner.publicKey)
    for (const text of ['one', 'two']) {
      deliverFrame(client, says('incomingMessage', 'chat', messageOf(bobSigner, text)))
    }
    await idle(client)
    t.strictSame(faults, [broken, broken])
  },
)

t.test("recovers the server's key from its signatures", async (t) => {
  const texts = ['one', 'two', 'three']
  const signed = texts.map((text) => [text, signTextAsDerHex(serverSigner, text)] as const)
  const told: (readonly Uint8Array[])[] = []
  const key = createServerKey(undefined, (keys) => told.push(keys))
  t.notOk(key.isKnown)
  for (const [text, signature] of signed) {
    t.equal(recoverCandidateSigningKeys(text, signature).length, 2)
    t.ok(key.mayHaveSigned(text, signature))
    key.learn(text, signature)
  }
  t.strictSame(
    told.map((keys) => keys.length),
    [2, 1],
  )
  t.ok(equalBytes(told[1]?.[0] ?? new Uint8Array(), serverSigner.publicKey))
  t.notOk(key.mayHaveSigned('one', signTextAsDerHex(thief, 'one')))
  t.notOk(key.mayHaveSigned('one', signed[1]?.[1]))
  for (const bad of [undefined, null, '', '00', bytesToHex(new Uint8Array(64))]) {
    t.strictSame(recoverCandidateSigningKeys('one', bad), [])
  }
  t.strictSame(recoverCandidateSigningKeys('\ud800', signed[0]?.[1]), [])
})
