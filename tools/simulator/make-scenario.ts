/** Generates a scenario from a seed: the nodes, the requests of owners and operators, and the faults. */
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { type BlindSpot, makeBlindSpot } from './make-blind-spot.js'
import { planMembershipChanges } from './make-changes.js'
import { planDisaster } from './make-disaster.js'
import type { LinkQuality } from './network.js'
import { createRandomStream, type RandomStream } from './random-streams.js'
import {
  type ApprovalPlan,
  type ChangePlan,
  gatheringLies,
  type InvitationPlan,
  type Lie,
  lies,
  type NodePlan,
  type OwnerPlan,
  type OwnerStep,
  type Scenario,
  type ScenarioEvent,
} from './scenario.js'

/** The kinds of scenarios. */
export const families = [
  'contest',
  'calm-contest',
  'life',
  'change',
  'restore',
  'outside',
  'gathering',
  'recovery',
] as const

export type Family = (typeof families)[number]

export interface ScenarioOptions {
  /** The number of members in the genesis. */
  readonly members?: number | undefined
  readonly family?: Family | undefined
}

const sizes = [1, 3, 3, 3, 4, 4, 4, 4, 4, 5, 7, 7, 10]
/** The sizes of federations that are large enough for one member to gather the votes. */
const largeSizes = [5, 6, 7, 8, 10, 13]
const names = ['ann', 'bert', 'carla'] as const

export function makeScenario(seed: number, options: ScenarioOptions = {}): Scenario {
  if (options.family === 'recovery') {
    const chance = createRandomStream(seed, 'disaster')
    const family = chance.pick(['contest', 'contest', 'life', 'change'] as const)
    const scenario = makeScenario(seed, { members: options.members, family })
    return { ...scenario, family: 'recovery', disaster: planDisaster(scenario, chance) }
  }
  const chance = createRandomStream(seed, 'scenario')
  const family = options.family ?? pickScenarioFamily(chance)
  const plan = planMembershipChanges(chance, family === 'change', options.members)
  const isGathering = family === 'gathering'
  const members = plan?.members ?? options.members ?? chance.pick(isGathering ? largeSizes : sizes)
  const nodeCount = plan?.nodes ?? (family === 'restore' ? members + 1 : members)
  const calm = family === 'calm-contest' || chance.happens(isGathering ? 0.8 : 0.15)
  const blind = calm ? undefined : makeBlindSpot(chance, members, nodeCount, plan?.firstMs)
  const stormMs = Math.max(plan?.untilMs ?? chance.between(900, 2_600), blind?.untilMs ?? 0)
  const hostile = blind === undefined ? 0.4 : 0.7
  const liars = withGatheringLies(
    chooseLiars(chance, family, members, plan?.keepsHonest ?? [], hostile),
    createRandomStream(seed, 'gathering'),
  )
  // Usually leave out other faults, because they would mask the bugs that a blind spot is meant to expose.
  const quiet = blind !== undefined && chance.happens(0.65)
  const parameters: ScenarioParameters = {
    chance,
    family,
    members,
    nodeCount,
    stormMs,
    calm,
    liars,
    blind,
  }
  const restored = family === 'restore' ? planRestoreFromBackup(parameters) : undefined
  const reclaimChance = createRandomStream(seed, 'regrets')
  const nodes = nodePlans(parameters, createRandomStream(seed, 'versions'))
  const quality = randomLinkQuality(calm || quiet, chance)
  // The quarantine must be even, because the encoding of a policy gives odd values another meaning
  // (proto/members/policy.ts).
  const quarantineMs = 2 * Math.floor(chance.between(300, 900) / 2)
  const owners = ownerPlans(parameters).map((plan) =>
    maybeReclaimAfterRetiring(plan, reclaimChance),
  )
  const invited = createRandomStream(seed, 'invitations')
  const invitations = invitationPlan(invited, owners)
  const changes = plan?.changes ?? restored?.changes ?? []
  const approvals = approvalPlan(createRandomStream(seed, 'approvals'), parameters)
  // Older members prevote any manifest. One of them and the liars are still fewer than a quorum.
  const mayBeOlder = (index: number) =>
    invitations === undefined && (approvals === undefined || (index === 0 && members > 1))
  return {
    seed,
    family: plan?.label ?? family,
    members,
    nodes: nodes.map((node, index) => (mayBeOlder(index) ? node : withCurrentVersion(node))),
    quality,
    healedAtMs: stormMs,
    quarantineMs,
    invitations,
    approvals,
    owners,
    changes: invitations === undefined ? changes : withInvitationToggles(changes, invited),
    acts: [
      ...(plan?.acts ?? []),
      ...(calm || quiet ? [] : randomFaultEvents(parameters)),
      ...(blind?.acts ?? []),
      ...(restored?.acts ?? []),
      ...planLookUps(parameters),
      ...(invitations === undefined ? [] : planVoucherDrops(invited, parameters)),
    ],
  }
}

