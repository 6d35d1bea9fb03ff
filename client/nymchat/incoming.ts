/**
 * Verifies and decrypts incoming messages, as in "Encryption" of docs/protocol/nymchat.md, but without the holes of the
 * original client. A sender's key is compared with the server's, pinned only after the message was verified with it,
 * and never replaced automatically. Duplicates and messages for another recipient are dropped.
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { mixnetAddressLengthMax } from '../../proto/limits.js'
import { type MessageContent, verifyAndDecryptBody } from '../../proto/nymchat/encryption.js'
import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  parseJsonObject,
  stringifyLikePython,
} from '../../proto/nymchat/json.js'
import { keyOfPem } from '../../proto/nymchat/public-key.js'
import { isSignedText } from '../../proto/nymchat/signature.js'
import { tryEncodeUtf8 } from '../../proto/nymchat/text.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { createInMemorySeen } from './in-memory-stores.js'
import {
  type NymchatClientDeps,
  NymchatError,
  type NymchatProblem,
  type NymchatSeen,
} from './ports.js'

interface SenderKey {
  readonly key: Uint8Array
  readonly isRemembered: boolean
  readonly isVerified: boolean
}

class MessageProblem extends Error {
  constructor(readonly code: NymchatProblem['code']) {
    super(code)
  }
}

type Parts = Pick<
  NymchatClientDeps,
  | 'name'
  | 'privateKey'
  | 'contacts'
  | 'seen'
  | 'signatures'
  | 'firstContact'
  | 'onMessage'
  | 'onProblem'
>

export class IncomingMessages {
  readonly #deps: Parts
  readonly #seen: NymchatSeen
  readonly #lookUp: (name: string) => Promise<Uint8Array | undefined>

  /** @param lookUp Returns the key that the server has for a name. It throws a NymchatError on failure. */
  constructor(deps: Parts, lookUp: (name: string) => Promise<Uint8Array | undefined>) {
    this.#deps = deps
    this.#seen = deps.seen ?? createInMemorySeen()
    this.#lookUp = lookUp
  }

  /**
   * Handles the content of an `incomingMessage`. A message that names its recipient came directly, and is signed by its
   * sender. Any defect is reported to `onProblem`.
   * @returns Whether the server need not deliver it again, because it is stored or can never become valid.
   * @throws The errors of the contact store and of `onMessage`.
   */
  async handleIncomingMessage(content: string, signature: JsonValue | undefined): Promise<boolean> {
    const { contacts, onMessage, onProblem } = this.#deps
    let sender: string | undefined
    try {
      const fields = parseJsonObject(content)
      const claimedSender = fields.get('sender')
      sender = typeof claimedSender === 'string' ? claimedSender : undefined
      const message = await this.#verifyAndDecrypt(fields, content, signature)
      const { saying: plaintext, isDirect, isVerified } = message
      if (plaintext.kind === 'handshake') {
        if (isVerified) await this.#saveAddress(message.sender, plaintext)
      } else {
        await contacts.noteHistory(message.sender)
        await onMessage({ sender: message.sender, text: plaintext.text, isDirect, isVerified })
      }
      await this.#seen.add(message.id)
      return true
    } catch (error) {
      const code = problemCodeOf(error)
      onProblem({ code, sender })
      return code === 'repeated' || code === 'bad-message'
    }
  }

  /**
   * Verifies and decrypts a message, and pins the key of a new sender.
   * @throws MessageProblem, RefusedError, NymchatError
   */
  async #verifyAndDecrypt(fields: JsonObject, content: string, signature: JsonValue | undefined) {
    const { name, privateKey, contacts, signatures } = this.#deps
    const [sender, body] = [fields.get('sender'), fields.get('body')]
    if (typeof sender !== 'string' || !isJsonObject(body)) throw new MessageProblem('bad-message')
    const isDirect = fields.has('recipient')
    if (isDirect && fields.get('recipient') !== name) throw new MessageProblem('bad-message')
    const senderKey = await this.#verificationKeyOf(sender, fields.get('senderPublicKey'))
    if (isDirect && !isSignedText(signatures, senderKey.key, content, signature)) {
      throw new MessageProblem('bad-message')
    }
    const plaintext = verifyAndDecryptBody(body, senderKey.key, privateKey, signatures)
    const id = deduplicationIdOf(body.get('encryptedPayload') ?? null)
    if (await this.#seen.has(id)) throw new MessageProblem('repeated')
    if (!senderKey.isRemembered && senderKey.isVerified) await contacts.pin(sender, senderKey.key)
    return { id, sender, saying: plaintext, isDirect, isVerified: senderKey.isVerified }
  }

  /**
   * Returns the key with which to verify a sender's message.
   * @param attached The key that came with the message.
   * @throws MessageProblem
   */
  async #verificationKeyOf(sender: string, attached: JsonValue | undefined): Promise<SenderKey> {
    const { contacts, firstContact } = this.#deps
    const pinned = await contacts.keyOf(sender)
    if (pinned !== undefined) {
      return { key: pinned, isRemembered: true, isVerified: true }
    }
    const attachedKey = typeof attached === 'string' ? keyOfPem(attached) : undefined
    if (firstContact === 'look-up') {
      const found = await this.#keyAtServer(sender, attachedKey)
      if (found !== undefined) {
        if (attachedKey !== undefined && !equalBytes(attachedKey, found))
          throw new MessageProblem('key-changed')
        return { key: found, isRemembered: false, isVerified: true }
      }
    }
    if (attachedKey === undefined) throw new MessageProblem('unknown-sender')
    return { key: attachedKey, isRemembered: false, isVerified: firstContact === 'trust' }
  }

  /**
   * Asks the server for a sender's key. Returns undefined if the server cannot be asked and the message has a key
   * attached, which is used unverified in the meantime.
   */
  async #keyAtServer(
    sender: string,
    attachedKey: Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    try {
      const found = await this.#lookUp(sender)
      if (found === undefined) throw new MessageProblem('unknown-sender')
      return found
    } catch (error) {
      if (!(error instanceof NymchatError) || attachedKey === undefined) throw error
      return undefined
    }
  }

  /**
   * Stores the mixnet address from a handshake message.
   * @throws MessageProblem if the address is malformed
   */
  async #saveAddress(
    name: string,
    { address }: Extract<MessageContent, { kind: 'handshake' }>,
  ): Promise<void> {
    const isAddress = address.length <= mixnetAddressLengthMax && /^[\x21-\x7e]+$/.test(address)
    if (!isAddress) throw new MessageProblem('bad-message')
    await this.#deps.contacts.noteAddress(name, address)
  }
}

/**
 * Returns the id by which duplicates are detected. The same ciphertext is the same message, by whatever route it
 * arrives.
 */
function deduplicationIdOf(payload: JsonValue): string {
  return bytesToHex(sha256(tryEncodeUtf8(stringifyLikePython(payload)) ?? new Uint8Array()))
}

/**
 * Returns the problem code for an error.
 * @throws The error itself, if it concerns neither the message nor the server.
 */
function problemCodeOf(error: unknown): NymchatProblem['code'] {
  if (error instanceof MessageProblem) return error.code
  if (error instanceof RefusedError) return 'bad-message'
  if (error instanceof NymchatError) {
    return error.code === 'key-changed' ? 'key-changed' : 'unknown-sender'
  }
  throw error
}
