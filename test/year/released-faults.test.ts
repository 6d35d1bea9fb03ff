/** Tests that the year simulation excuses a fault of 0.3.0 only where that version can have caused it. */
import t from 'tap'
import { DeviceView } from '../../tools/year/promises/device-view.js'
import { OnlineTimes } from '../../tools/year/promises/online-times.js'
import {
  hasExpiredBeforeJoining,
  isBeingSupplied,
  isLostInFullMailbox,
  isOvertakenByCommits,
  isResentInOldEpoch,
  lacksCommitOfReleased,
  lacksExpiredWelcome,
  lacksUndatedTakeover,
  mayBeResentToNewDevice,
  unprovableValueOf,
} from '../../tools/year/promises/released-faults.js'
import { turnMs } from '../../tools/year/promises/rules.js'
import { SkippedKeys } from '../../tools/year/promises/skipped-keys.js'
import { findDeliveryFault } from '../../tools/year/released-promises.js'
import { dayMs } from '../../tools/year/simulated-time.js'

const [released, current] = [{ isReleased: true }, { isReleased: false }]

t.test('a message in an old epoch is excused only after two weeks', async (t) => {
  const view = new DeviceView(0)
  view.apply([{ table: 'groups', put: { key: 'ab', epoch: 2 } }], 0)
  const onDay = (day: number, epoch = 1) => ({ group: 'ab', epoch, atMs: day * dayMs })
  t.ok(isResentInOldEpoch(released, onDay(15), view))
  t.notOk(isResentInOldEpoch(released, onDay(14), view))
  t.notOk(isResentInOldEpoch(released, onDay(15, 2), view))
  t.notOk(isResentInOldEpoch(current, onDay(15), view))
})

t.test(
  'a message from before a join is excused only if the reader has added a device',
  async (t) => {
    const message = { writer: released, atMs: 10 * dayMs }
    const addedOn = (...days: number[]) => days.map((day) => new DeviceView(day * dayMs))
    t.ok(mayBeResentToNewDevice(message, addedOn(0, 12)))
    t.notOk(mayBeResentToNewDevice(message, addedOn(0, 5)))
    t.notOk(mayBeResentToNewDevice(message, addedOn(12)))
    t.notOk(mayBeResentToNewDevice({ ...message, writer: current }, addedOn(0, 12)))
  },
)

t.test('a takeover is excused only for its author, until the reader has passed it', async (t) => {
  const members = [{ leafIndex: 0, name: 'bob' }]
  const inEpoch = (epoch: number, admin: string) => ({
    table: 'groups',
    put: { key: 'ab', epoch, members, ownLeaf: 0, roles: { admins: [admin] } },
  })
  const [successor, promoted, reader] = [0, 0, 0].map((sinceMs) => new DeviceView(sinceMs))
  for (const view of [successor, promoted, reader]) view.apply([inEpoch(2, 'ivan')], 0)
  successor.apply([{ table: 'pendings', put: { key: 'ab', epoch: 2, added: [] } }], 0)
  for (const view of [successor, promoted]) view.apply([inEpoch(3, 'bob')], 0)
  t.ok(lacksUndatedTakeover([successor], { group: 'ab', epoch: 3 }, reader, dayMs))
  t.notOk(lacksUndatedTakeover([successor], { group: 'ab', epoch: 2 }, reader, dayMs))
  t.notOk(lacksUndatedTakeover([promoted], { group: 'ab', epoch: 3 }, reader, dayMs))
  const dated = new DeviceView(0)
  const before = inEpoch(2, 'ivan')
  dated.apply([{ ...before, put: { ...before.put, upkeep: {} } }], 0)
  dated.apply(
    [{ table: 'pendings', put: { key: 'ab', epoch: 2, added: [] } }, inEpoch(3, 'bob')],
    0,
  )
  t.notOk(lacksUndatedTakeover([dated], { group: 'ab', epoch: 3 }, reader, dayMs), 'without 0.3.0')
  reader.apply([inEpoch(3, 'bob')], 0)
  t.notOk(lacksUndatedTakeover([successor], { group: 'ab', epoch: 4 }, reader, dayMs))
})

t.test('a renewal by 0.3.0 excuses an envelope only after its Welcome has expired', async (t) => {
  const inEpoch = (epoch: number) => ({ table: 'groups', put: { key: 'ab', epoch, members: [] } })
  const [committer, view] = [new DeviceView(0), new DeviceView(0)]
  for (const one of [committer, view]) one.apply([inEpoch(2)], 0)
  const put = { key: 'ab', epoch: 2, added: [{ name: 'alice', deviceKey: Uint8Array.of(1) }] }
  committer.apply([{ table: 'pendings', put }], dayMs)
  const isExcused = (epoch: number, day: number, device = '01') =>
    lacksExpiredWelcome([committer], { group: 'ab', epoch }, { device, view }, day * dayMs)
  t.notOk(isExcused(3, 16), 'the commit has not been made')
  committer.apply([inEpoch(3)], dayMs)
  view.apply([inEpoch(6)], 16 * dayMs)
  t.ok(isExcused(3, 16))
  t.ok(isExcused(5, 16))
  t.notOk(isExcused(3, 15), 'the Welcome was still in the mailbox')
  t.notOk(isExcused(2, 16), 'the envelope is from before the renewal')
  t.notOk(isExcused(7, 16), 'the reader has joined again since')
  t.notOk(isExcused(3, 16, '02'), 'another device was renewed')
})

