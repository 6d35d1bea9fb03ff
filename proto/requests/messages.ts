/**
 * Requests and responses for mailboxes and key packages: the part of messaging that nodes can read. See
 * docs/protocol/requests.md, "Message requests".
 */
import { bytesToHex } from '../basics/bytes.js'
import { expectLength, expectPresent, expectSafeInteger, expectTimestampMs } from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  acknowledgedMax,
  devicesMax,
  envelopeBytesMax,
  hashBytes,
  keyPackageBytesMax,
  keyPackageLifetimeSecondsMax,
  keyPackagesMax,
  messageIdBytes,
  orderGroupBytes,
  ownerKeyBytes,
  receiptKeyBytes,
} from '../limits.js'
import { expectNormalName } from '../names/names.js'
import type * as wire from '../wire.js'
import {
  type ContactTokensAnswer,
  type ContactTokensBody,
  contactTokensAnswerToWire,
  contactTokensToWire,
  readContactTokens,
  readContactTokensAnswer,
} from './contact-tokens.js'

/**
 * A commit slot: a position in the sequence of a group's commits. The sequencer accepts only the first message that
 * names it.
 */
export interface CommitOrder {
  /** An opaque value of 32 bytes that only the group's members know. */
  readonly group: Uint8Array
  readonly epoch: number
}

export interface SendBody {
  readonly kind: 'send'
  readonly recipient: string
  /** The message id, 16 bytes. */
  readonly messageId: Uint8Array
  /** The sealed envelope, 1 to `envelopeBytesMax` bytes. */
  readonly envelope: Uint8Array
  /** The SHA-256 of the receipt key, 32 bytes. The receipt key authorises queries for the message's delivery state. */
  readonly receiptHash: Uint8Array
  readonly order?: CommitOrder | undefined
  /** Asks a home node to keep the envelope for `welcomeRetentionMs`. The node must have listed `welcomeExtension`. */
  readonly isLasting?: boolean | undefined
}

/** Reads a commit slot without claiming it. The node must support `extensionsVersion`. */
export interface ReadCommitBody {
  readonly kind: 'read-commit'
  /** The creator of the group. */
  readonly recipient: string
  readonly order: CommitOrder
}

export interface FetchBody {
  readonly kind: 'fetch'
  /** The queue position of the last message received, or 0 to fetch from the start. */
  readonly after: number
  /** The maximum total size of the returned envelopes. The first envelope is returned whatever its size. */
  readonly bytesMax: number
}

export interface AcknowledgeBody {
  readonly kind: 'acknowledge'
  readonly messageIds: readonly Uint8Array[]
}

export interface StatusBody {
  readonly kind: 'status'
  readonly recipient: string
  readonly messageId: Uint8Array
  /** The 32-byte key whose hash was sent as `receiptHash`. */
  readonly receiptKey: Uint8Array
}

export interface PublishKeyPackagesBody {
  readonly kind: 'publish-key-packages'
  readonly packages: readonly Uint8Array[]
  /**
   * The key package that the node serves repeatedly once all others are used. If it is undefined, the node keeps the
   * previous one.
   */
  readonly lastResort?: Uint8Array | undefined
  readonly lifetimeSeconds: number
  /** Whether the node should stop serving the key packages that were published earlier. */
  readonly replace: boolean
}

export interface TakeKeyPackageBody {
  readonly kind: 'take-key-package'
  readonly name: string
  /** The device whose key package is requested. If it is undefined, the node returns one for each device. */
  readonly device?: Uint8Array | undefined
}

export type MessageRequestBody =
  | SendBody
  | ReadCommitBody
  | FetchBody
  | AcknowledgeBody
  | StatusBody
  | PublishKeyPackagesBody
  | TakeKeyPackageBody
  | ContactTokensBody

// ---------------------------------------------------------------- answers

export type SendOutcome =
  | { readonly outcome: 'stored' | 'queued'; readonly untilMs: number }
  /** Another message already occupies the requested commit slot. Its id and envelope are returned. */
  | {
      readonly outcome: 'conflict'
      readonly messageId: Uint8Array
      readonly envelope: Uint8Array
    }

export interface WaitingMessage {
  /** The message's position in the device's queue. Later messages have higher positions. */
  readonly place: number
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  /** The time at which the node stored the message, by its own clock. */
  readonly storedAtMs: number
}

/**
 * A message's state at a node. It is `unknown` if the node never saw the message or has forgotten it, or if the receipt
 * key is wrong.
 */
