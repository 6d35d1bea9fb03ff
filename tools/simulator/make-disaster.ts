/** Plans the loss of disks for a scenario of the family `recovery`. */
import { quorumSizeOf } from '../../proto/decisions/quorum.js'
import type { RandomStream } from './random-streams.js'
import type { DisasterPlan, Scenario } from './scenario.js'

export function planDisaster({ nodes, members }: Scenario, chance: RandomStream): DisasterPlan {
  const honest = [...nodes.keys()].filter((index) => nodes[index]?.lies === undefined)
  // Mostly, exactly as many honest members survive as the promise needs.
  const needed = members - quorumSizeOf(members) + 1
  const survivors = chance.happens(0.7) ? needed : 1 + chance.below(honest.length)
  const lost = chance.some(honest, honest.length - survivors)
  return {
    backupsAtMs: chance.between(0, 100),
    atDecision: 1 + chance.below(5),
    delayMs: chance.happens(0.7) ? 0 : chance.exponential(100),
    lost,
    restored: lost.filter(() => chance.happens(0.6)),
  }
}
