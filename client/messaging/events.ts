/** What a messenger shows to its user: conversations, messages, contacts, and what happens to them. */
import type { AttachedFile } from './content/attached-file.js'
import type { GroupEntry } from './content/group-door.js'
import type { HomeState } from './mail/mail.js'
import type { MemberRight } from './mls/roles.js'
import type {
  Delivery,
  DeliveryState,
  KeyChange,
  NoteKind,
  Standing,
  Upload,
} from './store/message-store.js'

/** What somebody thinks of a text. */
export interface Reaction {
  readonly name: string
  readonly emoji: string
}

/** What its writer has made of a text since. */
export interface EditedText {
  /** When it was last edited, by the writer's clock. */
  readonly atMs: number
  /** What it was before, as far as that is known here; the first one first. */
  readonly earlier: readonly { readonly text: string; readonly atMs: number }[]
  /** How far the last edit is, where it was made; `state` of the message is about the text itself. */
  readonly state?: DeliveryState
  readonly deliveries?: Readonly<Record<string, Delivery>>
}

/** A text, or a note about what happened in a conversation (`kind`). */
export interface Message {
  /** Unlike any other, over all conversations. */
  readonly key: string
  /** As its sender chose it, hex: what `replyTo` of another one says. */
  readonly id: string
  readonly conversation: string
  readonly kind: 'text' | 'note'
  readonly direction: 'in' | 'out'
  readonly sender: string
  readonly text: string
  /** Of a note: what happened, and to whom. */
  readonly note?: NoteKind
  readonly names?: readonly string[]
  /** Id of the message that this one answers; it may not be here. */
  readonly replyTo?: string
  /** It waits at a node, and has to be fetched; `text` may be empty. */
  readonly file?: AttachedFile
  /** Of our own texts, until a node has the whole file. */
  readonly upload?: Upload
  /** By the sender's clock. */
  readonly sentAtMs: number
  readonly arrivedAtMs: number
  /** Where it stands among the messages of its conversation. */
  readonly place: number
  /** Of our own texts: the least far of its `deliveries`. */
  readonly state?: DeliveryState
  readonly deliveries?: Readonly<Record<string, Delivery>>
  /** It came while the sender's key was changed and not accepted: perhaps it is from somebody else. */
  readonly isDoubtful: boolean
  /** It arrived within 15 minutes after its sender's device was removed from the name or the group. Absent: no. */
  readonly isAfterRemoval?: boolean
  /** Another device of ours has brought it along: that its sender wrote it is known by the word of that device alone. */
  readonly isBrought?: boolean
  /** Absent: `text` is what was said first. */
  readonly edited?: EditedText
  /** One of each name, in their order. Absent: none. */
  readonly reactions?: readonly Reaction[]
}

/** What is said with one other name, or in a group. */
export interface Conversation {
  /** `@name` for two, a number in hex for a group. */
  readonly key: string
  readonly kind: 'pair' | 'group'
  /** Of a group. */
  readonly title: string
  /** Who made it. */
  readonly creator: string
  /** Of a group that others made: who brought us into it. */
  readonly inviter?: string
  readonly standing: Standing
  /** With `removed`: nobody has removed us. This device is new, and a member will add it to the group. */
  readonly isAwaited?: boolean
  /** Names, without our own, in order. */
  readonly members: readonly string[]
  /** Devices of our own name in it, this one included. */
  readonly ownDevices: number
  /** The conversation that goes on instead. */
  readonly successor?: string
  /** Changes of the group that are not decided yet. */
  readonly changesWaiting: number
  /** The user has put it away. */
  readonly isArchived: boolean
  /** The user wants no notifications of it. Its messages come all the same. Absent: no. */
  readonly isMuted?: boolean
  /** The user wants it above the others. Absent: no. */
  readonly isPinned?: boolean
  /** So long texts stay that are written in it now; 0: for good. */
  readonly lifetimeMs: number
  /** Who comes in by the group's link. Absent: there is no link. */
  readonly entry?: GroupEntry
  /** Who asks to come in, the first one first. Absent: nobody. */
  readonly knocks?: readonly Knocking[]
  /** Absent: there are no admins, and every member may do everything. */
  readonly roles?: GroupRoles
}

/** The admins of a group, and the rights of its other members. Its lists include our own name. */
export interface GroupRoles {
  /** Admins remove members, change roles, manage the link, recreate the group, and delete any message. */
  readonly admins: readonly string[]
  /** The rights that the other members have too. */
  readonly rights: readonly MemberRight[]
  /** Members with a device whose client may be too old to enforce roles. */
  readonly olderClients: readonly string[]
}

/** How the user has marked a conversation. What is absent stays as it is. */
export interface ConversationMarks {
  /** No notifications. */
  readonly isMuted?: boolean
  /** Above the others. */
  readonly isPinned?: boolean
}

/** Somebody who has a group's link and asks to be let in. */
export interface Knocking {
  readonly name: string
  readonly atMs: number
  /** A member lets it in, which is not decided yet. */
  readonly isComing: boolean
}

/** A group that we have asked to come into. Once a member lets us in, it is a conversation. */
export interface Joining {
  /** Of the link, and not of the conversation. */
  readonly key: string
  /** What the link says that it is called. */
  readonly title: string
  /** Members who were asked. */
  readonly names: readonly string[]
  readonly askedAtMs: number
  /**
   * unanswered: nobody has let us in for a week, and a member still can; withdrawn: nobody comes in by this link any more;
   * not-in-group: none of those who were asked is in the group.
   */
  readonly state: 'asked' | 'unanswered' | 'withdrawn' | 'not-in-group'
}

