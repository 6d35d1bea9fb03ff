/**
 * Defines the interface of a mixnet transport, which public names call a carrier. Only addresses, bytes, counts of
 * reply blocks (SURBs) and sender tags cross it, so the layers above know nothing about Nym. See docs/protocol/nym.md,
 * "Nym's client programs".
 */
import { truncateErrorMessage } from '../../proto/basics/truncate.js'

/**
 * An opaque handle for the sender of an anonymous message. It is stable for a pair of sender and recipient while the
 * sender's transport lives. Never log, store or display it (docs/protocol/peer-wire.md, "What nodes never share").
 */
export type SenderTag = string & { readonly __brand: 'SenderTag' }

/** A message received from the mixnet. It can be answered only if it has a sender tag. */
export interface Frame {
  readonly bytes: Uint8Array
  readonly senderTag?: SenderTag
}

/**
 * The connection state of a mixnet transport.
 * - `connecting`: not usable yet.
 * - `connected`: usable.
 * - `reconnecting`: the network is unreachable, and sends wait.
 * - `failed`: the transport has given up, and can only be closed.
 * - `closed`: the transport was closed.
 */
export type TransportState = 'connecting' | 'connected' | 'reconnecting' | 'failed' | 'closed'

/**
 * The callbacks of a transport. They are passed when it is opened, so that no early frame is lost. Frames are delivered
 * only after the opening has resolved; state changes may come earlier.
 */
export interface TransportEvents {
  onFrame(frame: Frame): void
  /**
   * Called when the connection state or its reason changes.
   * @param reason A readable explanation of why the transport is not connected. It is never given for `connected`.
   */
  onState?(state: TransportState, reason?: string): void
  /**
   * Reports whether nym-api currently lists our gateway, which newly started clients need in order to reach us. Called
   * repeatedly, by the transports that know this.
   */
  onListing?(isListed: boolean): void
  /**
   * Called when a sender has supplied reply blocks without a message, by the transports that renew them. They last
   * until `endMs`, in milliseconds since 1970. That is 0 for blocks that only replace used ones.
   */
  onReplyBlocksRenewed?(senderTag: SenderTag, endMs: number, count?: number): void
  /**
   * Called when accepted replies to a sender may have been dropped, by the transports that can tell. Without a tag,
   * the Nym client was replaced, and all its queued replies and reply blocks are gone.
   */
  onRepliesLost?(senderTag?: SenderTag): void
  /** Reports whether our own reply blocks name the wrong key rotation. Some peers' replies are lost while they do. */
  onOwnBlocksMislabelled?(areMislabelled: boolean): void
  /** Aborts the opening of the transport, which then rejects with `closed`. */
  readonly signal?: AbortSignal
}

/**
 * The bytes exchanged with the gateway (as websocket frames) and downloaded from nym-api since the transport was
 * opened.
 */
export interface TransportTraffic {
  readonly sentBytes: number
  readonly receivedBytes: number
}

/** Hints for a transport that paces its packets. Other transports ignore them. */
export interface SendOptions {
  /** Withdraws the message if it is still waiting. The send then rejects with `closed`. */
  readonly signal?: AbortSignal | undefined
  /** Whether the message may start a burst of fast slots, as the chunks of a file do. */
  readonly isBulk?: boolean
  /** Whether a bulk message waits until the other lanes have nothing to send. */
  readonly isBackground?: boolean
}

/**
 * The client side of a transport. It sends messages with reply blocks, and receives the replies as frames without a
 * sender tag.
 */
export interface ClientTransport {
  /** The mixnet address at which others can reach this transport. */
  readonly address: string
  readonly state: TransportState
  /**
   * Hands one message to the mixnet. Resolves when the message is accepted, which does not mean delivered: an address
   * that is no longer in use is accepted too. A paced transport accepts a message once its packets have left. The
   * caller may reuse `bytes` after the promise resolves.
   * @param replySurbs The number of single-use reply blocks to attach, from 0 to `replySurbsMax`. With 0, the message
   *   has no sender tag.
   * @throws CarrierError `invalid-address`, `oversized`, `disconnected` (the wait for the network timed out),
   *   `overloaded`, `failed`, `closed`
   */
  send(address: string, bytes: Uint8Array, replySurbs: number, options?: SendOptions): Promise<void>
  /**
   * Stops the transport and releases its resources. Accepted messages get a short time to leave, and sends that are
   * still waiting are rejected with `closed`. Safe to call twice.
   */
  close(): Promise<void>
}

/** A transport that can also reply to frames that have a sender tag, as a node does. */
export interface ServerTransport extends ClientTransport {
  /**
   * Replies through the sender's reply blocks. Like `send`, it resolves on acceptance. Sender tags are kept in memory
   * only, so tags from an earlier run, or from before a restart of the Nym client, are unknown.
   * @throws CarrierError `unknown-tag`, `oversized`, `disconnected`, `overloaded`, `failed`, `closed`
   */
  reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void>
  /**
   * The time at which reply blocks that arrive now expire unless the transport renews them, in milliseconds
   * since 1970. Undefined if the transport cannot know it; then assume a day after their arrival.
   */
  readonly replyBlocksEndMs?: number | undefined
  /** The traffic counters. Absent if the transport cannot measure its traffic. */
  readonly traffic?: TransportTraffic | undefined
  /**
   * Replaces the running Nym client with a new one at the same address. Use it when nothing arrives although the
   * gateway responds. Earlier sender tags become unknown.
   */
  renew?(): void
}

/**
 * The `code` of a CarrierError.
 * - `invalid-address`, `unknown-tag`, `oversized`: the call was invalid and had no effect.
 * - `disconnected`: the network stayed unreachable until the wait timed out.
 * - `overloaded`: the send queue is full.
 * - `identity`: the stored identity is corrupt, or its gateway is gone. Nothing was overwritten.
 * - `configuration`: the options cannot work.
 * - `failed`, `closed`: see TransportState.
 */
export type CarrierErrorCode =
  | 'invalid-address'
  | 'unknown-tag'
  | 'oversized'
  | 'disconnected'
  | 'overloaded'
  | 'identity'
  | 'configuration'
  | 'failed'
  | 'closed'

/** The mixnet cannot be reached, or its configuration or the saved identity is invalid. `code` says which. */
export class CarrierError extends Error {
  override readonly name = 'CarrierError'
  constructor(
    readonly code: CarrierErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(truncateErrorMessage(message), options)
  }
}

/**
 * Stores a transport's identity, and thus its address, across restarts. The identity is one opaque secret blob that is
 * replaced as a whole. `save` resolves when the blob is durable.
 */
export interface IdentityStore {
  load(): Promise<Uint8Array | undefined>
  save(identity: Uint8Array): Promise<void>
}
