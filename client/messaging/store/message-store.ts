/**
 * What a messenger remembers, as a port: rows in tables, and one transaction for each of its steps. A step is
 * all that makes it safe: the next state of a group is durable together with the letters that it encrypted,
 * and with the texts that it decrypted, before a byte leaves or a mailbox is told to forget one.
 */
import type { ContactWord } from '../../../proto/requests/contact-words.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { Receipt } from '../../core/polls/cast-ballot.js'
import type { Draw } from '../../core/polls/draw-ticket.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { GroupEntry } from '../content/group-door.js'
import type { HistoryPart } from '../content/history-content.js'
import type { RefusalReason } from '../content/knock.js'
import type { TextLifetime } from '../content/text-lifetime.js'
import type { Roles } from '../mls/roles.js'
import type { TextPage } from './bare-texts.js'

/** Rows are found by key; within a shelf they have places. */
export interface Row {
  readonly key: string
  readonly shelf?: string
  /**
   * A whole number from 0, which is what counts when it is absent (`places.ts`); rows of one shelf are read by falling place,
   * which hardly any two share.
   */
  readonly place?: number
}

/** How far a text is on its way to one name. */
export type DeliveryState =
  /** Not sent yet. */
  | 'waiting'
  /** It left for the mixnet; nobody has said that it arrived. */
  | 'sent'
  /** A node that is no home of the name has it, to hand on. */
  | 'queued'
  /** It lies in the mailbox of the name. */
  | 'stored'
  /** The program of the name has it and does not show it: its user has not accepted us. */
  | 'held'
  /** A device of the name has it: it says so, encrypted, or, until then, its home node does, with a `reason`. */
  | 'delivered'
  /** Nobody fetched it in time, or whoever did never confirmed it. */
  | 'expired'
  /** It was given up, for the reason beside it. */
  | 'failed'

/** How far a text is on its way to one recipient, and why. */
export interface Delivery {
  readonly state: DeliveryState
  /** A sentence: why it failed, what it waits for, or by whose word it is delivered. */
  readonly reason?: string
}

/** The file of a text of ours that no node has whole. */
export interface Upload {
  /** waiting: it is on its way, or leaves as soon as it can; failed: it was given up, and can be sent again. */
  readonly state: 'waiting' | 'failed'
  /** A sentence: why it was given up. */
  readonly reason?: string
}

/** What a note between the texts of a conversation tells. */
export type NoteKind =
  | 'created'
  | 'joined'
  | 'joined-later'
  /** Its text is the `GroupEntry` by which the sender says that it let them in; empty: it has named none. */
  | 'added'
  | 'removed'
  | 'left'
  | 'renamed'
  | 'recreated'
  | 'messages-lost'
  /** We came in by a link, and have no other chat with any member. */
  | 'unknown-members'
  | 'key-changed'
  /** Texts stay for so many seconds from now on, as its text says; 0: for good. Without names the sender has only reported it. */
  | 'lifetime'
  /** Members have become admins, or are no longer admins. */
  | 'promoted'
  | 'demoted'
  /** Its text lists the rights of members who are not admins, separated by commas. */
  | 'rights'
  /** Instead of a deleted text: no row says it, but `isDeleted`. It names the admin who deleted it, unless the writer did. */
  | 'deleted'

/** Why another owner key holds a name than before, as far as that can be known. */
export type KeyChange =
  /** The former key has signed the new one: whoever had it has replaced it. */
  | 'rotated'
  /** The same, and devices are gone since: as after the loss of one. */
  | 'devices-dropped'
  /** The name was given up and claimed again, perhaps by somebody else. */
  | 'claimed-again'

/** What a name thinks of a text. */
export interface ReactionPart {
  /** Empty: taken back. */
  readonly emoji: string
  /** By the clock of who reacted: the latest counts. */
  readonly atMs: number
}

/** By name. */
export type Reactions = Readonly<Record<string, ReactionPart>>

