/**
 * Collects the operators' approvals of proposed orders, and issues an order once a quorum has approved it. It never
 * approves anything by itself. See docs/protocol/orders.md, "Proposals".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { catchRefusal, type GossipVerdict, RefusedError } from '../../proto/errors.js'
import {
  type ApprovalNotice,
  decodeApprovalNotice,
  encodeApprovalNotice,
  orderProposalKind,
  signApprovalNotice,
  verifyApprovalNotice,
} from '../../proto/members/approval-notice.js'
import {
  expectSameFederation,
  type Manifest,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import { type OrderEntry, subjectOf } from '../../proto/orders/entry.js'
import { verifyOrderApprovals } from '../../proto/orders/header.js'
import {
  decodeOrder,
  encodeOrder,
  type Order,
  signOrderApproval,
} from '../../proto/orders/order.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { NodeId, Overlay, Timers, VotingKeys } from '../ports.js'
import type { OrderBook, OrderBookDeps } from './order-book.js'
import type { OrderSync } from './order-sync.js'

/** The number of approvals kept for each member, so that a dishonest one cannot crowd out the proposals of others. */
const approvalsPerMemberMax = 8
/** How long after its time an order can be approved. */
const proposalLifetimeMs = 7 * dayMs
/** How far the proposer's clock may be ahead. An order that is dated further ahead could not be lifted until then. */
const aheadMsMax = 600_000
/** The interval at which open approvals are sent again, for members that missed them. */
const republishMs = 60_000

export interface OrderProposalsDeps extends Omit<OrderBookDeps, 'onSuspended'> {
  readonly book: OrderBook
  readonly sync: Pick<OrderSync, 'publish'>
  readonly nodeKey: Signer
  readonly keys: Pick<VotingKeys, 'signer'>
  readonly overlay: Pick<Overlay, 'broadcast' | 'send'>
  readonly timers: Pick<Timers, 'now' | 'after'>
}

export interface ProposedOrder {
  /** The order with all known approvals. */
  readonly order: Order
  readonly isApprovedHere: boolean
  readonly expiresAtMs: number
}

/** A verified notice, and its order with the approval of that member only. */
interface MemberApproval {
  readonly notice: ApprovalNotice
  readonly order: Order
}

export class OrderProposals {
  readonly #deps: OrderProposalsDeps
  readonly #self: NodeId
  /** The approvals of each member, including this one, the newest first. */
  readonly #approvals = new Map<NodeId, readonly MemberApproval[]>()
  #cancelRepublish: (() => void) | undefined

