/**
 * A soak test that finds nothing is only convincing if it can find faults. These tests check its plans and its fault
 * detection.
 */
import t from 'tap'
import { expectedTextsFor, makePlan, type SoakPlan } from '../../tools/soak/plan.js'
import { findDeliveryFaults, formatFault, type UserReport } from '../../tools/soak/verdict.js'
import { containing, matches } from '../support/matches.js'

const wishes = { users: 10, messages: 400, seed: 'a', nodes: 4 }

t.test('a plan depends only on its seed, and all its messages are distinct', async (t) => {
  const plan = makePlan(wishes)
  t.strictSame(makePlan(wishes), plan)
  t.notSame(makePlan({ ...wishes, seed: 'b' }), plan)
  const texts = plan.users.flatMap((user) => user.texts)
  t.equal(texts.length, 400)
  t.equal(new Set(texts.map(({ text }) => text)).size, 400)
  t.ok(texts.some(({ text }) => text.length > 2_000) && texts.some(({ text }) => text.length < 100))
  t.strictSame(
    plan.groups.map(({ members }) => members.length),
    [4, 4],
    'two users are in no group',
  )
  for (const user of plan.users) {
    for (const { to, kind } of user.texts) {
      const group = plan.groups.find(({ title }) => title === to)
      if (kind === 'group') t.ok(group?.members.includes(user.name))
      else t.ok(to !== user.name && plan.users.some(({ name }) => name === to))
    }
  }
  const homes = plan.users.map((user) => user.homes)
  t.strictSame(homes.slice(0, 5), [[0], [1, 2], [2], [3, 0], [0]])
})

t.test('adding pictures does not change the planned texts', async (t) => {
  const textsOf = (plan: SoakPlan) => plan.users.flatMap((user) => user.texts)
  const all = textsOf(makePlan({ ...wishes, hasPictures: true }))
  const pictures = all.filter(({ hasPicture }) => hasPicture)
  t.ok(pictures.length > 5 && pictures.length < 50, `${pictures.length} pictures`)
  t.strictSame(
    all.map(({ hasPicture: _, ...text }) => text),
    textsOf(makePlan(wishes)),
  )
})

/** Returns the reports of a run without faults. */
function perfect(plan: SoakPlan): UserReport[] {
  return plan.users.map(({ name, texts }) => ({
    name,
    received: [...expectedTextsFor(plan, name)],
    sent: texts.map(({ text }) => ({ text, state: 'delivered' })),
  }))
}

t.test(
  'a message is expected at all other members of its group or direct conversation',
  async (t) => {
    const plan = makePlan(wishes)
    const due = plan.users.reduce((sum, { name }) => sum + expectedTextsFor(plan, name).size, 0)
    const inGroups = plan.users.flatMap(({ texts }) => texts).filter(({ kind }) => kind === 'group')
    t.ok(inGroups.length > 20)
    t.equal(due, 400 + 2 * inGroups.length)
    t.strictSame(findDeliveryFaults(plan, perfect(plan)), [])
  },
)

type Spoil = (report: UserReport, text: string) => UserReport

const spoilt: [kind: string, spoil: Spoil][] = [
  ['missing', (one, text) => ({ ...one, received: one.received.filter((each) => each !== text) })],
  ['repeated', (one, text) => ({ ...one, received: [...one.received, text] })],
  ['foreign', (one) => ({ ...one, received: [...one.received, 'of nobody'] })],
  ['unsent', (one) => ({ ...one, sent: one.sent.slice(1) })],
  ['sent twice', (one) => ({ ...one, sent: [...one.sent, ...one.sent.slice(0, 1)] })],
  [
    'not delivered',
    (one) => ({
      ...one,
      sent: one.sent.map((each, i) => (i > 0 ? each : { ...each, state: 'stored' })),
    }),
  ],
]

for (const [kind, spoil] of spoilt) {
  t.test(`the fault ${kind} is reported once, for the affected user`, async (t) => {
    const plan = makePlan(wishes)
    const [first, ...others] = perfect(plan)
    if (first === undefined) throw new Error('A user.')
    const faults = findDeliveryFaults(plan, [spoil(first, first.received[0] ?? ''), ...others])
    matches(t, faults, [{ kind, user: 'user-1' }])
    matches(
      t,
      formatFault(faults[0] ?? { kind: 'missing', user: '', text: '' }),
      containing(`${kind} at user-1`),
    )
  })
}

t.test('a user without a report counts as missing every message', async (t) => {
  const plan = makePlan(wishes)
  const [, ...others] = perfect(plan)
  const faults = findDeliveryFaults(plan, others)
  const expected = expectedTextsFor(plan, 'user-1').size + (plan.users[0]?.texts.length ?? 0)
  t.equal(faults.length, expected)
})
