import type { CommitOrder } from '../../../../proto/requests/messages.js'
import type { Row } from './row.js'

export interface StoredEnvelope {
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  readonly receiptKey: Uint8Array
}

/** The field of rows that may wait for a registered name that cannot receive messages yet. */
export interface AwaitsRecipient {
  /** When the name was last found unable to receive. Absent if the row does not wait for that. */
  readonly unreadyAtMs?: number | undefined
}

/** An outgoing message that is not encrypted yet. The key is that of its history row. */
export interface DraftRow extends Row, AwaitsRecipient {
  readonly conversation: string
  /** How often the message was resent, as in `OutboxRow`. */
  readonly timesAgain?: number
  readonly madeAtMs: number
  readonly attempts: number
  readonly dueAtMs: number
}

export interface OutboxRow extends Row, StoredEnvelope, AwaitsRecipient {
  /** The epoch for which the envelope's message was encrypted. */
  readonly epoch?: number | undefined
  /** When a node accepted the envelope, by the nodes' clocks. */
  readonly postedAtMs?: number
  /** The envelope's queue (`lane` is the stored name). The envelopes of one queue are sent one after another. */
  readonly lane: string
  readonly recipient: string
  /** The key of the history row whose message the envelope carries. */
  readonly text?: string
  /** If the envelope carries a Welcome, the keys of the devices that it adds. */
  readonly invited?: readonly Uint8Array[]
  /** True for a Welcome that home nodes are asked to keep as long as commits. */
  readonly wantsLongRetention?: boolean
  /** If this invitation repeats an expired one, when the first was made, by the nodes' clocks. */
  readonly invitedAtMs?: number
  /** Whether the envelope may be lost, because nothing waits for it. */
  readonly isExpendable: boolean
  /** True for a copy that has yet to be sent directly to our devices in use (`../../send/own-copies.ts`). */
  readonly needsDirectSend?: boolean
  /** See `OutgoingEnvelope.allowsOldLookup`. */
  readonly allowsOldLookup?: boolean
  /** True for a request for a Welcome, which is sent only once our mailboxes have been read. */
  readonly awaitsFetch?: boolean
  readonly group: string
  /**
   * How far the envelope has come.
   * - `waiting`: it has yet to be sent.
   * - `direct`: it was sent to the recipient's own address, and goes to a node if no receipt comes.
   * - `taken`: a node has it, and will be asked for its delivery state.
   * - `fetched`: the home node reports that a device has it. The message is resent if no receipt comes.
   * - `unfetched`: it is an expired invitation, kept until another one replaces it.
   */
  readonly stage: 'waiting' | 'direct' | 'taken' | 'fetched' | 'unfetched'
  /** How often the message was resent because it was not confirmed. */
  readonly timesAgain?: number
  readonly attempts: number
  readonly dueAtMs: number
  readonly madeAtMs: number
  readonly takenBy?: Uint8Array
  /** When the envelope expires at the node that has it. */
  readonly untilMs?: number
  /** True if a redundant copy goes to a second home node once the first has the envelope. */
  readonly needsSpare?: boolean
  /** True if the recipient's full mailbox has refused the envelope. */
  readonly isMailboxFull?: boolean
  /** The bytes of a Welcome to a direct conversation, which gets its redundant copy only if it is not fetched at once. */
  readonly spare?: Uint8Array | undefined
  /** Set if this row is such a redundant copy: the key of the home node that already has the envelope. */
  readonly alreadyAt?: Uint8Array
  /** Set if that copy is also one for the log of commits. */
  readonly slot?: CommitOrder
}

/** A received message that cannot be processed yet. The key identifies its envelope, and the partition is its group. */
export interface WaitingRow extends Row {
  readonly group: string
  /**
   * Why the message waits. The less obvious values are:
   * - `unproven`: the group's last commit may not hold its slot.
   * - `in-order`: earlier messages have just become readable, and go first.
   * - `no-room`: it is a Welcome that is early, or there are too many conversations.
   * - `unread-log`: it or an earlier message changes the group, and the log may show that its sender was removed.
   */
  readonly why:
    | 'unknown-group'
    | 'future-epoch'
    | 'uncertified'
    | 'unproven'
    | 'in-order'
    | 'no-room'
    | 'unread-log'
  readonly epoch: number
  readonly message: Uint8Array
  readonly arrivedAtMs: number
  readonly untilMs: number
  /** When to try again. It is 0 once the thing that the message waited for has arrived. */
  readonly dueAtMs: number
  readonly attempts: number
}

/**
 * Pending receipts, or other answers that the sender of received messages has yet to get.
 */
export interface PendingReceiptRow extends Row {
  readonly conversation: string
  readonly name: string
  readonly ids: readonly Uint8Array[]
  readonly dueAtMs: number
  /**
   * The kind of answer. Absent for an ordinary receipt.
   * - `held`: the messages are not shown.
   * - `refused`: the messages cannot be shown.
   * - `wanted`: the user has accepted the sender, who is asked to resend the messages until they arrive.
   * - `wanted-later`: as `wanted`, but the user has not accepted the sender yet.
   * - `deleted`: as `wanted-later`, but the user has deleted the conversation, so later messages are a new request.
   * - `suspended`: the messages are requested when the sender's suspension is lifted. 0.3.0 stored these as `deleted`.
   * - `reactions`: `ids` are our own reactions, which an earlier version has delayed. They are sent at once.
   * - `read`: a read receipt for our other devices (`../../conversations/read-receipts.ts`).
   */
  readonly about?:
    | 'held'
    | 'refused'
    | 'wanted'
    | 'wanted-later'
    | 'deleted'
    | 'suspended'
    | 'reactions'
    | 'read'
  /** How often the sender was asked to resend the messages. */
  readonly attempts?: number
}

/**
 * When our mailbox at a home node was last read. The key is the node (hex). An empty key stands for any node, from
 * before these rows were stored.
 */
export interface HomeNodeRow extends Row {
  /** When everything that the node held had last been fetched, by the node's clock. */
  readonly readAtMs: number
  /** The same time by our own clock. Absent if it was not recorded. */
  readonly readAtOwnMs?: number
  /** The earliest time at which the node can have stored an envelope that this device has not fetched. */
  readonly emptiedAtMs?: number
  /** When a read of this node last followed a pause of some hours, by the node's clock. */
  readonly resumedAtMs?: number
  /** The value of `readAtMs` when the node's silence last made this device ask its chats for missed contents. */
  readonly probedForReadAtMs?: number
  /** When a read of this node last ended a long absence, by the nodes' clocks. */
  readonly returnedAtMs?: number
  /** When that absence began. */
  readonly absentSinceMs?: number
  /** The position of the last envelope from this node, and when it was read, by the nodes' clocks. */
  readonly last?: { readonly position: number; readonly atMs: number }
  /** When the user was last warned of a gap in this node's positions. */
  readonly gapWarnedAtMs?: number
  /** When such a gap last started a resync of all groups. */
  readonly resyncedAtMs?: number
}
