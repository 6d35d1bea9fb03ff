/** Tests when the year simulation expects a note about a gap. */
import t from 'tap'
import { DeviceView } from '../../tools/year/promises/device-view.js'
import { HistoryChecks } from '../../tools/year/promises/history-checks.js'
import { MailboxLosses } from '../../tools/year/promises/mailbox-losses.js'
import { OnlineTimes, running } from '../../tools/year/promises/online-times.js'
import { turnMs } from '../../tools/year/promises/rules.js'
import { Verdicts } from '../../tools/year/promises/verdicts.js'

/** Bob is online, and shows only the second of two messages from Alice, who is offline. */
function createGap(forgotten: readonly string[], deletedBy = '', laterGroup = 'ab') {
  const [alice, bob] = ['alice', 'bob'].map((name) => ({ id: name, name, isOpen: name === 'bob' }))
  const views = { alice: new DeviceView(0), bob: new DeviceView(0) }
  views.alice.forgotten = new Set(forgotten)
  views.bob.copies.set('second', {})
  const time = { elapsedMs: 0 }
  const online = new OnlineTimes()
  online.record('bob', 0, { isOnline: true })
  const facts = {
    get nowMs() {
      return time.elapsedMs
    },
    online,
    losses: new MailboxLosses(online),
    devices: [alice, bob],
    lostUpdates: new Set(),
    simulation: {
      ledger: { waiverOf: () => undefined, isDeletedBy: (_, name) => name === deletedBy },
      lifetimes: { hasEndedForAuthor: () => false },
    },
    viewOf: ({ name }) => views[name],
    originOf: () => 'ab',
    chatKeyFor: () => 'ab',
    chatsOn: () => [{ key: 'ab' }],
    isOwned: () => true,
    arrivalsOf: () => [],
    devicesOf: () => [],
    awaitsKeyDecision: () => false,
  }
  const findings: string[] = []
  const verdicts = new Verdicts(time, ({ kind }) => findings.push(kind))
  const checks = new HistoryChecks(facts, verdicts, () => false)
  const common = { conversation: 'ab', writer: alice, readers: [bob], permitted: ['bob'], atMs: 0 }
  checks.recordWritten({ ...common, text: 'first' })
  checks.recordWritten({ ...common, text: 'second', conversation: laterGroup })
  const findingsAfter = (turns: number) => {
    time.elapsedMs = turns * turnMs
    checks.check()
    return [...findings]
  }
  findingsAfter(0)
  return { facts, views, online, findingsAfter }
}

t.test('a gap in the numbers needs a note within one turn', async (t) => {
  t.strictSame(createGap([]).findingsAfter(1), ['gap without a note'])
})

for (const [isInviterReleased, hasLeft, findings] of [
  [true, true, []],
  [true, false, ['gap without a note']],
  [false, true, ['gap without a note']],
])
  t.test(
    `a message before an invitation from ${isInviterReleased ? '0.3.0' : 'a current client'}, whose writer has ${hasLeft ? 'left' : 'stayed'}`,
    async (t) => {
      const { facts, views, findingsAfter } = createGap([])
      views.bob.firstEpochOf = () => 2
      facts.simulation.ledger.hasLeftSince = () => hasLeft
      Object.assign(facts, {
        arrivalsOf: () => [{ group: 'ab', epoch: 1 }],
        wasInvitedByReleasedClient: () => isInviterReleased,
      })
      t.strictSame(findingsAfter(1), findings)
    },
  )

t.test('a message that its author has deleted needs no note', async (t) => {
  t.strictSame(createGap([], 'alice').findingsAfter(1), [])
  t.strictSame(createGap([], 'carol').findingsAfter(1), ['gap without a note'])
})

for (const [cause, gap] of [
  ['a restore', createGap(['first'])],
  ['a successor', createGap([], '', 'cd')],
])
  t.test(`a gap that ${cause} has hidden needs a note once the writer has answered`, async (t) => {
    const { online, findingsAfter } = gap
    t.strictSame(findingsAfter(10), [])
    online.record('alice', 10 * turnMs, { isOnline: true })
    t.strictSame(findingsAfter(11), [])
    t.strictSame(findingsAfter(12), ['gap without a note'])
  })

t.test('only a hidden gap may wait for its note until a changed key is accepted', async (t) => {
  const [noticeable, hidden] = [createGap([]), createGap(['first'])]
  for (const { facts, online } of [noticeable, hidden]) {
    facts.awaitsKeyDecision = ({ name }) => name === 'bob'
    online.record('alice', 0, { isOnline: true })
  }
  t.strictSame(noticeable.findingsAfter(1), ['gap without a note'])
  t.strictSame(hidden.findingsAfter(10), [])
  hidden.facts.awaitsKeyDecision = () => false
  t.strictSame(hidden.findingsAfter(11), [])
  t.strictSame(hidden.findingsAfter(14), ['gap without a note'])
})

