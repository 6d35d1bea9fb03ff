/** Tests that the ledger of the year simulation detects messages that break a guarantee. */

import t from 'tap'
import { describeReason } from '../../proto/reasons.js'
import {
  DeliveryLedger,
  describeDifferingDeviceViews,
  isValidTransition,
  type ReportedState,
  type SimulationFault,
} from '../../tools/year/ledger.js'
import { findDeliveryFault } from '../../tools/year/released-promises.js'
import { dayMs } from '../../tools/year/simulated-time.js'
import { matches } from '../support/matches.js'

const told = (
  state: ReportedState['state'],
  reason?: string,
  atMs = 20 * dayMs,
): ReportedState => ({
  state,
  reason,
  atMs,
})
const unconfirmed = told(
  'stored',
  describeReason({ code: 'received-not-yet-confirmed', name: 'bob' }),
)
const awaitingDevice = told(
  'waiting',
  describeReason({ code: 'recipient-awaits-device', name: 'bob' }),
)
const shownOn = (...devices: readonly string[]) => new Map(devices.map((one) => [one, 1]))
const at = (days: number, ...devices: readonly string[]) => ({
  nowMs: 30 * dayMs,
  togetherMs: days * dayMs,
  wantedMs: 0,
  devices,
})

t.test('detects lost messages and false delivery states', (t) => {
  type Case = [string, Parameters<typeof findDeliveryFault>, RegExp | undefined]
  const cases: readonly Case[] = [
    ['all is well', [{ shown: shownOn('a'), told: told('delivered') }, at(2, 'a'), 0], undefined],
    ['it is on its way', [{ shown: shownOn(), told: told('stored') }, at(1), 0], undefined],
    [
      "a node's report is four days old, and the sender has just woken up from the last of them",
      [
        { shown: shownOn(), told: told('delivered', 'By the node.') },
        { ...at(4), leapMs: dayMs },
        0,
      ],
      undefined,
    ],
    [
      'it still stands a day later',
      [
        { shown: shownOn(), told: told('delivered', 'By the node.') },
        { ...at(5), leapMs: dayMs },
        0,
      ],
      /never shown/,
    ],
    ['lost', [{ shown: shownOn(), told: told('stored') }, at(2), 0], /never came/],
    [
      'a new device is being added',
      [{ shown: shownOn(), told: awaitingDevice }, at(2), 0],
      undefined,
    ],
    [
      'a new device is never added',
      [{ shown: shownOn(), told: awaitingDevice }, at(8), 0],
      /never came/,
    ],
    ['a lie', [{ shown: shownOn(), told: told('delivered') }, at(0), 0], /called delivered/],
    [
      'a word of the node',
      [{ shown: shownOn(), told: told('delivered', 'x') }, at(1), 0],
      undefined,
    ],
    ['it is said again', [{ shown: shownOn(), told: told('delivered', 'x') }, at(3), 0], undefined],
    ['not put right', [{ shown: shownOn(), told: told('delivered', 'x') }, at(4), 0], /delivered/],
    ['not confirmed yet', [{ shown: shownOn(), told: unconfirmed }, at(7), 0], undefined],
    ['and not given up', [{ shown: shownOn(), told: unconfirmed }, at(8), 0], /never came/],
    [
      'its reader waits for the node of the group',
      [{ shown: shownOn(), told: told('stored') }, { ...at(9), cutOff: ['a'] }, 0],
      undefined,
    ],
    [
      'that does not make it delivered',
      [{ shown: shownOn(), told: told('delivered', 'x') }, { ...at(9), cutOff: ['a'] }, 0],
      /called delivered/,
    ],
    [
      'the node is back, and it still has not come',
      [{ shown: shownOn(), told: told('stored'), cutOff: ['a'] }, at(2), 0],
      /never came/,
    ],
    [
      'its receipt expired while its writer was away',
      [{ shown: shownOn('a'), told: told('expired') }, { ...at(2), writerBackAtMs: 28 * dayMs }, 0],
      undefined,
    ],
    [
      'its receipt waited at a node that was off for weeks',
      [{ shown: shownOn('a'), told: told('expired') }, { ...at(2), mayLackReceipt: true }, 0],
      undefined,
    ],
    [
      'it has just been resent',
      [{ shown: shownOn('a'), told: { ...told('stored'), atMs: at(2).nowMs } }, at(2), 0],
      undefined,
    ],
    ['not accepted', [{ shown: shownOn(), told: told('held') }, at(9), 0], undefined],
    [
      'just accepted',
      [{ shown: shownOn(), told: told('held') }, { ...at(9), wantedMs: dayMs }, 0],
      undefined,
    ],
    [
      'accepted, and still held',
      [{ shown: shownOn(), told: told('held') }, { ...at(9), wantedMs: 2 * dayMs }, 0],
      /is held/,
    ],
    ['expired', [{ shown: shownOn(), told: told('expired') }, at(9), 0], undefined],
    [
      'expired before both',
      [{ shown: shownOn(), told: told('expired') }, at(20), 0],
      /although both were there/,
    ],
    [
      'they met when it was long lost',
      [
        { shown: shownOn(), told: told('expired', 'x', 55 * dayMs) },
        { ...at(10), nowMs: 60 * dayMs },
        0,
      ],
      undefined,
    ],
    ['too early', [{ shown: shownOn(), told: told('expired') }, at(9), 10 * dayMs], /early/],
    [
      'never a member',
      [
        { shown: shownOn(), told: told('failed', 'She is no longer in the group.') },
        at(9),
        10 * dayMs,
      ],
      undefined,
    ],
    ...[true, false].map(
      (isReaderOut): Case => [
        `told late that the reader is out, which is ${isReaderOut}`,
        [
          {
            shown: shownOn(),
            told: { ...told('failed', 'She is no longer in the group.'), atMs: 14 * dayMs },
          },
          { ...at(15), nowMs: 15 * dayMs, isReaderOut },
          0,
        ],
        isReaderOut ? undefined : /although both were there/,
      ],
    ),
    ['shown after all', [{ shown: shownOn('a'), told: told('expired') }, at(2), 0], /is called/],
    [
      'it cannot be said again',
      [{ shown: shownOn('a'), told: told('stored', "The key of 'a' has changed.") }, at(2), 0],
      undefined,
    ],
    ['not told', [{ shown: shownOn('a'), told: told('stored') }, at(2), 0], /called stored/],
    [
      'one of two',
      [
        { shown: shownOn('a'), told: told('delivered') },
        { ...at(2, 'a', 'b'), wantedMs: 2 * dayMs },
        0,
      ],
      /on b/,
    ],
    [
      'hidden on one of two, where its writer is blocked',
      [{ shown: shownOn('a'), told: told('delivered') }, at(2, 'a', 'b'), 0],
      undefined,
    ],
  ]
  for (const [name, given, expected] of cases) {
    const fault = findDeliveryFault(...given)
    if (expected === undefined) t.equal(fault, undefined, name)
    else matches(t, fault, expected, name)
  }
  t.end()
})

