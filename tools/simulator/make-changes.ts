/**
 * Generates membership changes that happen during other activity. They cover docs/protocol/epochs.md, and the cases
 * that broke earlier drafts of the protocol.
 */
import type { RandomStream } from './random-streams.js'
import type { Change, ChangePlan, ScenarioEvent } from './scenario.js'

export interface MembershipPlan {
  readonly label: string
  readonly members: number
  /** The number of nodes that take part at any time. */
  readonly nodes: number
  readonly changes: readonly ChangePlan[]
  readonly acts: readonly ScenarioEvent[]
  readonly untilMs: number
  /** The time at which the first change is submitted. */
  readonly firstMs: number
  /** The nodes that must not lie, so that every epoch stays within the fault assumption. */
  readonly keepsHonest: readonly number[]
}

interface ChangeTemplate {
  readonly label: string
  readonly members: number
  readonly nodes: number
  readonly steps: readonly Change[]
  /** Whether all members must be honest, because f drops to 0 during the changes. */
  readonly honest?: boolean
}

const none: Change = { kind: 'none' }
const add = (node: number): Change => ({ kind: 'add', node })
const remove = (node: number): Change => ({ kind: 'remove', node })
const replace = (node: number, by: number): Change => ({ kind: 'replace', node, by })

const changeTemplates: readonly ChangeTemplate[] = [
  { label: '4 to 5 to 4', members: 4, nodes: 5, steps: [add(4), remove(0)] },
  { label: '4 to 5 to 6', members: 4, nodes: 6, steps: [add(4), add(5)] },
  { label: '6 to 7 to 6', members: 6, nodes: 7, steps: [add(6), remove(1)] },
  { label: '3 replaced twice', members: 3, nodes: 5, steps: [replace(0, 3), replace(1, 4)] },
  { label: '3 replaced once', members: 3, nodes: 4, steps: [replace(0, 3)] },
  {
    label: '3 replaced, policy',
    members: 3,
    nodes: 4,
    steps: [replace(1, 3), { kind: 'grammar' }],
  },
  { label: '4 replaced once', members: 4, nodes: 5, steps: [replace(0, 4)] },
  { label: '5 replaced twice', members: 5, nodes: 7, steps: [replace(0, 5), replace(1, 6)] },
  { label: '3 to 4 to 3', members: 3, nodes: 4, steps: [add(3), remove(0)], honest: true },
  { label: '4 replaced twice', members: 4, nodes: 6, steps: [replace(0, 4), replace(1, 5)] },
  { label: '4 to 3', members: 4, nodes: 4, steps: [remove(3)], honest: true },
  { label: '1 to 3', members: 1, nodes: 3, steps: [add(1), add(2)], honest: true },
  { label: '5 to 4', members: 5, nodes: 5, steps: [remove(0)] },
  { label: '3 through three epochs', members: 3, nodes: 3, steps: [none, none, none] },
  { label: '4 through three epochs', members: 4, nodes: 4, steps: [none, none, none] },
  { label: '7 through two epochs', members: 7, nodes: 7, steps: [none, none] },
  {
    label: '4, policy',
    members: 4,
    nodes: 4,
    steps: [{ kind: 'grammar' }, { kind: 'quarantine' }],
  },
  { label: '3, policy', members: 3, nodes: 3, steps: [{ kind: 'grammar' }, { kind: 'grammar' }] },
]

/** Plans a scenario's membership changes. Returns undefined unless the scenario is about them (`wanted`). */
export function planMembershipChanges(
  chance: RandomStream,
  wanted: boolean,
  members: number | undefined,
): MembershipPlan | undefined {
  if (!wanted) return undefined
  const fitting = changeTemplates.filter((one) => members === undefined || one.members === members)
  const template =
    fitting.length > 0 ? chance.pick(fitting) : unchangedMembersTemplate(members ?? 4)
  const firstMs = chance.between(60, chance.happens(0.5) ? 400 : 1_500)
  const spacingMs = chance.between(50, 700)
  const isHonest = template.honest === true || (template.members >= 4 && chance.happens(0.15))
  const keylessAt =
    isHonest && template.members >= 4 ? chance.below(template.steps.length) : undefined
  const changes = template.steps.map(
    (change, i): ChangePlan => ({
      atMs: firstMs + i * spacingMs,
      change,
      rival: chance.happens(0.12) ? { kind: 'quarantine' } : undefined,
      keyless: i === keylessAt ? chance.below(template.nodes) : undefined,
    }),
  )
  const untilMs = firstMs + template.steps.length * (spacingMs + 250) + chance.between(200, 1_200)
  return {
    label: template.label,
    members: template.members,
    nodes: template.nodes,
    changes,
    untilMs,
    firstMs,
    keepsHonest: isHonest ? Array.from({ length: template.members }, (_, i) => i) : [0, 1],
    acts: planOneNodeAbsence(chance, template, firstMs, untilMs),
  }
}

function unchangedMembersTemplate(members: number): ChangeTemplate {
  return { label: `${members} through two epochs`, members, nodes: members, steps: [none, none] }
}

/**
 * Makes one node miss what the others do: it is down through all epochs, or partitioned off around a change, or
 * neither.
 */
function planOneNodeAbsence(
  chance: RandomStream,
  template: ChangeTemplate,
  firstMs: number,
  untilMs: number,
): ScenarioEvent[] {
  const node = chance.below(template.nodes)
  const others = Array.from({ length: template.nodes }, (_, i) => i).filter((i) => i !== node)
  const draw = chance.below(4)
  if (draw === 0) {
    return [{ kind: 'crash', atMs: firstMs * chance.between(0.5, 1), node, forMs: untilMs }]
  }
  if (draw === 1) {
    return [
      {
        kind: 'cut',
        atMs: firstMs * chance.between(0.3, 1),
        forMs: chance.between(300, untilMs),
        from: [node],
        to: others,
        oneWay: chance.happens(0.3),
      },
    ]
  }
  return []
}
