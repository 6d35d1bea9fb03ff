/** A simulated nymCHAT client with its own transport, which sends frames and records the replies. */
import { randomBytes } from 'node:crypto'
import type { MemoryNetwork } from '../../../client/mixnet/memory-carrier.js'
import type { ServerTransport } from '../../../client/mixnet/transport.js'
import { generateMessageSecrets } from '../../../client/nymchat/client.js'
import { encryptAndSignBody, verifyAndDecryptBody } from '../../../proto/nymchat/encryption.js'
import {
  clientFrames,
  parseNonce,
  parseServerReply,
  type ReceivedReply,
} from '../../../proto/nymchat/frames.js'
import { type JsonValue, parseJsonObject } from '../../../proto/nymchat/json.js'
import { serialiseSendContent } from '../../../proto/nymchat/message.js'
import { keyOfPem, pemOfKey } from '../../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../../proto/nymchat/signature.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { until } from '../../support/until.js'
import type { CleanUp } from './directory.js'

export const randomSecrets = () =>
  generateMessageSecrets((length) => new Uint8Array(randomBytes(length)))

export class NymchatUser {
  readonly name: string
  readonly privateKey: Uint8Array
  readonly signer: Signer
  /** All replies since the client was last started, in order. */
  readonly heard: ReceivedReply[] = []
  readonly #network: MemoryNetwork
  #carrier: ServerTransport | undefined
  /** The number of answers that `ask` has consumed. */
  #taken = 0

  private constructor(network: MemoryNetwork, name: string) {
    this.#network = network
    this.name = name
    this.privateKey = p256PrivateKey(new Uint8Array(randomBytes(48)))
    this.signer = p256Signer(this.privateKey)
  }

  static async open(t: CleanUp, network: MemoryNetwork, name: string): Promise<NymchatUser> {
    const user = new NymchatUser(network, name)
    await user.start()
    t.teardown(() => user.stop())
    return user
  }

  /** Starts the client with a new address and new sender tags, as the real nymCHAT client does. */
  async start(): Promise<void> {
    this.heard.length = 0
    this.#taken = 0
    this.#carrier = await this.#network.open({
      onFrame: ({ bytes }) => {
        this.heard.push(parseServerReply(Buffer.from(bytes).toString()))
      },
    })
  }

  /** Stops the client without logging out, as the real one does. */
  async stop(): Promise<void> {
    await this.#carrier?.close()
    this.#carrier = undefined
  }

  async say(server: string, frame: string | Uint8Array): Promise<void> {
    if (this.#carrier === undefined) throw new Error(`${this.name} is not here`)
    await this.#carrier.send(server, Buffer.from(frame), 10)
  }

  /**
   * Sends a frame and waits for the next answer. Pushed messages do not count as answers.
   * @returns The content of the answer.
   */
  async ask(server: string, frame: string): Promise<string> {
    await this.say(server, frame)
    const at = this.#taken
    await until(() => this.#answers.length > at, `${this.name} is answered`)
    this.#taken = at + 1
    return this.#answers[at]?.content ?? ''
  }

  get #answers(): ReceivedReply[] {
    return this.heard.filter(({ action }) => action !== 'incomingMessage')
  }

  async register(server: string): Promise<string> {
    const { name, signer } = this
    const first = await this.ask(server, clientFrames.register(name, pemOfKey(signer.publicKey)))
    if (!first.startsWith('{')) return first
    const signature = signTextAsDerHex(signer, parseNonce(first))
    return this.ask(server, clientFrames.registrationResponse(name, signature))
  }

  async login(server: string): Promise<string> {
    const { name, signer } = this
    const first = await this.ask(server, clientFrames.login(name))
    if (!first.startsWith('{')) return first
    const signature = signTextAsDerHex(signer, parseNonce(first))
    return this.ask(server, clientFrames.loginResponse(name, signature))
  }

  /**
   * Looks up a user.
   * @returns The public key in compressed SEC1 form, or undefined if the server does not know the name.
   */
  async query(server: string, name: string): Promise<Uint8Array | undefined> {
    const content = await this.ask(server, clientFrames.query(name))
    return content === 'No user found'
      ? undefined
      : keyOfPem(String(parseJsonObject(content).get('publicKey')))
  }

  /** Builds a `send` frame with an encrypted text. */
  sending(recipient: string, recipientKey: Uint8Array, text: string): string {
    const body = encryptAndSignBody(
      { kind: 'chat', text },
      this.signer,
      recipientKey,
      randomSecrets(),
    )
    return this.buildSendFrameWithBody(recipient, body)
  }

  buildSendFrameWithBody(recipient: string, body: JsonValue): string {
    const content = serialiseSendContent({ sender: this.name, recipient, body })
    return clientFrames.send(content, signTextAsDerHex(this.signer, content))
  }

  /**
   * Returns the received texts, verified with their senders' keys and decrypted.
   * @throws If a message is from a sender that is not in `keys`.
   */
  texts(keys: Readonly<Record<string, Uint8Array>>): string[] {
    return this.messages().map((content) => {
      const fields = parseJsonObject(content)
      const sender = String(fields.get('sender'))
      const key = keys[sender]
      if (key === undefined) throw new Error(`${sender} is not expected to write`)
      const said = verifyAndDecryptBody(
        fields.get('body'),
        key,
        this.privateKey,
        portableSignatures,
      )
      return `${sender}: ${said.kind === 'chat' ? said.text : said.address}`
    })
  }

  messages(): string[] {
    return this.heard
      .filter(({ action, context }) => action === 'incomingMessage' && context === 'chat')
      .map(({ content }) => content)
  }
}