interface ScenarioParameters {
  readonly chance: RandomStream
  readonly family: Family
  readonly members: number
  readonly nodeCount: number
  readonly stormMs: number
  /** Whether the world has no message loss, partitions or crashes. */
  readonly calm: boolean
  readonly liars: ReadonlyMap<number, readonly Lie[]>
  readonly blind: BlindSpot | undefined
}

function pickScenarioFamily(chance: RandomStream): Family {
  const draw = chance.below(100)
  if (draw < 36) return 'contest'
  if (draw < 48) return 'life'
  if (draw < 90) return 'change'
  if (draw < 96) return 'restore'
  return 'outside'
}

/**
 * Chooses the liars and their lies. There are at most f liars, fewer if a member is restored from a backup, and f + 1
 * in worlds outside the fault assumption.
 */
function chooseLiars(
  chance: RandomStream,
  family: Family,
  members: number,
  keepsHonest: readonly number[],
  /** The probability of choosing the maximum number of liars. */
  hostile: number,
): ReadonlyMap<number, readonly Lie[]> {
  const tolerated = faultsTolerated(members)
  const most = family === 'restore' ? tolerated - 1 : tolerated
  const count =
    family === 'outside'
      ? Math.min(members - 1, tolerated + 1)
      : family === 'calm-contest' || family === 'gathering'
        ? tolerated
        : chance.happens(hostile)
          ? most
          : chance.below(most + 1)
  const candidates = Array.from({ length: members }, (_, i) => i).filter(
    (i) => !keepsHonest.includes(i),
  )
  return new Map(
    chance
      .some(candidates, count)
      .map((i) => [
        i,
        chance.happens(0.4) ? contrarianLies : chance.some(lies, 1 + chance.below(4)),
      ]),
  )
}

/** The lies of a member that opposes whatever the others agree on, and supports any member that dissents. */
const contrarianLies: readonly Lie[] = [
  'contrary-proposals',
  'contrary-votes',
  'echoed-votes',
  'hidden-certificates',
]

/** Gives most liars additional lies about gathered votes. */
function withGatheringLies(
  liars: ReadonlyMap<number, readonly Lie[]>,
  chance: RandomStream,
): ReadonlyMap<number, readonly Lie[]> {
  return new Map(
    [...liars].map(([index, others]) => {
      const more = chance.happens(0.7) ? chance.some(gatheringLies, 1 + chance.below(2)) : []
      return [index, [...others, ...more]]
    }),
  )
}

/** Makes most owners who retire a name claim it again. */
function maybeReclaimAfterRetiring(plan: OwnerPlan, chance: RandomStream): OwnerPlan {
  if (plan.steps.at(-1) !== 'retire' || chance.happens(0.3)) return plan
  return { ...plan, steps: [...plan.steps, 'claim', 'update'] }
}

/** Makes names require an invitation in about a third of all worlds, from the start or from a policy change on. */
function invitationPlan(
  chance: RandomStream,
  owners: readonly OwnerPlan[],
): InvitationPlan | undefined {
  if (!chance.happens(0.35)) return undefined
  return {
    isFromStart: chance.happens(0.8),
    uninvited: owners.flatMap(({ label }) => (chance.happens(0.15) ? [label] : [])),
    areNumbersShared: chance.happens(0.5),
  }
}

