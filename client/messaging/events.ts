/** The types that a messenger exposes to its user: conversations, messages, contacts, and the events about them. */
import type { Suspension } from '../core/names/suspension.js'
import type { AttachedFile } from './content/attached-file.js'
import type { GroupEntry } from './content/group-link-content.js'
import type { AlbumPart } from './content/message-presentation.js'
import type { HomeState } from './mail/mail.js'
import type { MemberRight } from './mls/roles.js'
import type { Standing } from './store/rows/conversation-rows.js'
import type {
  Delivery,
  DeliveryState,
  KeyChange,
  NoteKind,
  Upload,
} from './store/rows/history-rows.js'

/** One user's emoji reaction to a message. */
export interface Reaction {
  readonly name: string
  readonly emoji: string
}

/** The edit history of a message. */
export interface EditedText {
  /** When the message was last edited, by its author's clock. */
  readonly atMs: number
  /** The earlier versions that this device knows, oldest first. */
  readonly earlier: readonly { readonly text: string; readonly atMs: number }[]
  /**
   * The delivery state of the last edit, on the device that made it. The `state` of the message refers to the original.
   */
  readonly state?: DeliveryState
  readonly deliveries?: Readonly<Record<string, Delivery>>
}

/**
 * A message in a conversation: either a user's text, or a system message (`kind: 'note'`) that records an event such as
 * a new member.
 */
export interface Message {
  /** The key of the message, which is unique across all conversations. */
  readonly key: string
  /** The id that the sender chose, in hex. The `replyTo` of other messages refers to it. */
  readonly id: string
  readonly conversation: string
  readonly kind: 'text' | 'note'
  readonly direction: 'in' | 'out'
  readonly sender: string
  readonly text: string
  /** For a system message, the kind of event. `names` lists the users that it concerns. */
  readonly note?: NoteKind
  readonly names?: readonly string[]
  /** The `id` of the message that this one replies to. This device may not have that message. */
  readonly replyTo?: string
  /** The attachment, which is stored at a node and must be downloaded separately. With a file, `text` may be empty. */
  readonly file?: AttachedFile
  /** The upload state of our own attachment. Absent once a node has the whole file. */
  readonly upload?: Upload
  /** True if the sender says that the message is a copy of another one. It does not say whose. */
  readonly isForwarded?: true
  /**
   * Set if the file was sent together with others. Parts belong together if `sender` and `album.id` are the same. The
   * sender chooses these values, so parts may be missing or repeat an `index`.
   */
  readonly album?: AlbumPart
  /** The time of sending by the sender's clock, in ms since 1970. */
  readonly sentAtMs: number
  readonly arrivedAtMs: number
  /** The position of the message in its conversation. Later messages have higher positions. */
  readonly place: number
  /** For our own messages, the least advanced state among `deliveries`. */
  readonly state?: DeliveryState
  readonly deliveries?: Readonly<Record<string, Delivery>>
  /**
   * Whether the message arrived while its sender had a changed key that the user had not accepted. It may then be from
   * a different person.
   */
  readonly isDoubtful: boolean
  /**
   * True if the message or an edit of it arrived, or may have arrived, after its sender's device was removed from the name or the
   * group. If this device learns of the removal later, it sets the mark then, and emits `message-changed`.
   */
  readonly isAfterRemoval?: boolean
  /**
   * True if the message was copied from another of our devices by a history transfer. Only that device vouches for who
   * wrote it.
   */
  readonly isBrought?: boolean
  /** The edit history. Absent if `text` is still the original. */
  readonly edited?: EditedText
  /** True if this device has missed the last edit, and the device that it asked no longer had the message. `text` is then outdated. */
  readonly isEditMissing?: boolean
  /** The reactions, at most one per name, sorted by name. Absent if there are none. */
  readonly reactions?: readonly Reaction[]
}

