/**
 * Generates "blind spots": patterns of message loss that break agreement if a rule is missing. Either precommits are
 * lost, so that members lock without deciding, or some members miss the others' decisions until the epoch is over.
 */
import type { RandomStream } from './random-streams.js'
import type { ScenarioEvent } from './scenario.js'
import type { DroppedKind } from './targeted-drops.js'

export interface BlindSpot {
  readonly acts: readonly ScenarioEvent[]
  /** The groups of nodes between which messages are lost. Rival owners submit their claims to different groups. */
  readonly sides: readonly (readonly number[])[]
  /** The latest time at which the claims for a name begin. */
  readonly claimsUntilMs: number
  readonly untilMs: number
  /** Whether rival claims are delayed, so that the first claim is voted on before there is another. */
  readonly rivalsLater: boolean
}

const decisionKinds: readonly DroppedKind[] = ['name-precommits', 'certificate', 'ranges']
const allNameKinds: readonly DroppedKind[] = [
  ...decisionKinds,
  'name-prevotes',
  'proposal',
  'claims',
]

/**
 * Generates a blind spot, or returns undefined if the scenario has none.
 * @param changeMs The time at which a membership change is submitted, or undefined if there is none.
 */
export function makeBlindSpot(
  chance: RandomStream,
  members: number,
  nodeCount: number,
  changeMs: number | undefined,
): BlindSpot | undefined {
  if (members === 1 || chance.happens(0.3)) return undefined
  const all = Array.from({ length: nodeCount }, (_, node) => node)
  const forMs = (changeMs ?? 500) + chance.between(150, changeMs === undefined ? 4_000 : 1_300)
  const claimsUntilMs = Math.min(changeMs ?? 300, chance.between(40, 600))
  const share = chance.happens(0.7) ? 1 : chance.between(0.5, 1)
  const drop = (
    what: readonly DroppedKind[],
    from: readonly number[],
    to: readonly number[],
  ): ScenarioEvent => ({
    kind: 'drop',
    atMs: 0,
    forMs,
    what,
    from,
    to,
    share,
  })
  if (chance.happens(changeMs === undefined ? 0.5 : 0.3)) {
    // Drop the precommits of one member or of all, so that rounds pass while a value is locked.
    const from = chance.happens(0.7) ? chance.some(all.slice(0, members), 1) : all
    const acts = [drop(decisionKinds, from, all)]
    return { acts, sides: [all], claimsUntilMs, untilMs: forMs, rivalsLater: chance.happens(0.8) }
  }
  if (chance.happens(0.2)) {
    // Only node 0, which membership changes often remove, sees the others' prevotes. So it holds the only lock.
    const what: readonly DroppedKind[] = [...decisionKinds, 'name-prevotes', 'proposal']
    const acts = [drop(what, all, all.slice(1))]
    return { acts, sides: [all], claimsUntilMs, untilMs: forMs, rivalsLater: true }
  }
  // The last few members and all joining nodes learn nothing of what the other members decide.
  const blind = 1 + chance.below(Math.ceil(members / 3))
  const informed = all.slice(0, members - blind)
  const uninformed = all.slice(members - blind)
  const losesCloses = chance.happens(0.5)
  const lost: readonly DroppedKind[] = losesCloses ? [...allNameKinds, 'closing'] : allNameKinds
  const acts = [drop(lost, informed, uninformed)]
  if (chance.happens(0.4)) acts.push(drop(decisionKinds, all, all))
  if (changeMs !== undefined) acts.push(...lookUpsAround(chance, changeMs))
  return { acts, sides: [informed, uninformed], claimsUntilMs, untilMs: forMs, rivalsLater: false }
}

function lookUpsAround(chance: RandomStream, changeMs: number): ScenarioEvent[] {
  return Array.from({ length: 1 + chance.below(8) }, () => ({
    kind: 'look-up' as const,
    name: 'ann',
    atMs: changeMs + chance.between(50, 900),
  }))
}