t.test(
  'commits excuse a reader on 0.3.0 only if six have overtaken a waiting envelope',
  async (t) => {
    const view = new DeviceView(0)
    for (const epoch of [15, 20, 21])
      view.apply([{ table: 'groups', put: { key: 'ab', epoch } }], epoch * dayMs)
    const overtaken = { group: 'ab', epoch: 15, atMs: 16 * dayMs, removedAtMs: 21 * dayMs }
    const isExcused = (changes = {}, reader = released) =>
      isOvertakenByCommits(reader, view, { ...overtaken, ...changes })
    t.ok(isExcused())
    t.notOk(isExcused({}, current), 'a current client keeps the keys')
    t.notOk(isExcused({ epoch: 16 }), 'five commits leave the keys')
    t.notOk(
      isExcused({ removedAtMs: 20 * dayMs }),
      'the envelope was fetched before the sixth commit',
    )
    t.notOk(isExcused({ removedAtMs: undefined }), 'the envelope has not been fetched')
    t.notOk(
      isExcused({ atMs: 22 * dayMs, removedAtMs: 22 * dayMs }),
      'the writer has used an outdated epoch',
    )
  },
)

t.test('a full mailbox excuses a reader on 0.3.0 only for what it has dropped', async (t) => {
  const view = new DeviceView(0)
  view.apply([{ table: 'groups', put: { key: 'ab', epoch: 4 } }], 0)
  const readable = { group: 'ab', epoch: 4, atMs: 20 * dayMs }
  const later = { ...readable, epoch: 5 }
  t.ok(isLostInFullMailbox(released, view, { ...readable, isEvicted: true }))
  t.notOk(isLostInFullMailbox(current, view, { ...readable, isEvicted: true }))
  t.notOk(isLostInFullMailbox(released, view, readable, 19 * dayMs))
  t.ok(isLostInFullMailbox(released, view, later, 19 * dayMs), 'the commit was dropped')
  t.notOk(isLostInFullMailbox(released, view, later), 'nothing was dropped')
  t.notOk(isLostInFullMailbox(released, view, later, dayMs), 'that was weeks earlier')
  view.apply([{ table: 'groups', put: { key: 'ab', epoch: 5 } }], 20 * dayMs)
  t.notOk(isLostInFullMailbox(released, view, later, 19 * dayMs), 'the commit has arrived')
})

t.test('a dropped envelope gives a returning device one turn without leaps', async (t) => {
  const online = new OnlineTimes()
  online.record('laptop', dayMs, { isOnline: true })
  online.recordLeap(dayMs, dayMs)
  const dropped = { isEvicted: true, droppedAtMs: 0 }
  t.ok(isBeingSupplied(online, 'laptop', dropped, 2 * dayMs + turnMs - 1))
  t.notOk(isBeingSupplied(online, 'laptop', dropped, 2 * dayMs + turnMs))
  t.notOk(isBeingSupplied(online, 'laptop', { ...dropped, isEvicted: false }, 2 * dayMs))
})

t.test('a setting is excused only while no newer admin has it', async (t) => {
  const old = { ...released, value: 'Walks', setAtMs: 2 }
  t.equal(unprovableValueOf([old, { ...current, value: 'Hikes', setAtMs: 1 }]), 'Walks')
  t.equal(unprovableValueOf([old, { ...current, value: 'Walks', setAtMs: 0 }]), undefined)
  t.equal(unprovableValueOf([old, { ...current, value: 'Hikes', setAtMs: 3 }]), undefined)
  t.equal(unprovableValueOf([{ ...old, isOpenToMembers: true }]), undefined)
  t.equal(unprovableValueOf([{ ...old, setAtMs: 0 }]), undefined)
})

t.test('a message that was resent to an unconfirmed reader gets a new deadline', async (t) => {
  const resent = { shown: new Map(), told: { state: 'stored', atMs: 4 * dayMs }, isResent: true }
  const onDay = (day: number) => ({
    nowMs: day * dayMs,
    togetherMs: day * dayMs,
    wantedMs: Infinity,
    devices: [],
  })
  t.equal(findDeliveryFault(resent, onDay(4), 0), undefined)
  t.match(findDeliveryFault(resent, onDay(6), 0), /^never came/)
  t.match(findDeliveryFault({ ...resent, isResent: false }, onDay(4), 0), /^never came/)
})

