/**
 * Verifies and decrypts incoming messages, as in "Encryption" of docs/protocol/nymchat.md, but without the holes of the
 * original client. A sender's key is compared with the server's, pinned only after the message was verified with it,
 * and never replaced automatically. Duplicates and messages for another recipient are dropped.
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { mixnetAddressLengthMax } from '../../proto/limits.js'
import { type MessageContent, openBody } from '../../proto/nymchat/encryption.js'
import {
  isJsonObject,
  type JsonObject,
  type JsonValue,
  parseJsonObject,
  pythonJson,
} from '../../proto/nymchat/json.js'
import { keyOfPem } from '../../proto/nymchat/public-key.js'
import { isSignedText } from '../../proto/nymchat/signature.js'
import { utf8Of } from '../../proto/nymchat/text.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { memorySeen } from './memory.js'
import {
  type NymchatClientParts,
  NymchatError,
  type NymchatProblem,
  type NymchatSeen,
} from './ports.js'

interface SenderKey {
  readonly key: Uint8Array
  readonly isRemembered: boolean
  readonly isVerified: boolean
}

class Problem extends Error {
  constructor(readonly code: NymchatProblem['code']) {
    super(code)
  }
}

type Parts = Pick<
  NymchatClientParts,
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
  readonly #parts: Parts
  readonly #seen: NymchatSeen
  readonly #lookUp: (name: string) => Promise<Uint8Array | undefined>

  /** @param lookUp Returns the key that the server has for a name. It throws a NymchatError on failure. */
  constructor(parts: Parts, lookUp: (name: string) => Promise<Uint8Array | undefined>) {
    this.#parts = parts
    this.#seen = parts.seen ?? memorySeen()
    this.#lookUp = lookUp
  }

  /**
   * Handles the content of an `incomingMessage`. A message that names its recipient came directly, and is signed by its
   * sender. Any defect is reported to `onProblem`.
   * @returns Whether the server need not deliver it again, because it is stored or can never become valid.
   * @throws The errors of the contact store and of `onMessage`.
   */
  async take(content: string, signature: JsonValue | undefined): Promise<boolean> {
    const { contacts, onMessage, onProblem } = this.#parts
    let sender: string | undefined
    try {
      const fields = parseJsonObject(content)
      const said = fields.get('sender')
      sender = typeof said === 'string' ? said : undefined
      const message = await this.#open(fields, content, signature)
      const { saying, isDirect, isVerified } = message
      if (saying.kind === 'handshake') {
        if (isVerified) await this.#learnAddress(message.sender, saying)
      } else {
        await contacts.noteHistory(message.sender)
        await onMessage({ sender: message.sender, text: saying.text, isDirect, isVerified })
      }
      await this.#seen.add(message.id)
      return true
    } catch (error) {
      const code = codeOf(error)
      onProblem({ code, sender })
      return code === 'repeated' || code === 'bad-message'
    }
  }

  /**
   * Verifies and decrypts a message, and pins the key of a new sender.
   * @throws MessageProblem, RefusedError, NymchatError
   */
  async #open(fields: JsonObject, content: string, signature: JsonValue | undefined) {
    const { name, privateKey, contacts, signatures } = this.#parts
    const [sender, body] = [fields.get('sender'), fields.get('body')]
    if (typeof sender !== 'string' || !isJsonObject(body)) throw new Problem('bad-message')
    const isDirect = fields.has('recipient')
    if (isDirect && fields.get('recipient') !== name) throw new Problem('bad-message')
    const from = await this.#keyOf(sender, fields.get('senderPublicKey'))
    if (isDirect && !isSignedText(signatures, from.key, content, signature)) {
      throw new Problem('bad-message')
    }
    const saying = openBody(body, from.key, privateKey, signatures)
    const id = idOf(body.get('encryptedPayload') ?? null)
    if (await this.#seen.has(id)) throw new Problem('repeated')
    if (!from.isRemembered && from.isVerified) await contacts.pin(sender, from.key)
    return { id, sender, saying, isDirect, isVerified: from.isVerified }
  }

  /**
   * Returns the key with which to verify a sender's message.
   * @param attached The key that came with the message.
   * @throws MessageProblem
   */
  async #keyOf(sender: string, attached: JsonValue | undefined): Promise<SenderKey> {
    const { contacts, firstContact } = this.#parts
    const remembered = await contacts.keyOf(sender)
    if (remembered !== undefined) {
      return { key: remembered, isRemembered: true, isVerified: true }
    }
    const own = typeof attached === 'string' ? keyOfPem(attached) : undefined
    if (firstContact === 'look-up') {
      const found = await this.#keyAtServer(sender, own)
      if (found !== undefined) {
        if (own !== undefined && !equalBytes(own, found)) throw new Problem('key-changed')
        return { key: found, isRemembered: false, isVerified: true }
      }
    }
    if (own === undefined) throw new Problem('unknown-sender')
    return { key: own, isRemembered: false, isVerified: firstContact === 'trust' }
  }

  /**
   * Asks the server for a sender's key. Returns undefined if the server cannot be asked and the message has a key
   * attached, which is used unverified in the meantime.
   */
  async #keyAtServer(sender: string, own: Uint8Array | undefined): Promise<Uint8Array | undefined> {
    try {
      const found = await this.#lookUp(sender)
      if (found === undefined) throw new Problem('unknown-sender')
      return found
    } catch (error) {
      if (!(error instanceof NymchatError) || own === undefined) throw error
      return undefined
    }
  }

  /**
   * Stores the mixnet address from a handshake message.
   * @throws MessageProblem if the address is malformed
   */
  async #learnAddress(
    name: string,
    { address }: Extract<MessageContent, { kind: 'handshake' }>,
  ): Promise<void> {
    const isAddress = address.length <= mixnetAddressLengthMax && /^[\x21-\x7e]+$/.test(address)
    if (!isAddress) throw new Problem('bad-message')
    await this.#parts.contacts.noteAddress(name, address)
  }
}

/**
 * Returns the id by which duplicates are detected. The same ciphertext is the same message, by whatever route it
 * arrives.
 */
function idOf(payload: JsonValue): string {
  return bytesToHex(sha256(utf8Of(pythonJson(payload)) ?? new Uint8Array()))
}

/**
 * Returns the problem code for an error.
 * @throws The error itself, if it concerns neither the message nor the server.
 */
function codeOf(error: unknown): NymchatProblem['code'] {
  if (error instanceof Problem) return error.code
  if (error instanceof RefusedError) return 'bad-message'
  if (error instanceof NymchatError) {
    return error.code === 'key-changed' ? 'key-changed' : 'unknown-sender'
  }
  throw error
}
