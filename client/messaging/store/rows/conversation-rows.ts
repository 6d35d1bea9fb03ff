import type { GroupEntry } from '../../content/group-link-content.js'
import type { JoinRefusalReason } from '../../content/join-request.js'
import type { MessageLifetime } from '../../content/message-lifetime.js'
import type { MarkName } from '../../content/own-device-content.js'
import type { Row } from './row.js'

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
  /** When the title was set. Absent for the first title, and for one that an earlier version has stored. */
  readonly titleSetAtMs?: number
  /** Whether this device has the title only from its inviter. */
  readonly isTitleUnverified?: boolean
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
  /** The key of the successor, if it took over automatically (`../../legacy/successors.ts`). */
  readonly continuedIn?: string
  /** True if we have `continuedIn` only on the word of a member who could have named an unrelated group. */
  readonly isLinkUnverified?: true
  readonly successorOffers?: readonly SuccessorOffer[]
  /** The number of messages that arrived while the conversation was a request, and of their characters. */
  readonly requestTexts: number
  /** When a home node stored the first Welcome to the conversation's newest MLS group. */
  readonly welcomedAtMs?: number
  /** The epoch in which that Welcome let this device join. A group's founding members join in epoch 1. */
  readonly joinedEpoch?: number
  readonly requestCharacters?: number
  /** For a group, the member who added us. */
  readonly inviter?: string
  /** True if our name joined the group after it was founded. Rows of earlier versions do not say. */
  readonly isJoinedLate?: true
  /**
   * True if the conversation counts as accepted only because another of our devices added this one. The user may not
   * have answered the request.
   */
  readonly isAssumed?: boolean
  /** The recipients that are holding our messages back, because their users have not accepted us. */
  readonly heldBy?: readonly string[]
  /** Set if the user has archived the conversation: until the next message arrives, or permanently. */
  readonly archived?: 'until-text' | 'always'
  /** The time up to which the device that archived the conversation knew its messages. */
  readonly archivedUntil?: { readonly atMs: number; readonly isFromOtherDevice: boolean }
  /** The user's settings: no notifications of new messages, and listed first. */
  readonly isMuted?: boolean
  readonly isPinned?: boolean
  /** When the user last changed each of these three marks, on any device (`../../conversations/stored-marks.ts`). */
  readonly markedAtMs?: Readonly<Partial<Record<MarkName, number>>>
  /** Our other devices that were sent the marks in this conversation since they last changed here. */
  readonly marksSentTo?: readonly Uint8Array[]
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
  /** When the lifetime's first announcement arrived. Messages that arrived earlier do not get it. */
  readonly lifetimeSinceMs?: number
  /** True if our inviter may not set the lifetime, and no member who may has stated it to us yet. */
  readonly isLifetimeUnconfirmed?: boolean
  /**
   * A time at or before which the conversation's next message disappears, and at which expiry is checked again. It is
   * by the nodes' clocks.
   */
  readonly nextEndMs?: number
  /** The latest start of a timer by a clock that no node had confirmed yet. */
  readonly unconfirmedStartMs?: number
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
  /** True if the member has not created the successor, and has named it in an answer to this device. */
  readonly isRelayed?: boolean
  /** True if that member is no longer in the successor. */
  readonly isFromFormerMember?: boolean
  /** True if that member only passes on what it could not verify. */
  readonly isUnverified?: boolean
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
