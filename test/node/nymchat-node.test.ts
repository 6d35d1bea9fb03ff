/**
 * Tests nymCHAT clients against a real node, including its request handling, transport, store and driver. See
 * docs/protocol/nymchat.md, "A node as server".
 */
import { createHash, randomBytes } from 'node:crypto'
import { join } from 'node:path'
import t from 'tap'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { recoverCandidateSigningKeys } from '../../client/nymchat/server-key.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { defaultSettings } from '../../node/settings.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { encryptAndSignBody, verifyAndDecryptBody } from '../../proto/nymchat/encryption.js'
import { clientFrames, type ReceivedReply } from '../../proto/nymchat/frames.js'
import { parseJsonObject } from '../../proto/nymchat/json.js'
import {
  decodeStoredMessage,
  encodeStoredMessage,
  isStoredMessage,
  serialiseSendContent,
  storedMessageId,
} from '../../proto/nymchat/message.js'
import { isSignedText, signTextAsDerHex } from '../../proto/nymchat/signature.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'
import { matches } from '../support/matches.js'
import { until } from '../support/until.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import {
  Caller,
  expectKind,
  memoryIdentity,
  newOwner,
  startTestNode,
  type TestNodeOptions,
  testClock,
} from './support/node.js'
import { NymchatUser, randomSecrets } from './support/nymchat-user.js'

/** A delay long enough for a pushed message to count as delivered at its recipient's next request. */
const confirmedMs = 11_000

/** Sets up a restartable node, and helpers that create nymCHAT users on its mixnet. */
async function town(t: CleanUp, more: TestNodeOptions = {}) {
  const network = more.network ?? createMemoryNetwork()
  const clock = testClock()
  const dataDirectory = join(temporaryDirectory(t), 'data')
  foundSingleMemberFederation({ dataDirectory, admissionBits: 0, quarantineMs: 0 })
  const options = { network, clock, dataDirectory, identity: memoryIdentity(), ...more }
  let node = await startTestNode(t, options)
  return {
    network,
    clock,
    get node() {
      return node
    },
    get server() {
      return node.address
    },
    get waiting() {
      return node.status().messages.waiting
    },
    async restart(between = () => {}) {
      await node.close()
      between()
      node = await startTestNode(t, options)
    },
    async user(name: string) {
      const user = await NymchatUser.open(t, network, name)
      t.teardown(() => user.stop())
      if ((await user.register(node.address)) !== 'success') throw new Error(`${name} is refused`)
      return user
    },
  }
}

/** Returns the key that signed all of these replies, if there is one. */
function signerOf(replies: readonly ReceivedReply[]): Uint8Array | undefined {
  const [first, ...others] = replies.map(({ content, signature }) =>
    recoverCandidateSigningKeys(content, signature),
  )
  return first?.find((key) => others.every((keys) => keys.some((one) => equalBytes(one, key))))
}

t.test('register, login, query and send at one node', async (t) => {
  const { network, node, server, user } = await town(t)
  const [alice, bob] = [await user('alice'), await user('bob')]
  const found = expectKind(
    await new Caller(node, Date.now).ask({ kind: 'lookup', name: 'alice' }),
    'lookup',
  )
  const registration = found.outcome === 'found' ? found.certificate.registration : undefined
  matches(t, registration, { scheme: 'nymchat', action: 'claim', sequence: 0, name: 'alice' })
  t.strictSame(registration?.ownerKey, alice.signer.publicKey)
  t.strictSame(registration?.homeNodes, [node.nodeKey], 'its mail is kept here')
  t.equal(await bob.login(server), 'success')
  t.strictSame(await alice.query(server, 'bob'), bob.signer.publicKey)
  t.equal(await alice.query(server, 'nobody'), undefined)
  const thief = await NymchatUser.open(t, network, 'alice')
  t.equal(await thief.register(server), 'error: username already in use')
  t.equal(await thief.login(server), 'error: invalid signature', 'with another key')

  const told = alice.heard.length
  const sending = alice.sending('bob', bob.signer.publicKey, 'good morning')
  t.equal(await alice.ask(server, sending), 'success')
  await until(() => bob.messages().length === 1, 'bob hears it')
  t.strictSame(
    alice.heard.slice(told).map(({ action }) => action),
    ['sendResponse'],
  )
  t.strictSame(bob.texts({ alice: alice.signer.publicKey }), ['alice: good morning'])
  const [message] = bob.messages()
  t.strictSame([...parseJsonObject(message ?? '').keys()], ['sender', 'body'], 'and nothing else')
  t.ok(signerOf([...alice.heard, ...bob.heard]), 'one key of the node signs everything')
  t.equal(node.status().requests.dropped.flooding, 0)
})