for (const isReleased of [true, false])
  t.test(`a lost message that only ${isReleased ? '0.3.0' : 'a current reader'} has`, async (t) => {
    const { facts, views, findingsAfter } = createGap([])
    facts.lostUpdates.add('first')
    facts.devices.push({ id: 'carol', name: 'carol', isOpen: false, isReleased })
    views.carol = new DeviceView(0)
    views.carol.copies.set('first', {})
    t.strictSame(findingsAfter(1), isReleased ? [] : ['gap without a note'])
  })

t.test("an edited message reveals a gap only with a number of its writer's stream", async (t) => {
  const { facts, views, findingsAfter } = createGap([])
  const publicKey = Uint8Array.of(1)
  facts.devices[0].signer = { publicKey }
  views.bob.copies.set('second', { message: { conversation: 'ab', edited: { atMs: 0 } } })
  t.strictSame(findingsAfter(1), [])
  views.bob.streams.set('ab', [{ device: publicKey }])
  findingsAfter(2)
  t.strictSame(findingsAfter(3), ['gap without a note'])
})

for (const isReleased of [true, false])
  t.test(`a note outlasts a retired ${isReleased ? '0.3.0' : 'current'} writer`, async (t) => {
    const { facts, views, findingsAfter, online } = createGap([])
    const [alice, bob] = facts.devices
    Object.assign(alice, { isReleased })
    Object.assign(facts.simulation, {
      retired: new Set(['alice']),
      people: [],
      ledger: { ...facts.simulation.ledger, isMembershipInDoubt: () => false },
    })
    Object.assign(facts, {
      allDevices: [alice, bob],
      ownLosses: [],
      devicesOf: (name) => (name === 'bob' ? [bob] : []),
      membersOf: () => ['bob'],
      chatOn: () => ({ key: 'ab', members: ['alice'] }),
      isRequestOn: () => false,
    })
    online.record(running, 0, { isOnline: true })
    views.bob.copies.set('first', {})
    views.bob.gapNotes.set('note', 'ab')
    findingsAfter(1)
    t.strictSame(findingsAfter(6), isReleased ? [] : ['too many notes'])
  })

for (const [story, isOwned, droppedAtMs, findings, wasKnown = true] of [
  ['has expired, and its writer is lost', false, 0, ['gap without a note']],
  ['has expired, and its writer can answer', true, 0, []],
  ['has expired, and the reader has never known its writer', false, 0, [], false],
  ['still waits in the mailbox', false, Infinity, []],
])
  t.test(`the last message of a stream ${story}`, async (t) => {
    const { facts, views, findingsAfter } = createGap([])
    views.bob.copies.clear()
    const members = wasKnown ? [{ deviceKey: new Uint8Array() }] : []
    facts.losses.recordEpoch('bob', undefined, { conversation: 'ab', members }, 0)
    facts.simulation.ledger.hasLeftSince = () => false
    Object.assign(facts, {
      isOwned: () => isOwned,
      arrivalsOf: () => [{ droppedAtMs }],
      isRequestOn: () => false,
    })
    findingsAfter(1)
    t.strictSame(findingsAfter(30), [])
    t.strictSame(findingsAfter(34), findings)
  })

for (const [story, lossesMs, notes, isAliceOnline, findings] of [
  ['a loss after which a former device never answered', [0], 1, false, []],
  ['no loss', [], 1, false, ['too many notes']],
  ['one loss, for two notes', [0], 2, false, ['too many notes']],
  ['a loss after which the device had days to answer', [0], 1, true, ['too many notes']],
])
  t.test(`lasting notes with ${story}`, async (t) => {
    const { facts, views, findingsAfter, online } = createGap([])
    const [alice, bob] = facts.devices
    alice.signer = { publicKey: Uint8Array.of(1) }
    Object.assign(facts.simulation, { retired: new Set(), people: [] })
    Object.assign(facts, {
      allDevices: [alice, bob],
      ownLosses: [],
      devicesOf: (name) => (name === 'bob' ? [bob] : []),
      membersOf: () => ['bob'],
      chatOn: () => ({ key: 'ab', members: [] }),
      isRequestOn: () => false,
    })
    online.record('alice', 0, { isOnline: isAliceOnline })
    const group = { conversation: 'ab', members: [{ deviceKey: alice.signer.publicKey }] }
    facts.losses.recordEpoch('bob', undefined, group, 0)
    for (const atMs of lossesMs) facts.losses.recordLoss('bob', atMs)
    views.bob.copies.set('first', {})
    for (let i = 0; i < notes; i++) views.bob.gapNotes.set(`note ${i}`, 'ab')
    findingsAfter(100)
    t.strictSame(findingsAfter(106), findings)
  })