/** A text as it was at some time. */
export interface TextVersion {
  /** Of the text itself, or of an edit. */
  readonly id: Uint8Array
  readonly text: string
  /** By the writer's clock. */
  readonly atMs: number
}

/** Which text an amendment is about. */
export interface AmendedText {
  /** lifetime: of no text, but of all that follow in the conversation. */
  readonly what: 'reaction' | 'edit' | 'deletion' | 'lifetime'
  /** Who wrote the text. */
  readonly writer: string
  /** Of the text. */
  readonly id: Uint8Array
  /** When the text was written first. */
  readonly sentAtMs: number
}

/** Shelf: its conversation. Place: its time and, within a millisecond, its number. */
export interface HistoryRow extends Row {
  readonly conversation: string
  readonly kind: 'text' | 'note'
  readonly direction: 'in' | 'out'
  /** The name that said it. */
  readonly sender: string
  /** Of the text, 16 bytes, chosen by its sender. */
  readonly id: Uint8Array
  /** What was said; of a note, the new title or a reason; of `key-changed`, a `KeyChange` or nothing. */
  readonly text: string
  readonly note?: NoteKind
  /** Whom a note is about. */
  readonly names?: readonly string[]
  readonly replyTo?: Uint8Array
  readonly file?: AttachedFile
  readonly upload?: Upload
  /** By the sender's clock, ms since 1970. */
  readonly sentAtMs: number
  /** When it came, by the home node's clock but not after ours. */
  readonly arrivedAtMs: number
  /** By name, of our own texts. */
  readonly deliveries?: Readonly<Record<string, Delivery>>
  /** It came while the sender's key was changed and not accepted. */
  readonly isDoubtful?: boolean
  /** It arrived shortly after its sender's device was removed. */
  readonly isAfterRemoval?: boolean
  readonly reactions?: Reactions
  /** Of an edited text: what it was, and last what it is. */
  readonly versions?: readonly TextVersion[]
  /** Of a text that was edited here: how far the last edit is. */
  readonly editDeliveries?: Readonly<Record<string, Delivery>>
  /** Its writer has deleted it for all: nothing of it is here any more. */
  readonly isDeleted?: boolean
  /** Another device of ours has brought it: who wrote it is known by its word alone. */
  readonly isBrought?: boolean
  /** As its writer knew it. Absent: nobody had ever set one. */
  readonly lifetime?: TextLifetime
  /** When it goes, by the nodes' clocks; absent: it stays, or has not left yet. */
  readonly endsAtMs?: number
  /**
   * It is no message, but our amendment of one: it has an id and deliveries as a text has, so that it arrives as surely.
   * Its shelf is one of its own (`../conversations/amendments.ts`).
   */
  readonly amends?: AmendedText
}

/** How we stand to a conversation. */
export type Standing =
  /** We are in it. */
  | 'open'
  /** Somebody unknown began it; the user has not said yet whether to have it. */
  | 'request'
  | 'left'
  | 'removed'

