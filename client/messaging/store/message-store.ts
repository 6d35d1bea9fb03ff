/**
 * The interface of a messenger's store, and the types of its rows. Each step of the messenger is one transaction, and
 * its safety rests on that: the next state of a group is saved together with the envelopes that it encrypted and the
 * messages that it decrypted, before any byte is sent or any envelope is acknowledged.
 *
 * The names of tables and of row properties are stored as they are, and must not change.
 */
import type { ContactToken } from '../../../proto/requests/contact-tokens.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { Receipt } from '../../core/polls/cast-ballot.js'
import type { TicketRequest } from '../../core/polls/obtain-ticket.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { GroupEntry } from '../content/group-link-content.js'
import type { HistoryPart } from '../content/history-content.js'
import type { JoinRefusalReason } from '../content/join-request.js'
import type { MessageLifetime } from '../content/message-lifetime.js'
import type { Roles } from '../mls/roles.js'
import type { TextPage } from './bare-texts.js'

/**
 * The fields that all rows share. A row is found by its `key`. It may also belong to a partition of its table (stored
 * as `shelf`), in which it has a position (stored as `place`).
 */
export interface Row {
  readonly key: string
  readonly shelf?: string
  /**
   * The position in the partition: an integer from 0, and 0 if absent (`positions.ts`). A partition is read by
   * descending position. Two rows rarely share one.
   */
  readonly place?: number
}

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
}