t.test("only a removed writer on 0.3.0 may keep a node's report as delivered", async (t) => {
  const told = { state: 'delivered', atMs: 0 }
  const byNode = { shown: new Map(), told: { ...told, reason: 'Confirmed by the home node' } }
  const online = { nowMs: 5 * dayMs, togetherMs: 5 * dayMs, wantedMs: Infinity, devices: [] }
  const out = { ...online, isReleasedWriterOut: true }
  const fault = 'was never shown, and is called delivered'
  t.equal(findDeliveryFault(byNode, out, 0), undefined)
  t.equal(findDeliveryFault(byNode, online, 0), fault)
  t.equal(findDeliveryFault({ ...byNode, told }, out, 0), fault)
})

t.test('a late receipt excuses a wrong state, but no lost message', async (t) => {
  const told = { state: 'expired', atMs: 14 * dayMs }
  const online = { nowMs: 20 * dayMs, togetherMs: 20 * dayMs, wantedMs: Infinity, devices: [] }
  const late = { ...online, mayLackReceipt: true }
  const shown = new Map([['bob-1', 1]])
  t.equal(findDeliveryFault({ shown, told }, late, 0), undefined)
  t.equal(findDeliveryFault({ shown, told }, online, 0), 'was shown, and is called expired')
  t.equal(
    findDeliveryFault({ shown: new Map(), told }, late, 0),
    'was given up: expired, although both were there before',
  )
})

t.test("the absence of a reader on 0.3.0 excuses 'not confirmed', but not 'expired'", async (t) => {
  const expired = { state: 'expired', atMs: 30 * dayMs }
  const unconfirmed = { ...expired, isShownAsUnconfirmed: true }
  const online = { nowMs: 40 * dayMs, togetherMs: 2 * dayMs, wantedMs: Infinity, devices: [] }
  const back = { ...online, isReleasedReaderBack: true }
  const shown = new Map([['bob-1', 1]])
  const fault = 'was shown, and is called expired'
  t.equal(findDeliveryFault({ shown, told: unconfirmed }, back, 0), undefined)
  t.equal(findDeliveryFault({ shown, told: expired }, back, 0), fault)
  t.equal(findDeliveryFault({ shown, told: unconfirmed }, online, 0), fault)
})

t.test(
  'a missing commit excuses only a direct message of 0.3.0, until it has arrived',
  async (t) => {
    const view = new DeviceView(0)
    view.apply([{ table: 'groups', put: { key: 'ab', epoch: 2 } }], 0)
    view.apply([{ table: 'groups', put: { key: 'ab', epoch: 3 } }], dayMs)
    const message = { writer: released, conversation: '@bob' }
    const arrival = { group: 'ab', epoch: 3 }
    t.ok(lacksCommitOfReleased(message, arrival, view, 1))
    t.notOk(lacksCommitOfReleased(message, arrival, view, dayMs))
    t.notOk(lacksCommitOfReleased(message, { ...arrival, epoch: 2 }, view, 1))
    t.notOk(lacksCommitOfReleased({ ...message, writer: current }, arrival, view, 1))
    t.notOk(lacksCommitOfReleased({ ...message, conversation: 'ab' }, arrival, view, 1))
  },
)

t.test(
  'a missing update is excused only if the reader has joined over two weeks later',
  async (t) => {
    const view = new DeviceView(0)
    const update = { writer: released, conversation: 'ab', atMs: 5 * dayMs }
    t.notOk(hasExpiredBeforeJoining(update, view))
    view.apply([{ table: 'groups', put: { key: 'ab', epoch: 2 } }], 20 * dayMs)
    t.ok(hasExpiredBeforeJoining(update, view))
    t.notOk(hasExpiredBeforeJoining({ ...update, atMs: 6 * dayMs }, view))
    t.notOk(hasExpiredBeforeJoining({ ...update, writer: current }, view))
  },
)

t.test('a reader on 0.3.0 is excused only beyond the skipped keys that it keeps', async (t) => {
  const keys = new SkippedKeys()
  const members = Array.from({ length: 16 })
  for (const [day, epoch, encrypted] of [
    [0, 2, 10],
    [2, 2, 138],
    [4, 2, 139],
    [6, 3, 139],
    [8, 3, 200],
  ]) {
    const put = { key: 'ab', epoch, encrypted, members }
    keys.recordSaved('alice-1', [{ table: 'groups', put }], day * dayMs)
  }
  const isExcused = (writtenDay: number, openedDay: number, isReleased = true) =>
    keys.mayBeDeleted(
      { device: 'alice-1', conversation: 'ab', atMs: writtenDay * dayMs },
      { isReleased, openedAtMs: openedDay * dayMs },
    )
  t.ok(isExcused(1, 5))
  t.notOk(isExcused(1, 3), 'a group of 16 devices keeps 128 keys')
  t.notOk(isExcused(1, 5, false), 'a newer reader keeps more')
  t.notOk(isExcused(1, 0), 'the reader was online')
  t.notOk(isExcused(3, 9), 'the next epoch has its own keys')
})
