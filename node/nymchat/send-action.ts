/** Handles nymCHAT's action `send`. See docs/protocol/nymchat.md, "What clients send". */
import { RefusedError } from '../../proto/errors.js'
import { sendErrors, success } from '../../proto/nymchat/answers.js'
import {
  isFalsyInPython,
  isJsonObject,
  type JsonValue,
  parseJson,
} from '../../proto/nymchat/json.js'
import {
  encodeStoredMessage,
  serialiseForwardedContent,
  storedMessageId,
} from '../../proto/nymchat/message.js'
import { hexOfSignature, isSignedText, signatureOfHex } from '../../proto/nymchat/signature.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { ActionHandler, NymchatResult } from './accounts.js'
import type { NymchatDelivery } from './delivery.js'
import { type NameDirectory, ownerMayLogIn } from './name-directory.js'
import type { NymchatDeps, NymchatEnvelope } from './ports.js'

type Parts = Pick<NymchatDeps, 'signatures' | 'mailbox' | 'orders'>

/** A message whose sender and recipient are registered, and whose signature is valid. */
interface VerifiedMessage {
  readonly recipient: string
  /** The exact text that the sender signed. */
  readonly content: string
  /** The signature, as DER in lower-case hex. */
  readonly signature: string
  readonly messageId: Uint8Array
  /** The content of the `incomingMessage` for the recipient. */
  readonly forwarded: string
}

/**
 * Creates the handler of `send`. The sender is authenticated by the signature alone, whichever tag the frame came from,
 * and no route changes. The handler answers `success` once the message is durable here, and was pushed if the recipient
 * is reachable.
 */
export function createSendHandler(
  deps: Parts,
  holders: NameDirectory,
  delivery: NymchatDelivery,
): ActionHandler {
  /** Validates a `send`. Returns the message, or the error text for the sender. */
  function validateSendRequest(content: JsonValue | undefined, signature: JsonValue | undefined) {
    if (isFalsyInPython(content) || isFalsyInPython(signature)) return sendErrors.missing
    const fields = tryParseJson(content)
    if (typeof content !== 'string' || fields === undefined) return sendErrors.invalidContent
    if (!isJsonObject(fields)) return sendErrors.missingNames
    const [sender, recipient] = [fields.get('sender'), fields.get('recipient')]
    if (isFalsyInPython(sender) || isFalsyInPython(recipient)) return sendErrors.missingNames
    const from = holders.of(sender)
    if (from === undefined) return sendErrors.unknownSender
    if (!isSignedText(deps.signatures, from.ownerKey, content, signature)) {
      return sendErrors.badSignature
    }
    if (deps.orders.isSuspended(from.name)) return sendErrors.suspendedSender
    const to = holders.of(recipient)
    // If a name lists devices, no nymCHAT client can log in for it, so the message could never be read.
    if (to === undefined || to.homeNodes.length === 0 || !ownerMayLogIn(to)) {
      return sendErrors.unknownRecipient
    }
    if (deps.orders.isSuspended(to.name)) return sendErrors.suspendedRecipient
    const hex = hexOfSignature(signatureOfHex(signature))
    const messageId = storedMessageId(content, hex)
    const forwarded = serialiseForwardedContent(fields)
    return { recipient: to.name, content, signature: hex, messageId, forwarded }
  }

  /** Stores and delivers a message. Returns the text to answer the sender with. */
  async function deliverAndGetReplyText(message: VerifiedMessage): Promise<string> {
    const { recipient, messageId, forwarded } = message
    let envelope: Uint8Array
    try {
      envelope = encodeStoredMessage(message.content, message.signature)
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error
      // The message is too large for a mailbox, but within the original server's frame size, so push it directly.
      const isPushed = await delivery.pushUnstoredMessage(recipient, messageId, forwarded)
      return isPushed ? success : sendErrors.oversized
    }
    // The envelope's hash serves as receipt hash: no 32-byte receipt key is known for it, and a repeat gets the same
    // one.
    const receiptHash = sha256(envelope)
    const result = await storeOrReturnRefusal({ recipient, messageId, envelope, receiptHash })
    if (result === 'stored') await delivery.pushWaitingMessages(recipient)
    // The recipient's home node is elsewhere. If it is logged in here, push the message, so that it need not fetch it
    // there.
    else if (result === 'queued')
      await delivery.pushUnstoredMessage(recipient, messageId, forwarded)
    else return result.code === 'mailbox-full' ? sendErrors.mailboxFull : sendErrors.refused
    return success
  }

  async function storeOrReturnRefusal(
    message: NymchatEnvelope,
  ): Promise<'stored' | 'queued' | RefusedError> {
    try {
      return await deps.mailbox.store(message)
    } catch (error) {
      if (error instanceof RefusedError) return error
      throw error
    }
  }

  return async (fields) => {
    const message = validateSendRequest(fields.get('content'), fields.get('signature'))
    return buildSendResponse(
      typeof message === 'string' ? message : await deliverAndGetReplyText(message),
    )
  }
}

function tryParseJson(content: JsonValue | undefined): JsonValue | undefined {
  if (typeof content !== 'string') return undefined
  try {
    return parseJson(content)
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function buildSendResponse(content: string): NymchatResult {
  return { reply: { action: 'sendResponse', context: 'chat', content } }
}
