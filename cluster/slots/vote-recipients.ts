/**
 * Chooses the initial recipients of a claim and of the votes for it. While few slots are open, a claim goes only to the
 * slot's first quorum (first-quorum.ts). The member that the owner asked is the slot's coordinator, and sends the
 * certificate to all nodes.
 *
 * In small federations, the members of the first quorum send their prevotes to each other. That takes q(q - 1)
 * messages, so in larger ones the coordinator gathers the prevotes and distributes the polka. Coordinators of older
 * versions do not. Once a coordinator has been late, prevotes for its slots go to the whole first quorum until it
 * distributes a polka.
 *
 * This saves messages and changes no decision: a slot that is contested or not decided soon is broadcast (rule 7, Send
 * again), and so are all its later messages.
 *
 * Timeouts in this file are counted in half intervals, where an interval is the setting `firstQuorumMs`.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { ProvenVote, Vote } from '../../proto/decisions/votes.js'
import type { PolkaMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { Hex, Slot, UnsignedVote } from '../rules/slot.js'
import { AdaptiveTimeout, SilentMembers } from './adaptive-timeout.js'
import { type FirstQuorumDeps, selectFirstQuorumNodes, selectVotersToAsk } from './first-quorum.js'
import type { OpenSlots } from './open-slots.js'

/** With more open slots than this, everything is broadcast, because the votes for many slots then share a frame. */
const slotsOpenMax = 8

/**
 * The smallest quorum for which the coordinator gathers votes. With a smaller one, that saves little and adds a network
 * hop.
 */
const gatheredQuorumMin = 4
/**
 * The bounds, in half intervals, of the time until a gathering coordinator also asks the members outside the first
 * quorum.
 */
const askMoreTimeoutBounds = { min: 2, max: 16 }
/**
 * The bounds, in half intervals, of the time without progress by its coordinator after which any member broadcasts a
 * slot.
 */
const broadcastTimeoutBounds = { min: 40, max: 100 }

/** The time, in half intervals, after which a slot is broadcast in a small federation. */
const smallFederationTimeout = 2
/**
 * In a small federation, this node falls back to broadcasting after this many consecutive slots that it coordinated
 * were late.
 */
const lateInRowMax = 3
/** The number of slots that are broadcast after such a fallback, or after a moment with many open slots. */
const fallbackSlots = 32

export interface VoteRecipientsDeps extends FirstQuorumDeps {
  readonly openSlots: Pick<OpenSlots, 'size' | 'get'>
  /** Whether the optimisation is disabled, so that everything is broadcast immediately. */
  readonly isOff: boolean
  /** Whether coordinators gather the prevotes, provided that the federation is large enough. */
  readonly gathersVotes: boolean
}

/** A slot that has not been broadcast. */
interface UnannouncedSlot {
  readonly coordinator: NodeId
  /** Whether the coordinator gathers and distributes the prevotes, so that votes go only to it. */
  readonly isGathered: boolean
  /** The members that this node has asked for their votes, if it gathers them. */
  asked: readonly NodeId[]
  /** Whether no further reachable members are left to ask. */
  areAllAsked: boolean
  /** Whether this node has received the polka from the coordinator. */
  hasPolka: boolean
  /** The age of the slot, in half intervals. */
  age: number
  /** The number of half intervals since the slot's coordinator last made progress on any slot. */
  quiet: number
}

/** The members outside the first quorum that are also asked for their votes in a slot. */
export interface ExtraVoters {
  readonly key: Hex
  readonly members: readonly NodeId[]
}

