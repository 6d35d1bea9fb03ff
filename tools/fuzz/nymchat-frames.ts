/**
 * Generates frames from a seed: mostly ones that no nymCHAT client would send, and some valid ones. See
 * docs/protocol/nymchat.md, "A node as server".
 */
import { clientFrames } from '../../proto/nymchat/frames.js'
import { serialiseSendContent } from '../../proto/nymchat/message.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { RandomStream } from '../simulator/random-streams.js'
import { FuzzValues, fields } from './nymchat-values.js'

export interface FuzzFrame {
  readonly kind: string
  readonly bytes: Uint8Array
}

/** A sender of fuzzed frames, who occasionally also sends a request that is correctly signed with its key. */
export interface FuzzSender {
  readonly tag: string
  readonly signer: Signer
  /** The last challenge that this sender received, until it has answered it. */
  challenge: { readonly context: string; readonly nonce: string } | undefined
}

/** A registered name that belongs to one of the fuzzing senders. */
export interface FuzzOwner {
  readonly name: string
  readonly signer: Signer
}

export interface FuzzSources {
  readonly chance: RandomStream
  /** The keys of the fuzzing senders. */
  readonly signers: readonly Signer[]
  /** The senders that have registered names. There must be at least one. */
  readonly owners: readonly FuzzOwner[]
  /** Names to put into frames: some registered, some not. */
  readonly names: readonly string[]
  /** Returns frames of other users, as an eavesdropper could have captured them. */
  readonly overheard: () => readonly string[]
}

const actions = [
  ...['register', 'registrationResponse', 'login', 'loginResponse', 'query', 'send'],
  ...['update', 'createGroup', 'sendGroup', 'inviteGroup', 'incomingMessage', '__proto__', ''],
]
/**
 * The number of names that become registered during the run, so that some frames find them taken and others find them
 * free.
 */
const freshNames = 200
const repeatsMax = 20

export class FuzzFrames {
  readonly #sources: FuzzSources
  readonly #names: readonly string[]
  readonly #values: FuzzValues
  /** Recent correctly signed frames, some of which are replayed. */
  readonly #signed: string[] = []
  /** The frame generators. Each is repeated according to its weight, so that a uniform pick is weighted. */
  readonly #kinds: readonly (readonly [string, (from: FuzzSender) => string | Uint8Array])[]

