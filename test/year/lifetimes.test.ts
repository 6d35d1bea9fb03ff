/** Tests that the year simulation detects messages that disappear too early, or never. */
import t from 'tap'
import { messageFromRow } from '../../client/messaging/conversations/history.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { createInMemoryMessageStore } from '../../client/messaging/store/store-in-memory.js'
import type { SimulationContext } from '../../tools/year/contact-decisions.js'
import type { Device } from '../../tools/year/device.js'
import { LifetimeChecker } from '../../tools/year/disappearing-messages.js'
import { DeliveryLedger } from '../../tools/year/ledger.js'

const dayMs = 86_400_000
const facts = { conversation: '@bob', kind: 'text', direction: 'out', sender: 'alice' } as const
const id = new Uint8Array(16)
const row: HistoryRow = {
  ...facts,
  key: '@bob/alice/1',
  id,
  text: 'alice 1',
  sentAtMs: 0,
  arrivedAtMs: 0,
}
const removed = { kind: 'message-removed', conversation: '@bob', key: row.key, id: '' } as const

/** Sets up a message from Alice that is due to disappear, by default after a day. */
async function written(lifetimeMs = dayMs) {
  const faults: string[] = []
  const time = { elapsedMs: 0 }
  const memory = createInMemoryMessageStore()
  await memory.commit([{ table: 'history', put: row }])
  const device = { id: 'alice-1', name: 'alice', memory, openedAtMs: 0 } as unknown as Device
  const life = {
    town: { time },
    people: [{ name: 'bob', owned: [{ device: { isReleased: true } }] }],
    ledger: new DeliveryLedger(() => {}),
    reportFault: ({ kind }: { readonly kind: string }) => faults.push(kind),
  }
  const lifetimes = new LifetimeChecker(life as unknown as SimulationContext)
  lifetimes.recordLifetimeSetting(device, '@bob', lifetimeMs)
  lifetimes.recordSend(device, messageFromRow(row), lifetimeMs)
  lifetimes.recordDeliveryState(
    device,
    messageFromRow({ ...row, deliveries: { bob: { state: 'stored' } } }),
  )
  return { faults, time, device, lifetimes, people: life.people }
}

t.test('a message that disappears on time is not a fault', async (t) => {
  const { faults, time, device, lifetimes } = await written()
  time.elapsedMs = dayMs
  lifetimes.checkRemovalIsNotEarly(device, removed)
  time.elapsedMs = 9 * dayMs
  await lifetimes.reportOverdueMessages()
  t.strictSame([faults, lifetimes.gone], [[], 1])
})

t.test('a message that disappears hours early, or should have stayed, is a fault', async (t) => {
  for (const lifetimeMs of [dayMs, 0]) {
    const { faults, time, device, lifetimes } = await written(lifetimeMs)
    time.elapsedMs = dayMs / 2
    lifetimes.checkRemovalIsNotEarly(device, removed)
    t.strictSame(faults, ['vanished'])
  }
})

t.test('a message that still exists long after its expiry is a fault', async (t) => {
  const { faults, time, lifetimes } = await written()
  time.elapsedMs = 2 * dayMs
  await lifetimes.reportOverdueMessages()
  t.strictSame(faults, [], 'its device may have been off')
  time.elapsedMs = 3 * dayMs
  await lifetimes.reportOverdueMessages()
  t.strictSame(faults, ['outlives'])
})

t.test('with a client of 0.3.0, a message answered on another device counts as read', async (t) => {
  const { faults, time, device, lifetimes } = await written()
  const [laptop, drawer] = ['bob-2', 'bob-3'].map(
    (id) => ({ ...device, id, name: 'bob' }) as Device,
  )
  if (laptop === undefined || drawer === undefined) throw new Error('No devices.')
  const of = { conversation: '@alice', key: '@alice/alice/1' }
  const text = { ...messageFromRow(row), ...of, direction: 'in' } as const
  const answer = { ...text, key: '@alice/bob/2', sender: 'bob', text: 'bob 2' }
  lifetimes.recordMessageShown(laptop, text)
  time.elapsedMs = dayMs
  lifetimes.recordSend(laptop, answer, dayMs)
  time.elapsedMs = 5 * dayMs
  lifetimes.recordMessageShown(drawer, text)
  for (const one of [drawer, laptop]) lifetimes.checkRemovalIsNotEarly(one, { ...removed, ...of })
  t.strictSame(faults, ['vanished'], 'he may not have looked at the laptop')
})

t.test(
  'only a client of 0.3.0 may apply a timer to a message that the timer has overtaken',
  async (t) => {
    for (const isReleased of [true, false]) {
      const { faults, time, device, lifetimes } = await written(0)
      const laptop = { ...device, id: 'alice-2', isReleased } as Device
      lifetimes.recordLifetimeSetting(device, '@bob', dayMs)
      lifetimes.recordMessageShown(laptop, messageFromRow(row))
      time.elapsedMs = dayMs
      lifetimes.checkRemovalIsNotEarly(laptop, removed)
      t.strictSame(faults, isReleased ? [] : ['vanished'])
    }
  },
)