export interface ConversationRow extends Row {
  readonly kind: 'pair' | 'group'
  /** Of a group; empty for a pair. */
  readonly title: string
  /** Who made it. */
  readonly creator: string
  readonly standing: Standing
  /** Other devices of ours are in this group, and a member lets this one in: until then it is `removed` here. */
  readonly isAwaited?: boolean
  /** MLS groups of the conversation, hex; more than one only in a pair. */
  readonly groups: readonly string[]
  /** The conversation that goes on instead. */
  readonly successor?: string
  /** The successor, if it took over automatically; `../groups/commits/successors.ts`. */
  readonly continuedIn?: string
  readonly successorOffers?: readonly SuccessorOffer[]
  /** Texts that came while it was a request, and their characters. */
  readonly requestTexts: number
  readonly requestCharacters?: number
  /** Of a group: who brought us into it. */
  readonly inviter?: string
  /** It counts as accepted because another device of ours has brought this one in, and the user may not have answered. */
  readonly isAssumed?: boolean
  /** Names that hold texts of ours. */
  readonly heldBy?: readonly string[]
  /** The user has put it away: until a text comes, or also then. */
  readonly archived?: 'until-text' | 'always'
  /** What the user has said on this device: nothing tells of new texts; it stands first. */
  readonly isMuted?: boolean
  readonly isPinned?: boolean
  /** The user has deleted it, and nobody has written in it since: no list shows it. */
  readonly isDeleted?: boolean
  /** When the last text came that the user has deleted with it, by the nodes' clocks: what we wrote until then stays away. */
  readonly deletedUntilMs?: number
  /** How long texts stay that are written now. Absent: nobody has ever set that. */
  readonly lifetime?: TextLifetime
  /** Who has set it, as far as that is known. */
  readonly lifetimeBy?: string
  /** Our inviter may not set the lifetime, and no member who may has stated it to us yet. */
  readonly isLifetimeUnconfirmed?: boolean
  /** When the next text of it goes, or some other time before that, by the nodes' clocks. */
  readonly nextEndMs?: number
  /** Of a group: how people come in by its link. Absent: it has never had one. */
  readonly door?: DoorPart
  /** Names that were in the group and are out: no link lets them in by itself. */
  readonly formerMembers?: readonly string[]
}

/** An automatic successor that a member has named, and that this device has not joined yet. */
export interface SuccessorOffer {
  readonly key: string
  readonly by: string
}

/** The link of a group, and who has come with it. */
export interface DoorPart {
  /** Absent: there is none now. */
  readonly link?: LinkPart
  /** When a member last changed it, by the clock of that one, and the id of the change. */
  readonly setAtMs: number
  readonly id: Uint8Array
  /** Secrets of links that serve no more, the last ones. */
  readonly former: readonly Uint8Array[]
  readonly knocks: readonly KnockPart[]
  /** Those that came on one day, counted from 1970 by the nodes' clocks. */
  readonly knocksOfDay?: { readonly day: number; readonly count: number }
}

/** Secret. */
export interface LinkPart {
  readonly secret: Uint8Array
  readonly entry: GroupEntry
}

