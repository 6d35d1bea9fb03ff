/**
 * Answers the range and certificate requests of peers that reconcile with this node. Answers come only from the store
 * and are rate-limited: a peer may fetch the whole set a few times in a burst, which is more than an empty node needs,
 * and little after that. See docs/protocol/peer-wire.md, "Fetch certificates".
 */
import {
  certificateBytesMax,
  hashBytes,
  messageCertificatesMax,
  wantedSlotsMax,
} from '../../proto/limits.js'
import { syncResponseBurstMin } from '../limits.js'
import type { EncodedCertificate } from '../messages.js'
import type { MemberStore, NodeId } from '../ports.js'
import type { RangeSet } from '../rules/range-set.js'
import { answerRangeRequest, type RangeMessage, readRangeRequest } from '../rules/reconciliation.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { Turn } from '../state/turn.js'

/** The cost of one summary or pair in an answer. Reading and sending a certificate costs 1. */
const rangeCost = 1 / 4
/** The burst allowance as a multiple of the set's size. An empty node needs every certificate and every range. */
const burstPerName = 4
/** The refill per second for each member, and for all non-members together. */
const memberPerSecond = 1_024
const nonMembersPerSecond = 4_096

interface SyncTokenBucket {
  left: number
  readonly atMs: number
}

export interface ComparisonAnswersDeps {
  readonly store: Pick<MemberStore, 'rangeSet'>
  readonly certified: Pick<CertifiedNames, 'encodedOf'>
  readonly isMember: (node: NodeId) => boolean
}

export class SyncResponder {
  readonly #certified: Pick<CertifiedNames, 'encodedOf'>
  readonly #isMember: (node: NodeId) => boolean
  readonly #set: RangeSet
  /** The allowances: one for each member by its id, and one that all non-members share. */
  readonly #allowances = new Map<NodeId, SyncTokenBucket>()

  constructor({ store, certified, isMember }: ComparisonAnswersDeps) {
    this.#certified = certified
    this.#isMember = isMember
    this.#set = store.rangeSet()
  }

  /**
   * Answers a range request, unless the peer's allowance is used up.
   * @throws RefusedError `malformed`
   */
  onWantRanges(message: RangeMessage, from: NodeId, turn: Turn): void {
    const asked = readRangeRequest(message)
    const allowance = this.#refilledTokenBucketOf(from, turn.nowMs)
    if (allowance.left < asked.ranges.length) return
    const ranges = answerRangeRequest(this.#set, asked)
    allowance.left -= rangeCost * countPairsAndSummaries(ranges)
    turn.queueSend({ kind: 'ranges', ranges }, from)
  }

  /**
   * Sends those of the requested certificates that this node has. A request that is malformed or exceeds the allowance
   * gets no answer.
   */
  onWantCertificates(slots: readonly Uint8Array[], from: NodeId, turn: Turn): void {
    const isWellFormed =
      slots.length <= wantedSlotsMax && slots.every((one) => one.length === hashBytes)
    const allowance = this.#refilledTokenBucketOf(from, turn.nowMs)
    if (!isWellFormed || allowance.left < slots.length) return
    allowance.left -= slots.length
    let page: EncodedCertificate[] = []
    for (const slot of slots) {
      const one = this.#certified.encodedOf(slot)
      if (one === undefined || one.bytes.length > certificateBytesMax) continue
      page.push(one)
      if (page.length < messageCertificatesMax) continue
      turn.queueSend({ kind: 'certificates', certificates: page }, from)
      page = []
    }
    if (page.length > 0) turn.queueSend({ kind: 'certificates', certificates: page }, from)
  }

  #refilledTokenBucketOf(from: NodeId, nowMs: number): SyncTokenBucket {
    const isMember = this.#isMember(from)
    const key = isMember ? from : 'others'
    const capacity = syncResponseBurstMin + burstPerName * this.#set.count
    const before = this.#allowances.get(key)
    const perSecond = isMember ? memberPerSecond : nonMembersPerSecond
    const refilled = before && before.left + (perSecond * Math.max(0, nowMs - before.atMs)) / 1_000
    const allowance = { left: Math.min(capacity, refilled ?? capacity), atMs: nowMs }
    this.#allowances.set(key, allowance)
    return allowance
  }
}

function countPairsAndSummaries({ ranges }: RangeMessage): number {
  return ranges.reduce((sum, one) => sum + (one.kind === 'pairs' ? one.pairs.length : 1), 0)
}
