/**
 * Keeps this node's certified names in sync with its peers. Gossip is not stored, so this is how a node that was
 * offline learns what it missed. See docs/protocol/peer-wire.md, "Catching up".
 *
 * On connection and at an interval, each member is asked whether it has the same set, which costs one digest. With
 * peers that differ, one at a time, a comparison (peer-comparison.ts) finds and fetches what this node lacks. Each peer
 * fetches what it lacks itself.
 */
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { ageLookupsMax, syncPostponementsMax, trackedNonMembersMax } from '../limits.js'
import type { EpochStatusMessage } from '../messages.js'
import type { DriverStatus, MemberStore, NodeId, PeerStatus } from '../ports.js'
import type { RangePrefix, RangeSet } from '../rules/range-set.js'
import {
  buildRangeRequest,
  type RangeFindings,
  type RangeMessage,
} from '../rules/reconciliation.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { CheckpointCatchUp } from './checkpoint-catch-up.js'
import { PeerComparison } from './peer-comparison.js'

const manyNames = 4_096
/**
 * A comparison that fetched this many certificates has taken so long that the summaries from its start are out of date.
 */
const fetchedMany = 1_024

interface PeerSyncState {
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

export interface ReconcilerDeps {
  readonly store: Pick<MemberStore, 'rangeSet'>
  readonly certified: CertifiedNames
  readonly membership: OwnMembership
  readonly catchUp: Pick<CheckpointCatchUp, 'comparison'>
  /** The interval between two comparisons with a peer. */
  readonly reconcileMs: number
}

export class Reconciler {
  readonly #deps: ReconcilerDeps
  readonly #set: RangeSet
  readonly #peers = new Map<NodeId, PeerSyncState>()
  /** The queue of peers whose sets differ from ours, in the order in which that was found. */
  readonly #queue = new Set<NodeId>()
  #comparison: PeerComparison | undefined
  #comparisonCount = 0
  #ageLookupsLeft = ageLookupsMax
  /**
   * Whether the running comparison found that the peer lacks a name that is not recent, or has a different id for a
   * slot.
   */
  #differs = false
  #diverging: RangePrefix | undefined
  #nextOther = 0

  constructor(deps: ReconcilerDeps) {
    this.#deps = deps
    this.#set = deps.store.rangeSet()
  }

  // ---------------------------------------------------------------- comparing