/** A name that we wrote to or heard of, with the key that it had then and the one that it has now. */
export interface Contact {
  readonly name: string
  /** changed: another owner key holds the name than the one that was known. */
  readonly state: 'known' | 'changed'
  /** The key that is trusted, SEC1 compressed. */
  readonly trustedKey: Uint8Array
  /** The key of the newest registration seen. */
  readonly ownerKey: Uint8Array
  readonly firstSeenMs: number
  /** Of a changed one: why, as far as that can be known. */
  readonly keyChange?: KeyChange
  /** Nothing that it writes to us alone is shown. */
  readonly isBlocked: boolean
}

/** What keeps old messages from going on. */
export type HistoryTrouble =
  | 'offline'
  /** The other device cannot be told anything: no conversation has let it in yet. */
  | 'not-in-chats'
  | 'earlier-program'
  /** The other device does not run, as far as one sees here: of who sends, and of who takes. */
  | 'not-taken'
  | 'nothing-sent'
  | 'nodes-full'
  /** Of this device. */
  | 'disk-full'
  /** As much is at the nodes as leaves room for pictures. */
  | 'half-sent'
  /** The other device. */
  | 'removed'
  /** Nobody took them while nodes kept them. */
  | 'expired'

/** How far old messages are that one device of a name brings along to another. */
export interface HistoryProgress {
  readonly kind: 'history-progress'
  /** Key of our other device. */
  readonly device: Uint8Array
  /** out: from here to it; in: from it to here. */
  readonly direction: 'in' | 'out'
  /**
   * waiting: for the other device, a node, or room: `reason` says for what; stopped: by the user, on either device; failed: `reason` says
   * why. Nothing follows after done, stopped and failed.
   */
  readonly state: 'waiting' | 'going' | 'done' | 'stopped' | 'failed'
  /** That the new device has. */
  readonly doneMessages: number
  /** About how many there are. */
  readonly messages: number
  /** About how long it will take. Absent: nobody knows yet. */
  readonly remainingMs?: number
  /** A sentence. */
  readonly reason?: string
  /** The same for who translates it. Absent: a node has said `reason`. */
  readonly trouble?: HistoryTrouble
}

/** What a contact calls itself, and how it looks: by its own word. Show it beside `name`, never instead. */
export interface Profile {
  readonly name: string
  /** Absent: there is none, or it is `hidden`. */
  readonly displayName?: string
  /** Why the display name is not given. */
  readonly hidden?: HiddenDisplayName
  /** Of the picture: another one when it changes. Absent: there is none. */
  readonly picture?: string
}

/**
 * characters: it has some that could deceive, or are no part of names; registered: it is written as registered names are;
 * alike: one could take it for a contact.
 */
export type HiddenDisplayName =
  | { readonly why: 'characters' | 'registered' }
  | { readonly why: 'alike'; readonly alike: string }

/** What contacts get of ours. */
export interface OwnProfile {
  /** Empty: none. */
  readonly displayName: string
  /** A small JPEG. */
  readonly picture?: Uint8Array
}

/** What a `warning` is about. */
export type WarningCode =
  /** A message that cannot be decrypted, or is of a later program. */
  | 'unreadable'
  /** A Welcome that was not followed, and why. */
  | 'not-joined'
  /** Messages that waited too long for what they needed. */
  | 'given-up'
  /** A group cannot go on as it is; `recreate` can. */
  | 'group-stuck'
  /** A change of a member does not count: it had no place in the order, or the member's role does not allow it. */
  | 'change-undone'
  /** Somebody could not be added or removed. */
  | 'not-changed'
  /** Something failed that is tried again. */
  | 'trouble'
  /** The memory of messages failed: nothing more is sent or taken. */
  | 'memory'
  /** The name does not list this device now: what is here can be read, and nothing comes in. */
  | 'not-listed'

/** What happens in conversations, by `kind`. */
export type MessengerEvent =
  /** A text or note is new in its conversation. */
  | { readonly kind: 'message'; readonly message: Message }
  | {
      readonly kind: 'state-change'
      readonly conversation: string
      readonly message: Message
    }
  /** Its writer has edited or deleted it, or it has other reactions. */
  | {
      readonly kind: 'message-changed'
      readonly conversation: string
      readonly message: Message
    }
  /** A message has expired, or had a file and belonged to a dismissed request. `id` is what `replyTo` of another one says. */
  | {
      readonly kind: 'message-removed'
      readonly conversation: string
      readonly key: string
      readonly id: string
    }
  /** The user has deleted it, here or on another device of his. What was said since is still there. */
  | { readonly kind: 'conversation-deleted'; readonly conversation: string }
  | { readonly kind: 'contact-changed'; readonly contact: Contact }
  /** What a name calls itself, or our own does on another device of ours. */
  | { readonly kind: 'profile-changed'; readonly name: string }
  | { readonly kind: 'group-changed'; readonly conversation: Conversation }
  | HistoryProgress
  /** A member has answered that a link is of no use. */
  | { readonly kind: 'joining-changed'; readonly joining: Joining }
  | { readonly kind: 'home-state'; readonly homes: readonly HomeState[] }
  | {
      readonly kind: 'warning'
      readonly code: WarningCode
      readonly sentence: string
      readonly conversation?: string
    }