/** A direct conversation with one other name (`kind: 'pair'`), or a group. */
export interface Conversation {
  /** The key of the conversation: `@name` for a direct conversation, and an id in hex for a group. */
  readonly key: string
  readonly kind: 'pair' | 'group'
  /** The title of a group. Empty for a direct conversation. */
  readonly title: string
  /** An id that changes with the group's picture. Absent if there is none to show. */
  readonly picture?: string
  /** True for the user's notes to self: an untitled group of her own, which has no other member. */
  readonly isNotes?: boolean
  /** The name that created the conversation. */
  readonly creator: string
  /** The member who added us, for a group that another user created. */
  readonly inviter?: string
  /** True if the user joined the group after it was founded, and so may have missed messages. */
  readonly isJoinedLate?: boolean
  readonly standing: Standing
  /**
   * True if `standing` is `removed` only because this device is new. Our name is still a member, and a member will add
   * this device.
   */
  readonly isAwaited?: boolean
  /** The names of the other members, sorted. Our own name is not included. */
  readonly members: readonly string[]
  /** The number of our own devices in the conversation, including this one. */
  readonly ownDevices: number
  /** The key of the conversation that has replaced this one. */
  readonly successor?: string
  /**
   * The key of the group in which this chat continues, if it was replaced automatically. The history of that group includes
   * this one's messages, so a list of chats should leave this one out.
   */
  readonly continuedIn?: string
  /** The number of our changes to the group that are not confirmed yet. */
  readonly changesWaiting: number
  /** Whether the user has archived the conversation. */
  readonly isArchived: boolean
  /** True if the user wants no notifications for this conversation. Its messages still arrive. */
  readonly isMuted?: boolean
  /** True if the user wants this conversation listed above the others. */
  readonly isPinned?: boolean
  /** How long new messages in this conversation are kept before they disappear, or 0 if they never do. */
  readonly lifetimeMs: number
  /** The rule for admitting people who have the group's join link. Absent if there is no link. */
  readonly entry?: GroupEntry
  /** The pending join requests, oldest first. Absent if there are none. */
  readonly knocks?: readonly Knocking[]
  /**
   * The admins, and the rights of the other members. Absent if the group has no admins, in which case every member may
   * do everything.
   */
  readonly roles?: GroupRoles
}

/** The admins of a group, and the rights of its other members. Its lists include our own name. */
export interface GroupRoles {
  /**
   * The names of the admins. They can remove members, change roles, manage the link, recreate the group, and delete any
   * message.
   */
  readonly admins: readonly string[]
  /** The rights that the other members have too. */
  readonly rights: readonly MemberRight[]
  /** Members with a device whose client may be too old to enforce roles. */
  readonly olderClients: readonly string[]
}

/** The settings that `mark` changes for a conversation. A setting that is absent keeps its value. */
export interface ConversationMarks {
  /** Whether to suppress notifications for the conversation. */
  readonly isMuted?: boolean
  /** Whether to list the conversation above the others. */
  readonly isPinned?: boolean
}

/** A pending join request from a user who has the group's link. */
export interface Knocking {
  readonly name: string
  readonly atMs: number
  /** Whether a member has approved the request, and the change of the group still awaits confirmation. */
  readonly isComing: boolean
}

/** Our own request to join a group through its link. Once a member admits us, the group becomes a conversation. */
export interface Joining {
  /** The key of the request. It is derived from the link, and differs from the key of the conversation. */
  readonly key: string
  /** The title of the group, as the link states it. */
  readonly title: string
  /** The members to whom the request was sent. */
  readonly names: readonly string[]
  readonly askedAtMs: number
  /**
   * The state of the request.
   * - `asked`: it awaits an answer.
   * - `unanswered`: no member has admitted us within a week, although one still can.
   * - `withdrawn`: the link no longer admits anyone.
   * - `not-in-group`: none of the members who were asked is still in the group.
   */
  readonly state: 'asked' | 'unanswered' | 'withdrawn' | 'not-in-group'
}

/**
 * A name that we have written to or heard from, with the owner key that the user trusts and the one that the name has
 * now.
 */
export interface Contact {
  readonly name: string
  /** `changed` if the name's current owner key differs from the trusted one, and otherwise `known`. */
  readonly state: 'known' | 'changed'
  /** The owner key that the user trusts, SEC1 compressed. */
  readonly trustedKey: Uint8Array
  /** The owner key in the newest registration that this device has seen. */
  readonly ownerKey: Uint8Array
  readonly firstSeenMs: number
  /** Why the key has changed, if `state` is `changed` and the reason can be determined. */
  readonly keyChange?: KeyChange
  /** Whether the user has blocked the contact. Its direct messages are then hidden. */
  readonly isBlocked: boolean
  /** Set while the operators have suspended the name. Its new messages are then hidden, and it receives none. */
  readonly suspension?: Suspension
}

/** The reason why a history transfer is waiting or has failed. */
export type HistoryTrouble =
  | 'offline'
  /** The other device cannot be reached, because it has not been added to any conversation yet. */
  | 'not-in-chats'
  | 'earlier-program'
  /**
   * The other device seems not to be running. The sending device reports `not-taken`, and the receiving device
   * `nothing-sent`.
   */
  | 'not-taken'
  | 'nothing-sent'
  | 'nodes-full'
  /** The disk of this device is full. */
  | 'disk-full'
  /** The transfer has used its share of the space at the home nodes. It pauses to leave the rest for pictures. */
  | 'half-sent'
  /** The other device was removed from our name. */
  | 'removed'
  /** The other device did not download the messages before the nodes deleted them. */
  | 'expired'

