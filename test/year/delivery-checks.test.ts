/** Tests when the year simulation waits for a missed message, and when it stops expecting it. */
import t from 'tap'
import { DeliveryLedger } from '../../tools/year/ledger.js'
import { DeliveryChecks } from '../../tools/year/promises/delivery-checks.js'
import { DeviceView } from '../../tools/year/promises/device-view.js'
import { isInErasedGroup, waiverBySuccessor } from '../../tools/year/promises/excuse-conditions.js'
import { OnlineTimes, running } from '../../tools/year/promises/online-times.js'
import { showMs, turnMs } from '../../tools/year/promises/rules.js'
import { Verdicts } from '../../tools/year/promises/verdicts.js'

/** Alice has lost the phone that wrote a message. Her laptop has a copy, and is online like Bob, who lacks it. */
function createMissedMessage(undecided: Set<string>, adjust = (_facts, _views) => {}) {
  const [phone, laptop] = ['phone', 'laptop'].map((id) => ({ id, name: 'alice' }))
  const bob = { id: 'bob', name: 'bob', isOpen: true }
  const views = { phone: new DeviceView(0), laptop: new DeviceView(0), bob: new DeviceView(0) }
  views.laptop.copies.set('hello', { message: { kind: 'text' }, isRemoved: false, shownAtMs: 0 })
  const time = { elapsedMs: 0 }
  const online = new OnlineTimes()
  for (const id of ['laptop', 'bob', running]) online.record(id, 0, { isOnline: true })
  const facts = {
    get nowMs() {
      return time.elapsedMs
    },
    online,
    successors: new Map(),
    fullAtMs: new Map(),
    simulation: {
      town: { nodes: [] },
      ledger: { waiverOf: () => undefined, hasLeftSince: () => false },
      lifetimes: { hasEndedForAuthor: () => false },
    },
    viewOf: ({ id }) => views[id],
    originOf: () => 'ab',
    chatKeyFor: () => 'ab',
    chatOn: () => ({ standing: 'open' }),
    isOwned: (device) => device !== phone,
    devicesOf: (name) => (name === 'bob' ? [bob] : [laptop]),
    arrivalsOf: () => [],
    repairArrivalsOf: () => [],
    isRequestOn: () => false,
    hasJustReturned: () => false,
    awaitsKeyDecision: ({ id }, names) => undecided.has(id) && names.includes('bob'),
  }
  adjust(facts, views)
  const findings: string[] = []
  const checks = new DeliveryChecks(facts, new Verdicts(time, ({ kind }) => findings.push(kind)))
  const message = { text: 'hello', from: 'alice', conversation: 'ab', atMs: 0, characters: 5 }
  checks.recordWritten({ ...message, writer: phone, readers: [bob], permitted: ['bob'] })
  return (turns: number) => {
    time.elapsedMs = turns * turnMs
    checks.check()
    return [...findings]
  }
}

t.test("a supplier's four turns start once it has accepted the reader's changed key", async (t) => {
  t.strictSame(createMissedMessage(new Set())(5), ['still missing'])
  const undecided = new Set(['laptop'])
  const findingsAfter = createMissedMessage(undecided)
  t.strictSame(findingsAfter(5), [])
  undecided.clear()
  t.strictSame(findingsAfter(6), [])
  t.strictSame(findingsAfter(11), ['still missing'])
})

t.test(
  'a chat that a restore has erased is expected only if an own device knows its writer',
  async (t) => {
    const findingsIfTabletHas = (chats: object[]) =>
      createMissedMessage(new Set(), (facts, views) => {
        const { devicesOf } = facts
        const tablet = { id: 'tablet', name: 'bob' }
        views.tablet = new DeviceView(0)
        views.bob = Object.assign(new DeviceView(1), { chatsBeforeRestore: new Set(['ab']) })
        Object.assign(facts, {
          chatOn: () => undefined,
          chatsOn: (device) => (device === tablet ? chats : []),
          devicesOf: (name) => [...devicesOf(name), ...(name === 'bob' ? [tablet] : [])],
        })
      })(100)
    t.strictSame(findingsIfTabletHas([]), [])
    const request = { standing: 'request', members: ['alice'] }
    t.strictSame(findingsIfTabletHas([request]), ['still missing'])
  },
)

t.test('a removal from a group that was recreated by hand also ends the old one', async (t) => {
  const ledger = new DeliveryLedger(() => {})
  const facts = {
    simulation: { ledger },
    successors: new Map([['old', 'new']]),
    originOf: (key) => key,
  }
  const write = (text: string) => {
    ledger.write({ text, from: 'alice', device: 'phone', conversation: 'old', atMs: 0 }, ['bob'])
    return ledger.find(text)
  }
  ledger.rights.recordMembersAdded('new', ['alice', 'bob'])
  const before = write('before')
  t.equal(waiverBySuccessor(facts, before, 'bob'), undefined)
  ledger.remove('new', 'alice', 0)
  t.equal(waiverBySuccessor(facts, before, 'bob'), undefined)
  t.equal(waiverBySuccessor(facts, write('after'), 'bob'), 'writer left')
  ledger.remove('new', 'bob', 0)
  t.equal(waiverBySuccessor(facts, before, 'bob'), 'reader left')
  ledger.invite('new', 'bob')
  t.equal(waiverBySuccessor(facts, before, 'bob'), undefined)
})

t.test('an envelope of an erased group is due unless no member stays online', async (t) => {
  const [alice, bob] = [{ id: 'alice' }, { id: 'bob' }]
  const isExcused = (erased: string[], aliceLeavesAtMs: number) => {
    const online = new OnlineTimes()
    for (const id of ['alice', 'bob']) online.record(id, 0, { isOnline: true })
    online.record('alice', aliceLeavesAtMs, { isOnline: false })
    const view = Object.assign(new DeviceView(0), { erasedGroups: new Set(erased) })
    const facts = { online, viewOf: () => view }
    return isInErasedGroup(facts, bob, { group: 'ab', atMs: 0 }, [alice, bob], showMs)
  }
  t.ok(isExcused(['ab'], 60_000))
  t.notOk(isExcused(['ab'], turnMs))
  t.notOk(isExcused([], 60_000))
})
