/** Tests when the year simulation reports a group that is listed beside its successor. */
import t from 'tap'
import { isAloneSinceRestore } from '../../tools/year/promises/excuse-conditions.js'
import { GroupChecks } from '../../tools/year/promises/group-checks.js'
import { OnlineTimes } from '../../tools/year/promises/online-times.js'
import { formerMemberMs, outboxMs, turnMs } from '../../tools/year/promises/rules.js'
import { Verdicts } from '../../tools/year/promises/verdicts.js'

/** Alice returns after the announcement has expired, and lists both groups. Bob is a member and online. Dave has left, and is offline. */
async function returnToReplacedGroup({
  bobKnows = ['new'],
  daveKnows = ['old'],
  isDaveReleased = false,
  isDaveMember = false,
}) {
  const alice = { id: 'alice', name: 'alice', isOpen: false }
  const bob = { id: 'bob', name: 'bob' }
  const dave = { id: 'dave', name: 'dave', isReleased: isDaveReleased }
  const devices = [alice, bob, dave]
  const known = { alice: ['old', 'new'], bob: bobKnows, dave: daveKnows }
  const listed = { alice: ['old', 'new'], bob: ['new'], dave: isDaveMember ? ['new'] : [] }
  const chatsOn = ({ name }) => listed[name].map((key) => ({ key }))
  const time = { elapsedMs: 0 }
  const online = new OnlineTimes()
  for (const id of ['alice', 'bob']) online.record(id, 0, { isOnline: true })
  const facts = {
    get nowMs() {
      return time.elapsedMs
    },
    online,
    devices,
    simulation: { ledger: { changes: { pending: [] }, confirmMembership: () => {} } },
    viewOf: ({ name }) => ({ chats: known[name].map((key) => ({ key })) }),
    originOf: () => 'old',
    membersOf: () => (isDaveMember ? ['alice', 'bob', 'dave'] : ['alice', 'bob']),
    devicesOf: (name) => devices.filter((one) => one.name === name),
    chatsOn,
    chatOn: (device) => chatsOn(device)[0],
    isOwned: () => true,
  }
  const findings: string[] = []
  const verdicts = new Verdicts(time, ({ kind }) => findings.push(kind))
  const checks = new GroupChecks(facts, verdicts)
  await checks.check()
  alice.isOpen = true
  const timeAfter = (turns: number) => outboxMs + turns * turnMs
  const findingsAfter = async (turns: number) => {
    time.elapsedMs = timeAfter(turns)
    await checks.check()
    return [...findings]
  }
  await findingsAfter(0)
  return { online, verdicts, timeAfter, findingsAfter }
}

for (const [condition, options] of [
  ['a member knows both groups', { bobKnows: ['old', 'new'] }],
  ['no former member knows either group', { daveKnows: [] }],
  ['the only former member knows only the successor', { daveKnows: ['new'] }],
  ['the only former member runs 0.3.0', { isDaveReleased: true }],
])
  t.test(`a split is reported after three turns if ${condition}`, async (t) => {
    const { verdicts, findingsAfter } = await returnToReplacedGroup(options)
    t.strictSame(await findingsAfter(2), [])
    t.strictSame(await findingsAfter(3), ['group split'])
    t.equal(verdicts.countOf('former member'), 0)
  })

t.test('a split is reported once the only member who knows both groups has answered', async (t) => {
  const options = { isDaveMember: true, daveKnows: ['old', 'new'] }
  const { online, timeAfter, findingsAfter } = await returnToReplacedGroup(options)
  t.strictSame(await findingsAfter(10), [])
  online.record('dave', timeAfter(10), { isOnline: true })
  t.strictSame(await findingsAfter(11), [])
  t.strictSame(await findingsAfter(12), ['group split'])
})

t.test('a split that only a former member can end is reported once he has answered', async (t) => {
  const { online, verdicts, timeAfter, findingsAfter } = await returnToReplacedGroup({})
  t.strictSame(await findingsAfter(10), [])
  t.equal(verdicts.countOf('former member'), 1)
  online.record('dave', timeAfter(10), { isOnline: true })
  t.strictSame(await findingsAfter(11), [])
  t.strictSame(await findingsAfter(12), ['group split'])
})

t.test(
  'a split is reported after twelve days although no former member has answered',
  async (t) => {
    const { findingsAfter } = await returnToReplacedGroup({})
    t.strictSame(await findingsAfter(formerMemberMs / turnMs - 1), [])
    t.strictSame(await findingsAfter(formerMemberMs / turnMs), ['group split'])
  },
)