t.test(
  "an unread message counts as read 14 days after it reached the user's first device",
  async (t) => {
    for (const [days, expected] of [
      [14.5, ['vanished']],
      [15, []],
    ]) {
      const { faults, time, device, lifetimes } = await written()
      const [phone, drawer] = ['carol-2', 'carol-3'].map((id) => ({ ...device, id, name: 'carol' }))
      lifetimes.recordMessageShown(phone, messageFromRow(row))
      time.elapsedMs = 14 * dayMs
      lifetimes.recordMessageShown(drawer, messageFromRow(row))
      time.elapsedMs = days * dayMs
      lifetimes.checkRemovalIsNotEarly(drawer, removed)
      t.strictSame(faults, expected)
    }
  },
)

t.test('the lifetime of a message counts from its writing only for its author', async (t) => {
  for (const [lifetimeMs, elapsedMs, name, hasEnded] of [
    [dayMs, dayMs, 'alice', true],
    [dayMs, dayMs - 1, 'alice', false],
    [dayMs, dayMs, 'bob', false],
    [0, dayMs, 'alice', false],
  ]) {
    const { time, lifetimes } = await written(lifetimeMs)
    time.elapsedMs = elapsedMs
    t.equal(lifetimes.hasEndedForAuthor(name, 'alice 1'), hasEnded)
  }
})

t.test('a device whose clock is ahead may hide a message, but not delete it', async (t) => {
  for (const isDeleted of [false, true]) {
    const { faults, device, lifetimes } = await written()
    device.aheadMs = 60 * dayMs
    lifetimes.checkRemovalIsNotEarly(device, removed)
    if (isDeleted) await device.memory.commit([{ table: 'history', remove: row.key }])
    await lifetimes.reportOverdueMessages()
    t.strictSame(faults, isDeleted ? ['vanished'] : [])
  }
})

t.test('an edit from 0.3.0 that replaces a missed message may get the present timer', async (t) => {
  const cases = [
    { isReleased: true, isEdited: true, laterMs: dayMs, expected: [] },
    { isReleased: true, isEdited: true, laterMs: dayMs / 2, expected: ['vanished'] },
    { isReleased: true, isEdited: false, laterMs: dayMs, expected: ['vanished'] },
    { isReleased: false, isEdited: true, laterMs: dayMs, expected: ['vanished'] },
  ]
  for (const { isReleased, isEdited, laterMs, expected } of cases) {
    const { faults, time, device, lifetimes } = await written(0)
    Object.assign(device, { isReleased })
    const reader = { ...device, id: 'bob-2', name: 'bob', isReleased: false } as Device
    lifetimes.recordLifetimeSetting(device, '@bob', dayMs)
    time.elapsedMs = 30 * dayMs
    const edited = isEdited ? { atMs: time.elapsedMs, earlier: [] } : undefined
    lifetimes.recordMessageShown(reader, { ...messageFromRow(row), conversation: '@alice', edited })
    time.elapsedMs += laterMs
    lifetimes.checkRemovalIsNotEarly(reader, removed)
    t.strictSame(faults, expected)
  }
})

t.test('a reader on 0.3.0 that has missed a longer timer may keep its own', async (t) => {
  const cases = [
    { isReleased: true, closedAtMs: dayMs, expected: [] },
    { isReleased: true, closedAtMs: 3 * dayMs, expected: ['vanished'] },
    { isReleased: false, closedAtMs: dayMs, expected: ['vanished'] },
  ]
  for (const { isReleased, closedAtMs, expected } of cases) {
    const { faults, time, device, lifetimes, people } = await written()
    const reader = { ...device, id: 'carol-2', name: 'carol', isReleased }
    people.push({ name: 'carol', owned: [{ device: reader, closedAtMs, cameAtMs: 0 }] })
    const message = { ...messageFromRow(row), conversation: 'ab' }
    lifetimes.recordLifetimeSetting(device, 'ab', dayMs)
    time.elapsedMs = 2 * dayMs
    lifetimes.recordLifetimeSetting(device, 'ab', 28 * dayMs)
    time.elapsedMs = 30 * dayMs
    lifetimes.recordSend(device, message, 28 * dayMs)
    lifetimes.recordMessageShown(reader, message)
    time.elapsedMs += 15 * dayMs
    lifetimes.checkRemovalIsNotEarly(reader, removed)
    t.strictSame(faults, expected)
  }
})

t.test('only 0.3.0 may keep a message, and only from the minute of its joining', async (t) => {
  const faultsOf = async (isReleased: boolean, arrivedAtMs: number) => {
    const { faults, time, device, lifetimes } = await written()
    const reader = { ...device, id: 'bob-1', name: 'bob', isReleased } as Device
    lifetimes.recordMessageShown(reader, messageFromRow({ ...row, kind: 'note', note: 'joined' }))
    lifetimes.recordMessageShown(reader, messageFromRow({ ...row, arrivedAtMs }))
    time.elapsedMs = dayMs
    lifetimes.checkRemovalIsNotEarly(device, removed)
    time.elapsedMs = 40 * dayMs
    await lifetimes.reportOverdueMessages()
    return faults
  }
  t.strictSame(await faultsOf(true, 59_999), [])
  t.strictSame(await faultsOf(true, 60_000), ['outlives'])
  t.strictSame(await faultsOf(false, 0), ['outlives'])
})