  constructor(deps: OrderProposalsDeps) {
    this.#deps = deps
    this.#self = bytesToHex(deps.nodeKey.publicKey)
    for (const encoded of deps.store.notices())
      catchRefusal(() => this.#verifyAndKeep(decodeApprovalNotice(encoded)))
    this.#issueApprovedOrders()
    this.#publishWhileOpen()
  }

  /** Returns the open proposals, the oldest first. */
  list(): ProposedOrder[] {
    const byId = new Map<string, ProposedOrder>()
    for (const member of this.#approvals.keys()) {
      for (const { order } of this.#openApprovalsOf(member)) {
        const id = bytesToHex(order.id)
        const known = byId.get(id)
        const approvals = [...order.approvals, ...(known?.order.approvals ?? [])]
        byId.set(id, {
          order: { ...order, approvals: approvals.sort((a, b) => a.member - b.member) },
          isApprovedHere: member === this.#self || known?.isApprovedHere === true,
          expiresAtMs: order.issuedAtMs + proposalLifetimeMs,
        })
      }
    }
    return [...byId.values()].sort((a, b) => a.expiresAtMs - b.expiresAtMs)
  }

  /** Returns the time for a new order. It is later than this epoch's entries that it replaces, even if this clock is behind. */
  timeForNewOrder(entries: readonly OrderEntry[]): number {
    const { book, timers } = this.#deps
    const replaced = entries.map((entry) => {
      const order = book.appliedTo(subjectOf(entry))?.order
      return order?.epoch === this.#manifest.epoch ? order.issuedAtMs : 0
    })
    return Math.max(timers.now(), ...replaced.map((timeMs) => timeMs + 1))
  }

  /**
   * Signs the operator's approval, stores it, and sends it to the other members.
   * @throws RefusedError `not-ready` without a voting key; `stale` if the order's epoch or time is not current
   */
  approve(proposed: Order): void {
    const { nodeKey, keys, store, timers } = this.#deps
    const { federationId, epoch, members } = this.#manifest
    const member = this.#indexOf(nodeKey.publicKey)
    const listed = members[member]?.votingKey
    const votingKey = listed && keys.signer(epoch)
    if (!listed || !votingKey || !equalBytes(votingKey.publicKey, listed)) {
      throw new RefusedError(
        'not-ready',
        `This node has no voting key in epoch ${epoch}, so it cannot approve suspensions or labels. See: rookery-node status`,
      )
    }
    if (!this.#isOpen(proposed)) {
      throw new RefusedError(
        'stale',
        "The proposal has expired, or its time is ahead of this node's clock. Check the clock.",
      )
    }
    const order = { ...proposed, approvals: [signOrderApproval(proposed, member, votingKey)] }
    const earlier = this.#openApprovalsOf(this.#self)
    // The times must rise even if the clock was set back, because receivers keep the newest notices.
    const approvedAtMs = Math.max(timers.now(), (earlier[0]?.notice.approvedAtMs ?? 0) + 1)
    const about = { federationId, epoch, nodeKey: nodeKey.publicKey, approvedAtMs }
    const notice = signApprovalNotice(
      { ...about, kind: orderProposalKind, content: encodeOrder(order) },
      nodeKey,
    )
    const all = withApproval(earlier, { notice, order })
    store.replaceNotices(all.map((one) => encodeApprovalNotice(one.notice)))
    this.#approvals.set(this.#self, all)
    this.#publishWhileOpen()
    this.#issueApprovedOrders()
  }

  /** Handles a notice of `orderProposalKind`. Returns the gossip verdict, which is undefined if it is accepted. */
  receive(notice: ApprovalNotice): GossipVerdict | undefined {
    const kept = this.#openApprovalsOf(bytesToHex(notice.nodeKey))
    // A repeated notice is forwarded, because it may be new to a node that is not connected to its signer.
    if (kept.some((one) => isSameNotice(one.notice, notice))) return undefined
    const refusal = catchRefusal(() => this.#verifyAndKeep(notice))
    if (refusal === undefined) this.#issueApprovedOrders()
    return refusal?.gossip
  }

  connected(peer: NodeId): void {
    for (const { notice } of this.#openApprovalsOf(this.#self))
      this.#deps.overlay.send(peer, { kind: 'approval-notice', notice })
  }

  stop(): void {
    this.#cancelRepublish?.()
  }

  get #manifest(): Manifest {
    return newestManifestOf(this.#deps.chain()).manifest
  }

  #indexOf(nodeKey: Uint8Array): number {
    return this.#manifest.members.findIndex((one) => equalBytes(one.nodeKey, nodeKey))
  }

  /** @throws RefusedError `stale` if the notice is of no use here, and other codes if no honest node sends it */
  #verifyAndKeep(notice: ApprovalNotice): void {
    const { chain, signatures } = this.#deps
    expectSameFederation(notice.federationId, chain(), 'notice')
    const member = this.#indexOf(notice.nodeKey)
    if (notice.epoch !== this.#manifest.epoch || member === -1) throw staleNoticeError()
    verifyApprovalNotice(notice, signatures)
    const order = decodeOrder(notice.content)
    expectSameFederation(order.federationId, chain(), 'order')
    if (order.epoch !== notice.epoch || order.approvals[0]?.member !== member) {
      throw new RefusedError('malformed', 'The notice lacks the approval of its member.')
    }
    verifyOrderApprovals(order, order.approvals, chain(), signatures, 1)
    const signer = bytesToHex(notice.nodeKey)
    const approval = { notice, order }
    const all = withApproval(this.#openApprovalsOf(signer), approval)
    if (!this.#isOpen(order) || !all.includes(approval)) throw staleNoticeError()
    this.#approvals.set(signer, all)
  }

  #openApprovalsOf(member: NodeId): readonly MemberApproval[] {
    return (this.#approvals.get(member) ?? []).filter(({ order }) => this.#isOpen(order))
  }

  #isOpen({ id, epoch, issuedAtMs }: Order): boolean {
    const { book, timers } = this.#deps
    const ageMs = timers.now() - issuedAtMs
    const isAhead = ageMs < -aheadMsMax
    return epoch === this.#manifest.epoch && !isAhead && ageMs < proposalLifetimeMs && !book.has(id)
  }

  #issueApprovedOrders(): void {
    const { quorum } = this.#manifest
    for (const { order } of this.list()) {
      if (order.approvals.length < quorum) continue
      this.#deps.sync.publish({ ...order, approvals: order.approvals.slice(0, quorum) })
    }
  }

  #publishWhileOpen(): void {
    const { overlay, timers } = this.#deps
    this.#cancelRepublish?.()
    const own = this.#openApprovalsOf(this.#self)
    if (own.length === 0) return
    for (const { notice } of own) overlay.broadcast({ kind: 'approval-notice', notice })
    this.#cancelRepublish = timers.after(republishMs, () => this.#publishWhileOpen())
  }
}

/** Returns a member's newest approvals, with one for each order. */
function withApproval(kept: readonly MemberApproval[], added: MemberApproval): MemberApproval[] {
  return [...kept, added]
    .sort((a, b) => b.notice.approvedAtMs - a.notice.approvedAtMs)
    .filter((one, i, all) => all.findIndex(({ order }) => equalBytes(order.id, one.order.id)) === i)
    .slice(0, approvalsPerMemberMax)
}

function isSameNotice(one: ApprovalNotice, other: ApprovalNotice): boolean {
  return equalBytes(one.signature, other.signature) && equalBytes(one.bytes, other.bytes)
}

function staleNoticeError(): RefusedError {
  return new RefusedError('stale', 'The notice is not about an open proposal.')
}