t.test('delivery states never go back, unless only the home node reported them', (t) => {
  t.ok(isValidTransition(told('waiting'), told('stored')))
  t.ok(isValidTransition(told('delivered', 'its home node says so'), told('held')))
  t.ok(isValidTransition(told('held'), told('delivered')))
  t.notOk(isValidTransition(told('delivered'), told('expired')))
  t.notOk(isValidTransition(told('stored'), told('sent')))
  t.notOk(isValidTransition(told('expired'), told('waiting')))
  t.end()
})

t.test('a device that was offline is checked when it is back', (t) => {
  const faults: SimulationFault[] = []
  const ledger = new DeliveryLedger((fault) => faults.push(fault))
  const written = { device: 'alice-1', conversation: '@bob', atMs: 0 }
  const texts = ['lost', 'late', 'deleted', 'too old']
  for (const text of texts) {
    ledger.write({ ...written, text, from: text }, ['bob'])
    ledger.show(text, 'bob', 'bob-1')
    ledger.tell(text, 'bob', 'alice-1', told('delivered'))
  }
  const expected = ['bob-1', 'bob-2']
  const look = (back: readonly string[]) => {
    ledger.check(() => at(2, 'bob-1'))
    ledger.checkDeliveryToLateDevices(({ text }) =>
      text === 'too old' && back.length > 1 ? { expected: [], back: [] } : { expected, back },
    )
  }
  look(['bob-1'])
  ledger.delete('deleted')
  ledger.show('late', 'bob', 'bob-2')
  t.strictSame(faults, [], 'it is away')
  for (let times = 0; times < 2; times++) look(expected)
  matches(t, faults, [{ sentence: /^'lost' .* is missing on bob-2, which was away$/ }])
  t.equal(faults.length, 1)
  t.end()
})

