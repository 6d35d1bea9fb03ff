/**
 * Replays the recorded conversation of the original nymCHAT server against Rookery's server. See
 * docs/protocol/nymchat.md.
 */
import t, { type Test } from 'tap'
import type { Certificate } from '../../proto/names/certificate.js'
import { encodeRegistration, readRegistration } from '../../proto/names/registration.js'
import { clientFrames, parseNonce, parseServerReply } from '../../proto/nymchat/frames.js'
import { parseJsonObject } from '../../proto/nymchat/json.js'
import { keyOfPem, pemOfKey } from '../../proto/nymchat/public-key.js'
import { isSignedText, signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { p256Signer, portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { newNymchatSigner } from '../../tools/fuzz/nymchat-client.js'
import {
  type NymchatWorld,
  openNymchatWorld,
  type SentFrame,
} from '../../tools/fuzz/nymchat-world.js'
import { matches } from '../support/matches.js'
import { recordedDifferences } from './differences.js'
import { type ErrorCase, privateKeyOf, transcript } from './vectors.js'

type User = 'alice' | 'bob'

interface Socket {
  readonly type: string
  readonly message: string
  readonly senderTag: string
}

/** Returns each frame that the recorded server received, with the replies that it sent before the next one. */
function exchanges(): { readonly received: Socket; readonly replies: Socket[] }[] {
  const found: { received: Socket; replies: Socket[] }[] = []
  for (const { at, direction, raw } of transcript.frames) {
    if (at !== 'server') continue
    const frame = JSON.parse(raw) as Socket
    if (direction === 'nym->app' && frame.type === 'received') {
      found.push({ received: frame, replies: [] })
    } else if (direction === 'app->nym' && frame.type === 'reply') {
      found.at(-1)?.replies.push(frame)
    }
  }
  return found
}

/** Masks nonces and the server's signature, which differ from the recording. */
function withoutOwn(text: string): string {
  return text
    .replace(/"signature": "[0-9a-f]+"\}$/, '"signature": ".."}')
    .replace(/\{\\"nonce\\": \\"[0-9a-f]{32}\\"\}/, '{nonce}')
}

/** Asserts that the content of every reply is signed with this server's key. */
function expectSigned(t: Test, world: NymchatWorld, said: readonly SentFrame[]): void {
  for (const { text } of said) {
    const { content, signature } = parseServerReply(text)
    t.ok(isSignedText(portableSignatures, world.replyKey.publicKey, content, signature), 'signed')
  }
}

function nonceIn(said: readonly SentFrame[]): string {
  return parseNonce(parseServerReply(said[0]?.text ?? '').content)
}

t.test(
  'reproduces the recorded conversation byte for byte, except for nonces and signatures',
  async (t) => {
    const world = await openNymchatWorld()
    t.teardown(() => world.close())
    const signers = new Map<string, Signer>()
    for (const name of ['alice', 'bob'] as const) {
      signers.set(name, p256Signer(privateKeyOf(transcript.keys[name].privateKeyPem)))
    }
    const nonces = new Map<string, string>()
    const all = exchanges()
    t.equal(all.length, 13)
    for (const { received, replies } of all) {
      const { senderTag } = received
      const fields = parseJsonObject(received.message)
      let { message } = received
      const action = fields.get('action')
      if (action === 'registrationResponse' || action === 'loginResponse') {
        const signer = signers.get(fields.get('username') as User)
        if (signer === undefined) throw new Error('an unknown user')
        const recorded = fields.get('signature') as string
        message = message.replace(recorded, signTextAsDerHex(signer, nonces.get(senderTag) ?? ''))
      }
      const said = await world.handleFrame(message, senderTag)
      if (action === 'register' || action === 'login') nonces.set(senderTag, nonceIn(said))
      const expected = replies.map((reply) => ({
        senderTag: reply.senderTag,
        text: withoutOwn(reply.message),
      }))
      const got = said.map(({ senderTag: to, text }) => ({ senderTag: to, text: withoutOwn(text) }))
      t.strictSame(got, expected, String(action))
      expectSigned(t, world, said)
    }
    t.strictSame(world.faults, [])
    for (const name of ['alice', 'bob'] as const) {
      const registration = world.newest(name)?.certificate.registration
      matches(t, registration, { scheme: 'nymchat', sequence: 0 })
      t.strictSame(registration?.ownerKey, signers.get(name)?.publicKey)
    }
  },
)

/**
 * Returns a lookup function that supplies a registration for the alice of the error cases. The recording has her public
 * key and her signatures, but not her private key.
 */
function recordedAlice(world: () => NymchatWorld) {
  const found = transcript.errorCases.find((one) => one.case === 'query ok')
  const pem = parseJsonObject(found?.content ?? '').get('publicKey') as string
  return (name: string) => {
    if (name !== 'alice') return undefined
    const { federation } = world()
    const bytes = encodeRegistration({
      federationId: federation.id,
      epoch: 0,
      name,
      sequence: 0,
      action: 'claim',
      scheme: 'nymchat',
      devices: [],
      ownerKey: keyOfPem(pem),
      homeNodes: [federation.nodeKey.publicKey],
      issuedAtMs: 0,
      nonce: new Uint8Array(16),
    })
    const signature = new Uint8Array(64)
    const registration = readRegistration({ registration: bytes, signature, admissionCounter: 0 })
    return { certificate: { registration } as Certificate, storedAtMs: 0 }
  }
}

/** Substitutes new keys for users whose private keys are not recorded, so that equivalent frames can be signed. */
class Players {
  readonly #signers = new Map<string, Signer>()
  readonly nonces = new Map<string, string>()

  of(who: string): Signer {
    const signer = this.#signers.get(who) ?? newNymchatSigner()
    this.#signers.set(who, signer)
    return signer
  }

  frameOf({ case: what, request, senderTag }: ErrorCase): string {
    const fields = parseJsonObject(request ?? '')
    if (what.startsWith('two tags register')) {
      return clientFrames.register('race', pemOfKey(this.of(senderTag).publicKey))
    }
    if (what.includes('answers') && fields.get('username') === 'race') {
      const signature = signTextAsDerHex(this.of(senderTag), this.nonces.get(senderTag) ?? '')
      return clientFrames.registrationResponse('race', signature)
    }
    if (what.startsWith('bob answers alice')) {
      const content = fields.get('content') as string
      return clientFrames.send(content, signTextAsDerHex(this.of('bob'), content))
    }
    return request ?? ''
  }
}

t.test(
  'answers the 37 recorded error cases exactly, except for intended differences',
  async (t) => {
    const world: NymchatWorld = await openNymchatWorld({ newest: recordedAlice(() => world) })
    t.teardown(() => world.close())
    const players = new Players()
    const bobTag =
      transcript.errorCases.find((one) => one.case === 'what bob receives for it')?.senderTag ?? ''
    const register = clientFrames.register('bob', pemOfKey(players.of('bob').publicKey))
    const nonce = nonceIn(await world.handleFrame(register, bobTag))
    await world.handleFrame(
      clientFrames.registrationResponse('bob', signTextAsDerHex(players.of('bob'), nonce)),
      bobTag,
    )

    const differences = new Map(recordedDifferences.map((one) => [one.case, one]))
    let said: SentFrame[] = []
    t.equal(transcript.errorCases.length, 37)
    for (const recorded of transcript.errorCases) {
      const { case: what, senderTag, reply, request } = recorded
      if (request !== null) {
        said = await world.handleFrame(players.frameOf(recorded), senderTag)
        expectSigned(t, world, said)
        if (parseJsonObject(request).get('action') === 'register') {
          const [first] = said
          if (first?.text.includes('nonce')) players.nonces.set(senderTag, nonceIn(said))
        }
      }
      const got = said
        .filter((one) => one.senderTag === senderTag)
        .map(({ text }) => withoutOwn(text))
      const difference = differences.get(what)
      differences.delete(what)
      if (difference === undefined) t.strictSame(got, [withoutOwn(reply)], what)
      else t.strictSame(got, difference.ours, `${what}: ${difference.why}`)
    }
    t.equal(differences.size, 0, 'every difference is about a recorded case')
    t.strictSame(world.faults, [])
    t.equal(world.mailbox.waitingFor('alice').length, 1, "bob's secret waits for alice alone")
  },
)
