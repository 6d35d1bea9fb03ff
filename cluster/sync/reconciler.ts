/**
 * Keeps this node's certified names in sync with its peers. Gossip is not stored, so this is how a node that was
 * offline learns what it missed. See docs/protocol/peer-wire.md, "Catching up".
 *
 * On connection and at an interval, each member is asked whether it has the same set, which costs one digest. With
 * peers that differ, one at a time, a comparison (peer-comparison.ts) finds and fetches what this node lacks. Each peer
 * fetches what it lacks itself.
 */
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import type { Standing } from '../messages.js'
import type { DriverStatus, MemberStore, NodeId, PeerStatus } from '../ports.js'
import type { RangePrefix, RangeSet } from '../rules/range-set.js'
import { askAbout, type RangeFindings, type RangeMessage } from '../rules/reconciliation.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import { PeerComparison } from './peer-comparison.js'

/** The maximum number of non-members whose sync state is tracked. */
const othersMax = 64
/**
 * How often the comparison with a peer is postponed if it has many names but fewer than this node, so that it can catch
 * up first. It also limits the retries of the initial request.
 */
const postponementsMax = 2
const manyNames = 4_096
/** The maximum number of names that the peer lacks whose age is looked up in one comparison. */
const agesMax = 1_024
/**
 * A comparison that fetched this many certificates has taken so long that the summaries from its start are out of date.
 */
const fetchedMany = 1_024

interface Peer {
  epoch: number | undefined
  settled: boolean | undefined
  names: number | undefined
  comparedAtMs: number | undefined
  agrees: boolean
  /** The outstanding request about the whole set, until the peer answers it. */
  question:
    | { readonly ranges: RangeMessage; readonly askedAtMs: number; attempts: number }
    | undefined
  postponed: number
}

export interface ReconcilerParts {
  readonly store: Pick<MemberStore, 'rangeSet'>
  readonly certified: CertifiedNames
  readonly membership: OwnMembership
  /** The interval between two comparisons with a peer. */
  readonly reconcileMs: number
}

export class Reconciler {
  readonly #parts: ReconcilerParts
  readonly #set: RangeSet
  readonly #peers = new Map<NodeId, Peer>()
  /** The queue of peers whose sets differ from ours, in the order in which that was found. */
  readonly #line = new Set<NodeId>()
  #walk: PeerComparison | undefined
  #walks = 0
  #agesLeft = agesMax
  /**
   * Whether the running comparison found that the peer lacks a name that is not recent, or has a different id for a
   * slot.
   */
  #differs = false
  #diverging: RangePrefix | undefined
  #nextOther = 0

  constructor(parts: ReconcilerParts) {
    this.#parts = parts
    this.#set = parts.store.rangeSet()
  }

  // ---------------------------------------------------------------- comparing