t.test('the receipt of a device that was added late must follow within the deadline', (t) => {
  const faults: SimulationFault[] = []
  const ledger = new DeliveryLedger((fault) => faults.push(fault))
  const checkOn = (day: number) => ledger.check(() => ({ ...at(day), nowMs: (20 + day) * dayMs }))
  for (const text of ['confirmed', 'never confirmed']) {
    ledger.write({ text, from: text, device: 'alice-1', conversation: '@bob', atMs: 0 }, ['bob'])
    ledger.tell(text, 'bob', 'alice-1', awaitingDevice)
    ledger.show(text, 'bob', 'bob-1')
  }
  checkOn(2)
  t.strictSame(faults, [])
  ledger.tell('confirmed', 'bob', 'alice-1', told('delivered'))
  checkOn(4)
  matches(t, faults, [{ sentence: /^'never confirmed' .* is called waiting$/ }])
  t.equal(faults.length, 1)
  t.end()
})

t.test('the ledger reports each fault once, even for messages that were settled long ago', (t) => {
  const faults: SimulationFault[] = []
  const ledger = new DeliveryLedger((fault) => faults.push(fault))
  const written = { from: 'alice', device: 'alice-1', conversation: '@bob', atMs: 0 }
  for (const text of ['one', 'two', 'three']) ledger.write({ ...written, text }, ['bob'])
  ledger.show('one', 'bob', 'bob-2')
  ledger.tell('one', 'bob', 'alice-1', told('delivered'))
  ledger.tell('two', 'bob', 'alice-1', told('delivered'))
  ledger.tell('two', 'bob', 'alice-1', told('stored'))
  ledger.tell('three', 'bob', 'alice-9', told('delivered'))
  ledger.leave('@bob', 'carol')
  for (let times = 0; times < 2; times++) ledger.check(() => at(2, 'bob-2'))
  matches(t, faults, [{ kind: 'state went back' }, { kind: /never came/ }, { kind: /never came/ }])
  t.equal(faults.length, 3)
  ledger.show('one', 'bob', 'bob-2')
  ledger.tell('one', 'bob', 'alice-1', told('expired'))
  matches(t, faults.slice(3), [{ kind: 'shown twice' }, { kind: 'state went back' }])
  ledger.write({ ...written, text: 'four' }, ['bob'])
  ledger.show('four', 'bob', 'bob-2')
  ledger.show('four', 'bob', 'bob-2')
  matches(t, faults.at(-1), { kind: 'shown twice', sentence: /'four' of day 1 for bob/ })
  ledger.write({ ...written, text: 'five' }, ['bob'])
  t.equal(ledger.countInFlight('alice-1'), 2)
  ledger.forget('alice', 'bob')
  t.equal(ledger.countInFlight('alice-1'), 0, 'bob has deleted what she wrote')
  ledger.write({ ...written, text: 'six' }, ['bob'])
  ledger.recordRestore({ id: 'alice-1', name: 'alice' })
  t.equal(ledger.countInFlight('alice-1'), 1, 'a restored device keeps sending')
  ledger.write({ ...written, text: 'seven' }, ['bob'])
  ledger.recordRestore({ id: 'alice-2', name: 'alice' })
  t.equal(ledger.countInFlight('alice-1'), 2, "so does the user's other device")
  ledger.write({ ...written, text: 'eight' }, ['bob'])
  ledger.recordAllDevicesLost('bob')
  t.equal(ledger.countInFlight('alice-1'), 3, 'and a device whose recipient has lost his')
  t.end()
})

