/**
 * To whom a claim, and the votes for it, are sent at once. While few slots are open, claims go to the first q members of
 * the slot only (first-quorum.ts), and the member that the owner asked, its coordinator, sends everyone the certificate.
 *
 * In small federations the first q send their prevotes to each other. That is q(q - 1) messages, so in larger ones the
 * coordinator gathers the prevotes, and hands out the q that it has. Members of earlier versions do not: once one was late,
 * prevotes for its slots go to all first q until it hands out some.
 *
 * This saves messages and changes no decision: a slot that is contested, or not decided soon, is sent again to everyone
 * (rule 7, Send again), and so is all that follows.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { ProvenVote, Vote } from '../../proto/decisions/votes.js'
import type { PolkaMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { Cast, Hex, Slot } from '../rules/slot.js'
import { type FirstQuorumParts, firstQuorum, othersToAsk } from './first-quorum.js'
import type { OpenSlots } from './open-slots.js'
import { Patience, SilentMembers } from './patience.js'

/** With more slots open all goes to everyone: votes for many then share a frame. */
const slotsOpenMax = 8

/** From this quorum on votes are gathered. In smaller ones that saves little, and takes a step more. */
const gatheredQuorumMin = 4
/** Half intervals until a member that gathers asks those beyond the first q, too. */
const firstPatience = { min: 2, max: 16 }
/** Half intervals without a sign of its coordinator until whoever knows of a slot sends it to everyone. */
const wholePatience = { min: 40, max: 100 }

/** The same in small federations. */
const smallPatience = 2
/** There, so many slots in a row, of which this node is the coordinator, were not decided soon. */
const lateMax = 3
/** After these, or a moment with many slots open, the next so many are sent to everyone. */
const toEveryoneNext = 32

export interface VoteRecipientsParts extends FirstQuorumParts {
  readonly openSlots: Pick<OpenSlots, 'size' | 'get'>
  /** All is always sent to everyone at once. */
  readonly isOff: boolean
  /** Where the federation is large enough. */
  readonly gathersVotes: boolean
}

/** A slot that was not sent to everyone. */
interface UnannouncedSlot {
  readonly coordinator: NodeId
  /** Whether the coordinator hands out the prevotes, so that votes go to it alone. */
  readonly isGathered: boolean
  /** Members that this node has asked for their votes, if it gathers them. */
  asked: readonly NodeId[]
  /** Whether these are all that can be reached. */
  areAllAsked: boolean
  /** Whether the coordinator has handed out the prevotes here. */
  hasPolka: boolean
  /** In half intervals. */
  age: number
  /** Half intervals since its coordinator has brought any slot further. */
  quiet: number
}

/** Members that are asked for their votes after the first q. */
export interface MoreMembers {
  readonly key: Hex
  readonly members: readonly NodeId[]
}

export class VoteRecipients {
  readonly #parts: VoteRecipientsParts
  readonly #slots = new Map<Hex, UnannouncedSlot>()
  #lateInRow = 0
  #toEveryone = 0
  /** Coordinators that have not handed out prevotes in time. */
  readonly #withoutPolka = new Set<NodeId>()
  readonly #silent = new SilentMembers()
  readonly #firstPatience = new Patience(firstPatience.min, firstPatience.max)
  readonly #wholePatience = new Patience(wholePatience.min, wholePatience.max)

  constructor(parts: VoteRecipientsParts) {
    this.#parts = parts
  }

  /** Slots that were not sent to everyone. */
  get size(): number {
    return this.#slots.size
  }

  // ---------------------------------------------------------------- whom

