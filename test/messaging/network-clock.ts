/** The simulated clock for tests on an in-memory network. It stands still while messages are in transit. */
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { createSimulatedClock, type SimulatedClock } from '../../tools/clock/simulated-clock.js'

/**
 * The number of event-loop turns without a delivery after which the network counts as idle. It always delivers in the
 * next turn.
 */
const quietTurns = 3

export function networkClock(network: MemoryNetwork): SimulatedClock {
  const seen = () => network.counts.delivered + network.counts.lost
  return createSimulatedClock({
    startMs: 1_795_228_800_000,
    async settle() {
      for (let quiet = 0, before = seen(); quiet < quietTurns; quiet++) {
        await new Promise((resolve) => setTimeout(resolve, 0))
        if (seen() !== before) quiet = 0
        before = seen()
      }
    },
  })
}
