/** Generates the scenario of a world in which members sign checkpoints. A scenario is plain data. */
import { faultsTolerated } from '../../../proto/decisions/quorum.js'
import { checkpointFreshMs } from '../../../proto/limits.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'

/** The period in which names change and faults occur. Afterwards only the liars misbehave. */
export const activeMs = 36_000
export const ownedNames = ['alice', 'bruno'] as const

const proposalLies = ['omit', 'omit-backdated', 'future', 'invent', 'hide-order'] as const
export type ProposalLie = (typeof proposalLies)[number]

interface Period {
  readonly atMs: number
  readonly ms: number
}

export interface ClockPlan {
  readonly offsetMs: number
  /** The time at which the clock is set right, or infinity. */
  readonly correctedAtMs: number
}

export interface NameChange {
  readonly atMs: number
  readonly name: string
  /**
   * If the liars stall the slot, the nodes from which the network hides it. The liars prevote, so that the other members
   * precommit, and keep their own precommits to themselves.
   */
  readonly hiddenFrom: readonly number[] | undefined
}

export interface CheckpointScenario {
  readonly seed: number
  /** The number of founders. The next node is an honest mirror, and the last one a lying mirror. */
  readonly members: number
  /** The founders that lie. */
  readonly liars: readonly number[]
  /** Whether the liars sign every proposal, or none. */
  readonly liarsSign: boolean
  readonly rangeAnswers: 'true' | 'none' | 'false' | 'endless'
  /** The liars' proposals, some of which come after the faults have healed. In their own turns they stay silent. */
  readonly proposals: readonly { readonly atMs: number; readonly lie: ProposalLie }[]
  readonly lossRate: number
  readonly gathersVotes: boolean
  /** Whether all nodes begin with so many slots that comparing two sets takes several requests. */
  readonly isLarge: boolean
  /** The clock of each node, by index. */
  readonly clocks: readonly ClockPlan[]
  readonly changes: readonly NameChange[]
  readonly crashes: readonly (Period & { readonly node: number })[]
  readonly cuts: readonly (Period & { readonly nodes: readonly number[] })[]
  /** A member that runs a version without checkpoints, and when it upgrades. That may be never. */
  readonly older: { readonly node: number; readonly upgradesAtMs: number } | undefined
  /** The next epoch. Epoch closes are lost during the period, and the honest mirror may replace a member. */
  readonly epochChange: (Period & { readonly leaving: number | undefined }) | undefined
  /** The time at which each node applies an order about the first name, by index. */
  readonly orderAtMs: readonly number[] | undefined
}

export function makeCheckpointScenario(seed: number, givenMembers?: number): CheckpointScenario {
  const random = createRandomStream(seed, 'checkpoint scenario')
  const members = givenMembers ?? (random.happens(0.85) ? 4 : random.pick([1, 2, 3, 5, 5, 7]))
  const founders = Array.from({ length: members }, (_, i) => i)
  const faults = faultsTolerated(members)
  const liars = random.happens(0.85) ? random.some(founders, faults) : []
  const honest = founders.filter((node) => !liars.includes(node))
  const nodes = [...honest, members]
  const some = <T>(countMax: number, make: () => T) =>
    Array.from({ length: random.below(countMax + 1) }, make)
  const period = (msMax: number) => {
    const atMs = random.below(activeMs)
    return { atMs, ms: random.below(Math.min(msMax, activeMs - atMs)) }
  }
  const epochChange = random.happens(0.25)
    ? {
        atMs: random.below(activeMs * 0.6),
        ms: random.pick([0, random.below(activeMs * 0.4)]),
        leaving: random.happens(0.7) ? random.pick(honest) : undefined,
      }
    : undefined
  const change = () => {
    const atMs = random.below(activeMs * 0.7)
    // The liars hide a slot from the node that is no member at that time, and from as many members as it does not need.
    const outsider =
      (epochChange && atMs > epochChange.atMs ? epochChange.leaving : members) ?? members
    const voters = nodes.filter((node) => node !== outsider)
    const hiddenFrom = random.happens(0.5) ? [...random.some(voters, faults), outsider] : undefined
    return { atMs, name: random.pick(ownedNames), hiddenFrom }
  }
  const mayStayOld = liars.length < faults && random.happens(0.7)
  const orderFromMs = random.below(activeMs / 2)
  return {
    seed,
    members,
    liars,
    liarsSign: random.happens(0.6),
    rangeAnswers: random.pick(['true', 'true', 'true', 'true', 'none', 'false', 'endless']),
    proposals: some(8, () => ({
      atMs: random.below(activeMs * 1.5),
      lie: random.pick([...proposalLies, 'omit', 'omit-backdated']),
    })),
    lossRate: random.pick([0, 0, 0.05, 0.2]),
    gathersVotes: random.happens(0.5),
    // The additional slots have no certificates, which a node would ask for after a change of epoch.
    isLarge: random.happens(0.04) && epochChange === undefined,
    clocks: makeClocks(random, members + 1),
    changes: [change(), ...some(1, change)],
    crashes: some(2, () => ({ ...period(6_000), node: random.pick(nodes) })),
    cuts: some(1, () => ({ ...period(20_000), nodes: random.some(nodes, 1 + random.below(2)) })),
    older: random.happens(0.2)
      ? { node: random.pick(honest), upgradesAtMs: mayStayOld ? Infinity : random.below(activeMs) }
      : undefined,
    epochChange,
    orderAtMs: random.happens(0.2)
      ? Array.from({ length: members + 1 }, () => orderFromMs + random.below(activeMs / 4))
      : undefined,
  }
}

function makeClocks(random: RandomStream, length: number): ClockPlan[] {
  const kind = random.pick(['exact', 'close', 'close', 'close', 'skewed', 'skewed', 'far'])
  return Array.from({ length }, () => {
    const correctedAtMs = random.below(activeMs)
    if (kind === 'far') {
      return { offsetMs: random.pick([3, 3, 3, 3, 0, -3]) * checkpointFreshMs, correctedAtMs }
    }
    const skewMs = kind === 'exact' ? 0 : kind === 'close' ? 300 : 8_000
    const offsetMs = Math.round(random.between(-skewMs, skewMs))
    return { offsetMs, correctedAtMs: random.happens(0.5) ? correctedAtMs : Infinity }
  })
}