  /**
   * Runs at each interval, and compares with every reachable member and with one non-member in rotation.
   * @returns The peers that were selected.
   */
  compareWithReachablePeers(reachable: readonly NodeId[], turn: Turn): NodeId[] {
    for (const peer of [...this.#peers.keys()]) {
      if (!reachable.includes(peer)) this.#forgetPeer(peer)
    }
    // After one interval, move on to the next queued peer. Otherwise a slow peer could hold up the others for ever.
    const comparison = this.#comparison
    if (
      comparison !== undefined &&
      this.#queue.size > 0 &&
      this.#isOlderThanOneInterval(comparison.startedAtMs, turn.nowMs)
    ) {
      comparison.giveUp()
      this.#queue.add(comparison.peer)
      this.#continueOrStartNextComparison(turn)
    }
    const others = reachable.filter((one) => !this.#isMember(one))
    const other = others[this.#nextOther++ % others.length]
    const compared = reachable.filter((one) => one === other || this.#isMember(one))
    for (const peer of compared) this.compareWith(peer, turn)
    return compared
  }

  compareWith(peer: NodeId, turn: Turn): void {
    // A running comparison with this peer needs no new request: it is either being answered or about to give up.
    if (this.#comparison?.peer === peer) return
    const one = this.#getOrTrackPeer(peer)
    if (one === undefined) return
    const ranges = buildRangeRequest(this.#set, [''])
    one.question = { ranges, askedAtMs: turn.nowMs, attempts: 0 }
    turn.queueSend({ kind: 'want-ranges', ranges }, peer)
    turn.needsRecheck = true
  }

  /**
   * Handles a peer's answer to a range request, and starts or queues a comparison if the sets differ.
   * @throws RefusedError `malformed`
   */
  onRangesAnswer(message: RangeMessage, from: NodeId, turn: Turn): void {
    if (this.#comparison?.peer === from) {
      this.#recordFindings(this.#comparison.onRangesAnswer(message, turn.nowMs), turn.nowMs)
      this.#continueOrStartNextComparison(turn)
      return
    }
    const peer = this.#peers.get(from)
    const request = peer?.question
    if (peer === undefined || request === undefined) return
    peer.question = undefined
    const { askedAtMs, attempts } = request
    const comparison = this.#createComparison(from, request.ranges, askedAtMs, attempts)
    const found = comparison.onRangesAnswer(message, turn.nowMs)
    peer.names = peerNameCountOf(message)
    const [only] = message.ranges
    if (only?.kind === 'summary' && only.prefix === '') {
      this.#recordPeerInSync(from, peer, askedAtMs)
      return
    }
    peer.agrees = false
    this.#diverging ??= ''
    if (this.#yieldsToCatchUp || this.#shouldPostponeComparison(peer)) return
    if (this.#comparison === undefined) this.#startComparison(comparison, found, turn)
    else this.#queue.add(from)
  }

  #createComparison(
    peer: NodeId,
    request: RangeMessage,
    askedAtMs: number,
    lateAnswers: number,
  ): PeerComparison {
    const number = this.#comparisonCount++
    return new PeerComparison({
      peer,
      set: this.#set,
      question: request,
      askedAtMs,
      number,
      strays: lateAnswers,
    })
  }

  #recordPeerInSync(from: NodeId, peer: PeerSyncState, askedAtMs: number): void {
    peer.agrees = true
    peer.comparedAtMs = askedAtMs
    peer.postponed = 0
    this.#queue.delete(from)
    this.#diverging = undefined
  }

  /**
   * Whether to postpone the comparison with a peer that is still catching up. It would only find names that the peer
   * lacks, and once the peer has those, the sets are equal.
   */
  #shouldPostponeComparison(peer: PeerSyncState): boolean {
    const names = peer.names ?? 0
    if (names >= this.#set.count || names <= manyNames) return false
    peer.postponed += 1
    return peer.postponed <= syncPostponementsMax
  }

  /** Whether this node is catching up with a checkpoint, and would refuse most of what another comparison fetched. */
  get #yieldsToCatchUp(): boolean {
    return !this.#deps.membership.settled && this.#deps.catchUp.comparison !== undefined
  }

  // ---------------------------------------------------------------- the running comparison

  #startComparison(comparison: PeerComparison, found: RangeFindings | undefined, turn: Turn): void {
    this.#comparison = comparison
    this.#ageLookupsLeft = ageLookupsMax
    this.#differs = false
    this.#queue.delete(comparison.peer)
    this.#recordFindings(found, turn.nowMs)
    this.#continueOrStartNextComparison(turn)
  }

  #recordFindings(found: RangeFindings | undefined, nowMs: number): void {
    const comparison = this.#comparison
    if (found === undefined || comparison === undefined) return
    if (found.muchMissingThere || found.contradictions.length > 0) this.#differs = true
    for (const { slot } of found.missingThere) {
      if (this.#differs) break
      this.#differs = !this.#isTooRecentForPeerToHave(slot, comparison.startedAtMs, nowMs)
    }
  }

  /**
   * Whether a name is so recent that the peer may not have it yet, which is normal under load. A name stored in the
   * future is not recent: it was stored before the clock was set back.
   */
  #isTooRecentForPeerToHave(slot: Uint8Array, comparedAtMs: number, nowMs: number): boolean {
    this.#ageLookupsLeft -= 1
    const storedAtMs = this.#deps.certified.encodedOf(slot)?.storedAtMs
    if (this.#ageLookupsLeft < 0 || storedAtMs === undefined) return false
    return storedAtMs > comparedAtMs - this.#deps.reconcileMs && storedAtMs <= nowMs
  }

  /** Continues the running comparison or, if it has ended, starts the next one. */
  #continueOrStartNextComparison(turn: Turn): void {
    const comparison = this.#comparison
    if (comparison === undefined) return
    if (this.#yieldsToCatchUp) {
      comparison.giveUp()
      this.#queue.clear()
    }
    comparison.sendRequestsOrFinish(turn)
    this.#diverging = comparison.diverging ?? this.#diverging
    if (comparison.state === 'under-way') return
    this.#comparison = undefined
    const peer = this.#peers.get(comparison.peer)
    if (comparison.state === 'completed' && peer !== undefined) {
      peer.comparedAtMs = comparison.startedAtMs
      peer.agrees = !this.#differs
      if (peer.agrees) this.#diverging = undefined
    }
    const tookLong = comparison.state === 'completed' && comparison.fetched >= fetchedMany
    if (tookLong) this.#queue.clear()
    for (const next of this.#queue) {
      this.#queue.delete(next)
      const request = buildRangeRequest(this.#set, [''])
      // The peer may also have an outstanding request from the interval, whose answers can still arrive.
      const lateAnswers = this.#clearPendingRequest(next)
      this.#comparison = this.#createComparison(next, request, turn.nowMs, lateAnswers)
      this.#ageLookupsLeft = ageLookupsMax
      this.#differs = false
      turn.queueSend({ kind: 'want-ranges', ranges: request }, next)
      turn.needsRecheck = true
      return
    }
    if (tookLong) for (const one of this.#peers.keys()) this.compareWith(one, turn)
  }

  /**
   * Clears a peer's outstanding request.
   * @returns How many times it was sent without an answer.
   */
  #clearPendingRequest(id: NodeId): number {
    const peer = this.#peers.get(id)
    if (peer?.question === undefined) return 0
    const { attempts } = peer.question
    peer.question = undefined
    return 1 + attempts
  }

  /** The comparisons that may be fetching certificates: this one's own, and the one with a checkpoint. */
  get #running(): PeerComparison[] {
    return [this.#comparison, this.#deps.catchUp.comparison].filter((one) => one !== undefined)
  }

  /** Whether this node is waiting for certificates from the peer. */
  awaitsCertificatesFrom(from: NodeId): boolean {
    return this.#running.some(({ peer, awaited }) => peer === from && awaited > 0)
  }

  /** Returns the comparisons that wait for this certificate from this peer. */
  comparisonsAwaiting(slot: Uint8Array, from: NodeId): PeerComparison[] {
    return this.#running.filter((one) => one.peer === from && one.isCertificateAwaited(slot))
  }

  /** Notes that a requested certificate has been handled. If it is still awaited, it was refused. */
  onCertificateHandled(slot: Uint8Array, from: NodeId): void {
    for (const one of this.comparisonsAwaiting(slot, from)) {
      one.onCertificateRefused(slot)
      this.#differs ||= one === this.#comparison
    }
  }

  /** Abandons the comparisons with a peer that sent an invalid certificate, or something that was not requested. */
  onInvalidAnswer(from: NodeId, turn: Turn): void {
    for (const one of this.#running) if (one.peer === from) one.giveUp()
    this.#continueOrStartNextComparison(turn)
  }

  onCertified(slot: Uint8Array, turn: Turn): void {
    for (const one of this.#running) one.onCertificateStored(slot, turn.nowMs)
  }

  /** Continues the running comparison after certificates have arrived. */
  resumeComparison(turn: Turn): void {
    this.#continueOrStartNextComparison(turn)
  }

  /**
   * Repeats unanswered requests.
   * @param retryMs The time after which a request is repeated.
   */
  retryUnansweredRequests(turn: Turn, retryMs: number): void {
    for (const [id, peer] of this.#peers) {
      const { question: request } = peer
      if (request === undefined) continue
      turn.needsRecheck = true
      const waitedMs = turn.nowMs - request.askedAtMs
      if (waitedMs >= 0 && waitedMs < retryMs * (1 + request.attempts)) continue
      request.attempts += 1
      if (request.attempts > syncPostponementsMax) peer.question = undefined
      else turn.queueSend({ kind: 'want-ranges', ranges: request.ranges }, id)
    }
    this.#comparison?.retryUnansweredRequests(turn, retryMs)
    this.#continueOrStartNextComparison(turn)
  }

  // ---------------------------------------------------------------- tracked peers

  onEpochStatus(from: NodeId, { epoch, settled }: EpochStatusMessage): void {
    const peer = this.#getOrTrackPeer(from)
    if (peer === undefined) return
    peer.epoch = epoch
    peer.settled = settled
  }

  #isMember(node: NodeId): boolean {
    return this.#deps.membership.isCurrentMember(node)
  }

  #getOrTrackPeer(id: NodeId): PeerSyncState | undefined {
    const known = this.#peers.get(id)
    if (known !== undefined) return known
    if (!this.#isMember(id)) {
      const others = [...this.#peers.keys()].filter((one) => !this.#isMember(one))
      if (others.length >= trackedNonMembersMax) return undefined
    }
    const one: PeerSyncState = {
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

  #forgetPeer(id: NodeId): void {
    this.#peers.delete(id)
    this.#queue.delete(id)
    if (this.#comparison?.peer === id) this.#comparison = undefined
  }

  /**
   * Whether more than one interval has passed since `atMs`. A time in the future also counts as old, since the clock
   * was set back.
   */
  #isOlderThanOneInterval(atMs: number, nowMs: number): boolean {
    return nowMs < atMs || nowMs - atMs > this.#deps.reconcileMs
  }

  // ---------------------------------------------------------------- status

  status(nowMs: number): Pick<DriverStatus, 'synced' | 'divergingRange' | 'lag' | 'peers'> {
    const { membership, reconcileMs } = this.#deps
    const { members, quorum } = membership.current
    const ofMembers = [...this.#peers].filter(([id]) => this.#isMember(id))
    const agreeing = ofMembers.filter(([, { agrees, comparedAtMs }]) => {
      return (
        agrees && comparedAtMs !== undefined && Math.abs(nowMs - comparedAtMs) <= 2 * reconcileMs
      )
    })
    const self = membership.ownMemberIndexIn(membership.current) === undefined ? 0 : 1
    const counts = ofMembers.map(([, { names }]) => names ?? 0).sort((a, b) => b - a)
    const more = (counts[faultsTolerated(members.length)] ?? 0) - this.#set.count
    return {
      synced: agreeing.length + self >= quorum,
      divergingRange: this.#diverging,
      lag: Math.max(0, more, ...this.#running.map(({ missing }) => missing)),
      peers: [...this.#peers].map(([id, peer]) => statusOf(id, peer)),
    }
  }
}

function statusOf(peer: NodeId, one: PeerSyncState): PeerStatus {
  const { epoch, settled, names, comparedAtMs, agrees } = one
  return { peer, epoch, settled, names, comparedAtMs, agrees }
}

/** Returns the number of names that a peer has, from its answer about the whole set. */
function peerNameCountOf({ ranges }: RangeMessage): number {
  return ranges.reduce((sum, one) => sum + (one.kind === 'pairs' ? one.pairs.length : one.count), 0)
}