/** In some worlds with membership changes, lets only a quorum of operators approve them, and backups be stolen. */
function approvalPlan(
  chance: RandomStream,
  { family, stormMs }: ScenarioParameters,
): ApprovalPlan | undefined {
  if (family !== 'change' || !chance.happens(0.3)) return undefined
  return {
    theftsAtMs: Array.from({ length: chance.below(4) }, () => chance.between(10, stormMs)),
    stalledChanges: chance.below(3),
  }
}

/** Drops vouchers on their way to some or all nodes, so that claims arrive without them. */
function planVoucherDrops(
  chance: RandomStream,
  { nodeCount, stormMs, calm }: ScenarioParameters,
): ScenarioEvent[] {
  if (calm || chance.happens(0.5)) return []
  const all = Array.from({ length: nodeCount }, (_, node) => node)
  const to = chance.some(all, 1 + chance.below(nodeCount))
  const forMs = chance.between(100, stormMs)
  return [{ kind: 'drop', atMs: 0, forMs, what: ['voucher'], from: all, to, share: 1 }]
}

/** In some worlds, replaces the changes that keep the same members with ones that switch invitations on or off. */
function withInvitationToggles(
  changes: readonly ChangePlan[],
  chance: RandomStream,
): readonly ChangePlan[] {
  const togglesInvitations = chance.happens(0.4)
  return changes.map((plan) => {
    const changesMembers = 'node' in plan.change
    return togglesInvitations && !changesMembers
      ? { ...plan, change: { kind: 'invitations' } }
      : plan
  })
}

/** Makes a node run the current version. Names can be by invitation only if no member runs an older one. */
function withCurrentVersion(plan: NodePlan): NodePlan {
  return { ...plan, isOfEarlierVersion: false }
}

/**
 * Plans each node's lies, clock, disk and version.
 * @param versions The random stream for versions. In about a third of all worlds, some members run an older one.
 */
function nodePlans(
  { chance, nodeCount, liars, calm }: ScenarioParameters,
  versions: RandomStream,
): NodePlan[] {
  const isMixed = versions.happens(0.35)
  return Array.from({ length: nodeCount }, (_, index) => ({
    lies: liars.get(index),
    clockOffsetMs: Math.floor(chance.between(-3_000, 3_000)),
    clockRate: calm ? 1 : chance.between(0.97, 1.03),
    syncMs: chance.happens(0.5) ? undefined : chance.between(1, 12),
    isOfEarlierVersion: isMixed && versions.happens(0.5),
  }))
}

function randomLinkQuality(calm: boolean, chance: RandomStream): LinkQuality {
  const delayMinMs = chance.between(1, 15)
  const delayMeanMs = chance.between(3, 25)
  if (calm) return { delayMinMs, delayMeanMs, loss: 0, repetition: 0 }
  return {
    delayMinMs,
    delayMeanMs: chance.happens(0.2) ? 4 * delayMeanMs : delayMeanMs,
    loss: chance.happens(0.3) ? 0 : chance.between(0.01, 0.35),
    repetition: chance.happens(0.5) ? 0 : chance.between(0.01, 0.2),
  }
}

function ownerPlans(parameters: ScenarioParameters): OwnerPlan[] {
  const { chance, family } = parameters
  const nameCount = family === 'life' || family === 'calm-contest' ? 1 : 1 + chance.below(2)
  return names.slice(0, nameCount).flatMap((name) => planOwnersOfName(parameters, name))
}

function pickRivalOwnerCount({ chance, family, blind }: ScenarioParameters): number {
  if (family === 'calm-contest') return 3
  if (family === 'gathering') return 1 + chance.below(2)
  return blind === undefined ? 1 + chance.below(3) : 2 + chance.below(2)
}

/**
 * Plans the rival owners of one name. If the name may be retired, also plans owners who wait to claim it afterwards.
 */