  /**
   * Runs at each interval, and compares with every reachable member and with one non-member in rotation.
   * @returns The peers that were selected.
   */
  compareAll(reachable: readonly NodeId[], turn: Turn): NodeId[] {
    for (const peer of [...this.#peers.keys()]) {
      if (!reachable.includes(peer)) this.#forget(peer)
    }
    // After one interval, move on to the next queued peer. Otherwise a slow peer could hold up the others for ever.
    const walk = this.#walk
    if (walk !== undefined && this.#line.size > 0 && this.#isOld(walk.startedAtMs, turn.nowMs)) {
      walk.giveUp()
      this.#line.add(walk.peer)
      this.#afterStep(turn)
    }
    const others = reachable.filter((one) => !this.#isMember(one))
    const other = others[this.#nextOther++ % others.length]
    const compared = reachable.filter((one) => one === other || this.#isMember(one))
    for (const peer of compared) this.compareWith(peer, turn)
    return compared
  }

  compareWith(peer: NodeId, turn: Turn): void {
    // A running comparison with this peer needs no new request: it is either being answered or about to give up.
    if (this.#walk?.peer === peer) return
    const one = this.#peer(peer)
    if (one === undefined) return
    const ranges = askAbout(this.#set, [''])
    one.question = { ranges, askedAtMs: turn.nowMs, attempts: 0 }
    turn.send({ kind: 'want-ranges', ranges }, peer)
    turn.hasAsked = true
  }

  /**
   * Handles a peer's answer to a range request, and starts or queues a comparison if the sets differ.
   * @throws RefusedError `malformed`
   */
  onRanges(message: RangeMessage, from: NodeId, turn: Turn): void {
    if (this.#walk?.peer === from) {
      this.#take(this.#walk.onRanges(message, turn.nowMs), turn.nowMs)
      this.#afterStep(turn)
      return
    }
    const peer = this.#peers.get(from)
    const question = peer?.question
    if (peer === undefined || question === undefined) return
    peer.question = undefined
    const { askedAtMs, attempts } = question
    const walk = this.#newWalk(from, question.ranges, askedAtMs, attempts)
    const found = walk.onRanges(message, turn.nowMs)
    peer.names = namesIn(message)
    const [only] = message.ranges
    if (only?.kind === 'summary' && only.prefix === '') {
      this.#onAgreed(from, peer, askedAtMs)
      return
    }
    peer.agrees = false
    this.#diverging ??= ''
    if (this.#isPostponed(peer)) return
    if (this.#walk === undefined) this.#start(walk, found, turn)
    else this.#line.add(from)
  }

  #newWalk(
    peer: NodeId,
    question: RangeMessage,
    askedAtMs: number,
    strays: number,
  ): PeerComparison {
    const number = this.#walks++
    return new PeerComparison({ peer, set: this.#set, question, askedAtMs, number, strays })
  }

  #onAgreed(from: NodeId, peer: Peer, askedAtMs: number): void {
    peer.agrees = true
    peer.comparedAtMs = askedAtMs
    peer.postponed = 0
    this.#line.delete(from)
    this.#diverging = undefined
  }

  /**
   * Whether to postpone the comparison with a peer that is still catching up. It would only find names that the peer
   * lacks, and once the peer has those, the sets are equal.
   */
  #isPostponed(peer: Peer): boolean {
    const names = peer.names ?? 0
    if (names >= this.#set.count || names <= manyNames) return false
    peer.postponed += 1
    return peer.postponed <= postponementsMax
  }

  // ---------------------------------------------------------------- the running comparison

  #start(walk: PeerComparison, found: RangeFindings | undefined, turn: Turn): void {
    this.#walk = walk
    this.#agesLeft = agesMax
    this.#differs = false
    this.#line.delete(walk.peer)
    this.#take(found, turn.nowMs)
    this.#afterStep(turn)
  }

  #take(found: RangeFindings | undefined, nowMs: number): void {
    const walk = this.#walk
    if (found === undefined || walk === undefined) return
    if (found.muchMissingThere || found.contradictions.length > 0) this.#differs = true
    for (const { slot } of found.missingThere) {
      if (this.#differs) break
      this.#differs = !this.#isNew(slot, walk.startedAtMs, nowMs)
    }
  }

  /**
   * Whether a name is so recent that the peer may not have it yet, which is normal under load. A name stored in the
   * future is not recent: it was stored before the clock was set back.
   */
  #isNew(slot: Uint8Array, comparedAtMs: number, nowMs: number): boolean {
    this.#agesLeft -= 1
    const storedAtMs = this.#parts.certified.encodedOf(slot)?.storedAtMs
    if (this.#agesLeft < 0 || storedAtMs === undefined) return false
    return storedAtMs > comparedAtMs - this.#parts.reconcileMs && storedAtMs <= nowMs
  }

  /** Continues the running comparison or, if it has ended, starts the next one. */
  #afterStep(turn: Turn): void {
    const walk = this.#walk
    if (walk === undefined) return
    walk.step(turn)
    this.#diverging = walk.diverging ?? this.#diverging
    if (walk.state === 'under-way') return
    this.#walk = undefined
    const peer = this.#peers.get(walk.peer)
    if (walk.state === 'completed' && peer !== undefined) {
      peer.comparedAtMs = walk.startedAtMs
      peer.agrees = !this.#differs
      if (peer.agrees) this.#diverging = undefined
    }
    const tookLong = walk.state === 'completed' && walk.fetched >= fetchedMany
    if (tookLong) this.#line.clear()
    for (const next of this.#line) {
      this.#line.delete(next)
      const question = askAbout(this.#set, [''])
      // The peer may also have an outstanding request from the interval, whose answers can still arrive.
      const strays = this.#takeQuestion(next)
      this.#walk = this.#newWalk(next, question, turn.nowMs, strays)
      this.#agesLeft = agesMax
      this.#differs = false
      turn.send({ kind: 'want-ranges', ranges: question }, next)
      turn.hasAsked = true
      return
    }
    if (tookLong) for (const one of this.#peers.keys()) this.compareWith(one, turn)
  }

  /**
   * Clears a peer's outstanding request.
   * @returns How many times it was sent without an answer.
   */
  #takeQuestion(id: NodeId): number {
    const peer = this.#peers.get(id)
    if (peer?.question === undefined) return 0
    const { attempts } = peer.question
    peer.question = undefined
    return 1 + attempts
  }

  /** Whether this node is waiting for certificates from the peer. */
  expects(from: NodeId): boolean {
    return this.#walk?.peer === from && this.#walk.awaited > 0
  }

  isAwaited(slot: Uint8Array): boolean {
    return this.#walk?.isAwaited(slot) ?? false
  }

  /** Notes that a requested certificate arrived but was not stored. */
  onRefused(slot: Uint8Array): void {
    this.#differs = true
    this.#walk?.onRefused(slot)
  }

  /** Abandons the comparison with a peer that sent an invalid certificate, or something that was not requested. */
  onWrong(from: NodeId, turn: Turn): void {
    if (this.#walk?.peer !== from) return
    this.#walk.giveUp()
    this.#afterStep(turn)
  }

  onCertified(slot: Uint8Array, turn: Turn): void {
    this.#walk?.onCertified(slot, turn.nowMs)
  }

  /** Continues the running comparison after certificates have arrived. */
  goOn(turn: Turn): void {
    this.#afterStep(turn)
  }

  /**
   * Repeats unanswered requests.
   * @param retryMs The time after which a request is repeated.
   */
  recheck(turn: Turn, answerMs: number): void {
    for (const [id, peer] of this.#peers) {
      const { question } = peer
      if (question === undefined) continue
      turn.hasAsked = true
      const waitedMs = turn.nowMs - question.askedAtMs
      if (waitedMs >= 0 && waitedMs < answerMs * (1 + question.attempts)) continue
      question.attempts += 1
      if (question.attempts > postponementsMax) peer.question = undefined
      else turn.send({ kind: 'want-ranges', ranges: question.ranges }, id)
    }
    this.#walk?.recheck(turn, answerMs)
    this.#afterStep(turn)
  }

  // ---------------------------------------------------------------- tracked peers

  onStanding(from: NodeId, { epoch, settled }: Standing): void {
    const peer = this.#peer(from)
    if (peer === undefined) return
    peer.epoch = epoch
    peer.settled = settled
  }

  #isMember(node: NodeId): boolean {
    return this.#parts.membership.isMember(node)
  }

  #peer(id: NodeId): Peer | undefined {
    const known = this.#peers.get(id)
    if (known !== undefined) return known
    if (!this.#isMember(id)) {
      const others = [...this.#peers.keys()].filter((one) => !this.#isMember(one))
      if (others.length >= othersMax) return undefined
    }
    const one: Peer = {
      epoch: undefined,
      settled: undefined,
      names: undefined,
      comparedAtMs: undefined,
      agrees: false,
      question: undefined,
      postponed: 0,
    }
    this.#peers.set(id, one)
    return one
  }

  #forget(id: NodeId): void {
    this.#peers.delete(id)
    this.#line.delete(id)
    if (this.#walk?.peer === id) this.#walk = undefined
  }

  /**
   * Whether more than one interval has passed since `atMs`. A time in the future also counts as old, since the clock
   * was set back.
   */
  #isOld(atMs: number, nowMs: number): boolean {
    return nowMs < atMs || nowMs - atMs > this.#parts.reconcileMs
  }

  // ---------------------------------------------------------------- status

  status(nowMs: number): Pick<DriverStatus, 'synced' | 'divergingRange' | 'lag' | 'peers'> {
    const { membership, reconcileMs } = this.#parts
    const { members, quorum } = membership.current
    const ofMembers = [...this.#peers].filter(([id]) => this.#isMember(id))
    const agreeing = ofMembers.filter(([, { agrees, comparedAtMs }]) => {
      return (
        agrees && comparedAtMs !== undefined && Math.abs(nowMs - comparedAtMs) <= 2 * reconcileMs
      )
    })
    const self = membership.self(membership.current) === undefined ? 0 : 1
    const counts = ofMembers.map(([, { names }]) => names ?? 0).sort((a, b) => b - a)
    const more = (counts[faultsTolerated(members.length)] ?? 0) - this.#set.count
    return {
      synced: agreeing.length + self >= quorum,
      divergingRange: this.#diverging,
      lag: Math.max(0, more, this.#walk?.missing ?? 0),
      peers: [...this.#peers].map(([id, peer]) => statusOf(id, peer)),
    }
  }
}

function statusOf(peer: NodeId, one: Peer): PeerStatus {
  const { epoch, settled, names, comparedAtMs, agrees } = one
  return { peer, epoch, settled, names, comparedAtMs, agrees }
}

/** Returns the number of names that a peer has, from its answer about the whole set. */
function namesIn({ ranges }: RangeMessage): number {
  return ranges.reduce((sum, one) => sum + (one.kind === 'pairs' ? one.pairs.length : one.count), 0)
}