export type DeliveryState = 'unknown' | 'queued' | 'stored' | 'fetched' | 'expired'
const states: readonly (DeliveryState | undefined)[] = [
  undefined,
  ...(['unknown', 'queued', 'stored', 'fetched', 'expired'] as const),
]

export interface DeviceKeyPackage {
  readonly device: Uint8Array
  readonly package: Uint8Array
  readonly isLastResort: boolean
}

/** The commit that occupies a slot. */
export interface SlotCommit {
  readonly envelope: Uint8Array
  /** When the commit took the slot, by the node's clock. It is unknown for a commit that an older version has kept. */
  readonly takenAtMs?: number
}

export type MessageResponseBody =
  | ({ readonly kind: 'send' } & SendOutcome)
  /** `commit` is undefined if the slot is free. */
  | { readonly kind: 'read-commit'; readonly commit: SlotCommit | undefined }
  | {
      readonly kind: 'fetch'
      readonly messages: readonly WaitingMessage[]
      /** The number of messages in the queue, including the returned ones. */
      readonly waiting: number
      readonly more: boolean
    }
  | { readonly kind: 'acknowledge'; readonly waiting: number }
  | { readonly kind: 'status'; readonly state: DeliveryState }
  | { readonly kind: 'publish-key-packages'; readonly available: number }
  | { readonly kind: 'take-key-package'; readonly packages: readonly DeviceKeyPackage[] }
  | ContactTokensAnswer
  /** The node pushes this when a message arrives. If `message` is undefined, the client must fetch it. */
  | {
      readonly kind: 'arrived'
      readonly message?: WaitingMessage | undefined
      readonly waiting: number
    }

// ---------------------------------------------------------------- requests, to and from the wire

type RequestFields = Omit<wire.Request.$Properties, 'id'>

export function messageRequestToWire(body: MessageRequestBody): RequestFields {
  switch (body.kind) {
    case 'send': {
      const { recipient, messageId, envelope, receiptHash, order } = body
      return { send: { recipient, messageId, envelope, receiptHash, ...(order && { order }) } }
    }
    case 'read-commit':
      return { readCommit: { recipient: body.recipient, order: body.order } }
    case 'fetch':
      return { fetch: { after: body.after, bytesMax: body.bytesMax } }
    case 'acknowledge':
      return { acknowledge: { messageIds: [...body.messageIds] } }
    case 'status': {
      const { recipient, messageId, receiptKey } = body
      return { status: { recipient, messageId, receiptKey } }
    }
    case 'publish-key-packages': {
      const { packages, lastResort, lifetimeSeconds, replace } = body
      return {
        publishKeyPackages: {
          packages: [...packages],
          lastResort: lastResort ?? new Uint8Array(),
          lifetimeSeconds,
          replace,
        },
      }
    }
    case 'take-key-package':
      return { takeKeyPackage: { name: body.name, device: body.device ?? new Uint8Array() } }
    case 'contact-words':
      return { contactWords: { words: contactTokensToWire(body.words) } }
  }
}