/** Somebody who asks to come in. */
export interface KnockPart {
  readonly name: string
  readonly id: Uint8Array
  readonly deviceKey: Uint8Array
  /** When it came, by the nodes' clocks. */
  readonly atMs: number
  /** unchecked: whether the name has this device is not known yet; declined: the user does not want to see it. */
  readonly state: 'unchecked' | 'waiting' | 'declined'
  /** The signed `Knock`, if the requester sent it to us. We forward it to the other members. */
  readonly request?: Uint8Array
  /** The rule by which this device is adding it. */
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
export interface RemovalPart {
  /** When the announcement arrived, by the nodes' clocks. */
  readonly atMs: number
  readonly name: string
  /** The member who announced it. */
  readonly by: string
  /** When this device commits it, if no other device has. */
  readonly dueAtMs: number
}

/** What is known of an MLS group without its secrets. */
export interface GroupRow extends Row {
  readonly conversation: string
  readonly epoch: number
  readonly creator: string
  /** Node key of the creator's home that orders the commits. */
  readonly sequencer: Uint8Array
  readonly members: readonly LeafRow[]
  readonly ownLeaf: number
  /** Absent: the group has no admins. */
  readonly roles?: Roles
  /** In a group with admins, the keys of devices whose clients may not enforce roles. */
  readonly olderDevices?: readonly Uint8Array[]
  /** Keys of devices that are in it by the word of whoever invited us; `../groups/unknown-members.ts`. */
  readonly unchecked?: readonly Uint8Array[]
  readonly removals?: readonly RemovalPart[]
  /** Members that have no device in the group for now; `../groups/departures.ts`. */
  readonly awaited?: readonly string[]
  /** Another member has written in it. */
  readonly isConfirmed: boolean
  /** Until then, the member whose Welcome told us the roles. That member may replace it with another one. */
  readonly inviter?: string
  /** Read, but not written in any more. */
  readonly isSuperseded: boolean
  /** Messages that this device encrypted since it last renewed its keys. */
  readonly encrypted: number
  /** When this device next replaces its leaf key (`../groups/commits/leaf-updates.ts`). Until `isReady`, it waits for a message of another name. */
  readonly leafUpdate?: { readonly dueAtMs: number; readonly isReady: boolean }
}

/** Secret: `encodeGroup` of the engine. */
export interface StateRow extends Row {
  readonly state: Uint8Array
}

export interface LetterPart {
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  readonly receiptKey: Uint8Array
}

/** A commit on its way to its place. */
export interface OrderedPart extends LetterPart {
  /** Absent in rows of earlier versions: the group's own id, and `epoch`. */
  readonly order?: CommitOrder
}

/** A commit of ours of which it is not known yet whether it has its place. Key: the group. */
export interface PendingRow extends Row, OrderedPart {
  readonly epoch: number
  readonly commit: Uint8Array
  readonly welcome?: Uint8Array
  /** Secret: the group once the commit has won. */
  readonly next: Uint8Array
  readonly added: readonly { readonly name: string; readonly deviceKey: Uint8Array }[]
  /** Indices of the leaves that it removes only because their names no longer list them. */
  readonly unlisted?: readonly number[]
  /** The sequencer has not answered since then, by the nodes' clocks, while others did. */
  readonly silentSinceMs?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** The last commit of a group, until it is known that it has its place. Key: the group. */
export interface UnprovenRow extends Row, OrderedPart {
  /** Its place. */
  readonly epoch: number
  readonly commit: Uint8Array
  /** Secret: the group before it, to go back to when another commit has the place. */
  readonly before: Uint8Array
  /** It is not taken yet: it takes us out. */
  readonly isHeld: boolean
  readonly isOwn: boolean
  readonly takenAtMs: number
  readonly attempts: number
  readonly dueAtMs: number
  /** As in `PendingRow`. */
  readonly silentSinceMs?: number | undefined
  /** Commits that came after it while the sequencer did not answer. They are asked about next, in this order. */
  readonly later?: readonly UnprovenRow[]
}

/** A change that a group should see, until a commit has made it. Shelf: the group. */
export interface GroupChangeRow extends Row {
  readonly group: string
  /**
   * renew: a device that has fallen behind is taken out and comes in again, by one commit. The last five change roles
   * (`../groups/roles/role-changes.ts`); with `allow` and `restrict`, `name` is a right.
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
  /** With `renew`: the device's signed `RejoinRequest`, if it has asked. */
  readonly request?: Uint8Array
  /** Absent: every device of the name. */
  readonly deviceKey?: Uint8Array
  readonly attempts: number
  readonly dueAtMs: number
}

/** What waits for a name that somebody holds and nobody can write to yet. */
export interface ForUnready {
  /** When that was last found out; absent: it does not wait for that. */
  readonly unreadyAtMs?: number | undefined
}

/** A text that is not encrypted yet. Key: that of its history row. */
export interface DraftRow extends Row, ForUnready {
  readonly conversation: string
  /** As in `OutboxRow`. */
  readonly timesAgain?: number
  readonly madeAtMs: number
  readonly attempts: number
  readonly dueAtMs: number
}

export interface OutboxRow extends Row, LetterPart, ForUnready {
  /** The epoch for which its text was encrypted. */
  readonly epoch?: number | undefined
  /** When a node accepted it, by the nodes' clocks. */
  readonly postedAtMs?: number
  /** The letter's queue, whose letters leave one after the other. */
  readonly lane: string
  readonly recipient: string
  /** Key of the history row whose text it carries. */
  readonly text?: string
  /** Devices that are members by the Welcome which it carries. */
  readonly invited?: readonly Uint8Array[]
  /** When the first invitation was made whose place this one has taken, by the nodes' clocks. */
  readonly invitedAtMs?: number
  /** It may be lost: nothing waits for it. */
  readonly isExpendable: boolean
  readonly group: string
  /**
   * direct: sent to the recipient's own address, to be posted when no receipt comes; taken: a node has it, to be
   * asked what became of it; fetched: a device has it by the word of its home node, to be said again when no receipt comes;
   * unfetched: an invitation that has expired, until another one takes its place.
   */
  readonly stage: 'waiting' | 'direct' | 'taken' | 'fetched' | 'unfetched'
  /** How often its text was said again because nobody confirmed it. */
  readonly timesAgain?: number
  readonly attempts: number
  readonly dueAtMs: number
  readonly madeAtMs: number
  readonly takenBy?: Uint8Array
  /** Kept so long by the node that has it. */
  readonly untilMs?: number
  /** Once a home node has it, it goes to a second one. */
  readonly needsSpare?: boolean
  /** It is such a spare: the home node that has it already. */
  readonly alreadyAt?: Uint8Array
}

/** A message that cannot be read yet. Key: its letter. Shelf: its group. */
export interface WaitingRow extends Row {
  readonly group: string
  /**
   * unproven: the group's last commit may have no place; in-order: what came before it has just become readable; no-room:
   * there are too many conversations.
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
  /** 0: what it waited for has come. */
  readonly dueAtMs: number
  readonly attempts: number
}

/** What the sender of texts that came is still to be told. */
export interface OwedRow extends Row {
  readonly conversation: string
  readonly name: string
  readonly ids: readonly Uint8Array[]
  readonly dueAtMs: number
  /**
   * Absent: that we have them. held: that they are not shown. refused: that they cannot be. wanted: that those can be sent again, since the user has
   * accepted their sender, until they have come; wanted-later: not yet; deleted: not yet, and the user has deleted the
   * conversation since, so that later ones are a new request. reactions: our own, by their ids, to all who are in the conversation.
   * read: a read receipt for our other devices (`../conversations/read-receipts.ts`).
   */
  readonly about?: 'held' | 'refused' | 'wanted' | 'wanted-later' | 'deleted' | 'reactions' | 'read'
  /** How often they were asked for. */
  readonly attempts?: number
}

/** Secret. Key: the reference of the key package. */
export interface PackageRow extends Row {
  readonly package: Uint8Array
  readonly secrets: Uint8Array
  readonly isLastResort: boolean
  /** A Welcome has used this last resort. */
  readonly isUsed?: boolean
  /** Since when every home node has a newer last resort, by the nodes' clocks. */
  readonly replacedAtMs?: number
  readonly untilMs: number
}

/** Key: the name. Our own name has one too. */
export interface ContactRow extends Row {
  /** The owner key that the user trusts: of the first registration seen, or the one accepted last. */
  readonly pinnedKey: Uint8Array
  readonly ownerKey: Uint8Array
  /** Of its registration; -1: nobody here has seen one (`../groups/pending-changes.ts`). */
  readonly sequence: number
  readonly devices: readonly Uint8Array[]
  /** Since when the name has these devices, as far as we saw it change. */
  readonly devicesSinceMs?: number
  /** When devices (hex) were recently taken off the registration (`../groups/removed-senders.ts`). */
  readonly unlistedAtMs?: Readonly<Record<string, number>>
  /** Those of these devices that may have been lost at any earlier time. */
  readonly lostEarlier?: readonly Uint8Array[]
  readonly firstSeenMs: number
  /** Mixnet addresses by device key (hex), for direct mode. */
  readonly addresses: Readonly<Record<string, { address: string; untilMs: number }>>
  /** Until when the address that we told them serves. */
  readonly toldUntilMs: number
  /** The user wants nothing of it. */
  readonly isBlocked?: boolean
  /** When the user last blocked or unblocked it, on any device, by the nodes' clocks. */
  readonly blockedAtMs?: number
  /** Of the owner key, if it is not the pinned one. */
  readonly keyChange?: KeyChange | undefined
  /** Devices whose program knows reactions, edits, deletions, lifetimes and texts with files (`../contacts/reacting-devices.ts`). */
  readonly reactingDevices?: readonly Uint8Array[]
  /** Another device of ours has said which key the user trusts there: that counts once. */
  readonly isPinBrought?: boolean
  /** Of our own name: when each other device (hex) was last told that ours does, by the nodes' clocks. */
  readonly toldDevices?: Readonly<Record<string, number>>
}

/** Our mailbox at a home node. Key: the node (hex); empty: any, before such rows were kept. */
export interface HomeRow extends Row {
  /** All that it kept had been taken then, by its clock. */
  readonly readAtMs: number
  /** The same by our clock; absent: nobody noted it. */
  readonly readAtOwnMs?: number
}

/**
 * A group that may have gone on without us while we were away: nothing is built on its state until a member has shown that
 * it is current. Key: the group.
 */
export interface DoubtRow extends Row {
  /** By the nodes' clocks. */
  readonly sinceMs: number
  /** Ids of our requests to be added again: a receipt of one says that the state is current. */
  readonly asked: readonly Uint8Array[]
  /** We miss changes, and the node that orders them has forgotten them. */
  readonly isForgotten: boolean
  /** The cause is our own long absence. Other members can bring about every other cause. */
  readonly isAfterAbsence?: true
  /** The member whose commit has removed this device and added it again. */
  readonly renewedBy?: string
  /** Our epoch when we learned that. A member may repeat the missing commits. */
  readonly forgottenEpoch?: number | undefined
  readonly attempts: number
  readonly dueAtMs: number
}

/** A member's device that asked to be added again, or was. Key: the group and the device (hex). */
export interface ReturnRow extends Row {
  /** Requests that are not later than this are over. */
  readonly atMs: number
  /** Only in rows of `../groups/resync/missed-updates.ts`: a leaf update that is kept for absent members. */
  readonly commit?: Uint8Array
  /** The key of the device that made that update. */
  readonly committer?: Uint8Array
  /** When that update was last repeated, by this device's clock. Absent unless it is of our name, and unconfirmed. */
  readonly repeatedAtMs?: number
  /** Only in rows of `../groups/sent-settings.ts`: an encoded content that we have sent, and its recipients. */
  readonly setting?: { readonly content: Uint8Array; readonly names: readonly string[] }
  /** The epoch of that content or of our leave note, or the one to which the updates lead that a device was sent. */
  readonly epoch?: number
}

/** A letter that was taken. Place: its number. */
export interface SeenRow extends Row {
  /** Of a text that has not come yet (`../conversations/early-amendments.ts`). */
  readonly reactions?: Reactions
  readonly isDeleted?: boolean
  /** When another device of ours read a message that has not arrived here yet. */
  readonly readAtMs?: number
}

/** A message of others that was not shown yet (`../conversations/unread-messages.ts`). Key: that of its history row. Shelf: its conversation. */
export interface NewsRow extends Row {}

/** A text that goes at some time (`../conversations/endings.ts`). Key: that of its history row. Shelf: its conversation. */
export interface EndingRow extends Row {}

/** A file that is here, all of it or some pieces. Key: its message. */
export interface FileRow extends Row {
  readonly pieces: number
  readonly keptAtMs: number
  /** No node has all of it yet. */
  readonly isLeaving: boolean
}

/** Key: the message and the number. Shelf: the message. Place: the number. */
export interface PieceRow extends Row {
  /** As nodes have it. */
  readonly piece: Uint8Array
}

/** Where old messages are that go out. */
export interface TransferRounds {
  /** Those that stand lower, down to `until`, have still to go. */
  readonly before: number
  /** 0 in the first round. The second one brings what has come since the first began, and may stand further up. */
  readonly until: number
  /** The place of what was written when the first round began. */
  readonly begunAt: number
  /** That nodes have got for it. */
  readonly bytes: number
  /** When a node had the whole part; when the other device was last told of it, and how often. */
  readonly partAtMs: number
  readonly toldAtMs: number
  readonly toldTimes: number
}

/** Old messages that go to another device of ours, or come from one. Key: `../conversations/transfers.ts`. */
export interface TransferRow extends Row {
  readonly direction: 'in' | 'out'
  /** Key of the other device. */
  readonly device: Uint8Array
  /** 16 random bytes: the next time there are others. */
  readonly transfer: Uint8Array
  readonly state: 'going' | 'done' | 'stopped' | 'failed'
  /** A sentence: why it failed. */
  readonly reason?: string
  /** That the new device has, and about how many there are. */
  readonly messages: number
  readonly allMessages: number
  /** Of the last part that the new device has; 0: none. */
  readonly number: number
  /** One that it has still to take. */
  readonly part?: HistoryPart
  /** Of what goes out. */
  readonly rounds?: TransferRounds
}

/** What somebody calls himself, as he said it last. */
export interface SaidProfile {
  /** 16 bytes. */
  readonly id: Uint8Array
  /** Empty: none. */
  readonly displayName: string
  readonly hasPicture: boolean
  /** By the clock of who said it. */
  readonly setAtMs: number
  /** Since when the name is here, by the nodes' clocks. */
  readonly sinceMs: number
}

/** Key: the name. Our own has one too. */
export interface ProfileRow extends Row {
  /** Absent: nothing, or it was removed here. */
  readonly said?: SaidProfile
  /** Of one that was removed here: it can be asked for again. */
  readonly removedId?: Uint8Array
  /** Which of its devices (hex) got our profile, by the id of that one, and when: by the nodes' clocks. */
  readonly told?: Readonly<Record<string, ToldProfile>>
}

export interface ToldProfile {
  readonly id: Uint8Array
  readonly atMs: number
  /** The device has said that it has it. */
  readonly isConfirmed: boolean
}

/** By which home nodes know letters of contacts. Key: the name whose home nodes they are; our own has one too. */
export interface WordsRow extends Row {
  /** Latest first. Of others only the latest. */
  readonly words: readonly ContactWord[]
  /** When the latest came or was made, by the nodes' clocks. */
  readonly sinceMs: number
  /** Of others: who held the name then. */
  readonly ownerKey?: Uint8Array
  /** Of our own: which home nodes (hex) have them, by the number of the latest, and since when. */
  readonly leftAt?: Readonly<Record<string, { readonly number: number; readonly atMs: number }>>
}

/** The picture of a profile: a small JPEG. Key: the name. */
export interface PictureRow extends Row {
  readonly picture: Uint8Array
}

/** A group that we have asked to come into by its link. Key: the mark in the link (hex). */
export interface JoiningRow extends Row {
  /** Secret. */
  readonly secret: Uint8Array
  readonly title: string
  /** Id of our knock. */
  readonly id: Uint8Array
  /** By the nodes' clocks. */
  readonly askedAtMs: number
  /** Who was asked. */
  readonly asked: readonly AskedPart[]
  /** Nobody has let us in for a week. */
  readonly isUnanswered?: boolean
}

export interface AskedPart {
  readonly name: string
  readonly devices: readonly Uint8Array[]
  /** Why the link is of no use there. */
  readonly refusal?: RefusalReason
}

/**
 * A poll that was opened here, with our ballot: a key, and what undoes the blinding, which nobody else may have. Backups leave it out,
 * since a ballot that two places cast counts for neither. Key: the hash of its file (hex).
 */
export interface PollRow extends Row {
  readonly file: Uint8Array
  /** When it was opened first, and when it ends, by the nodes' clocks. */
  readonly openedAtMs: number
  readonly endsAtMs: number
  /** Absent: members were not asked yet. */
  readonly draw?: Draw
  /** When a quorum had signed it. */
  readonly drawnAtMs?: number
  /** Why this device asks for none: a sentence. */
  readonly obstacle?: string
  readonly vote?: VoteRow
}

export interface VoteRow {
  /** From 0. */
  readonly choice: number
  readonly leavesAtMs: number
  /** Its time was not drawn. */
  readonly isNow?: boolean
  /** How often its time has passed while nothing ran. */
  readonly missed?: number
  /** How often members were asked that a quorum does without. */
  readonly further?: number
  /** Once it was ready to leave: always the same. */
  readonly ballot?: Uint8Array
  readonly receipts: readonly Receipt[]
}

/** A poll that we were making when it was interrupted: members count polls, and take this one again. Key: its kind. */
export interface PollDraftRow extends Row {
  readonly head: Uint8Array
  readonly signature: Uint8Array
  /** Once members have given their keys. */
  readonly file?: Uint8Array
}

/** Our pass of one day for one service, or what has come of drawing it. Key: the hash of the service's poll file (hex), and the day. */
export interface PassRow extends Row {
  readonly endsAtMs: number
  readonly draw: Draw
  /** Once a quorum has signed it. */
  readonly pass?: string
}

export interface Tables {
  readonly conversations: ConversationRow
  readonly groups: GroupRow
  readonly states: StateRow
  readonly pendings: PendingRow
  readonly unproven: UnprovenRow
  readonly wishes: GroupChangeRow
  readonly drafts: DraftRow
  readonly outbox: OutboxRow
  readonly waiting: WaitingRow
  readonly owed: OwedRow
  readonly packages: PackageRow
  readonly contacts: ContactRow
  readonly homes: HomeRow
  readonly doubts: DoubtRow
  readonly returns: ReturnRow
  readonly history: HistoryRow
  readonly seen: SeenRow
  readonly news: NewsRow
  readonly endings: EndingRow
  readonly files: FileRow
  readonly pieces: PieceRow
  readonly transfers: TransferRow
  readonly profiles: ProfileRow
  readonly pictures: PictureRow
  readonly joining: JoiningRow
  readonly words: WordsRow
  readonly polls: PollRow
  readonly pollDrafts: PollDraftRow
  readonly passes: PassRow
}

export type Table = keyof Tables

export type Change =
  | { readonly [T in Table]: { readonly table: T; readonly put: Tables[T] } }[Table]
  | { readonly table: Table; readonly remove: string }
  /** Removes the rows of a shelf whose place is lower. */
  | { readonly table: Table; readonly shelf: string; readonly removeBelow: number }

/**
 * What comes back is equal to what was put, and never the same object twice. Rows are made of texts, finite numbers, truth
 * values and bytes, in plain objects and lists: no other kind comes back from every memory.
 */
export interface MessageMemory {
  /** Every row of a table, in any order. */
  all<T extends Table>(table: T): Promise<readonly Tables[T][]>
  get<T extends Table>(table: T, key: string): Promise<Tables[T] | undefined>
  /** Rows of a shelf with a place lower than `before`, which may be any number, the highest first. */
  page<T extends Table>(
    table: T,
    shelf: string,
    before: number,
    limit: number,
  ): Promise<readonly Tables[T][]>
  /** Of the history, by a memory that has a quicker way to them than its rows. `textPage` reads from any memory. */
  texts?(conversation: string, before: number): Promise<TextPage>
  /**
   * Resolves when all of them are durable; when it rejects, all or none are.
   * @throws NothingSavedError when it is certain that none are
   */
  commit(changes: readonly Change[]): Promise<void>
}

/** The memory holds what it held before, and may take the same changes later, as when a disk has room again. */
export class NothingSavedError extends Error {
  override readonly name = 'NothingSavedError'
}