  /** An owner's claim opened a slot here. @returns to whom it is sent at once; undefined: everyone */
  begin(slot: Uint8Array): ReadonlySet<NodeId> | undefined {
    if (this.#isLarge) return this.#gather(slot)
    if (this.#isBusy) this.#toEveryone = toEveryoneNext
    if (this.#toEveryone > 0) {
      this.#toEveryone -= 1
      return undefined
    }
    const { nodeId } = this.#parts.membership
    const recipients = this.#some(firstQuorum(slot, nodeId, this.#parts))
    if (recipients !== undefined) this.#add(slot, nodeId, { isGathered: false })
    return recipients
  }

  #gather(slot: Uint8Array): ReadonlySet<NodeId> | undefined {
    const { membership } = this.#parts
    // Only who precommits hands out prevotes.
    if (this.#isBusy || membership.voting !== true) return undefined
    this.#silent.count()
    const asked = othersToAsk(slot, (node) => this.#silent.has(node), this.#parts)
    if (asked === undefined) return undefined
    this.#add(slot, membership.nodeId, { isGathered: true }, asked)
    return new Set(asked)
  }

  /** A slot was opened by a claim that its coordinator sent to a few. */
  follow(slot: Uint8Array, coordinator: NodeId): void {
    if (this.#isBusy) return
    const { membership } = this.#parts
    if (this.#isLarge && membership.isMember(coordinator) && !this.#withoutPolka.has(coordinator)) {
      this.#add(slot, coordinator, { isGathered: true })
      return
    }
    const first = firstQuorum(slot, coordinator, this.#parts)
    if (first?.includes(membership.nodeId)) this.#add(slot, coordinator, { isGathered: false })
  }

  #add(
    slot: Uint8Array,
    coordinator: NodeId,
    { isGathered }: { readonly isGathered: boolean },
    asked: readonly NodeId[] = [],
  ): void {
    const areAllAsked = asked.length === 0
    const one = { coordinator, isGathered, asked, areAllAsked, hasPolka: false, age: 0, quiet: 0 }
    this.#slots.set(bytesToHex(slot), one)
  }

  /** To whom our votes are sent at once; undefined: everyone. */
  recipientsOf(votes: readonly Vote[]): ReadonlySet<NodeId> | undefined {
    const recipients = new Set<NodeId>()
    for (const vote of votes) {
      const ofVote = this.#recipientsOf(vote)
      if (ofVote === undefined) return undefined
      for (const node of ofVote) recipients.add(node)
    }
    return this.#some(recipients)
  }

  #recipientsOf({ slot, round, phase, value }: Vote): readonly NodeId[] | undefined {
    const unannounced = this.#slots.get(bytesToHex(slot))
    if (unannounced === undefined || round > 0 || value === undefined) return undefined
    const { coordinator, isGathered } = unannounced
    if (isGathered || phase === 'precommit') return [coordinator]
    return firstQuorum(slot, coordinator, this.#parts)
  }

  /** The member that gathers votes like this one, and the only one that is sent them. */
  gathererOf(key: Hex, { round, value }: Cast): NodeId | undefined {
    const slot = this.#slots.get(key)
    return slot?.isGathered && round === 0 && value !== undefined ? slot.coordinator : undefined
  }

  /** To whom the prevotes behind a precommit of our own are handed out. */
  polkaRecipientsOf({ slot, round, phase, value }: Vote): readonly NodeId[] {
    if (round > 0 || phase !== 'precommit' || value === undefined) return []
    return this.#slots.get(bytesToHex(slot))?.asked ?? []
  }

  /** Undefined when that is everyone anyway. */
  #some(nodes: Iterable<NodeId> | undefined): ReadonlySet<NodeId> | undefined {
    const { membership, overlay } = this.#parts
    const others = new Set(nodes)
    others.delete(membership.nodeId)
    return nodes === undefined || others.size >= overlay.peers().length ? undefined : others
  }

  get #isBusy(): boolean {
    return this.#parts.isOff || this.#parts.openSlots.size > slotsOpenMax
  }

  get #isLarge(): boolean {
    const { membership, gathersVotes } = this.#parts
    return gathersVotes && membership.current.quorum >= gatheredQuorumMin
  }

  // ---------------------------------------------------------------- what others do

  /** Somebody has sent q prevotes: not to everyone, if it gathers them. */
  onPolka({ slot, round, isDirect = false }: PolkaMessage, from: NodeId): void {
    if (!isDirect || round > 0) return
    this.#withoutPolka.delete(from)
    this.heard(from)
    const unannounced = this.#slots.get(bytesToHex(slot))
    if (unannounced?.coordinator === from) unannounced.hasPolka = true
  }

  /** A member has brought some slot further: it is at work, if perhaps slow. */
  heard(coordinator: NodeId): void {
    for (const slot of this.#slots.values()) if (slot.coordinator === coordinator) slot.quiet = 0
  }

  /**
   * Somebody sends votes again.
   * @returns slots of which everyone knows by that, so that our votes have to go to everyone, too; they are forgotten here
   */
  takeAnnounced(votes: readonly ProvenVote[]): readonly Hex[] {
    // In small federations everyone's patience ends at once.
    if (this.#slots.size === 0 || !this.#isLarge) return []
    const keys = new Set(votes.map(({ vote }) => bytesToHex(vote.slot)))
    return this.#take((key, slot) => {
      if (!keys.has(key)) return false
      this.#noteWithoutPolka(slot)
      return true
    })
  }

  /** Its owner asks this node, too, or another one: perhaps the coordinator is silent. @returns as `forget` */
  forgetOther(key: Hex, coordinator: NodeId): boolean {
    const slot = this.#isLarge ? this.#slots.get(key) : undefined
    return slot !== undefined && slot.coordinator !== coordinator && this.forget(key)
  }

  // ---------------------------------------------------------------- what becomes of it

  /** @returns whether this node is its coordinator, and not everyone knows of the slot */
  decided(key: Hex): boolean {
    const slot = this.#slots.get(key)
    if (slot === undefined) return false
    this.#slots.delete(key)
    const isOwn = slot.coordinator === this.#parts.membership.nodeId
    this.#wholePatience.wasEnough(slot.quiet)
    if (!isOwn) return false
    this.heard(slot.coordinator)
    this.#firstPatience.wasEnough(slot.age)
    this.#lateInRow = 0
    return true
  }

  /** Slots that are contested, so that everyone should know of them now; they are forgotten here. */
  takeContested(): readonly Hex[] {
    return this.#take((key) => {
      const slot = this.#parts.openSlots.get(key)
      return slot === undefined || isContested(slot)
    })
  }

  /** Half an interval is over. @returns slots whose whole time is; they are forgotten here */
  takeLate(): readonly Hex[] {
    const patience = this.#isLarge ? this.#wholePatience.length : smallPatience
    const late = this.#take((_, slot) => {
      slot.age += 1
      slot.quiet += 1
      if (slot.quiet < patience) return false
      this.#noteWithoutPolka(slot)
      if (slot.coordinator === this.#parts.membership.nodeId) this.#wasLate()
      return true
    })
    if (late.length > 0) this.#wholePatience.wasTooShort()
    return late
  }

  /**
   * Slots of which this node gathers the votes, and for which the first q have not been enough. Whoever is silent is
   * left out of the next ones.
   */
  takeMoreMembers(): readonly MoreMembers[] {
    const { overlay, membership } = this.#parts
    const patience = this.#firstPatience.length
    const found: MoreMembers[] = []
    for (const [key, slot] of this.#slots) {
      if (slot.areAllAsked || slot.age < patience) continue
      for (const node of this.#silentOf(key, slot)) this.#silent.add(node)
      const members = overlay
        .peers()
        .filter((node) => membership.isMember(node) && !slot.asked.includes(node))
      slot.asked = [...slot.asked, ...members]
      slot.areAllAsked = true
      found.push({ key, members })
    }
    if (found.length > 0) this.#firstPatience.wasTooShort()
    return found
  }

  /** Of those that were asked, whose vote of the present step has not come. */
  #silentOf(key: Hex, { asked }: UnannouncedSlot): readonly NodeId[] {
    const slot = this.#parts.openSlots.get(key)
    if (slot === undefined) return []
    const { epoch, step, votes } = slot
    const voters = votes.flatMap(({ member, phase }) =>
      phase === step ? [this.#parts.membership.nodeOf(member, epoch)] : [],
    )
    return asked.filter((node) => !voters.includes(node))
  }

  /** Everyone should know of this slot now. @returns whether it was not sent to everyone */
  forget(key: Hex): boolean {
    return this.#slots.delete(key)
  }

  /** An epoch begins: members may be others, and of other versions. */
  clear(): void {
    this.#slots.clear()
    this.#withoutPolka.clear()
    this.#silent.clear()
  }

  #noteWithoutPolka({ coordinator, hasPolka }: UnannouncedSlot): void {
    if (!hasPolka) this.#withoutPolka.add(coordinator)
  }

  #wasLate(): void {
    this.#lateInRow += 1
    if (this.#lateInRow >= lateMax) this.#toEveryone = toEveryoneNext
  }

  #take(isMeant: (key: Hex, slot: UnannouncedSlot) => boolean): readonly Hex[] {
    const taken: Hex[] = []
    for (const [key, slot] of this.#slots) if (isMeant(key, slot)) taken.push(key)
    for (const key of taken) this.#slots.delete(key)
    return taken
  }
}

/** More than one value is known, or round 0 has led to nothing. */
function isContested({ round, claims, votes }: Slot): boolean {
  const [first] = claims.keys()
  return round > 0 || claims.size > 1 || votes.some(({ value }) => value !== first)
}
