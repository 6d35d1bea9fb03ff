/** Handles the operator's requests to propose, list and approve orders. See docs/abuse.md. */
import { randomBytes } from 'node:crypto'
import type { Suspension } from '../../cluster/orders/order-book.js'
import type { ProposedOrder } from '../../cluster/orders/order-proposals.js'
import type { OrderService } from '../../cluster/orders/order-service.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { orderSaltBytes } from '../../proto/limits.js'
import { encodeOrderEntry, type OrderEntry, subjectOf } from '../../proto/orders/entry.js'
import { supersedes } from '../../proto/orders/header.js'
import { createOrder, type Order } from '../../proto/orders/order.js'
import { type Federation, ownMemberEntry } from '../membership/federation.js'
import { type ProposalSummary, proposalIdOf } from '../membership/proposal-summary.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments } from '../operator/server.js'
import { type MemberLabel, withLabel } from './labels.js'
import { memberLabels, membersWhoseOrdersAre } from './order-status.js'
import { parseRequestedEntries } from './requested-entries.js'

export interface OrderCommandsDeps {
  readonly orders: OrderService
  readonly federation: Federation
  readonly isRegistered: (name: string) => boolean
}

export interface OrderAnswer {
  readonly kind: 'order'
  /** The id by which other operators can approve the order. */
  readonly id: string
  readonly outcome: 'incomplete' | 'decided'
  readonly changes: readonly string[]
  readonly approvals: number
  readonly needed: number
  readonly notes: readonly string[]
}

export interface SuspensionsAnswer {
  readonly suspensions: readonly Suspension[]
  /** The suspensions that a recovery has ended, and that the operators have not issued again. */
  readonly voided: readonly Suspension[]
}

export class OrderCommands {
  readonly #deps: OrderCommandsDeps

  constructor(deps: OrderCommandsDeps) {
    this.#deps = deps
  }

  /**
   * Proposes an order with this operator's approval.
   * @throws OperatorError, RefusedError
   */
  propose(args: OperatorArguments): OrderAnswer {
    const { orders, federation } = this.#deps
    this.#assertMember()
    const entries = parseRequestedEntries(args, { ...this.#deps, book: orders.book })
    const order = createOrder({
      federationId: federation.id,
      epoch: federation.current.epoch,
      issuedAtMs: orders.proposals.timeForNewOrder(entries),
      encodedEntries: entries.map((entry) => encodeOrderEntry(entry, randomBytes(orderSaltBytes))),
    })
    this.#assertEnoughUpgradedMembers()
    orders.proposals.approve(order)
    return this.#answerAbout(order)
  }

  /**
   * Approves the order with this id, unless it is in effect already.
   * @returns Undefined if no order has the id.
   * @throws OperatorError, RefusedError
   */
  approve(id: unknown): OrderAnswer | undefined {
    const { book, proposals } = this.#deps.orders
    const known = [...proposals.list().map(({ order }) => order), ...book.orders]
    const order = known.find((one) => proposalIdOf(one) === id)
    if (order === undefined) return undefined
    if (!book.has(order.id)) {
      this.#assertMember()
      proposals.approve(order)
    }
    return this.#answerAbout(order)
  }

  listProposals(): ProposalSummary[] {
    return this.#deps.orders.proposals.list().map((one) => this.#summarise(one))
  }

  suspensions(): SuspensionsAnswer {
    const { book } = this.#deps.orders
    return { suspensions: book.suspensions(), voided: book.voidedSuspensions() }
  }

  labels(): MemberLabel[] {
    return memberLabels(this.#deps.orders.book, this.#deps.federation)
  }

  #assertMember(): void {
    if (ownMemberEntry(this.#deps.federation) !== undefined) return
    throw new OperatorError('This node is not a member and cannot approve changes.')
  }

  #assertEnoughUpgradedMembers(): void {
    const { members, quorum } = this.#deps.federation.current
    const outdated = membersWhoseOrdersAre(this.#deps, 'unsupported')
    if (members.length - outdated.length >= quorum) return
    throw new OperatorError(
      `Suspensions and labels need ${quorum} members that run a current version. These must be upgraded first: ${outdated.join(', ')}.`,
    )
  }

  #answerAbout(order: Order): OrderAnswer {
    const { orders, federation } = this.#deps
    const open = orders.proposals.list().find((one) => equalBytes(one.order.id, order.id))
    const needed = federation.chain[order.epoch]?.manifest.quorum ?? 0
    return {
      kind: 'order',
      id: proposalIdOf(order),
      outcome: orders.book.has(order.id) ? 'decided' : 'incomplete',
      changes: order.entries.map(describeEntry),
      approvals: open?.order.approvals.length ?? needed,
      needed,
      notes: this.#notesOn(order),
    }
  }

  #summarise({ order, isApprovedHere, expiresAtMs }: ProposedOrder): ProposalSummary {
    const { members, quorum } = this.#deps.federation.current
    return {
      kind: 'order',
      id: proposalIdOf(order),
      epoch: order.epoch,
      changes: order.entries.map(describeEntry),
      approvedBy: members.flatMap(({ nodeKey }, index) =>
        order.approvals.some(({ member }) => member === index) ? bytesToHex(nodeKey) : [],
      ),
      needed: quorum,
      isApprovedHere,
      expiresAtMs,
      notes: this.#notesOn(order),
    }
  }

  /** Returns what an operator should know about an order beyond its entries. A dishonest proposer skips all checks. */
  #notesOn(order: Order): string[] {
    const { orders, federation, isRegistered } = this.#deps
    const notes = order.entries.flatMap((entry) => {
      const subject = entry.kind === 'label' ? bytesToHex(entry.nodeKey) : `'${entry.name}'`
      const applied = orders.book.appliedTo(subjectOf(entry))?.order
      if (applied !== undefined && supersedes(applied, order))
        return `A later decision about ${subject} applies instead of this one.`
      if (entry.kind !== 'label')
        return isRegistered(entry.name) ? [] : `${subject} is not registered at this node.`
      const { members } = federation.current
      const isMember = members.some(({ nodeKey }) => equalBytes(nodeKey, entry.nodeKey))
      return isMember ? [] : `${subject} is not a member.`
    })
    const outdated = membersWhoseOrdersAre(this.#deps, 'unsupported')
    if (outdated.length === 0) return notes
    return [...notes, `These members ignore it until they are upgraded: ${outdated.join(', ')}.`]
  }
}

/** Keys are shown in full, because anybody can make a key that begins with the same eight digits as another. */
function describeEntry(entry: OrderEntry): string {
  if (entry.kind === 'suspend') return `Suspends '${entry.name}' (reason: ${entry.reason}).`
  if (entry.kind === 'lift') return `Lifts the suspension of '${entry.name}'.`
  const key = bytesToHex(entry.nodeKey)
  if (entry.label === '') return `Removes the label of member ${key}.`
  const contact = entry.contact ? `the contact ${JSON.stringify(entry.contact)}` : 'no contact'
  return `Labels member ${withLabel(key, entry.label)}, with ${contact}.`
}
