/** Connects the service for checkpoints to a node's store, driver and overlay. */
import { CheckpointService } from '../../cluster/checkpoints/checkpoint-service.js'
import type { OrderService } from '../../cluster/orders/order-service.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { ConsensusServices } from './consensus.js'
import { runReportingFault, type SharedContext } from './context.js'

export type NodeCheckpoints = Pick<
  CheckpointService,
  'newest' | 'isClockBehind' | 'receive' | 'connected' | 'stop'
>

export function startCheckpoints(
  { options, data, timers, onFault }: SharedContext,
  { driver, late }: ConsensusServices,
  orders: OrderService,
): NodeCheckpoints {
  const service = new CheckpointService({
    driver,
    orders: orders.book,
    isInheritingOrders: () => orders.sync.isInheriting(),
    store: data.store,
    overlay: late,
    signatures: nodeSignatures,
    settings: options.settings.checkpoints,
    timers: {
      now: timers.now,
      after: (ms, run) => timers.after(ms, () => runReportingFault(run, onFault)),
    },
  })
  return {
    get newest() {
      return service.newest
    },
    get isClockBehind() {
      return service.isClockBehind
    },
    receive: (from, message) => runReportingFault(() => service.receive(from, message), onFault),
    connected: (peer) => service.connected(peer),
    stop: () => service.stop(),
  }
}