t.test('a delivery state counts from the time at which it was first reported', (t) => {
  const faultsAfter = (...days: readonly number[]) => {
    const faults: string[] = []
    const ledger = new DeliveryLedger(({ kind }) => faults.push(kind))
    ledger.write(
      { text: 'one', from: 'alice', device: 'alice-1', conversation: '@bob', atMs: 10 * dayMs },
      ['bob'],
    )
    for (const day of days)
      ledger.tell('one', 'bob', 'alice-1', told('expired', 'away', day * dayMs))
    ledger.check(() => at(2))
    return faults
  }
  t.strictSame(faultsAfter(28, 30), [], 'it expired before bob was back')
  t.strictSame(faultsAfter(30), ['was given up'])
  t.strictSame(faultsAfter(12, 28), ['was given up early'])
  t.end()
})

t.test('a name that declines a group and joins later is owed only the later messages', (t) => {
  const ledger = new DeliveryLedger(({ sentence }) => t.fail(sentence))
  const write = (text: string): void =>
    ledger.write({ text, from: 'alice', device: 'alice-1', conversation: 'group', atMs: 0 }, [
      'bob',
      'carol',
    ])
  const waiverOf = (text: string, name: string) => {
    const message = ledger.find(text)
    return message === undefined ? 'untracked' : ledger.waiverOf(message, name)
  }
  write('before')
  ledger.doubtMembership('group', 'bob')
  t.equal(waiverOf('before', 'bob'), 'declined')
  for (const name of ['bob', 'carol']) {
    ledger.invite('group', name)
    ledger.confirmMembership('group', name)
  }
  write('after')
  t.equal(waiverOf('before', 'bob'), 'reader left')
  t.equal(waiverOf('after', 'bob'), undefined)
  t.equal(waiverOf('before', 'carol'), undefined, 'an invitation alone excuses nothing')
  t.end()
})

t.test('devices that show a message differently are named', async (t) => {
  t.equal(
    describeDifferingDeviceViews(
      new Map([
        ['a', 'hi'],
        ['b', 'hi'],
      ]),
    ),
    undefined,
  )
  t.equal(
    describeDifferingDeviceViews(
      new Map([
        ['a', 'hi'],
        ['b', 'ho'],
      ]),
    ),
    "a shows 'hi'; b shows 'ho'",
  )
})

t.test(
  'a retry lets a failed delivery start over once, even if its state is repeated first',
  (t) => {
    const faults: SimulationFault[] = []
    const ledger = new DeliveryLedger((fault) => faults.push(fault))
    ledger.write({ text: 'one', from: 'alice', device: 'alice-1', conversation: '@bob', atMs: 0 }, [
      'bob',
    ])
    ledger.tell('one', 'bob', 'alice-1', told('failed'))
    ledger.recordRetry('one')
    for (const state of ['failed', 'waiting', 'failed'] as const)
      ledger.tell('one', 'bob', 'alice-1', told(state))
    t.strictSame(faults, [])
    ledger.tell('one', 'bob', 'alice-1', told('waiting'))
    matches(t, faults, [{ kind: 'state went back' }])
    t.end()
  },
)