t.test('delivers messages for an offline user after login, and then deletes them', async (t) => {
  const one = await town(t)
  const [alice, bob] = [await one.user('alice'), await one.user('bob')]
  const keys = { alice: alice.signer.publicKey }
  await bob.stop()
  for (const text of ['one', 'two', 'three']) {
    const sending = alice.sending('bob', bob.signer.publicKey, text)
    t.equal(await alice.ask(one.server, sending), 'success')
  }
  t.equal(one.waiting, 3, 'nobody takes them: the route leads nowhere any more')
  await bob.start()
  t.equal(await bob.login(one.server), 'success')
  await until(() => bob.messages().length === 3, 'all three follow')
  t.strictSame(bob.texts(keys), ['alice: one', 'alice: two', 'alice: three'])
  t.equal(
    bob.heard.findIndex(({ action }) => action === 'incomingMessage'),
    2,
    'after success',
  )
  t.equal(one.waiting, 3, 'whether they arrived is not known yet')
  one.clock.advance(confirmedMs)
  await bob.query(one.server, 'alice')
  await until(() => one.waiting === 0, 'heard again: they did')
  await bob.stop()
  await bob.start()
  t.equal(await bob.login(one.server), 'success')
  await bob.query(one.server, 'alice')
  t.strictSame(bob.messages(), [], 'and nothing comes twice')
})

/** Sets up Bob, whose reply blocks expire in ten minutes, and Alice, who writes to him. */
async function beforeKeyChange(t: CleanUp) {
  const clock = testClock()
  const keys = { replyBlocksEndMs: clock() + 600_000 }
  const nextEndMs = keys.replyBlocksEndMs + 43_200_000
  const network = createMemoryNetwork(keys)
  let renewLastSender = () => {}
  const openCarrier: TestNodeOptions['openCarrier'] = (events) =>
    network.open({
      ...events,
      onFrame(frame) {
        const { senderTag } = frame
        if (senderTag) renewLastSender = () => events.onReplyBlocksRenewed(senderTag, nextEndMs)
        events.onFrame(frame)
      },
    })
  const one = await town(t, { clock, network, openCarrier })
  const [alice, bob] = [await one.user('alice'), await one.user('bob')]
  return {
    renew: renewLastSender,
    changeKeys() {
      clock.advance(600_000)
      keys.replyBlocksEndMs = nextEndMs
    },
    send: (text: string) => alice.ask(one.server, alice.sending('bob', bob.signer.publicKey, text)),
    texts: () => bob.texts({ alice: alice.signer.publicKey }).join().replaceAll('alice: ', ''),
    /** Lets Bob send a request, and returns the number of messages that still wait for him. */
    async request() {
      clock.advance(confirmedMs)
      await bob.query(one.server, 'alice')
      return one.waiting
    },
  }
}

t.test('pushes after the reply blocks have expired, and again on the next request', async (t) => {
  const { renew, changeKeys, send, texts, request } = await beforeKeyChange(t)
  await send('one')
  // This follows a push, so it proves no renewal.
  renew()
  changeKeys()
  t.equal(await send('two'), 'success')
  t.equal(await send('three'), 'success')
  await until(() => texts() === 'one,two,three', 'all are pushed')
  t.equal(await request(), 2, 'only the first counts as delivered')
  t.equal(await request(), 0)
  t.equal(texts(), 'one,two,three,two,three')
})

t.test('pushes only once through renewed reply blocks', async (t) => {
  const { renew, changeKeys, send, texts, request } = await beforeKeyChange(t)
  renew()
  await request()
  changeKeys()
  await send('one')
  await until(() => texts() === 'one', 'it is pushed')
  t.equal(await request(), 0)
  t.equal(texts(), 'one')
})

t.test(
  'with names by invitation, a new user gets an explanation and existing users are unaffected',
  async (t) => {
    const { node, network, server, user } = await town(t)
    const ann = await user('ann')
    const change = { change: 'policy', policy: { names: 'invited' } }
    await askOperatorJson(node.paths.operatorSocket, 'propose', change)
    const eve = await NymchatUser.open(t, network, 'eve')
    t.teardown(() => eve.stop())
    t.match(await eve.register(server), /^error: new names need an invitation here/)
    t.equal(await ann.login(server), 'success')
  },
)

