/**
 * A client of a nymCHAT server: it registers, logs in, looks up names, sends and receives. It avoids the holes of the
 * original client ("A client of real servers" in docs/protocol/nymchat.md). It signs a nonce only while a request of
 * its own waits for one, and only if it has the 32 hex digits of a nonce. It accepts a key only in answer to its own
 * query, and accepts answers only from the server.
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  encryptAndSignBody,
  type MessageContent,
  type MessageSecrets,
} from '../../proto/nymchat/encryption.js'
import { clientFrames, parseServerReply, type ReceivedReply } from '../../proto/nymchat/frames.js'
import { parseJsonObject } from '../../proto/nymchat/json.js'
import { serialiseSendContent } from '../../proto/nymchat/message.js'
import { pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { tryDecodeUtf8 } from '../../proto/nymchat/text.js'
import { p256PrivateKey } from '../../proto/signatures/portable-signatures.js'
import type { RandomBytes } from '../core/ports.js'
import type { Frame } from '../mixnet/transport.js'
import { createDeliveryConfirmer, type DeliveryConfirmer } from './delivery-confirmer.js'
import { IncomingMessages } from './incoming.js'
import { type NymchatClientDeps, NymchatError } from './ports.js'
import { createServerKey, type ServerKey } from './server-key.js'
import { encodeFrame, replySurbs, ServerRequests, tryParse } from './server-requests.js'

export interface NymchatClient {
  /** Handles a frame from the transport. */
  hear(frame: Frame): void
  /** Resolves when all messages received so far have been processed. */
  settled(): Promise<void>
  /**
   * Waits until the messages received through the server are old enough to count as delivered, and this client has
   * contacted the server since.
   * @returns Whether the server was reached. If not, it may deliver the same messages again.
   */
  waitForDeliveryConfirmation(): Promise<boolean>
  /**
   * Registers the name at the server.
   * @throws NymchatError `refused` with the server's text, `timeout`, `closed`
   */
  register(): Promise<void>
  /**
   * Logs in, after which the server delivers messages.
   * @throws The same errors as `register`.
   */
  login(): Promise<void>
  /**
   * Asks the server for the key of a name, and pins it if none is pinned yet.
   * @returns The key, SEC1 compressed, or undefined if the name is not registered.
   * @throws NymchatError `key-changed`, `refused`, `timeout`, `closed`
   */
  lookUp(name: string): Promise<Uint8Array | undefined>
  /**
   * Asks the server for the key of a name like `lookUp`, but neither pins it nor compares it with the pinned one.
   * @throws NymchatError `refused`, `timeout`, `closed`
   */
  keyAtServer(name: string): Promise<Uint8Array | undefined>
  /**
   * Asks the server for the key of a name, and trusts it from then on in place of any pinned key.
   * @throws NymchatError `unknown-name`, `refused`, `timeout`, `closed`
   */
  accept(name: string): Promise<AcceptedKey>
  /**
   * Sends a message through the server, and resolves when the server has accepted it.
   * @throws NymchatError `unknown-name`, and the errors of `lookUp`
   */
  send(recipient: string, message: MessageContent): Promise<void>
  /** Sends this client's mixnet address to a contact, who can then send messages directly. */
  greet(recipient: string): Promise<void>
  /**
   * Sends a message straight to the mixnet address that the contact has shared. There is no confirmation that it
   * arrived.
   * @throws NymchatError `no-address`
   */
  sendDirect(recipient: string, message: MessageContent): Promise<void>
  close(): void
}

/** The result of `accept`. Both keys are SEC1 compressed. */
export interface AcceptedKey {
  readonly key: Uint8Array
  /** The key that was pinned before. Undefined if there was none. */
  readonly former: Uint8Array | undefined
}

/** Generates the random ephemeral key, salt and IV for one message. */
export function generateMessageSecrets(random: RandomBytes): MessageSecrets {
  return { ephemeralPrivateKey: p256PrivateKey(random(48)), salt: random(16), iv: random(12) }
}

export function createNymchatClient(deps: NymchatClientDeps): NymchatClient {
  return new ServerClient(deps)
}

class ServerClient implements NymchatClient {
  readonly #deps: NymchatClientDeps
  readonly #requests: ServerRequests
  readonly #serverKey: ServerKey
  readonly #incoming: IncomingMessages
  readonly #confirmer: DeliveryConfirmer
  /** Resolves when all messages received so far have been processed. */
  #processed = Promise.resolve()