function planOwnersOfName(parameters: ScenarioParameters, name: string): OwnerPlan[] {
  const { chance, family, stormMs, nodeCount, blind } = parameters
  const rivals = pickRivalOwnerCount(parameters)
  const startMs = chance.between(20, blind?.claimsUntilMs ?? stormMs * 0.7)
  /** The sides of the blind spot, over which the rivals spread their claims. */
  const sides = blind?.sides ?? []
  const everyone = Array.from({ length: nodeCount }, (_, node) => node)
  // Often submit to a liar, because the member that receives a claim gathers its votes.
  const entryNodes =
    family === 'gathering' && chance.happens(0.7) ? [...parameters.liars.keys()] : everyone
  const hasLifecycle = family === 'life' || chance.happens(0.15)
  const owners = Array.from(
    { length: rivals },
    (_, i): OwnerPlan => ({
      name,
      label: `${name} ${i}`,
      atMs:
        startMs +
        (i > 0 && blind?.rivalsLater ? 250 : 0) +
        chance.between(0, chance.happens(0.7) ? 40 : 500),
      node: chance.pick(sides[i % sides.length] ?? entryNodes),
      steps: hasLifecycle ? pickOwnerSteps(chance) : ['claim'],
      pauseMs: chance.between(20, 300),
      patienceMs: chance.between(500, 1_500),
      torn: hasLifecycle && chance.happens(0.4),
      follows: false,
    }),
  )
  const followers = hasLifecycle ? chance.below(3) : 0
  for (let i = 0; i < followers; i++) {
    owners.push({
      name,
      label: `${name} follower ${i}`,
      atMs: startMs,
      node: chance.below(nodeCount),
      steps: ['claim', 'update'],
      pauseMs: 50,
      patienceMs: chance.between(500, 1_500),
      torn: false,
      follows: true,
    })
  }
  return owners
}

function pickOwnerSteps(chance: RandomStream): OwnerStep[] {
  const between = Array.from({ length: chance.below(3) }, () =>
    chance.pick(['update', 'rotate'] as const),
  )
  return ['claim', ...between, ...(chance.happens(0.6) ? (['retire'] as const) : [])]
}

function randomFaultEvents(parameters: ScenarioParameters): ScenarioEvent[] {
  const { chance, nodeCount, stormMs } = parameters
  const acts: ScenarioEvent[] = []
  const any = () => chance.below(nodeCount)
  const when = () => chance.between(10, stormMs * 0.9)
  for (let i = chance.below(4); i > 0; i--) {
    const forMs = chance.between(20, chance.happens(0.5) ? 200 : 1_500)
    acts.push({ kind: 'crash', atMs: when(), node: any(), forMs })
  }
  for (let i = chance.below(3); i > 0; i--) {
    const all = Array.from({ length: nodeCount }, (_, node) => node)
    const from = chance.some(all, 1 + chance.below(Math.max(1, nodeCount - 1)))
    const to = all.filter((node) => !from.includes(node))
    const oneWay = chance.happens(0.4)
    acts.push({ kind: 'cut', atMs: when(), forMs: chance.between(80, 1_200), from, to, oneWay })
  }
  for (let i = chance.below(3); i > 0; i--) {
    acts.push({ kind: 'slow-disk', atMs: when(), node: any(), forMs: chance.between(100, 1_000) })
  }
  return acts
}

/** Plans the restore of a member from an old backup. In many worlds it then rejoins under a new key. */
function planRestoreFromBackup({
  chance,
  members,
  stormMs,
  liars,
}: ScenarioParameters): Pick<Scenario, 'acts' | 'changes'> {
  const honest = Array.from({ length: members }, (_, i) => i).filter((i) => !liars.has(i))
  const node = chance.pick(honest)
  const backedUpMs = chance.between(30, stormMs * 0.5)
  const restoredMs = chance.between(backedUpMs + 20, stormMs)
  const change = { kind: 'replace', node, by: members } as const
  const atMs = restoredMs + chance.between(50, 500)
  return {
    acts: [
      { kind: 'back-up', atMs: backedUpMs, node },
      { kind: 'restore', atMs: restoredMs, node },
    ],
    changes: chance.happens(0.6) ? [{ atMs, change, rival: undefined, keyless: undefined }] : [],
  }
}

function planLookUps({ chance, stormMs }: ScenarioParameters): ScenarioEvent[] {
  const count = chance.below(6)
  return Array.from({ length: count }, () => ({
    kind: 'look-up' as const,
    name: chance.pick(names.slice(0, 2)),
    atMs: chance.between(100, stormMs + 800),
  }))
}