/**
 * Converts a mailbox or key package request from its wire form. Returns undefined for any other kind of request.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function readMessageRequest(one: wire.Request): MessageRequestBody | undefined {
  if (one.send) return readSendRequest(one.send)
  if (one.readCommit) {
    const order = readCommitOrder(expectPresent(one.readCommit.order, 'Commit slot'))
    return {
      kind: 'read-commit',
      recipient: expectNormalName(one.readCommit.recipient ?? ''),
      order,
    }
  }
  if (one.fetch) {
    const after = expectSafeInteger(one.fetch.after, 'Place in the queue')
    return { kind: 'fetch', after, bytesMax: one.fetch.bytesMax ?? 0 }
  }
  if (one.acknowledge) return readAcknowledgeRequest(one.acknowledge)
  if (one.status) {
    return {
      kind: 'status',
      recipient: expectNormalName(one.status.recipient ?? ''),
      messageId: readMessageId(one.status.messageId),
      receiptKey: expectBytesOfLength(one.status.receiptKey, receiptKeyBytes, 'Receipt key'),
    }
  }
  if (one.publishKeyPackages) return readPublishKeyPackagesRequest(one.publishKeyPackages)
  if (one.takeKeyPackage) {
    const { name, device } = one.takeKeyPackage
    return {
      kind: 'take-key-package',
      name: expectNormalName(name ?? ''),
      device: device?.length ? expectLength(device, ownerKeyBytes, 'Device key') : undefined,
    }
  }
  if (one.contactWords) {
    return { kind: 'contact-words', words: readContactTokens(one.contactWords.words) }
  }
  return undefined
}

function readSendRequest(one: wire.SendRequest.$Properties): SendBody {
  const body = {
    kind: 'send',
    recipient: expectNormalName(one.recipient ?? ''),
    messageId: readMessageId(one.messageId),
    envelope: expectValidEnvelopeSize(one.envelope),
    receiptHash: expectBytesOfLength(one.receiptHash, hashBytes, 'Receipt hash'),
  } as const
  return one.order ? { ...body, order: readCommitOrder(one.order) } : body
}

function readCommitOrder({ group, epoch }: wire.CommitOrder.$Properties): CommitOrder {
  return {
    group: expectBytesOfLength(group, orderGroupBytes, 'Group of an order'),
    epoch: expectSafeInteger(epoch, 'Epoch of an order'),
  }
}

function readAcknowledgeRequest(one: wire.AcknowledgeRequest.$Properties): AcknowledgeBody {
  const messageIds = (one.messageIds ?? []).map(readMessageId)
  if (messageIds.length < 1 || messageIds.length > acknowledgedMax) {
    throw new RefusedError(
      'malformed',
      `1 to ${acknowledgedMax} messages are acknowledged at once.`,
    )
  }
  if (new Set(messageIds.map(bytesToHex)).size < messageIds.length) {
    throw new RefusedError('malformed', 'A message is acknowledged once.')
  }
  return { kind: 'acknowledge', messageIds }
}

function readPublishKeyPackagesRequest(
  one: wire.PublishKeyPackagesRequest.$Properties,
): PublishKeyPackagesBody {
  const packages = (one.packages ?? []).map(readKeyPackage)
  const lastResort = one.lastResort?.length ? readKeyPackage(one.lastResort) : undefined
  if (packages.length > keyPackagesMax) {
    throw new RefusedError('malformed', `At most ${keyPackagesMax} key packages come at once.`)
  }
  if (packages.length === 0 && lastResort === undefined) {
    throw new RefusedError('malformed', 'No key package comes with the request.')
  }
  const lifetimeSeconds = one.lifetimeSeconds ?? 0
  if (lifetimeSeconds < 1 || lifetimeSeconds > keyPackageLifetimeSecondsMax) {
    const reason = `Key packages live 1 to ${keyPackageLifetimeSecondsMax} seconds.`
    throw new RefusedError('malformed', reason)
  }
  return {
    kind: 'publish-key-packages',
    packages,
    lastResort,
    lifetimeSeconds,
    replace: one.replace ?? false,
  }
}

// ---------------------------------------------------------------- answers, to and from the wire

type ResponseFields = Omit<wire.Response.$Properties, 'requestId'>

export function messageResponseToWire(body: MessageResponseBody): ResponseFields {
  switch (body.kind) {
    case 'send':
      return { send: sendOutcomeToWire(body) }
    case 'read-commit':
      return { readCommit: body.commit ?? {} }
    case 'fetch':
      return {
        fetch: { messages: [...body.messages], waiting: body.waiting, more: body.more },
      }
    case 'acknowledge':
      return { acknowledge: { waiting: body.waiting } }
    case 'status':
      return { status: { state: states.indexOf(body.state) } }
    case 'publish-key-packages':
      return { publishKeyPackages: { available: body.available } }
    case 'take-key-package':
      return {
        takeKeyPackage: {
          packages: body.packages.map(({ isLastResort, ...one }) => ({
            ...one,
            lastResort: isLastResort,
          })),
        },
      }
    case 'contact-words':
      return { contactWords: contactTokensAnswerToWire(body) }
    case 'arrived': {
      const { message, waiting } = body
      return { arrived: { ...(message && { message }), waiting } }
    }
  }
}

function sendOutcomeToWire(body: SendOutcome): wire.SendAnswer.$Properties {
  if (body.outcome !== 'conflict') return { [body.outcome]: { untilMs: body.untilMs } }
  return { conflict: { messageId: body.messageId, envelope: body.envelope } }
}

/**
 * Converts a mailbox or key package response from its wire form. Returns undefined for any other kind of response.
 * @throws RefusedError `malformed`
 */
