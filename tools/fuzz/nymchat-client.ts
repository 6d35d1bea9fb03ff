/**
 * A test client that calls a nymCHAT server directly, without a mixnet, and sends the same frames as the real client.
 */
import { randomBytes } from 'node:crypto'
import { nodeP256Signer } from '../../node/keys/signatures.js'
import {
  clientFrames,
  parseNonce,
  parseServerReply,
  type ReceivedReply,
} from '../../proto/nymchat/frames.js'
import type { JsonValue } from '../../proto/nymchat/json.js'
import { serialiseSendContent } from '../../proto/nymchat/message.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { NymchatWorld, SentFrame } from './nymchat-world.js'

let count = 0

export function newNymchatTag(): string {
  count += 1
  return `nymchat-tag-${count}`
}

export function newNymchatSigner(): Signer {
  for (;;) {
    try {
      return nodeP256Signer(randomBytes(32))
    } catch {
      // Tries again: about one in 2^32 random 32-byte strings is not a valid P-256 key.
    }
  }
}

export class NymchatClient {
  readonly #world: NymchatWorld
  readonly name: string
  readonly signer: Signer
  /** The sender tag. Changing it simulates the same user after a restart. */
  tag: string

  constructor(
    world: NymchatWorld,
    name: string,
    { signer = newNymchatSigner(), tag = newNymchatTag() }: { signer?: Signer; tag?: string } = {},
  ) {
    this.#world = world
    this.name = name
    this.signer = signer
    this.tag = tag
  }

  /**
   * Passes a frame to the server.
   * @returns all frames that the server sent as a result, to any tag
   */
  sendFrameAndCollectOutput(frame: string): Promise<SentFrame[]> {
    return this.#world.handleFrame(frame, this.tag)
  }

  /**
   * Sends a request.
   * @returns the content of the answer, without any messages that follow it
   */
  async ask(frame: string): Promise<string> {
    const [first] = parseRepliesSentToTag(await this.sendFrameAndCollectOutput(frame), this.tag)
    if (first === undefined) throw new Error('no answer')
    return first.content
  }

  async register(): Promise<string> {
    const content = await this.ask(
      clientFrames.register(this.name, pemOfKey(this.signer.publicKey)),
    )
    if (!content.startsWith('{')) return content
    const signature = signTextAsDerHex(this.signer, parseNonce(content))
    return this.ask(clientFrames.registrationResponse(this.name, signature))
  }

  /**
   * Logs in.
   * @returns the contents of the replies: the outcome, and then the messages that were waiting
   */
  async login(): Promise<string[]> {
    const content = await this.ask(clientFrames.login(this.name))
    if (!content.startsWith('{')) return [content]
    const signature = signTextAsDerHex(this.signer, parseNonce(content))
    const sent = await this.sendFrameAndCollectOutput(
      clientFrames.loginResponse(this.name, signature),
    )
    return parseRepliesSentToTag(sent, this.tag).map((reply) => reply.content)
  }

  sending(recipient: string, body: JsonValue): string {
    const content = serialiseSendContent({ sender: this.name, recipient, body })
    return clientFrames.send(content, signTextAsDerHex(this.signer, content))
  }

  send(recipient: string, body: JsonValue): Promise<SentFrame[]> {
    return this.sendFrameAndCollectOutput(this.sending(recipient, body))
  }
}

/** Parses the frames that the server sent to one tag. */
export function parseRepliesSentToTag(sent: readonly SentFrame[], tag: string): ReceivedReply[] {
  return sent.filter(({ senderTag }) => senderTag === tag).map(({ text }) => parseServerReply(text))
}