/** Alice has an old copy of the group. Between two checks it gets a successor, which she joins and which lacks her history. */
async function joinSuccessor({ wasMember }) {
  const alice = { id: 'alice', name: 'alice', isOpen: true, runInSimulatedTime: async () => [] }
  const bob = { id: 'bob', name: 'bob', isReleased: true }
  const devices = [alice, bob]
  const state = { members: ['alice', 'bob'], listed: { alice: ['old'], bob: ['old'] } }
  const chatsOn = ({ name }) => state.listed[name].map((key) => ({ key }))
  const copies = new Map([['hello', { message: { id: 'hello', conversation: 'old' } }]])
  const time = { elapsedMs: 0 }
  const online = new OnlineTimes()
  online.record('alice', 0, { isOnline: true })
  const facts = {
    get nowMs() {
      return time.elapsedMs
    },
    online,
    devices,
    simulation: {
      ledger: { changes: { pending: [] }, confirmMembership: () => {} },
      decisions: { isBlocked: () => false },
    },
    viewOf: () => ({ copies }),
    originOf: () => 'old',
    membersOf: () => state.members,
    devicesOf: (name) => devices.filter((one) => one.name === name),
    chatsOn,
    chatOn: (device) => chatsOn(device)[0],
  }
  const findings: string[] = []
  const checks = new GroupChecks(facts, new Verdicts(time, ({ kind }) => findings.push(kind)))
  await checks.check()
  if (!wasMember) Object.assign(state, { members: ['bob'], listed: { alice: [], bob: ['old'] } })
  await checks.check()
  Object.assign(state, { members: ['alice', 'bob'], listed: { alice: ['new'], bob: ['new'] } })
  await checks.check()
  time.elapsedMs = 3 * turnMs
  await checks.check()
  return findings
}

t.test('a successor of 0.3.0 must continue the history of a member only', async (t) => {
  t.strictSame(await joinSuccessor({ wasMember: true }), ['group split'])
  t.strictSame(await joinSuccessor({ wasMember: false }), [])
})

t.test('a restored device waits for the member whom it removes only until they meet', async (t) => {
  const [alice, carol] = ['alice', 'carol'].map((name) => ({ id: name, name }))
  const online = new OnlineTimes()
  online.record('alice', 0, { isOnline: true })
  const pending = [{ group: 'walks', device: 'alice', topic: 'carol' }]
  const facts = {
    nowMs: 10 * turnMs,
    online,
    simulation: { ledger: { changes: { pending } } },
    viewOf: () => ({ sinceMs: 0, groupsWithLostCommit: new Set(['walks']) }),
    membersOf: () => ['alice'],
    devicesOf: (name) => [alice, carol].filter((one) => one.name === name),
  }
  t.ok(isAloneSinceRestore(facts, alice, 'walks', turnMs))
  online.record('carol', 8 * turnMs, { isOnline: true })
  t.notOk(isAloneSinceRestore(facts, alice, 'walks', turnMs))
})

for (const wasRecreated of [true, false])
  t.test(
    `a member must${wasRecreated ? ' not' : ''} be added to a group that ${wasRecreated ? 'a lost device has seen replaced' : 'goes on'}`,
    async (t) => {
      const [alice, bob, dave] = ['alice', 'bob', 'dave'].map((name) => ({ id: name, name }))
      const chats = {
        alice: [{ key: 'old' }],
        bob: [],
        dave: [{ key: 'old', ...(wasRecreated && { successor: 'other' }) }],
      }
      const online = new OnlineTimes()
      for (const id of ['alice', 'bob']) online.record(id, 0, { isOnline: true })
      const time = { elapsedMs: 0 }
      const facts = {
        get nowMs() {
          return time.elapsedMs
        },
        online,
        devices: [alice, bob, dave],
        simulation: {
          ledger: { changes: { pending: [] }, isMembershipInDoubt: () => false },
          decisions: { isBlocked: () => false },
        },
        viewOf: ({ name }) => ({ chats: chats[name] }),
        originOf: (key) => key,
        membersOf: () => facts.devices.map(({ name }) => name),
        devicesOf: (name) => facts.devices.filter((one) => one.name === name),
        chatsOn: ({ name }) => chats[name].filter(({ successor }) => !successor),
        chatOn: (device) => facts.chatsOn(device)[0],
        awaitsKeyDecision: () => false,
        isPresentSequencerOff: () => false,
      }
      const findings: string[] = []
      const checks = new GroupChecks(facts, new Verdicts(time, ({ kind }) => findings.push(kind)))
      await checks.check()
      facts.devices = [alice, bob]
      for (time.elapsedMs of [turnMs, outboxMs]) await checks.check()
      t.strictSame(findings, wasRecreated ? [] : ['member kept outside'])
    },
  )
