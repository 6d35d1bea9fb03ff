/**
 * Tests when disappearing messages expire if responses are late, clocks are wrong, or an attacker tries to make them
 * expire.
 */

import t from 'tap'
import { createWorld, type Device, openUser, register } from './people.js'
import { closeAll, closeWithoutWarnings } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

/** Sets up a conversation between alice and bob with a message lifetime of one hour. */
async function friends(seed: number) {
  const place = createWorld(seed)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  await alice.messenger.setLifetime('@bob', hourMs)
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, alice, bob }
}

async function reopen(device: Device, options: Device['options']): Promise<void> {
  await device.messenger.close()
  device.options = options
  await device.open()
}

t.test('the lifetime starts when a receipt arrives before the node has answered', async (t) => {
  const { place, clock, alice, bob } = await friends(431)
  const mail = place.office.mail(alice.address, () => true)
  let isSlow = false
  const post: typeof mail.post = async (letter, deadline) => {
    const waitsMs = isSlow ? 5 * hourMs : 0
    isSlow = false
    const posted = await mail.post(letter, deadline)
    await clock.sleep(waitsMs)
    return posted
  }
  await reopen(alice, { mail: { ...mail, post } })
  await clock.pass(hourMs)
  isSlow = true
  await alice.messenger.send('bob', 'two')
  await clock.pass(10 * 60_000)
  t.strictSame(await alice.texts('@bob'), ['one', 'two'])
  await clock.pass(3 * hourMs)
  t.strictSame(await alice.texts('@bob'), ['one'])
  await clock.pass(3 * hourMs)
  await closeWithoutWarnings(t, [alice, bob])
})

t.test('the lifetime starts only when the file has been uploaded', async (t) => {
  const { clock, alice, bob } = await friends(432)
  const filled = (byte: number) => new Uint8Array(32).fill(byte)
  const facts = { id: filled(1), key: filled(2), node: filled(3), size: 90_000, pieces: 2 }
  const { key } = await alice.messenger.send('bob', 'Our tea', {
    file: { ...facts, type: 'image/jpeg', name: 'tea.jpg' },
    upload: { state: 'waiting' },
  })
  await clock.pass(5 * hourMs)
  t.strictSame(await alice.texts('@bob'), ['one', 'Our tea'])
  await alice.messenger.noteUpload(key, undefined)
  await clock.pass(hourMs - 60_000)
  t.strictSame(await alice.texts('@bob'), ['one', 'Our tea'])
  await clock.pass(2 * 60_000)
  t.strictSame(await alice.texts('@bob'), ['one'])
  await closeWithoutWarnings(t, [alice, bob])
})

/** Reopens a device with a clock that can jump. `confirm` lets a node answer, which shows whether the time has really passed. */
async function reopenWithJumpingClock(device: Device, clock) {
  const offsets = { localMs: 0, confirmedMs: 0 }
  await reopen(device, {
    timeMs: () => clock.elapsedMs() + offsets.localMs,
    earliestTimeMs: () => clock.elapsedMs() + offsets.confirmedMs,
  })
  await clock.pass(60_000)
  return {
    jump: () => Object.assign(offsets, { localMs: 20 * dayMs }),
    confirm(cause: string) {
      const offsetMs = cause === 'sleep' ? offsets.localMs : 0
      Object.assign(offsets, { localMs: offsetMs, confirmedMs: offsetMs })
    },
  }
}

for (const cause of ['sleep', 'a wrong setting'])
  t.test(`our message lasts for its lifetime if it is stored just after ${cause}`, async (t) => {
    const { clock, alice, bob } = await friends(436)
    const { jump, confirm } = await reopenWithJumpingClock(alice, clock)
    const { key } = await alice.messenger.send('bob', 'two')
    jump()
    await clock.pass(60_000)
    confirm(cause)
    await alice.messenger.checkContact('bob')
    await clock.pass(hourMs - 5 * 60_000)
    t.strictSame(await alice.texts('@bob'), ['one', 'two'])
    await clock.pass(10 * 60_000)
    t.equal(await alice.memory.get('history', key), undefined)
    await closeAll([alice, bob])
  })

t.test('a message that is read by a wrong clock disappears, and unread ones stay', async (t) => {
  const { clock, alice, bob } = await friends(437)
  const { jump, confirm } = await reopenWithJumpingClock(bob, clock)
  const { key } = await alice.messenger.send('bob', 'read')
  await alice.messenger.send('bob', 'unread')
  const brought = (await alice.messenger.send('bob', 'transferred')).key.replace('@bob', '@alice')
  await clock.pass(60_000)
  await bob.memory.commit([
    { table: 'history', put: { ...(await bob.memory.get('history', brought)), isBrought: true } },
    { table: 'news', remove: brought },
  ])
  jump()
  const received = key.replace('@bob', '@alice')
  await bob.messenger.noteShown([received])
  await bob.memory.commit([{ table: 'news', remove: received }])
  confirm('a wrong setting')
  await bob.messenger.checkContact('alice')
  await clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'unread', 'transferred'])
  await closeAll([alice, bob])
})

t.test('a lifetime set with a timestamp far in the future can still be changed', async (t) => {
  const { clock, alice, bob } = await friends(434)
  let aheadMs = 0
  await reopen(bob, { timeMs: () => clock.elapsedMs() + aheadMs })
  // Use one minute less than the latest possible Date, because the clock keeps running.
  aheadMs = 8_640_000_000_000_000 - 60_000 - clock.elapsedMs()
  await bob.messenger.setLifetime('@alice', dayMs)
  aheadMs = 0
  await clock.pass(hourMs)
  const lifetimes = () => [
    alice.messenger.conversation('@bob')?.lifetimeMs,
    bob.messenger.conversation('@alice')?.lifetimeMs,
  ]
  t.strictSame(lifetimes(), [dayMs, dayMs])
  await alice.messenger.setLifetime('@bob', 0)
  await clock.pass(hourMs)
  t.strictSame(lifetimes(), [0, 0])
  await bob.messenger.setLifetime('@alice', hourMs)
  await clock.pass(hourMs)
  t.strictSame(lifetimes(), [hourMs, hourMs])
  await closeWithoutWarnings(t, [alice, bob])
})

t.test('ignores a lifetime set by a contact whose changed key is not accepted', async (t) => {
  const { place, clock, alice, bob } = await friends(435)
  await alice.messenger.setLifetime('@bob', 0)
  await clock.pass(hourMs)
  register(place, 'bob', [bob], 2, place.random(33).fill(2, 0, 1))
  await alice.messenger.checkContact('bob')
  await bob.messenger.setLifetime('@alice', hourMs)
  await bob.messenger.send('alice', 'it is me')
  await clock.pass(hourMs)
  t.strictSame(await alice.texts('@bob'), ['one', 'it is me'])
  t.equal(alice.messenger.conversation('@bob')?.lifetimeMs, 0)
  await closeWithoutWarnings(t, [alice, bob])
})
