import type { Reason } from '../../../../proto/reasons.js'
import type { AttachedFile } from '../../content/attached-file.js'
import type { HistoryPart } from '../../content/history-content.js'
import type { MessageLifetime } from '../../content/message-lifetime.js'
import type { Presentation } from '../../content/message-presentation.js'
import type { Row } from './row.js'

/** The delivery state of a message for one recipient. */
export type DeliveryState =
  /** The message has not been sent yet. */
  | 'waiting'
  /** The message was sent into the mixnet, but no node has confirmed it. */
  | 'sent'
  /** A node that is not a home node of the recipient has the message, and will forward it. */
  | 'queued'
  /** The message is in the recipient's mailbox. */
  | 'stored'
  /** The recipient's client has the message but hides it, because its user has not accepted us. */
  | 'held'
  /**
   * A device of the recipient has the message. Until its encrypted receipt confirms that, the state rests on the home
   * node's report, and has a `reason`.
   */
  | 'delivered'
  /** No device fetched the message in time, or the device that did never confirmed it. */
  | 'expired'
  /** Sending was abandoned. `reason` says why. */
  | 'failed'

/** The delivery state of a message for one recipient, with an explanation. */
export interface Delivery {
  readonly state: DeliveryState
  /** An English sentence that says why the delivery failed, what it waits for, or who reported it as delivered. */
  readonly reason?: string
  /** The code and parameters of `reason`. Read it with `reasonOf`, which also handles messages that older versions stored. */
  readonly translatable?: Reason
  /**
   * True if the recipient's client has sent a receipt. False if a device has fetched the message, or may have, but no receipt
   * has come: then neither `delivered` nor `expired` is certain. Absent in all other cases.
   */
  readonly isConfirmed?: boolean
}

/** The upload state of our own message's file, while no node has all of it. */
export interface Upload {
  /** `waiting`: the upload is running, or starts as soon as it can. `failed`: it was abandoned, and can be retried. */
  readonly state: 'waiting' | 'failed'
  /** An English sentence that says why the upload was abandoned. */
  readonly reason?: string
  /** The code and parameters of `reason`. Read it with `reasonOf`, which also handles messages that older versions stored. */
  readonly translatable?: Reason
}

/** The kind of event that a system message in a conversation records. */
export type NoteKind =
  | 'created'
  | 'joined'
  | 'joined-later'
  /**
   * Members were added. The text is the `GroupEntry` rule by which the sender says it admitted them, or empty if it
   * named none.
   */
  | 'added'
  | 'removed'
  | 'left'
  /** The text is the new title. If `names` is an empty list, the sender has only reported an existing one. */
  | 'renamed'
  /** The group's picture was changed or removed. If `names` is an empty list, the sender has only reported that. */
  | 'picture'
  | 'recreated'
  /** Messages may be missing. If `names` has our own name, this device was restored and has lost messages that it sent. */
  | 'messages-lost'
  /** We joined through a link, and have no other conversation with any member. */
  | 'unknown-members'
  | 'key-changed'
  /**
   * The lifetime of new messages was set. The text is the number of seconds, or 0 for no expiry. Without `names`, the
   * sender has only reported an existing setting.
   */
  | 'lifetime'
  /** Members have become admins, or are no longer admins. */
  | 'promoted'
  | 'demoted'
  /** The rights of members who are not admins have changed. The text lists them, separated by commas. */
  | 'rights'
  /**
   * The placeholder for a deleted message, whose row has `isDeleted` instead of this kind. It names the admin who
   * deleted the message, unless the author did.
   */
  | 'deleted'

/** The reason why a name has a different owner key than before, as far as it can be determined. */
export type KeyChange =
  /** The previous key has signed the new one, so the holder of the previous key made the change. */
  | 'rotated'
  /** As `rotated`, and devices were also removed, as after the loss of a device. */
  | 'devices-dropped'
  /** The name was retired and then registered again, possibly by a different person. */
  | 'claimed-again'

/** One name's stored reaction to a message. */
export interface StoredReaction {
  /** The emoji, or empty if the reaction was withdrawn. */
  readonly emoji: string
  /** The time of the reaction by its sender's clock. The latest reaction counts. */
  readonly atMs: number
}

/** The reactions to a message, by the name that reacted. */
export type Reactions = Readonly<Record<string, StoredReaction>>

/** One version of an edited message. */
export interface MessageVersion {
  /** The id of the original message, or of the edit that made this version. */
  readonly id: Uint8Array
  readonly text: string
  /** When the version was written, by the author's clock. */
  readonly atMs: number
}

/** The kind of a message update, and the message that it applies to. */
export interface UpdateTarget {
  /** The kind of update. `lifetime` applies to no single message, but to all later ones in the conversation. */
  readonly what: 'reaction' | 'edit' | 'deletion' | 'lifetime'
  /** The author of the updated message. */
  readonly writer: string
  /** The id of the updated message. */
  readonly id: Uint8Array
  /** When the updated message was originally sent. */
  readonly sentAtMs: number
}

/**
 * A message or system message in a conversation's history. The partition is the conversation. The position is the
 * message's time, plus a counter within the millisecond.
 */
