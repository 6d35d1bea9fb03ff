/** Connects the service for orders to a node's stores, keys and overlay. */
import { createOrderService, type OrderService } from '../../cluster/orders/order-service.js'
import type { Driver, Overlay, Timers } from '../../cluster/ports.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { Federation } from '../membership/federation.js'
import type { NodeStores } from '../open-stores.js'
import type { NodeSettings } from '../settings.js'
import type { ForgeryLog } from '../status/forgeries.js'

interface Consensus {
  readonly federation: Federation
  readonly late: Overlay
  readonly driver: Driver
  readonly forgeries: ForgeryLog
}

interface NodeContext {
  readonly options: { readonly settings: NodeSettings }
  readonly data: Pick<NodeStores, 'orderStore' | 'votingKeys'>
  readonly timers: Timers
  readonly onFault: (fault: unknown) => void
}

/** @param onSuspended Called when a new order suspends a name, but not for the stored orders. */
export function startOrders(
  { options, data, timers, onFault }: NodeContext,
  { federation, late, driver, forgeries }: Consensus,
  onSuspended: (name: string) => void,
): OrderService {
  let isStarted = false
  const service = createOrderService({
    store: data.orderStore,
    keys: data.votingKeys,
    nodeKey: federation.nodeKey,
    chain: () => federation.chain,
    signatures: nodeSignatures,
    overlay: late,
    driver,
    onForgery: (forgery) => forgeries.record(forgery),
    timers,
    reconcileMs: options.settings.deciding.reconcileMs,
    // A sole member may complete an order while it starts, when there are no sessions yet.
    onSuspended: (name) => isStarted && onSuspended(name),
  })
  isStarted = true
  return {
    ...service,
    receive(from, message) {
      try {
        return service.receive(from, message)
      } catch (fault) {
        onFault(fault)
        return 'ignore'
      }
    },
  }
}