/** The progress of a history transfer, which copies old messages from one device of a name to another. */
export interface HistoryProgress {
  readonly kind: 'history-progress'
  /** The key of our other device. */
  readonly device: Uint8Array
  /** `out` if this device sends the messages, and `in` if it receives them. */
  readonly direction: 'in' | 'out'
  /**
   * The state of the transfer. No further event follows `done`, `stopped` or `failed`.
   * - `waiting`: it waits for the other device, a node or free space, as `reason` explains.
   * - `going`: it is in progress.
   * - `stopped`: the user has cancelled it on either device.
   * - `failed`: `reason` says why.
   */
  readonly state: 'waiting' | 'going' | 'done' | 'stopped' | 'failed'
  /** The number of messages that the receiving device has so far. */
  readonly doneMessages: number
  /** The estimated total number of messages. */
  readonly messages: number
  /** The estimated remaining time. Absent until it can be estimated. */
  readonly remainingMs?: number
  /** Why the transfer is waiting or has failed, as an English sentence. */
  readonly reason?: string
  /** The same reason as a code, for programs that translate it. Absent if `reason` comes from a node. */
  readonly trouble?: HistoryTrouble
}

/**
 * The display name and picture that a contact has chosen. They are not verified, so show them beside `name`, never
 * instead of it.
 */
export interface Profile {
  readonly name: string
  /** The display name. Absent if the contact has none, or if it is `hidden`. */
  readonly displayName?: string
  /** Why the display name is withheld, if it is. */
  readonly hidden?: HiddenDisplayName
  /** An id of the picture, which changes whenever the picture does. Absent if there is no picture. */
  readonly picture?: string
}

/**
 * The reason why a display name is withheld.
 * - `characters`: it has characters that could deceive, or that do not belong in names.
 * - `registered`: it is spelled like a registered name.
 * - `alike`: it could be mistaken for the contact that `alike` names.
 */
export type HiddenDisplayName =
  { readonly why: 'characters' | 'registered' } | { readonly why: 'alike'; readonly alike: string }

/** Our own profile, as our contacts receive it. */
export interface OwnProfile {
  /** The display name, or an empty string for none. */
  readonly displayName: string
  /** The profile picture, a small JPEG. */
  readonly picture?: Uint8Array
}

/** The kind of problem that a `warning` event reports. */
export type WarningCode =
  /** A message cannot be decrypted, or needs a newer client. */
  | 'unreadable'
  /** This device did not join a group to which it was invited. The warning says why. */
  | 'not-joined'
  /** Messages were dropped after waiting too long for what they depend on, such as a commit, or group changes after a restore. */
  | 'given-up'
  /** A home node deleted envelopes before this device fetched them. Their conversations are unknown. */
  | 'mailbox-gap'
  /** A group cannot continue in its present state. `recreate` moves the conversation to a new group. */
  | 'group-stuck'
  /**
   * A member's change of a group was undone, because the sequencer did not confirm it or the member's role does not
   * allow it.
   */
  | 'change-undone'
  /** A member could not be added or removed. */
  | 'not-changed'
  /** An operation has failed, and will be retried. */
  | 'trouble'
  /** The message store has failed. Nothing more is sent or received. */
  | 'memory'
  /** The name does not currently list this device. Stored messages can be read, but no new ones arrive. */
  | 'not-listed'
  /** A home node has left the federation, or the name has only one. The warning says what to do. */
  | 'home-nodes'
  /** A home node that has left the federation was replaced while it did not answer. Messages may still wait there. */
  | 'home-node-replaced'
  /** The name's records could not be renewed, or some were withdrawn because their device was removed. */
  | 'records'

/** An event that a messenger emits. `kind` identifies it. */
export type MessengerEvent =
  /** A new message or system message was added to a conversation. */
  | { readonly kind: 'message'; readonly message: Message }
  | {
      readonly kind: 'state-change'
      readonly conversation: string
      readonly message: Message
    }
  /** A message was edited or deleted, or its reactions have changed. */
  | {
      readonly kind: 'message-changed'
      readonly conversation: string
      readonly message: Message
    }
  /**
   * A message has expired, was deleted with `deleteForMe`, or had a file and belonged to a dismissed request. `id` is
   * the value that `replyTo` of other messages refers to.
   */
  | {
      readonly kind: 'message-removed'
      readonly conversation: string
      readonly key: string
      readonly id: string
    }
  /** The user has deleted a conversation, on this device or another one. Messages that arrived since then are kept. */
  | { readonly kind: 'conversation-deleted'; readonly conversation: string }
  | { readonly kind: 'contact-changed'; readonly contact: Contact }
  /** The profile of a contact has changed, or our own was changed on another of our devices. */
  | { readonly kind: 'profile-changed'; readonly name: string }
  /** A conversation has changed, or the user has read some of its messages on another device. */
  | { readonly kind: 'group-changed'; readonly conversation: Conversation }
  | HistoryProgress
  /**
   * The state of one of our join requests has changed, for example because a member has answered that the link is no
   * longer valid.
   */
  | { readonly kind: 'joining-changed'; readonly joining: Joining }
  | { readonly kind: 'home-state'; readonly homes: readonly HomeState[] }
  | {
      readonly kind: 'warning'
      readonly code: WarningCode
      readonly sentence: string
      readonly conversation?: string
    }