export interface HistoryRow extends Row, Presentation {
  readonly conversation: string
  readonly kind: 'text' | 'note'
  readonly direction: 'in' | 'out'
  /** The name that sent the message. */
  readonly sender: string
  /** The id of the message: 16 bytes, chosen by its sender. */
  readonly id: Uint8Array
  /**
   * The body of the message. In a system message it is the new title or a reason, and for `key-changed` a `KeyChange`
   * or empty.
   */
  readonly text: string
  readonly note?: NoteKind
  /** The names that a system message is about. */
  readonly names?: readonly string[]
  readonly replyTo?: Uint8Array
  readonly file?: AttachedFile
  readonly upload?: Upload
  /** The time of sending by the sender's clock, in ms since 1970. */
  readonly sentAtMs: number
  /** The time of arrival by the home node's clock, but no later than our own clock. */
  readonly arrivedAtMs: number
  /** For our own messages, the delivery state by recipient name. */
  readonly deliveries?: Readonly<Record<string, Delivery>>
  /** True if the message arrived while its sender had a changed key that the user had not accepted. */
  readonly isDoubtful?: boolean
  /** True if the message or an edit of it arrived, or may have arrived, after its sender's device was removed. */
  readonly isAfterRemoval?: boolean
  /** The latest arrival of the message or an edit from each device, by a prefix of its key. It stays on this device. */
  readonly arrivals?: Readonly<Record<string, number>>
  readonly reactions?: Reactions
  /** The versions of an edited message, oldest first. The last is the current one. */
  readonly versions?: readonly MessageVersion[]
  /** The time of the latest edit that another device could not supply. It counts while all `versions` are earlier. */
  readonly lostEditAtMs?: number
  /** For a message that was edited on this device, the delivery state of the last edit by recipient name. */
  readonly editDeliveries?: Readonly<Record<string, Delivery>>
  /** True if the message was deleted for all members. None of its content remains in the row. */
  readonly isDeleted?: boolean
  /**
   * True if a history transfer copied the message from another of our devices. Only that device vouches for who wrote
   * it.
   */
  readonly isBrought?: boolean
  /** The conversation's lifetime setting, as the author knew it. Absent if none had ever been set. */
  readonly lifetime?: MessageLifetime
  /** A later setting that the author has stated without the right to make it. It counts once a member with the right states it too. */
  readonly unconfirmedLifetime?: MessageLifetime
  /** When the message disappears, by the nodes' clocks. Absent if it does not, or has not been sent yet. */
  readonly endsAtMs?: number
  /**
   * Set if the row is not a message, but our own update of one. It has an id and deliveries like a message, so that it
   * is delivered as reliably. Such rows have a partition of their own (`../../conversations/message-updates.ts`).
   */
  readonly amends?: UpdateTarget
}

/** A record of any kind in `../seen-records.ts`. The position is its sequence number. */
export interface SeenRow extends Row {
  /**
   * The reactions to a message that has not arrived yet, its deletion, and a lost edit (`../../conversations/early-message-updates.ts`).
   */
  readonly reactions?: Reactions
  readonly isDeleted?: boolean
  readonly lostEditAtMs?: number
  /** When another device of ours read a message that has not arrived here yet. */
  readonly readAtMs?: number
}

/**
 * Marks a received message as unread (`../../conversations/unread-messages.ts`). The key is that of its history row, the
 * partition is its conversation.
 */
export interface UnreadRow extends Row {}

/**
 * Schedules the expiry of a disappearing message (`../../conversations/message-expiry.ts`). The key is that of its history row,
 * the partition is its conversation.
 */
export interface ExpiryRow extends Row {}

/** A file that is stored on this device, completely or in part. The key is that of its message. */
export interface FileRow extends Row {
  readonly pieces: number
  readonly keptAtMs: number
  /** Whether the file still has to be uploaded, because no node has all of it. */
  readonly isLeaving: boolean
}

/**
 * One chunk of a locally stored file. The key is the message and the chunk's number. The partition is the message, and
 * the position is the number.
 */
export interface ChunkRow extends Row {
  /** The encrypted chunk, as nodes store it. */
  readonly piece: Uint8Array
}

/** The progress of an outgoing history transfer, which walks the history from newest to oldest in two rounds. */
export interface TransferRounds {
  /** The messages at positions below this one, down to `until`, have yet to be sent. */
  readonly before: number
  /**
   * The lowest position of this round. It is 0 in the first round. The second round sends the messages that arrived
   * since the first began, and so ends at a higher position.
   */
  readonly until: number
  /** The position that a new message had when the first round began. */
  readonly begunAt: number
  /** The number of bytes uploaded to nodes for this transfer. */
  readonly bytes: number
  /**
   * When a node had the whole current part. The next two fields say when, and how often, the other device was notified
   * of it.
   */
  readonly partAtMs: number
  readonly toldAtMs: number
  readonly toldTimes: number
}

/** A history transfer to or from another of our devices. `../../account/transfer-rows.ts` defines the key. */
export interface TransferRow extends Row {
  readonly direction: 'in' | 'out'
  /** The key of the other device. */
  readonly device: Uint8Array
  /** The id of the transfer: 16 random bytes, new for each transfer. */
  readonly transfer: Uint8Array
  readonly state: 'going' | 'done' | 'stopped' | 'failed'
  /** An English sentence that says why the transfer failed. */
  readonly reason?: string
  /** The number of messages that the receiving device has. `allMessages` is the estimated total. */
  readonly messages: number
  readonly allMessages: number
  /** The number of the last part that the receiving device has, or 0 if it has none. */
  readonly number: number
  /** The part that the receiving device has yet to download. */
  readonly part?: HistoryPart
  /** The progress of an outgoing transfer. */
  readonly rounds?: TransferRounds
}