export function readMessageResponse(one: wire.Response): MessageResponseBody | undefined {
  if (one.send) return { kind: 'send', ...readSendOutcome(one.send) }
  if (one.readCommit) return { kind: 'read-commit', commit: readSlotCommit(one.readCommit) }
  if (one.fetch) {
    const messages = (one.fetch.messages ?? []).map(readWaitingMessage)
    if (messages.some(({ place }, i) => i > 0 && place <= (messages[i - 1]?.place ?? 0))) {
      throw new RefusedError('malformed', 'The places of fetched messages rise.')
    }
    return {
      kind: 'fetch',
      messages,
      waiting: one.fetch.waiting ?? 0,
      more: one.fetch.more ?? false,
    }
  }
  if (one.acknowledge) return { kind: 'acknowledge', waiting: one.acknowledge.waiting ?? 0 }
  if (one.status) {
    const state = expectPresent(states[one.status.state ?? 0], 'State of a message')
    return { kind: 'status', state }
  }
  if (one.publishKeyPackages) {
    return { kind: 'publish-key-packages', available: one.publishKeyPackages.available ?? 0 }
  }
  if (one.takeKeyPackage) return readKeyPackagesAnswer(one.takeKeyPackage)
  if (one.contactWords) return readContactTokensAnswer(one.contactWords)
  if (one.arrived) {
    const { message, waiting } = one.arrived
    return {
      kind: 'arrived',
      message: message ? readWaitingMessage(message) : undefined,
      waiting: waiting ?? 0,
    }
  }
  return undefined
}

function readSlotCommit(one: wire.ReadCommitAnswer.$Properties): SlotCommit | undefined {
  if (!one.envelope?.length) return undefined
  const takenAtMs = expectSafeInteger(one.takenAtMs, 'Time of a commit')
  return { envelope: expectValidEnvelopeSize(one.envelope), ...(takenAtMs > 0 && { takenAtMs }) }
}

function readSendOutcome(one: wire.SendAnswer.$Properties): SendOutcome {
  if (one.conflict) {
    return {
      outcome: 'conflict',
      messageId: readMessageId(one.conflict.messageId),
      envelope: expectValidEnvelopeSize(one.conflict.envelope),
    }
  }
  const outcome = one.stored ? 'stored' : 'queued'
  const { untilMs } = expectPresent(one.stored ?? one.queued, 'Outcome')
  return { outcome, untilMs: expectTimestampMs(untilMs, 'Time until which a message is kept') }
}

function readWaitingMessage(one: wire.WaitingMessage.$Properties): WaitingMessage {
  return {
    place: expectSafeInteger(one.place, 'Place in the queue'),
    messageId: readMessageId(one.messageId),
    envelope: expectValidEnvelopeSize(one.envelope),
    storedAtMs: expectTimestampMs(one.storedAtMs, 'Time of storing'),
  }
}

function readKeyPackagesAnswer(one: wire.TakeKeyPackageAnswer.$Properties): MessageResponseBody {
  const packages = (one.packages ?? []).map((each) => ({
    device: expectBytesOfLength(each.device, ownerKeyBytes, 'Device key'),
    package: readKeyPackage(each.package),
    isLastResort: each.lastResort ?? false,
  }))
  const devices = new Set(packages.map(({ device }) => bytesToHex(device)))
  if (packages.length > devicesMax || devices.size < packages.length) {
    throw new RefusedError('malformed', 'Each device has at most one key package in an answer.')
  }
  return { kind: 'take-key-package', packages }
}

// ---------------------------------------------------------------- fields

function expectBytesOfLength(
  bytes: Uint8Array | null | undefined,
  length: number,
  what: string,
): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), length, what)
}

export function readMessageId(bytes: Uint8Array | null | undefined): Uint8Array {
  return expectBytesOfLength(bytes, messageIdBytes, 'Message id')
}

/**
 * Validates the size of an envelope.
 * @throws RefusedError `malformed`, `oversized`
 */
export function expectValidEnvelopeSize(bytes: Uint8Array | null | undefined): Uint8Array {
  if (!bytes?.length) throw new RefusedError('malformed', 'Envelope: missing.')
  if (bytes.length <= envelopeBytesMax) return bytes
  throw new RefusedError('oversized', `An envelope has at most ${envelopeBytesMax} bytes.`)
}

function readKeyPackage(bytes: Uint8Array | null | undefined): Uint8Array {
  const length = bytes?.length ?? 0
  if (bytes && length >= 1 && length <= keyPackageBytesMax) return bytes
  throw new RefusedError('malformed', `A key package has 1 to ${keyPackageBytesMax} bytes.`)
}
