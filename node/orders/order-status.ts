/** Reports the orders that a node holds, and warns of members that lack them. */
import type { OrderBook } from '../../cluster/orders/order-book.js'
import type { OrderService } from '../../cluster/orders/order-service.js'
import type { PeerOrders } from '../../cluster/orders/order-sync.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Federation } from '../membership/federation.js'
import { formatMember, type MemberLabel } from './labels.js'

export interface OrderStatusDeps {
  readonly orders: Pick<OrderService, 'book' | 'sync'>
  readonly federation: Federation
}

export interface OrderStatus {
  /** The number of orders, including those that later ones have replaced. */
  readonly count: number
  /** The number of suspended names. */
  readonly suspended: number
  readonly labels: readonly MemberLabel[]
}

/** Returns undefined while the node has no orders. */
export function collectOrderStatus({
  orders,
  federation,
}: OrderStatusDeps): OrderStatus | undefined {
  const { book } = orders
  if (book.orders.length === 0) return undefined
  const labels = memberLabels(book, federation)
  return { count: book.orders.length, suspended: book.suspensions().length, labels }
}

/** Returns the labels of the current members that have one. */
export function memberLabels(book: OrderBook, { current }: Federation): MemberLabel[] {
  return current.members.flatMap(({ nodeKey }) => {
    const entry = book.labelOf(nodeKey)
    if (!entry?.label) return []
    return { nodeKey: bytesToHex(nodeKey), label: entry.label, contact: entry.contact }
  })
}

/** Returns the other members whose orders are in one of these states, formatted for the operator. */
export function membersWhoseOrdersAre(
  { orders: { book, sync }, federation }: OrderStatusDeps,
  ...states: readonly PeerOrders[]
): string[] {
  const labels = memberLabels(book, federation)
  return federation.current.members
    .filter(({ nodeKey }) => !equalBytes(nodeKey, federation.nodeKey.publicKey))
    .map(({ nodeKey }) => bytesToHex(nodeKey))
    .filter((member) => states.includes(sync.ordersOf(member)))
    .map((member) => formatMember(member, labels))
}

/** Orders are not part of an epoch close, so replacing the members that hold them can lose them. */
export function orderWarnings(deps: OrderStatusDeps): string[] {
  const warning = (states: readonly PeerOrders[], sentence: (members: string) => string) => {
    const members = membersWhoseOrdersAre(deps, ...states)
    return members.length === 0 ? [] : [sentence(members.join(', '))]
  }
  const behind = warning(
    ['more'],
    (members) =>
      `This node has not copied all suspensions and labels yet. Members that report more: ${members}.`,
  )
  if (deps.orders.book.orders.length === 0) return behind
  return [
    ...behind,
    ...warning(
      ['differs', 'unknown'],
      (members) =>
        `These members have not confirmed that they have copied the suspensions and labels: ${members}. ` +
        'Until they have, keep the other nodes running, including former members.',
    ),
    ...warning(
      ['unsupported'],
      (members) =>
        `These members run a version that ignores suspensions and labels: ${members}. Ask their operators to upgrade.`,
    ),
  ]
}