export class VoteRecipients {
  readonly #deps: VoteRecipientsDeps
  readonly #slots = new Map<Hex, UnannouncedSlot>()
  #lateInRow = 0
  #fallbackSlotsLeft = 0
  /** The coordinators that failed to distribute a polka in time. */
  readonly #withoutPolka = new Set<NodeId>()
  readonly #silent = new SilentMembers()
  readonly #askMoreTimeout = new AdaptiveTimeout(askMoreTimeoutBounds.min, askMoreTimeoutBounds.max)
  readonly #broadcastTimeout = new AdaptiveTimeout(
    broadcastTimeoutBounds.min,
    broadcastTimeoutBounds.max,
  )

  constructor(deps: VoteRecipientsDeps) {
    this.#deps = deps
  }

  /** The number of slots that have not been broadcast. */
  get size(): number {
    return this.#slots.size
  }

  // ---------------------------------------------------------------- choosing recipients

  /**
   * Makes this node the coordinator of a slot that an owner's claim has opened here.
   * @returns The initial recipients of the claim, or undefined to broadcast it.
   */
  coordinateAndPickRecipients(slot: Uint8Array): ReadonlySet<NodeId> | undefined {
    if (this.#gathersVotes) return this.#startGatheringAndPickVoters(slot)
    if (this.#isBusy) this.#fallbackSlotsLeft = fallbackSlots
    if (this.#fallbackSlotsLeft > 0) {
      this.#fallbackSlotsLeft -= 1
      return undefined
    }
    const { nodeId } = this.#deps.membership
    const recipients = this.#subsetOrBroadcast(selectFirstQuorumNodes(slot, nodeId, this.#deps))
    if (recipients !== undefined) this.#trackSlot(slot, nodeId, { isGathered: false })
    return recipients
  }

  #startGatheringAndPickVoters(slot: Uint8Array): ReadonlySet<NodeId> | undefined {
    const { membership } = this.#deps
    // A member distributes the polka when it precommits, so one that does not vote cannot gather.
    if (this.#isBusy || membership.voting !== true) return undefined
    this.#silent.countSlotAndExpireMembers()
    const asked = selectVotersToAsk(slot, (node) => this.#silent.has(node), this.#deps)
    if (asked === undefined) return undefined
    this.#trackSlot(slot, membership.nodeId, { isGathered: true }, asked)
    return new Set(asked)
  }

  /** Tracks a slot that was opened by a claim that its coordinator sent to only a few members. */
  trackPeerCoordinatedSlot(slot: Uint8Array, coordinator: NodeId): void {
    if (this.#isBusy) return
    const { membership } = this.#deps
    if (
      this.#gathersVotes &&
      membership.isCurrentMember(coordinator) &&
      !this.#withoutPolka.has(coordinator)
    ) {
      this.#trackSlot(slot, coordinator, { isGathered: true })
      return
    }
    const first = selectFirstQuorumNodes(slot, coordinator, this.#deps)
    if (first?.includes(membership.nodeId))
      this.#trackSlot(slot, coordinator, { isGathered: false })
  }

  #trackSlot(
    slot: Uint8Array,
    coordinator: NodeId,
    { isGathered }: { readonly isGathered: boolean },
    asked: readonly NodeId[] = [],
  ): void {
    const areAllAsked = asked.length === 0
    const one = { coordinator, isGathered, asked, areAllAsked, hasPolka: false, age: 0, quiet: 0 }
    this.#slots.set(bytesToHex(slot), one)
  }

  /** Returns the initial recipients of our own votes, or undefined to broadcast them. */
  initialRecipientsOfVotes(votes: readonly Vote[]): ReadonlySet<NodeId> | undefined {
    const recipients = new Set<NodeId>()
    for (const vote of votes) {
      const ofVote = this.#initialRecipientsOfVote(vote)
      if (ofVote === undefined) return undefined
      for (const node of ofVote) recipients.add(node)
    }
    return this.#subsetOrBroadcast(recipients)
  }

  #initialRecipientsOfVote({ slot, round, phase, value }: Vote): readonly NodeId[] | undefined {
    const unannounced = this.#slots.get(bytesToHex(slot))
    if (unannounced === undefined || round > 0 || value === undefined) return undefined
    const { coordinator, isGathered } = unannounced
    if (isGathered || phase === 'precommit') return [coordinator]
    return selectFirstQuorumNodes(slot, coordinator, this.#deps)
  }

  /** Returns the coordinator that gathers this vote and is its only recipient, if there is one. */
  gatheringCoordinatorOf(key: Hex, { round, value }: UnsignedVote): NodeId | undefined {
    const slot = this.#slots.get(key)
    return slot?.isGathered && round === 0 && value !== undefined ? slot.coordinator : undefined
  }

  /** Returns the members that get the polka behind one of our own precommits. */
  polkaRecipientsOf({ slot, round, phase, value }: Vote): readonly NodeId[] {
    if (round > 0 || phase !== 'precommit' || value === undefined) return []
    return this.#slots.get(bytesToHex(slot))?.asked ?? []
  }

  /** Returns the given nodes without this one, or undefined if they are all our peers anyway. */
  #subsetOrBroadcast(nodes: Iterable<NodeId> | undefined): ReadonlySet<NodeId> | undefined {
    const { membership, overlay } = this.#deps
    const others = new Set(nodes)
    others.delete(membership.nodeId)
    return nodes === undefined || others.size >= overlay.peers().length ? undefined : others
  }

  get #isBusy(): boolean {
    return this.#deps.isOff || this.#deps.openSlots.size > slotsOpenMax
  }

  get #gathersVotes(): boolean {
    const { membership, gathersVotes } = this.#deps
    return gathersVotes && membership.current.quorum >= gatheredQuorumMin
  }

  // ---------------------------------------------------------------- observing other members

  /** Notes a polka from a peer. If it came by stream in round 0, the peer is a coordinator that gathers prevotes. */
  onPolka({ slot, round, isDirect = false }: PolkaMessage, from: NodeId): void {
    if (!isDirect || round > 0) return
    this.#withoutPolka.delete(from)
    this.recordCoordinatorProgress(from)
    const unannounced = this.#slots.get(bytesToHex(slot))
    if (unannounced?.coordinator === from) unannounced.hasPolka = true
  }

  /** Notes that a coordinator has made progress on some slot, so it is working, even if slowly. */
  recordCoordinatorProgress(coordinator: NodeId): void {
    for (const slot of this.#slots.values()) if (slot.coordinator === coordinator) slot.quiet = 0
  }

  /**
   * Handles votes that a peer has resent, which makes their slots known to all nodes.
   * @returns The slots for which our votes must therefore be broadcast too. They are no longer tracked.
   */
  takeSlotsResentByPeer(votes: readonly ProvenVote[]): readonly Hex[] {
    // This is not needed in small federations, where all members time out at the same moment.
    if (this.#slots.size === 0 || !this.#gathersVotes) return []
    const keys = new Set(votes.map(({ vote }) => bytesToHex(vote.slot)))
    return this.#takeSlotsWhere((key, slot) => {
      if (!keys.has(key)) return false
      this.#noteWithoutPolka(slot)
      return true
    })
  }

  /**
   * Stops tracking a slot if its owner has also asked a member other than its coordinator, which may be unresponsive.
   * @returns Whether the slot was tracked and must now be broadcast.
   */
  forgetIfCoordinatorDiffers(key: Hex, coordinator: NodeId): boolean {
    const slot = this.#gathersVotes ? this.#slots.get(key) : undefined
    return slot !== undefined && slot.coordinator !== coordinator && this.untrackSlot(key)
  }

  // ---------------------------------------------------------------- decisions and timeouts

  /**
   * Stops tracking a decided slot, and adapts the timeouts.
   * @returns Whether this node is its coordinator and the slot was never broadcast.
   */
  untrackDecidedSlot(key: Hex): boolean {
    const slot = this.#slots.get(key)
    if (slot === undefined) return false
    this.#slots.delete(key)
    const isOwn = slot.coordinator === this.#deps.membership.nodeId
    this.#broadcastTimeout.shortenIfFarTooLong(slot.quiet)
    if (!isOwn) return false
    this.recordCoordinatorProgress(slot.coordinator)
    this.#askMoreTimeout.shortenIfFarTooLong(slot.age)
    this.#lateInRow = 0
    return true
  }

  /** Returns the contested slots, which must now be broadcast, and stops tracking them. */
  takeContestedSlots(): readonly Hex[] {
    return this.#takeSlotsWhere((key) => {
      const slot = this.#deps.openSlots.get(key)
      return slot === undefined || isContested(slot)
    })
  }

  /**
   * Advances the time by half an interval.
   * @returns The slots that have timed out and must be broadcast. They are no longer tracked.
   */
  tickAndTakeTimedOutSlots(): readonly Hex[] {
    const timeout = this.#gathersVotes ? this.#broadcastTimeout.length : smallFederationTimeout
    const late = this.#takeSlotsWhere((_, slot) => {
      slot.age += 1
      slot.quiet += 1
      if (slot.quiet < timeout) return false
      this.#noteWithoutPolka(slot)
      if (slot.coordinator === this.#deps.membership.nodeId) this.#countLateSlot()
      return true
    })
    if (late.length > 0) this.#broadcastTimeout.wasTooShort()
    return late
  }

  /**
   * Returns further members to ask, for slots whose votes this node gathers and that the first quorum has not decided
   * in time. Members that stayed silent are left out of the next slots.
   */
  takeExtraVoters(): readonly ExtraVoters[] {
    const { overlay, membership } = this.#deps
    const timeout = this.#askMoreTimeout.length
    const found: ExtraVoters[] = []
    for (const [key, slot] of this.#slots) {
      if (slot.areAllAsked || slot.age < timeout) continue
      for (const node of this.#silentMembersOf(key, slot)) this.#silent.add(node)
      const members = overlay
        .peers()
        .filter((node) => membership.isCurrentMember(node) && !slot.asked.includes(node))
      slot.asked = [...slot.asked, ...members]
      slot.areAllAsked = true
      found.push({ key, members })
    }
    if (found.length > 0) this.#askMoreTimeout.wasTooShort()
    return found
  }

  /** Returns the members that were asked and whose vote for the current step has not arrived. */
  #silentMembersOf(key: Hex, { asked }: UnannouncedSlot): readonly NodeId[] {
    const slot = this.#deps.openSlots.get(key)
    if (slot === undefined) return []
    const { epoch, step, votes } = slot
    const voters = votes.flatMap(({ member, phase }) =>
      phase === step ? [this.#deps.membership.nodeIdOfMember(member, epoch)] : [],
    )
    return asked.filter((node) => !voters.includes(node))
  }

  /**
   * Stops tracking a slot that is about to be broadcast.
   * @returns Whether it was tracked, that is, not yet broadcast.
   */
  untrackSlot(key: Hex): boolean {
    return this.#slots.delete(key)
  }

  /**
   * Resets the tracked slots and members when an epoch begins, since the members and their versions may have changed.
   */
  clear(): void {
    this.#slots.clear()
    this.#withoutPolka.clear()
    this.#silent.clear()
  }

  #noteWithoutPolka({ coordinator, hasPolka }: UnannouncedSlot): void {
    if (!hasPolka) this.#withoutPolka.add(coordinator)
  }

  #countLateSlot(): void {
    this.#lateInRow += 1
    if (this.#lateInRow >= lateInRowMax) this.#fallbackSlotsLeft = fallbackSlots
  }

  #takeSlotsWhere(matches: (key: Hex, slot: UnannouncedSlot) => boolean): readonly Hex[] {
    const taken: Hex[] = []
    for (const [key, slot] of this.#slots) if (matches(key, slot)) taken.push(key)
    for (const key of taken) this.#slots.delete(key)
    return taken
  }
}

/** Whether more than one value is known for a slot, or round 0 has reached no decision. */
function isContested({ round, claims, votes }: Slot): boolean {
  const [first] = claims.keys()
  return round > 0 || claims.size > 1 || votes.some(({ value }) => value !== first)
}
