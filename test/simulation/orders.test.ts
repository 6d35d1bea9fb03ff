/** The promises of orders hold in worlds with fixed seeds, and each planted fault is caught. */
import t from 'tap'
import { type OrderFault, orderFaults } from '../../tools/simulator/faults/fault-names.js'
import { loadPatchedPlayers } from '../../tools/simulator/faults/load-players.js'
import { runOrderSeeds } from '../../tools/simulator/orders/play-orders.js'

const patched = await loadPatchedPlayers()

const promiseBrokenBy: Record<OrderFault, string> = {
  'orders-in-arrival-order': 'orders-converge',
  'orders-by-node-keys': 'orders-need-q',
  'suspension-blocks-updates': 'orders-keep-names',
  'far-future-orders': 'orders-liftable',
  'orders-ranked-by-time': 'orders-converge',
  'old-orders-from-strangers': 'orders-need-q',
}

t.test('the promises hold in 100 worlds', async (t) => {
  t.strictSame(runOrderSeeds(1, 100, {}).failures, [])
})

t.test('each planted fault breaks its promise', async (t) => {
  for (const planted of orderFaults)
    t.equal(
      patched.findOrderFault(planted, 1, 100)?.broken?.promise,
      promiseBrokenBy[planted],
      planted,
    )
})
