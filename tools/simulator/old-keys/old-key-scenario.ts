/** Generates the scenario of a world with a thief of old keys. A scenario is plain data. */
import { createRandomStream } from '../random-streams.js'

/** The members of each epoch. Node 1 is never a sole founder, and can lie wherever four members tolerate that. */
const histories: readonly (readonly (readonly number[])[])[] = [
  [[0], [0, 1, 2]],
  [[0], [0, 1, 2, 3]],
  [[0], [0, 1, 2, 3]],
  [[0], [0], [0, 1, 2, 3]],
  [[0], [0, 1, 2, 3], [0, 1, 2, 3]],
  [[0], [0, 1, 2, 3], [0, 1, 2, 4]],
  [
    [0, 1, 2],
    [0, 1, 3],
  ],
  [
    [0, 1, 2, 3],
    [0, 1, 2, 3],
  ],
  [
    [0, 1, 2, 3],
    [0, 1, 2, 4],
  ],
]

export interface OldKeyScenario {
  readonly seed: number
  readonly history: readonly (readonly number[])[]
  /** The number of members in the last epoch. */
  readonly members: number
  /** The number of nodes. Those that are in no epoch are honest mirrors. */
  readonly nodes: number
  /** The member that works with the thief, if any. */
  readonly accomplice: number | undefined
  /** A node that is offline from the beginning, until the last epoch has begun or has its first checkpoint. */
  readonly latecomer: {
    readonly node: number
    readonly awaitsCheckpoint: boolean
    /** Whether it starts from a recent genesis file. Otherwise it believes at first that epoch 0 is current. */
    readonly hasManifests: boolean
  }
  /** Whether the new members of an epoch first start when it has begun. Otherwise they run as mirrors before. */
  readonly areCandidatesOffline: boolean
  /** An honest node that restarts just when the latecomer returns, and again when it has a name that the checkpoint lacks. */
  readonly restarts: number | undefined
  /** The number of further names at the start. With many, a comparison takes several requests. */
  readonly furtherNames: number
  readonly delayMeanMs: number
}

export function makeOldKeyScenario(seed: number): OldKeyScenario {
  const random = createRandomStream(seed, 'old key scenario')
  const history = random.pick(histories)
  const last = history.at(-1) ?? []
  const highest = Math.max(...history.flat())
  const node = random.pick([highest, highest, 2, highest + 1])
  const accomplice = last.length >= 4 && random.happens(0.8) ? 1 : undefined
  return {
    seed,
    history,
    members: last.length,
    nodes: Math.max(highest, node) + 1,
    accomplice,
    latecomer: {
      node,
      awaitsCheckpoint: random.happens(0.75),
      hasManifests: !history[0]?.includes(node) && random.happens(0.5),
    },
    areCandidatesOffline: random.happens(0.4),
    restarts: random.happens(0.25) ? 0 : undefined,
    furtherNames: random.happens(0.03) ? 40 : 0,
    delayMeanMs: random.pick([5, 20, 60]),
  }
}