  constructor(deps: NymchatClientDeps) {
    this.#deps = deps
    this.#requests = new ServerRequests(deps)
    this.#serverKey = createServerKey(deps.serverKeys, deps.onServerKeys)
    this.#incoming = new IncomingMessages(deps, (name) => this.lookUp(name))
    this.#confirmer = createDeliveryConfirmer(deps.clock, () =>
      this.#requests.queryNameRaw(deps.name),
    )
  }

  register(): Promise<void> {
    return this.#requests.register()
  }

  login(): Promise<void> {
    return this.#requests.login()
  }

  keyAtServer(name: string): Promise<Uint8Array | undefined> {
    return this.#requests.fetchPublicKeyOf(name)
  }

  async lookUp(name: string): Promise<Uint8Array | undefined> {
    const { contacts } = this.#deps
    const found = await this.keyAtServer(name)
    if (found === undefined) return undefined
    const pinned = await contacts.keyOf(name)
    if (pinned === undefined) await contacts.pin(name, found)
    else if (!equalBytes(pinned, found)) {
      throw new NymchatError(
        'key-changed',
        `The server gives a different key for '${name}' than before.`,
      )
    }
    return found
  }

  async accept(name: string): Promise<AcceptedKey> {
    const { contacts } = this.#deps
    const key = await this.keyAtServer(name)
    if (key === undefined) throw unknownNameError(name)
    const former = await contacts.keyOf(name)
    if (former === undefined || !equalBytes(former, key)) await contacts.replace(name, key)
    return { key, former }
  }

  async send(recipient: string, message: MessageContent): Promise<void> {
    const { content, signature } = await this.#encryptAndSign(recipient, message)
    await this.#requests.send(content, signature)
    if (message.kind === 'chat') await this.#deps.contacts.noteHistory(recipient)
  }

  greet(recipient: string): Promise<void> {
    return this.send(recipient, { kind: 'handshake', address: this.#deps.asker.address })
  }

  async sendDirect(recipient: string, message: MessageContent): Promise<void> {
    const { contacts, asker } = this.#deps
    const address = await contacts.addressOf(recipient)
    if (address === undefined) {
      throw new NymchatError('no-address', `You have no direct address of '${recipient}'.`)
    }
    const { content, signature } = await this.#encryptAndSign(recipient, message)
    await asker.send(address, encodeFrame(clientFrames.direct(content, signature)), replySurbs)
  }

  /** Encrypts and signs a message. */
  async #encryptAndSign(recipient: string, message: MessageContent) {
    const { name, signer, contacts, secrets } = this.#deps
    const key = (await contacts.keyOf(recipient)) ?? (await this.lookUp(recipient))
    if (key === undefined) throw unknownNameError(recipient)
    const body = encryptAndSignBody(message, signer, key, secrets())
    const isFirst = message.kind === 'chat' && !(await contacts.hasHistory(recipient))
    const senderPublicKey = isFirst ? pemOfKey(signer.publicKey) : undefined
    const content = serialiseSendContent({ sender: name, recipient, body, senderPublicKey })
    return { content, signature: signTextAsDerHex(signer, content) }
  }

  /**
   * Handles a frame. Frames from the server have no sender tag and must bear its signature. Only a direct message,
   * which names its recipient, may come from anyone else.
   */
  hear({ bytes, senderTag }: Frame): void {
    const reply = parseReplyFrame(bytes)
    if (reply === undefined) return
    const { action, context, content, signature } = reply
    const { replies } = this.#requests
    const isMessage = action === 'incomingMessage' && context === 'chat'
    const isByServer = () =>
      senderTag === undefined && this.#serverKey.mayHaveSigned(content, signature)
    if (isMessage && (isDirectModeMessage(content) || (this.#serverKey.isKnown && isByServer()))) {
      this.#handleMessage(reply)
    } else if (!isMessage && isByServer() && replies.isExpected(reply)) {
      this.#serverKey.learn(content, signature)
      replies.hear(reply)
    } else this.#deps.onProblem({ code: 'foreign-reply' })
  }

  #handleMessage({ content, signature }: ReceivedReply): void {
    this.#processed = this.#processed
      .then(() => this.#incoming.handleIncomingMessage(content, signature))
      .then((isHandled) => {
        if (isHandled && !isDirectModeMessage(content)) this.#confirmer.recordArrival()
      })
      .catch(this.#deps.onFault)
  }

  settled(): Promise<void> {
    return this.#processed
  }

  waitForDeliveryConfirmation(): Promise<boolean> {
    return this.#processed.then(() => this.#confirmer.settled())
  }

  close(): void {
    this.#confirmer.close()
    this.#requests.replies.close()
  }
}

function isDirectModeMessage(content: string): boolean {
  return tryParse(() => parseJsonObject(content).has('recipient')) ?? false
}

function parseReplyFrame(bytes: Uint8Array): ReceivedReply | undefined {
  const text = tryDecodeUtf8(bytes)
  return text === undefined ? undefined : tryParse(() => parseServerReply(text))
}

function unknownNameError(name: string): NymchatError {
  return new NymchatError('unknown-name', `'${name}' is not registered at this server.`)
}
