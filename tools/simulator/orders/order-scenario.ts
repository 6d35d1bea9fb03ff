/** Generates the scenario of a world in which operators issue orders. A scenario is plain data. */
import { faultsTolerated } from '../../../proto/decisions/quorum.js'
import { createRandomStream } from '../random-streams.js'

/** The period in which operators and liars act, and faults occur. */
export const activeMs = 90_000
/** The time that all nodes need to learn of a new epoch. */
export const epochSpreadMs = 7_000
export const orderedNames = ['mallory', 'trudy', 'oscar'] as const

const lies = ['node-keys', 'too-few', 'far-future', 'almost-ahead', 'flood', 'replay'] as const
export type Lie = (typeof lies)[number]

export interface OrderScenario {
  readonly seed: number
  /** The number of founders. One more node begins as a mirror. */
  readonly members: number
  /** The last `liars` founders lie. They also hold the node keys of all members, as if from stolen backups. */
  readonly liars: number
  readonly lossRate: number
  /** The time at which the next epoch begins, in which the mirror replaces the first founder. */
  readonly epochChangeAtMs: number | undefined
  /** The proposals of honest operators. Each operator approves with `approvalRate`, without reading the time. */
  readonly proposals: readonly { readonly atMs: number; readonly node: number }[]
  readonly approvalRate: number
  readonly lies: readonly { readonly atMs: number; readonly lie: Lie }[]
  /** The periods in which a node is stopped. It then starts from its store. */
  readonly outages: readonly { readonly atMs: number; readonly ms: number; readonly node: number }[]
  /** Whether a suspended name's owner changes its registration, which takes the members' consensus drivers. */
  readonly hasUpdates: boolean
  /**
   * The forgeries of a thief who has the first founder's backup. If there are any, that founder is the only member of
   * epoch 0, so the backup contains a quorum of voting keys. The thief connects as a stranger or with the stolen node key.
   */
  readonly forgeries: readonly { readonly atMs: number; readonly asFounder: boolean }[]
}

export function makeOrderScenario(seed: number, givenMembers?: number): OrderScenario {
  const random = createRandomStream(seed, 'order scenario')
  const members = givenMembers ?? random.pick([1, 3, 4, 4, 4, 4, 5, 7])
  const liars = random.happens(0.7) ? faultsTolerated(members) : 0
  const times = (countMax: number) =>
    Array.from({ length: random.below(countMax + 1) }, () => random.below(activeMs))
  const changesEpoch = random.happens(0.4)
  const scenario = {
    seed,
    members,
    liars,
    lossRate: random.pick([0, 0.1, 0.4]),
    epochChangeAtMs: changesEpoch ? random.below(activeMs) : undefined,
    proposals: [0, ...times(5)].map((atMs) => ({ atMs, node: random.below(members - liars) })),
    approvalRate: random.pick([0.6, 0.9, 1]),
    lies: times(3).map((atMs) => ({ atMs, lie: random.pick(lies) })),
    outages: times(3).map((atMs) => {
      return { atMs, ms: random.below(activeMs - atMs), node: random.below(members + 1) }
    }),
    hasUpdates: !changesEpoch && random.happens(0.15),
  }
  const { epochChangeAtMs } = scenario
  if (epochChangeAtMs === undefined || random.happens(0.5)) return { ...scenario, forgeries: [] }
  const forgeries = [0, ...times(3)].map((ms) => ({
    atMs: epochChangeAtMs + epochSpreadMs + (ms % (activeMs - epochChangeAtMs)),
    asFounder: random.happens(0.5),
  }))
  return { ...scenario, forgeries }
}
