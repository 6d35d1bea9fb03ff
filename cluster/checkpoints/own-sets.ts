/** Snapshots of this node's certified slots and of its orders about names. */
import { equalBytes } from '../../proto/basics/bytes.js'
import { orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import type { Order } from '../../proto/orders/order.js'
import type { OrderBook } from '../orders/order-book.js'
import type { MemberStore } from '../ports.js'
import { FrozenSet, type SlotTable, tableBitsFor } from './frozen-set.js'
import { orderSetsKept } from './settings.js'

export interface CheckpointStore extends Pick<MemberStore, 'rangeSet' | 'certifiedIdOfSlot'> {
  /** Returns the certified slots as they are now. Later commits do not change the table. */
  snapshot(): SlotTable
}

export interface OwnSetsDeps {
  readonly store: CheckpointStore
  readonly orders: Pick<OrderBook, 'digest' | 'appliedToNames'>
}

export class OwnSets {
  readonly #deps: OwnSetsDeps
  #names: FrozenSet | undefined
  #orders: { readonly bookDigest: Uint8Array; readonly set: FrozenSet } | undefined
  /** The order that each name has in that set. */
  #ordersByName = new Map<string, Order>()
  /** The recent sets of orders, newest first. */
  #orderSets: readonly FrozenSet[] = []

  constructor(deps: OwnSetsDeps) {
    this.#deps = deps
  }

  /** Returns the certified slots. The last snapshot is valid while their digest is the same. */
  names(): FrozenSet {
    const { store } = this.#deps
    const { digest } = store.rangeSet().summary('')
    if (this.#names === undefined || !equalBytes(this.#names.root, digest))
      this.#names = new FrozenSet(store.snapshot())
    return this.#names
  }

  /** Returns the orders that apply to names now. */
  orders(): FrozenSet {
    const { orders } = this.#deps
    if (this.#orders && equalBytes(this.#orders.bookDigest, orders.digest)) return this.#orders.set
    const before = this.#orders?.set
    const set = this.#withCurrentOrders(before)
    this.#orders = { bookDigest: orders.digest, set }
    if (set !== before) this.#orderSets = [set, ...this.#orderSets].slice(0, orderSetsKept)
    return set
  }

  /** Hashes only the names whose order has changed, unless the set has outgrown its table or lost a name. */
  #withCurrentOrders(before: FrozenSet | undefined): FrozenSet {
    const applied = this.#deps.orders.appliedToNames()
    const changed = applied.filter(({ name, order }) => this.#ordersByName.get(name) !== order)
    for (const { name, order } of changed) this.#ordersByName.set(name, order)
    const leavesOf = (some: typeof applied) =>
      some.map(({ name, order }) => orderLeafOf(order.federationId, name, order))
    const hasLostName = this.#ordersByName.size > applied.length
    if (hasLostName) this.#ordersByName = new Map(applied.map(({ name, order }) => [name, order]))
    if (
      before === undefined ||
      hasLostName ||
      tableBitsFor(applied.length) !== tableBitsFor(before.count)
    )
      return FrozenSet.of(leavesOf(applied))
    if (changed.length === 0) return before
    return before.withChanges({ added: leavesOf(changed), removed: [] })
  }

  /** Returns the current or a recent set of orders with this digest, if there is one. */
  ordersWithRoot(root: Uint8Array): FrozenSet | undefined {
    return [this.orders(), ...this.#orderSets].find((set) => equalBytes(set.root, root))
  }
}
