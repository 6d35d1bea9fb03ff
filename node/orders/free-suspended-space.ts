/**
 * Deletes the data of suspended names from stores that are almost full. While there is space it stays, because a
 * suspension can be lifted.
 */
import type { OrderBook } from '../../cluster/orders/order-book.js'
import { almostFullPercent } from '../mailboxes/fair-share.js'

export interface SharedStore {
  readonly percentFull: () => number
  /** Deletes some of a name's data, and returns whether there is more. */
  readonly deleteBatchOf: (name: string) => Promise<boolean>
}

/** Returns the step of a sweep (sweeping.ts). */
export function createSuspendedSpaceSweep(
  orders: Pick<OrderBook, 'suspensions' | 'isSuspended'>,
  stores: readonly SharedStore[],
): () => Promise<boolean> {
  let due: { readonly store: SharedStore; readonly name: string }[] = []
  return async () => {
    if (due.length === 0) {
      due = stores
        .filter((store) => store.percentFull() >= almostFullPercent)
        .flatMap((store) => orders.suspensions().map(({ name }) => ({ store, name })))
    }
    const next = due.pop()
    if (next && orders.isSuspended(next.name) && (await next.store.deleteBatchOf(next.name)))
      due.push(next)
    return due.length > 0
  }
}