t.test(
  'a restarted node keeps its names, mailboxes and key, but not its reply routes',
  async (t) => {
    const one = await town(t)
    const [alice, bob] = [await one.user('alice'), await one.user('bob')]
    const key = signerOf(alice.heard)
    await bob.stop()
    await alice.ask(one.server, alice.sending('bob', bob.signer.publicKey, 'before'))
    await bob.start()
    await one.restart()
    t.equal(one.waiting, 1)
    const heard = alice.heard.length
    t.equal(
      await alice.ask(one.server, alice.sending('bob', bob.signer.publicKey, 'after')),
      'success',
      'who wrote it is told by the signature, without a login',
    )
    t.strictSame(await alice.query(one.server, 'bob'), bob.signer.publicKey)
    t.strictSame(signerOf(alice.heard.slice(heard)), key)
    t.strictSame(bob.messages(), [], 'nobody has told this node where bob is')
    t.equal(await bob.login(one.server), 'success')
    await until(() => bob.messages().length === 2, 'both follow the login')
    t.strictSame(bob.texts({ alice: alice.signer.publicKey }), ['alice: before', 'alice: after'])
  },
)

t.test('a node that stops while pushing a message does not lose it', async (t) => {
  const network = createMemoryNetwork({ waitMsMax: 60_000 })
  const one = await town(t, { network, settings: { ...defaultSettings, stopMs: 50 } })
  const [alice, bob] = [await one.user('alice'), await one.user('bob')]
  const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'late' })
  const send = clientFrames.send(content, signTextAsDerHex(alice.signer, content))
  network.interrupt()
  // Bypasses the transport, so that the resulting push waits for the interrupted mixnet.
  const handed = one.node.handle(Buffer.from(send), 'a tag' as SenderTag)
  await until(() => one.waiting === 1, 'the message is kept')
  const { node } = one
  let fault: unknown
  void node.faulted.then((reason) => {
    fault = reason
  })
  await one.restart(() => network.restore())
  await handed
  t.equal(fault, undefined)
  t.equal(one.waiting, 1)
  t.equal(await bob.login(one.server), 'success')
  await until(() => bob.messages().length === 1, 'it comes after the next start')
})

t.test('a replayed send is delivered once and changes no reply route', async (t) => {
  const one = await town(t)
  const [alice, bob, mallory] = [
    await one.user('alice'),
    await one.user('bob'),
    await one.user('mallory'),
  ]
  const sending = alice.sending('bob', bob.signer.publicKey, 'once')
  for (const who of [alice, alice, mallory]) {
    t.equal(await who.ask(one.server, sending), 'success', `by ${who.name}`)
  }
  await until(() => bob.messages().length > 0, 'bob hears it')
  one.clock.advance(confirmedMs)
  await bob.query(one.server, 'alice')
  await until(() => one.waiting === 0, 'it has arrived')
  t.equal(await mallory.ask(one.server, sending), 'success', 'long after')
  await bob.query(one.server, 'alice')
  t.equal(bob.messages().length, 1)
  const answer = bob.sending('alice', alice.signer.publicKey, 'for alice alone')
  t.equal(await bob.ask(one.server, answer), 'success')
  await until(() => alice.messages().length === 1, 'alice is still reached')
  await mallory.query(one.server, 'alice')
  t.strictSame(mallory.messages(), [], 'who repeats her words does not get her mail')
})

t.test('a native user and a nymCHAT user exchange messages', async (t) => {
  const one = await town(t)
  const privateKey = p256PrivateKey(new Uint8Array(randomBytes(48)))
  const ada = p256Signer(privateKey)
  const caller = new Caller(one.node, one.clock)
  expectKind(await caller.claim('ada', ada), 'register')
  const bob = await one.user('bob')

  const found = expectKind(await caller.ask({ kind: 'lookup', name: 'bob' }), 'lookup')
  if (found.outcome !== 'found') throw new Error('bob is not found')
  const { ownerKey } = found.certificate.registration
  const body = encryptAndSignBody(
    { kind: 'chat', text: 'hello nymCHAT' },
    ada,
    ownerKey,
    randomSecrets(),
  )
  const content = serialiseSendContent({ sender: 'ada', recipient: 'bob', body })
  const signature = signTextAsDerHex(ada, content)
  const messageId = storedMessageId(content, signature)
  const receiptKey = new Uint8Array(randomBytes(32))
  const receiptHash = new Uint8Array(createHash('sha256').update(receiptKey).digest())
  const envelope = encodeStoredMessage(content, signature)
  const letter = { kind: 'send', recipient: 'bob', messageId, envelope, receiptHash } as const
  for (let i = 0; i < 2; i++)
    t.equal(expectKind(await caller.ask(letter), 'send').outcome, 'stored')
  await until(() => bob.messages().length === 1, 'bob hears it')
  t.strictSame(bob.texts({ ada: ada.publicKey }), ['ada: hello nymCHAT'])
  const status = { kind: 'status', recipient: 'bob', messageId, receiptKey } as const
  t.equal(expectKind(await caller.ask(status), 'status').state, 'stored')
  one.clock.advance(confirmedMs)
  t.strictSame(await bob.query(one.server, 'ada'), ada.publicKey)
  await until(() => one.waiting === 0, 'it has arrived')
  t.equal(expectKind(await caller.ask(status), 'status').state, 'fetched', 'and ada can know')

  const sending = bob.sending('ada', ada.publicKey, 'hello native')
  for (let i = 0; i < 2; i++) t.equal(await bob.ask(one.server, sending), 'success')
  expectKind(await caller.session('login', 'ada', ada), 'login')
  const fetch = { kind: 'fetch', after: 0, bytesMax: 100_000 } as const
  const { messages } = expectKind(await caller.ask(fetch), 'fetch')
  t.equal(messages.length, 1, 'once')
  const got = messages[0]?.envelope ?? new Uint8Array()
  t.ok(isStoredMessage(got))
  const read = decodeStoredMessage(got)
  matches(t, read, { sender: 'bob', recipient: 'ada' })
  t.ok(isSignedText(portableSignatures, bob.signer.publicKey, read.content, read.signature))
  const said = verifyAndDecryptBody(
    read.fields.get('body'),
    bob.signer.publicKey,
    privateKey,
    portableSignatures,
  )
  t.strictSame(said, { kind: 'chat', text: 'hello native' })
})