  constructor(sources: FuzzSources) {
    const { chance, signers, owners, overheard } = sources
    this.#sources = sources
    this.#names = [...sources.names, ...owners.map(({ name }) => name)]
    this.#values = new FuzzValues(chance, signers, this.#names)
    const kinds: readonly [string, number, (from: FuzzSender) => string | Uint8Array][] = [
      ['plausible', 20, (sender) => this.#wellFormedRequest(sender)],
      ['answered', 10, (sender) => this.#challengeAnswer(sender)],
      ['signed', 10, () => this.#signedByOwner()],
      ['wrong types', 35, () => this.#frameWithWrongFieldTypes()],
      ['damaged', 15, (sender) => this.#corruptedFrame(sender)],
      ['replayed', 5, () => chance.pick(['{}', ...overheard(), ...this.#signed])],
      ['no JSON object', 3, () => this.#values.randomJsonText()],
      ['noise', 3, () => randomNoise(chance)],
      ['deep', 3, () => deeplyNestedFrame(chance)],
      ['long', 1, () => oversizedFrame(chance)],
    ]
    this.#kinds = kinds.flatMap(([kind, weight, make]) =>
      Array.from({ length: weight }, () => [kind, make] as const),
    )
  }

  next(sender: FuzzSender): FuzzFrame {
    const [kind, make] = this.#sources.chance.pick(this.#kinds)
    const frame = make(sender)
    return { kind, bytes: typeof frame === 'string' ? Buffer.from(frame) : frame }
  }

  #pickKnownOrFreshName(): string {
    const { chance } = this.#sources
    return chance.happens(0.2) ? `fresh-${chance.below(freshNames)}` : chance.pick(this.#names)
  }

  /** Returns a well-formed client request, signed with a key that may or may not own the name. */
  #wellFormedRequest(sender: FuzzSender): string {
    const { chance, signers } = this.#sources
    const signer = chance.happens(0.5) ? sender.signer : chance.pick(signers)
    const name = this.#pickKnownOrFreshName()
    switch (chance.below(6)) {
      case 0:
        return clientFrames.register(name, pemOfKey(signer.publicKey))
      case 1:
        return clientFrames.registrationResponse(name, signTextAsDerHex(signer, 'ab'.repeat(16)))
      case 2:
        return clientFrames.login(name)
      case 3:
        return clientFrames.loginResponse(name, signTextAsDerHex(signer, 'ab'.repeat(16)))
      case 4:
        return clientFrames.query(name)
      default: {
        const text = serialiseSendContent({
          sender: name,
          recipient: this.#pickKnownOrFreshName(),
          body: 'x',
        })
        return clientFrames.send(text, signTextAsDerHex(signer, text))
      }
    }
  }

  /**
   * Returns a `send` with random content that the sender's owner has signed, to reach the code behind the signature
   * check.
   */
  #signedByOwner(): string {
    const { chance, owners } = this.#sources
    const value = () => this.#values.randomJsonText()
    const owner = chance.pick(owners)
    const recipient = JSON.stringify(this.#pickKnownOrFreshName())
    const text = `{"sender": "${owner.name}", "recipient": ${chance.happens(0.9) ? recipient : value()}, "body": ${value()}}`
    const frame = clientFrames.send(text, signTextAsDerHex(owner.signer, text))
    this.#signed.push(frame)
    if (this.#signed.length > repeatsMax) this.#signed.shift()
    return frame
  }

  /**
   * Returns an answer to the sender's challenge, usually a correct one. Without a challenge, it usually requests one.
   */
  #challengeAnswer({ signer, challenge }: FuzzSender): string {
    const { chance, signers, owners } = this.#sources
    if (challenge === undefined && chance.happens(0.8)) {
      const { publicKey } = signer
      return chance.happens(0.5)
        ? clientFrames.register(this.#pickKnownOrFreshName(), pemOfKey(publicKey))
        : clientFrames.login(chance.pick(owners).name)
    }
    const { context, nonce } = challenge ?? { context: 'login', nonce: 'ab'.repeat(16) }
    const signature = signTextAsDerHex(chance.happens(0.8) ? signer : chance.pick(signers), nonce)
    const isRegistration = (context === 'registration') === chance.happens(0.9)
    const frame = isRegistration ? clientFrames.registrationResponse : clientFrames.loginResponse
    return frame(chance.pick(this.#names), signature)
  }

  #frameWithWrongFieldTypes(): string {
    const { chance } = this.#sources
    const members = [`"action": ${JSON.stringify(chance.pick(actions))}`]
    for (const field of chance.some(fields, 4)) {
      members.push(`${JSON.stringify(field)}: ${this.#values.randomJsonText()}`)
    }
    return `{${members.join(', ')}}`
  }

  /** Returns a frame with some bytes changed, and sometimes truncated or concatenated. */
  #corruptedFrame(sender: FuzzSender): Uint8Array {
    const { chance, overheard } = this.#sources
    const whole = [
      this.#wellFormedRequest(sender),
      this.#frameWithWrongFieldTypes(),
      ...overheard(),
      ...this.#signed,
    ]
    const bytes = Buffer.from(chance.pick(whole))
    for (let i = 0; i < 1 + chance.below(4); i++)
      bytes[chance.below(bytes.length)] = chance.below(256)
    const kept = chance.happens(0.3) ? bytes.subarray(0, chance.below(bytes.length)) : bytes
    return chance.happens(0.1) ? Buffer.concat([kept, bytes]) : kept
  }
}

function deeplyNestedFrame(chance: RandomStream): string {
  const depth = 1 + chance.below(chance.pick([10, 100, 100_000]))
  const [open, close] = chance.pick([
    ['[', ']'],
    ['{"a":', '}'],
  ])
  const nested = open.repeat(depth) + (chance.happens(0.5) ? `1${close.repeat(depth)}` : '')
  return chance.pick([nested, `{"action": "query", "username": ${nested}}`])
}

function oversizedFrame(chance: RandomStream): string {
  const length = chance.pick([65_536, 900_000, 1_048_576, 1_100_000])
  return clientFrames.query('x'.repeat(length))
}

function randomNoise(chance: RandomStream): Uint8Array {
  return Uint8Array.from({ length: chance.below(200) }, () => chance.below(256))
}
