/** The functions that play worlds on `cluster/`. To plant a fault, get them from `faults/load-players.ts`. */
export {
  findCheckpointFault,
  playCheckpoints,
  runCheckpointSeeds,
} from './checkpoints/play-checkpoints.js'
export { findOldKeyFault, playOldKeys, runOldKeySeeds } from './old-keys/play-old-keys.js'
export { findOrderFault, playOrders, runOrderSeeds } from './orders/play-orders.js'
export { shrinkFailingScenario } from './shrink.js'
export { simulateSeed, simulateSeedRange } from './verdict.js'
export { playScenario } from './world.js'
