/** Extends the transport interface for the responder, which keeps the reply blocks where the node can manage them. */
import type { SenderTag, ServerTransport, TransportEvents } from '../../client/mixnet/transport.js'

/** The implementations that can serve a node's own mixnet identity. */
export const transportNames = ['sdk', 'responder'] as const
export type TransportName = (typeof transportNames)[number]

export interface NodeTransportEvents extends TransportEvents {
  /** Whether the node pushes to this sender. Its blocks are then evicted last, and replaced before they expire. */
  hasRoute?(senderTag: SenderTag): boolean
}

export interface NodeTransport extends ServerTransport {
  readonly responder?: ResponderStatus
}

/** The totals of the SURB table. They say nothing about any one sender. */
export interface ReplyBlockCounts {
  readonly senders: number
  readonly blocks: number
  /** The estimated memory of the table, and its limit. */
  readonly bytes: number
  readonly bytesMax: number
  /** The blocks that have left the table, by reason. */
  readonly used: number
  readonly expired: number
  readonly evicted: number
}

export interface SentPacketCounts {
  readonly sent: number
  readonly retransmitted: number
  /** The packets that were given up without an ack. */
  readonly abandoned: number
  readonly blockRequests: number
  /** The packets that now wait for their turn, for a reply block or for their ack. */
  readonly pending: number
}

export interface ResponderCounts {
  readonly replyBlocks: ReplyBlockCounts
  readonly packets: SentPacketCounts & { readonly received: number; readonly malformed: number }
}

/** The counts of a running responder, or the reason why the SDK has replaced it. */
export type ResponderStatus = Partial<ResponderCounts> & { readonly fallbackReason?: string }