/** The upload state of our own message's file, while no node has all of it. */
export interface Upload {
  /** `waiting`: the upload is running, or starts as soon as it can. `failed`: it was abandoned, and can be retried. */
  readonly state: 'waiting' | 'failed'
  /** An English sentence that says why the upload was abandoned. */
  readonly reason?: string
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
  | 'renamed'
  | 'recreated'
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
export interface HistoryRow extends Row {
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
  /** True if the message arrived shortly after its sender's device was removed. */
  readonly isAfterRemoval?: boolean
  readonly reactions?: Reactions
  /** The versions of an edited message, oldest first. The last is the current one. */
  readonly versions?: readonly MessageVersion[]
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
  /** When the message disappears, by the nodes' clocks. Absent if it does not, or has not been sent yet. */
  readonly endsAtMs?: number
  /**
   * Set if the row is not a message, but our own update of one. It has an id and deliveries like a message, so that it
   * is delivered as reliably. Such rows have a partition of their own (`../conversations/message-updates.ts`).
   */
  readonly amends?: UpdateTarget
}

/** Our membership status in a conversation. */
export type Standing =
  /** We are an active member. */
  | 'open'
  /** A stranger has started the conversation, and the user has not accepted or dismissed it yet. */
  | 'request'
  | 'left'
  | 'removed'

export interface ConversationRow extends Row {
  readonly kind: 'pair' | 'group'
  /** The title of a group. Empty for a direct conversation (`pair`). */
  readonly title: string
  /** The name that created the conversation. */
  readonly creator: string
  readonly standing: Standing
  /**
   * True if our other devices are in this group, and a member has yet to add this one. Until then `standing` is
   * `removed`.
   */
  readonly isAwaited?: boolean
  /** The ids (hex) of the conversation's MLS groups. Only a direct conversation can have more than one. */
  readonly groups: readonly string[]
  /** The key of the conversation that has replaced this one. */
  readonly successor?: string
  /** The key of the successor, if it took over automatically (`../groups/commits/successors.ts`). */
  readonly continuedIn?: string
  readonly successorOffers?: readonly SuccessorOffer[]
  /** The number of messages that arrived while the conversation was a request, and of their characters. */
  readonly requestTexts: number
  readonly requestCharacters?: number
  /** For a group, the member who added us. */
  readonly inviter?: string
  /**
   * True if the conversation counts as accepted only because another of our devices added this one. The user may not
   * have answered the request.
   */
  readonly isAssumed?: boolean
  /** The recipients that are holding our messages back, because their users have not accepted us. */
  readonly heldBy?: readonly string[]
  /** Set if the user has archived the conversation: until the next message arrives, or permanently. */
  readonly archived?: 'until-text' | 'always'
  /** The user's settings on this device: no notifications of new messages, and listed first. */
  readonly isMuted?: boolean
  readonly isPinned?: boolean
  /** True if the user has deleted the conversation and no message has arrived since. No list shows it. */
  readonly isDeleted?: boolean
  /**
   * The arrival time of the last message that the user deleted with the conversation, by the nodes' clocks. Messages up
   * to that time that come from our other devices are dropped.
   */
  readonly deletedUntilMs?: number
  /** The lifetime of new messages. Absent if it has never been set. */
  readonly lifetime?: MessageLifetime
  /** The member who set the lifetime, if known. */
  readonly lifetimeBy?: string
  /** True if our inviter may not set the lifetime, and no member who may has stated it to us yet. */
  readonly isLifetimeUnconfirmed?: boolean
  /**
   * A time at or before which the conversation's next message disappears, and at which expiry is checked again. It is
   * by the nodes' clocks.
   */
  readonly nextEndMs?: number
  /**
   * The group's join link and its join requests (`door` is the stored name). Absent if the group has never had a link.
   */
  readonly door?: JoinLinkState
  /** The former members of the group. No link admits them without approval. */
  readonly formerMembers?: readonly string[]
}

/** An automatic successor that a member has named, and that this device has not joined yet. */
export interface SuccessorOffer {
  readonly key: string
  readonly by: string
}

/**
 * The join link of a group, and the join requests that came through it. `knocks` is the stored name of join requests.
 */
export interface JoinLinkState {
  /** The current link. Absent if it is turned off. */
  readonly link?: StoredJoinLink
  /** The time of the link's last change, by the clock of the member who made it, and the id of that change. */
  readonly setAtMs: number
  readonly id: Uint8Array
  /** The secrets of the most recently withdrawn links. */
  readonly former: readonly Uint8Array[]
  readonly knocks: readonly StoredJoinRequest[]
  /** The number of join requests on one day. Days are counted from 1970, by the nodes' clocks. */
  readonly knocksOfDay?: { readonly day: number; readonly count: number }
}

/** The secret of a join link, and its admission rule. */
export interface StoredJoinLink {
  readonly secret: Uint8Array
  readonly entry: GroupEntry
}

/** A join request that this device has received, directly or from another member. */
export interface StoredJoinRequest {
  readonly name: string
  readonly id: Uint8Array
  readonly deviceKey: Uint8Array
  /** When the request arrived, by the nodes' clocks. */
  readonly atMs: number
  /**
   * `unchecked`: it is not known yet whether the name lists this device. `declined`: the user has hidden the request.
   */
  readonly state: 'unchecked' | 'waiting' | 'declined'
  /** The signed join request, if the requester sent it to us. We forward it to the other members. */
  readonly request?: Uint8Array
  /** The rule by which this device is adding the requester. */
  readonly admitted?: GroupEntry
  readonly attempts: number
  readonly dueAtMs: number
}

export interface LeafRow {
  readonly leafIndex: number
  readonly name: string
  readonly deviceKey: Uint8Array
}

/** A removal that was announced and is not committed yet. */
export interface AnnouncedRemoval {
  /** When the announcement arrived, by the nodes' clocks. */
  readonly atMs: number
  readonly name: string
  /** The member who announced the removal. */
  readonly by: string
  /** When this device commits the removal, if no other device has. */
  readonly dueAtMs: number
}

/** The state of an MLS group, without its secrets. */
export interface GroupRow extends Row {
  readonly conversation: string
  readonly epoch: number
  readonly creator: string
  /** The key of the sequencer: the creator's home node that orders the commits. */
  readonly sequencer: Uint8Array
  readonly members: readonly LeafRow[]
  readonly ownLeaf: number
  /** The admins and rights. Absent if the group has no admins. */
  readonly roles?: Roles
  /** In a group with admins, the keys of devices whose clients may not enforce roles. */
  readonly olderDevices?: readonly Uint8Array[]
  /**
   * The keys of member devices that only our inviter vouches for, and that were not looked up yet
   * (`../groups/unchecked-members.ts`).
   */
  readonly unchecked?: readonly Uint8Array[]
  readonly removals?: readonly AnnouncedRemoval[]
  /** The members that temporarily have no device in the group (`../groups/departures.ts`). */
  readonly awaited?: readonly string[]
  /** Whether another member has sent a message in the group. */
  readonly isConfirmed: boolean
  /**
   * Until `isConfirmed`, the member whose Welcome told us the roles. That member may replace it with another Welcome.
   */
  readonly inviter?: string
  /** Whether a newer group has replaced this one. It is still read, but no longer written to. */
  readonly isSuperseded: boolean
  /** The number of messages that this device has encrypted since it last renewed its keys. */
  readonly encrypted: number
  /**
   * When this device next replaces its leaf key (`../groups/commits/leaf-updates.ts`). Until `isReady`, it waits for a
   * message from another name.
   */
  readonly leafUpdate?: { readonly dueAtMs: number; readonly isReady: boolean }
}

/** The secret state of an MLS group, as `encodeGroup` serialises it. */
export interface GroupStateRow extends Row {
  readonly state: Uint8Array
}

export interface StoredEnvelope {
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  readonly receiptKey: Uint8Array
}

/** The envelope that submits a commit to the sequencer. */
export interface StoredCommitEnvelope extends StoredEnvelope {
  /** The slot that the commit claims. Absent in rows of earlier versions, where it is the group's id and `epoch`. */
  readonly order?: CommitOrder
}

/** A commit of ours that the sequencer has not confirmed yet. The key is the group. */
export interface PendingCommitRow extends Row, StoredCommitEnvelope {
  readonly epoch: number
  readonly commit: Uint8Array
  readonly welcome?: Uint8Array
  /** The secret state of the group after the commit, which is used if the commit wins. */
  readonly next: Uint8Array
  readonly added: readonly { readonly name: string; readonly deviceKey: Uint8Array }[]
  /** The indices of the leaves that the commit removes only because their names no longer list them. */
  readonly unlisted?: readonly number[]
  /** Since when the sequencer has not answered while other nodes did, by the nodes' clocks. */
  readonly silentSinceMs?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** The last commit of a group, until the sequencer has confirmed that it holds its slot. The key is the group. */
export interface UnprovenCommitRow extends Row, StoredCommitEnvelope {
  /** The epoch whose slot the commit claims. */
  readonly epoch: number
  readonly commit: Uint8Array
  /** The secret state of the group before the commit, for rolling back if another commit holds the slot. */
  readonly before: Uint8Array
  /** Whether the commit is not applied yet, because it removes this device. */
  readonly isHeld: boolean
  readonly isOwn: boolean
  readonly takenAtMs: number
  readonly attempts: number
  readonly dueAtMs: number
  /** Since when the sequencer has not answered, as in `PendingCommitRow`. */
  readonly silentSinceMs?: number | undefined
  /** The commits that followed while the sequencer did not answer. They are checked next, in this order. */
  readonly later?: readonly UnprovenCommitRow[]
}

/**
 * A pending change of a group, stored until a commit has made it. The partition is the group, and `wishes` is the
 * table's stored name.
 */
export interface GroupChangeRow extends Row {
  readonly group: string
  /**
   * The kind of change. `refresh` renews our keys. `renew` removes a device that has fallen behind and adds it again,
   * in one commit. The last five change roles (`../groups/roles/role-changes.ts`); with `allow` and `restrict`, `name`
   * is a right.
   */
  readonly want:
    | 'add'
    | 'remove'
    | 'refresh'
    | 'renew'
    | 'promote'
    | 'demote'
    | 'allow'
    | 'restrict'
    | 'succeed'
  readonly name: string
  /** For `renew`, the device's signed `RejoinRequest`, if it has sent one. */
  readonly request?: Uint8Array
  /** The device that the change applies to. Absent if it applies to every device of the name. */
  readonly deviceKey?: Uint8Array
  readonly attempts: number
  readonly dueAtMs: number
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
  /** If this invitation repeats an expired one, when the first was made, by the nodes' clocks. */
  readonly invitedAtMs?: number
  /** Whether the envelope may be lost, because nothing waits for it. */
  readonly isExpendable: boolean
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
  /** Set if this row is such a redundant copy: the key of the home node that already has the envelope. */
  readonly alreadyAt?: Uint8Array
}

/** A received message that cannot be processed yet. The key identifies its envelope, and the partition is its group. */
export interface WaitingRow extends Row {
  readonly group: string
  /**
   * Why the message waits. The less obvious values are:
   * - `unproven`: the group's last commit may not hold its slot.
   * - `in-order`: earlier messages have just become readable, and go first.
   * - `no-room`: there are too many conversations.
   */
  readonly why:
    | 'unknown-group'
    | 'future-epoch'
    | 'uncertified'
    | 'unproven'
    | 'in-order'
    | 'no-room'
  readonly epoch: number
  readonly message: Uint8Array
  readonly arrivedAtMs: number
  readonly untilMs: number
  /** When to try again. It is 0 once the thing that the message waited for has arrived. */
  readonly dueAtMs: number
  readonly attempts: number
}

/**
 * Pending receipts, or other answers that the sender of received messages has yet to get. `owed` is the table's stored
 * name.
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
   * - `reactions`: `ids` are our own delayed reactions, for all members of the conversation.
   * - `read`: a read receipt for our other devices (`../conversations/read-receipts.ts`).
   */
  readonly about?: 'held' | 'refused' | 'wanted' | 'wanted-later' | 'deleted' | 'reactions' | 'read'
  /** How often the sender was asked to resend the messages. */
  readonly attempts?: number
}

/** One of our key packages, with its secrets. The key is the package's reference. */
export interface KeyPackageRow extends Row {
  readonly package: Uint8Array
  readonly secrets: Uint8Array
  readonly isLastResort: boolean
  /** True if a Welcome has used this last-resort package. */
  readonly isUsed?: boolean
  /** Since when every home node has had a newer last-resort package, by the nodes' clocks. */
  readonly replacedAtMs?: number
  readonly untilMs: number
}

/** A contact. The key is its name. Our own name has a row too. */
export interface ContactRow extends Row {
  /** The owner key that the user trusts: that of the first registration seen, or the one accepted last. */
  readonly pinnedKey: Uint8Array
  readonly ownerKey: Uint8Array
  /**
   * The sequence number of the contact's registration, or -1 if this device has not seen one
   * (`../groups/pending-changes.ts`).
   */
  readonly sequence: number
  readonly devices: readonly Uint8Array[]
  /** When this device last saw the list of devices change. */
  readonly devicesSinceMs?: number
  /**
   * When devices were recently removed from the registration, by device key in hex (`../groups/removed-senders.ts`).
   */
  readonly unlistedAtMs?: Readonly<Record<string, number>>
  /** The devices in `unlistedAtMs` that may have been lost at any earlier time. */
  readonly lostEarlier?: readonly Uint8Array[]
  readonly firstSeenMs: number
  /** The contact's mixnet addresses for direct mode, by device key (hex). */
  readonly addresses: Readonly<Record<string, { address: string; untilMs: number }>>
  /** Until when the mixnet address that we gave the contact is valid. */
  readonly toldUntilMs: number
  /** True if the user has blocked the contact. */
  readonly isBlocked?: boolean
  /** When the user last blocked or unblocked the contact, on any device, by the nodes' clocks. */
  readonly blockedAtMs?: number
  /** Why the owner key has changed, if it is not the pinned one. */
  readonly keyChange?: KeyChange | undefined
  /**
   * The devices whose client supports reactions, edits, deletions, lifetimes and attachments
   * (`../contacts/update-support.ts`).
   */
  readonly reactingDevices?: readonly Uint8Array[]
  /**
   * True if a history transfer has reported which key the user trusts on another of our devices. Only the first such
   * report counts.
   */
  readonly isPinBrought?: boolean
  /**
   * In our own row: when each of our other devices (hex) was last told that this one supports message updates, by the
   * nodes' clocks.
   */
  readonly toldDevices?: Readonly<Record<string, number>>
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
}

/**
 * A resync of a group that may have advanced while we were offline. No commit builds on our state until a member has
 * confirmed that it is current. The key is the group, and `doubts` is the table's stored name.
 */
export interface ResyncRow extends Row {
  /** When the resync began, by the nodes' clocks. */
  readonly sinceMs: number
  /** The ids of our rejoin requests. A receipt for one of them confirms that our state is current. */
  readonly asked: readonly Uint8Array[]
  /** Whether we have missed commits that the sequencer no longer has. */
  readonly isForgotten: boolean
  /** True if the cause is our own long absence. Other members can bring about every other cause. */
  readonly isAfterAbsence?: true
  /** The member whose commit has removed this device and added it again. */
  readonly renewedBy?: string
  /** Our epoch when `isForgotten` was set. A member may still repeat the missing commits. */
  readonly forgottenEpoch?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/**
 * Records that a member's device has asked to rejoin, or was added again. The key is the group and the device (hex).
 * Other modules use this table (`returns`) for the records that the optional fields describe.
 */
export interface RejoinRow extends Row {
  /** Rejoin requests that are not later than this time count as handled. */
  readonly atMs: number
  /** Only in rows of `../groups/resync/missed-leaf-updates.ts`: a leaf update that is kept for absent members. */
  readonly commit?: Uint8Array
  /** The key of the device that made that update. */
  readonly committer?: Uint8Array
  /**
   * When that update was last repeated, by this device's clock. Absent unless our own name made it, and it is
   * unconfirmed.
   */
  readonly repeatedAtMs?: number
  /** Only in rows of `../groups/sent-settings.ts`: an encoded content that we have sent, and its recipients. */
  readonly setting?: { readonly content: Uint8Array; readonly names: readonly string[] }
  /** The epoch of that content or of our leave note, or the epoch that the leaf updates sent to a device lead to. */
  readonly epoch?: number
}

/** Records an envelope that was processed, to recognise duplicates. The position is its sequence number. */
export interface SeenRow extends Row {
  /**
   * The reactions to, or the deletion of, a message that has not arrived yet (`../conversations/early-message-updates.ts`).
   */
  readonly reactions?: Reactions
  readonly isDeleted?: boolean
  /** When another device of ours read a message that has not arrived here yet. */
  readonly readAtMs?: number
}

/**
 * Marks a received message as unread (`../conversations/unread-messages.ts`). The key is that of its history row, the
 * partition is its conversation, and `news` is the table's stored name.
 */
export interface UnreadRow extends Row {}

/**
 * Schedules the expiry of a disappearing message (`../conversations/message-expiry.ts`). The key is that of its history row,
 * the partition is its conversation, and `endings` is the table's stored name.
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

/** A history transfer to or from another of our devices. `../conversations/transfer-rows.ts` defines the key. */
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

/** The latest profile that a name has sent, without its picture. */
export interface StoredProfile {
  /** The id of this version of the profile: 16 bytes. */
  readonly id: Uint8Array
  /** The display name, or empty for none. */
  readonly displayName: string
  readonly hasPicture: boolean
  /** When the profile was set, by its owner's clock. */
  readonly setAtMs: number
  /** Since when this device has had this display name, by the nodes' clocks. */
  readonly sinceMs: number
}

/** The profile of a name, and which of its devices have ours. The key is the name. Our own name has a row too. */
export interface ProfileRow extends Row {
  /** The name's profile. Absent if it has sent none, or the profile was removed on this device. */
  readonly said?: StoredProfile
  /** The id of a profile that was removed on this device, so that it can be requested again. */
  readonly removedId?: Uint8Array
  /** For each of the name's devices (hex): the id of our profile that it was sent, and when, by the nodes' clocks. */
  readonly told?: Readonly<Record<string, SentProfile>>
}

export interface SentProfile {
  readonly id: Uint8Array
  readonly atMs: number
  /** Whether the device has confirmed that it has the profile. */
  readonly isConfirmed: boolean
}

/**
 * The contact tokens by which a name's home nodes recognise envelopes from its contacts (`words` is their stored name).
 * The key is the name. Our own name has a row too.
 */
export interface ContactTokensRow extends Row {
  /** The tokens, newest first. For other names only the newest is kept. */
  readonly words: readonly ContactToken[]
  /** When the newest token arrived or was created, by the nodes' clocks. */
  readonly sinceMs: number
  /** For another name, its owner key at that time. */
  readonly ownerKey?: Uint8Array
  /** For our own name: the number of the newest token that each home node (hex) has, and since when. */
  readonly leftAt?: Readonly<Record<string, { readonly number: number; readonly atMs: number }>>
}

/** The picture of a profile, a small JPEG. The key is the name. */
export interface PictureRow extends Row {
  readonly picture: Uint8Array
}

/** Our own request to join a group through its link. The key is the group's mark in the link (hex). */
export interface JoiningRow extends Row {
  /** The secret of the link. */
  readonly secret: Uint8Array
  readonly title: string
  /** The id of our join request. */
  readonly id: Uint8Array
  /** When we made the request, by the nodes' clocks. */
  readonly askedAtMs: number
  /** The members to whom the request was sent. */
  readonly asked: readonly AskedMember[]
  /** True if no member has admitted us within a week. */
  readonly isUnanswered?: boolean
}

export interface AskedMember {
  readonly name: string
  readonly devices: readonly Uint8Array[]
  /** The reason that this member gave for refusing the request. */
  readonly refusal?: JoinRefusalReason
}

/**
 * A poll that was opened on this device, with our ballot's key and blinding secret, which no one else may have. Backups
 * omit the row, since a ballot that two devices cast counts for neither. The key is the hash of the poll file (hex).
 */
export interface PollRow extends Row {
  readonly file: Uint8Array
  /** When the poll was first opened, and when it ends, by the nodes' clocks. */
  readonly openedAtMs: number
  readonly endsAtMs: number
  /** The state of obtaining our ticket. Absent if the federation's members have not been asked yet. */
  readonly draw?: TicketRequest
  /** When a quorum had signed the ticket. */
  readonly drawnAtMs?: number
  /** An English sentence that says why this device requests no ticket. */
  readonly obstacle?: string
  readonly vote?: VoteRow
}

export interface VoteRow {
  /** The index of the chosen option, from 0. */
  readonly choice: number
  readonly leavesAtMs: number
  /** True if the user chose to send the ballot at once, instead of at a random time. */
  readonly isNow?: boolean
  /** How often the ballot's sending time has passed while the program was not running. */
  readonly missed?: number
  /** How often the remaining members were asked after a quorum already had the ballot. */
  readonly further?: number
  /** The encoded ballot, once it was ready to be sent. Every attempt sends these same bytes. */
  readonly ballot?: Uint8Array
  readonly receipts: readonly Receipt[]
}

/**
 * A poll whose creation was interrupted. Members count the polls that we create, and accept this same one again. The
 * key is the kind of poll.
 */
export interface PollDraftRow extends Row {
  readonly head: Uint8Array
  readonly signature: Uint8Array
  /** The poll file, once the members have given their keys. */
  readonly file?: Uint8Array
}

/**
 * Our pass for one day and one service, or the state of obtaining it. The key is the hash of the service's poll file
 * (hex), and the day.
 */
export interface PassRow extends Row {
  readonly endsAtMs: number
  readonly draw: TicketRequest
  /** The pass, once a quorum has signed it. */
  readonly pass?: string
}

export interface Tables {
  readonly conversations: ConversationRow
  readonly groups: GroupRow
  readonly states: GroupStateRow
  readonly pendings: PendingCommitRow
  readonly unproven: UnprovenCommitRow
  readonly wishes: GroupChangeRow
  readonly drafts: DraftRow
  readonly outbox: OutboxRow
  readonly waiting: WaitingRow
  readonly owed: PendingReceiptRow
  readonly packages: KeyPackageRow
  readonly contacts: ContactRow
  readonly homes: HomeNodeRow
  readonly doubts: ResyncRow
  readonly returns: RejoinRow
  readonly history: HistoryRow
  readonly seen: SeenRow
  readonly news: UnreadRow
  readonly endings: ExpiryRow
  readonly files: FileRow
  readonly pieces: ChunkRow
  readonly transfers: TransferRow
  readonly profiles: ProfileRow
  readonly pictures: PictureRow
  readonly joining: JoiningRow
  readonly words: ContactTokensRow
  readonly polls: PollRow
  readonly pollDrafts: PollDraftRow
  readonly passes: PassRow
}

export type Table = keyof Tables

export type RowChange =
  | { readonly [T in Table]: { readonly table: T; readonly put: Tables[T] } }[Table]
  | { readonly table: Table; readonly remove: string }
  /** Removes the rows of a partition whose position is lower than `removeBelow`. */
  | { readonly table: Table; readonly shelf: string; readonly removeBelow: number }

/**
 * The storage of a messenger. A row that is read equals the one that was written, and is a new object each time. Rows
 * may contain only strings, finite numbers, booleans and bytes, in plain objects and arrays, because not every
 * implementation preserves other types.
 */
export interface MessageStore {
  /** Returns every row of a table, in any order. */
  all<T extends Table>(table: T): Promise<readonly Tables[T][]>
  get<T extends Table>(table: T, key: string): Promise<Tables[T] | undefined>
  /**
   * Returns the rows of a partition whose position is lower than `before`, highest first. `before` may be any number.
   */
  page<T extends Table>(
    table: T,
    shelf: string,
    before: number,
    limit: number,
  ): Promise<readonly Tables[T][]>
  /**
   * Returns a page of message texts, if the store has a faster way to them than reading the history rows.
   * `readTextPage` works with any store.
   */
  texts?(conversation: string, before: number): Promise<TextPage>
  /**
   * Saves changes atomically. It resolves when all are durable. If it rejects, either all or none were saved.
   * @throws NothingSavedError if it is certain that none were saved
   */
  commit(changes: readonly RowChange[]): Promise<void>
}

/**
 * Thrown when a commit has left the store unchanged. The same changes may succeed later, for example once the disk has
 * space again.
 */
export class NothingSavedError extends Error {
  override readonly name = 'NothingSavedError'
}