t.test(
  'a forged envelope in a mailbox is not delivered and does not block other messages',
  async (t) => {
    const one = await town(t)
    const [alice, bob, mallory] = [
      await one.user('alice'),
      await one.user('bob'),
      await one.user('mallory'),
    ]
    await bob.stop()
    const content = serialiseSendContent({ sender: 'alice', recipient: 'bob', body: 'forged' })
    const forged = encodeStoredMessage(content, signTextAsDerHex(mallory.signer, content))
    const random = (length: number) => new Uint8Array(randomBytes(length))
    const letter = { recipient: 'bob', envelope: forged, receiptHash: random(32) }
    const caller = new Caller(one.node, one.clock)
    expectKind(await caller.ask({ kind: 'send', messageId: random(16), ...letter }), 'send')
    await alice.ask(one.server, alice.sending('bob', bob.signer.publicKey, 'genuine'))
    await bob.start()
    t.equal(await bob.login(one.server), 'success')
    await until(() => bob.messages().length === 1, 'the genuine one comes')
    t.strictSame(bob.texts({ alice: alice.signer.publicKey }), ['alice: genuine'])
  },
)

t.test('drops a flood from one sender without affecting others', async (t) => {
  const { nodeRequestBurst, requestBurst } = defaultSettings
  const one = await town(t, { settings: { ...defaultSettings } })
  const [alice, bob] = [await one.user('alice'), await one.user('bob')]
  const frames = 3 * requestBurst
  t.ok(frames < nodeRequestBurst, 'less than the node takes from all')
  const query = clientFrames.query('bob')
  await Promise.all(Array.from({ length: frames }, () => alice.say(one.server, query)))
  const rubbish = new Uint8Array(500_000).fill(0x7b)
  for (let i = 0; i < 10; i++) await alice.say(one.server, rubbish)
  await until(() => one.node.status().requests.dropped.flooding >= frames / 2, 'most is dropped')
  t.strictSame(await bob.query(one.server, 'alice'), alice.signer.publicKey)
  const own = bob.sending('bob', bob.signer.publicKey, 'to myself')
  t.equal(await bob.ask(one.server, own), 'success')
  await until(() => bob.messages().length === 1, 'bob is served')
  t.ok(alice.heard.length > 0, 'what was in time is answered')
  one.clock.advance(60_000)
  const answers = alice.heard.length
  await alice.say(one.server, query)
  await until(() => alice.heard.length > answers, 'and later alice is, too')
  t.equal(one.node.status().state, 'serving')
})

t.test("the transport can tell the senders with a session, native or nymCHAT's", async (t) => {
  const network = createMemoryNetwork()
  let hasRoute = (_: SenderTag): boolean | undefined => undefined
  let lastTag: SenderTag | undefined
  const { node, clock, server, user } = await town(t, {
    network,
    openCarrier(events) {
      hasRoute = events.hasRoute
      const onFrame = (frame) => {
        lastTag = frame.senderTag ?? lastTag
        events.onFrame(frame)
      }
      return network.open({ ...events, onFrame }, memoryIdentity())
    },
  })
  const [caller, owner] = [new Caller(node, clock), newOwner()]
  await caller.claim('ada', owner)
  t.equal(hasRoute(caller.tag), false)
  await caller.session('login', 'ada', owner)
  t.equal(hasRoute(caller.tag), true)
  await (await user('bob')).login(server)
  t.equal(hasRoute(lastTag), true)
})
