/** The in-memory mixnet of the simulation, which can delay and reorder packets. */
import { createMemoryNetwork, type MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { SimulatedTime } from './simulated-time.js'

interface Mixnet {
  readonly network: MemoryNetwork & { readonly reachable: boolean }
  /** The clock to use with this network. */
  readonly time: SimulatedTime
}

/** The fraction of the packets that arrive a round late, so that later ones overtake them. */
const reordering = 0.2

/**
 * Creates a mixnet that delivers packets in rounds of `delayMs`. Its clock lets running requests finish before each
 * leap. Otherwise they would time out, and clients would take healthy nodes for silent ones.
 */
export function createMixnet(time: SimulatedTime, delayMs: number): Mixnet {
  if (delayMs === 0) return { network: createMemoryNetwork() as Mixnet['network'], time }
  let roundMs = delayMs
  const network = createMemoryNetwork({
    reordering,
    startTurn: (deliver) => setTimeout(deliver, roundMs),
  })
  const leap = async (ms: number): Promise<void> => {
    const drainMs = Math.min(ms, 2 * delayMs)
    roundMs = 0
    await time.pass(drainMs)
    roundMs = delayMs
    await time.leap(ms - drainMs)
  }
  return {
    network: network as Mixnet['network'],
    time: Object.assign(Object.create(time), { leap }),
  }
}
