/**
 * Tests that the sender's other devices get a copy of each message, but not at the moment when it is sent to the
 * recipient.
 */

import t from 'tap'
import { createWorld, Device, openDevices, openUser, register, type World } from './people.js'

const minuteMs = 60_000

/** Sets up a conversation in which alice has written to bob, with nothing left in flight. */
async function acquainted(seed: number): Promise<{
  readonly place: World
  readonly laptop: Device
  readonly phone: Device
  readonly bob: Device
  /** Returns the number of envelopes sent to alice since the setup. */
  readonly copies: () => number
}> {
  const place = createWorld(seed)
  const bob = await openUser(place, 'bob')
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await laptop.messenger.send('bob', 'hello')
  await place.clock.until(async () => (await phone.texts('@bob')).length === 1, 'hello')
  await place.clock.pass(60 * minuteMs)
  const toAlice = () => place.office.accepted.filter(({ recipient }) => recipient === 'alice')
  const before = toAlice().length
  return { place, laptop, phone, bob, copies: () => toAlice().length - before }
}

const isThere = (device: Device, text: string) => async () =>
  (await device.texts('@bob')).includes(text)
const close = (devices: readonly Device[]) =>
  Promise.all(devices.map(({ messenger }) => messenger.close()))

t.test('copies are delayed, batched and in order', async (t) => {
  const { place, laptop, phone, bob, copies } = await acquainted(61)
  const waits: number[] = []
  for (let round = 0; round < 12; round++) {
    const texts = [`${round} a`, `${round} b`, `${round} c`]
    for (const text of texts) await laptop.messenger.send('bob', text)
    const writtenAtMs = place.clock.nowMs()
    await place.clock.until(async () => (await bob.texts('@alice')).includes(`${round} c`), 'bob')
    t.ok(place.clock.nowMs() - writtenAtMs < 1_000, 'bob has them at once')
    await place.clock.until(isThere(phone, `${round} c`), 'copies', 41 * minuteMs)
    waits.push(place.clock.nowMs() - writtenAtMs)
    t.strictSame((await phone.texts('@bob')).slice(-3), texts)
    // Let bob's receipts arrive, which are also envelopes to alice.
    await place.clock.pass(60 * minuteMs)
  }
  const late = waits.filter((ms) => ms > minuteMs)
  t.ok(late.length >= 8, `after ${waits.map((ms) => Math.round(ms / 1_000)).join(', ')} s`)
  t.ok(copies() >= 36)
  await close([laptop, phone, bob])
})

t.test('copies arrive immediately when the user turns to another device', async (t) => {
  const { place, laptop, phone, bob, copies } = await acquainted(62)
  await laptop.messenger.send('bob', 'written on the laptop')
  await place.clock.pass(5_000)
  t.equal(copies(), 0)
  await phone.messenger.attend()
  await place.clock.until(isThere(phone, 'written on the laptop'), 'the copy', 2_000)
  const before = copies()
  await phone.messenger.attend()
  await place.clock.pass(2_000)
  t.equal(copies(), before, 'it does not ask all the time')
  await place.clock.pass(15 * minuteMs)
  await laptop.messenger.send('bob', 'and another one')
  await place.clock.pass(5_000)
  t.notOk(
    await isThere(phone, 'and another one')(),
    'copies wait again when the phone is not in use',
  )
  await phone.messenger.attend()
  await place.clock.until(isThere(phone, 'and another one'), 'the next copy', 2_000)
  await close([laptop, phone, bob])
})

t.test(
  'flushing sends copies within seconds, and a killed client sends them after its restart',
  async (t) => {
    const { place, laptop, phone, bob } = await acquainted(63)
    await laptop.messenger.send('bob', 'before the end')
    await laptop.messenger.hurry()
    await place.clock.until(isThere(phone, 'before the end'), 'the copy', 10_500)
    await laptop.messenger.send('bob', 'and then the battery was empty')
    await place.clock.pass(1_000)
    laptop.kill()
    await place.clock.pass(60 * minuteMs)
    t.notOk(await isThere(phone, 'and then the battery was empty')())
    await laptop.open()
    await place.clock.until(isThere(phone, 'and then the battery was empty'), 'the copy', 5_000)
    await close([laptop, phone, bob])
  },
)

t.test(
  'isCurrentWith() is true only while all devices of the recipient are in the conversation',
  async (t) => {
    const { place, laptop, phone, bob } = await acquainted(64)
    t.ok(await laptop.messenger.isCurrentWith('bob'))
    const tablet = new Device(place, 'bob')
    register(place, 'bob', [bob, tablet], 2)
    // Wait until the cached lookup has expired.
    await place.clock.pass(11 * minuteMs)
    t.notOk(await laptop.messenger.isCurrentWith('bob'))
    await tablet.open()
    await bob.messenger.syncDevices()
    await place.clock.until(() => laptop.messenger.isCurrentWith('bob'), 'the tablet is in it')
    t.ok(await bob.messenger.isCurrentWith('carol'), 'nobody has written to her')
    await close([laptop, phone, bob, tablet])
  },
)

t.test('a new device is asked for copies although the latest chat lacks it', async (t) => {
  const { place, laptop, phone, bob } = await acquainted(66)
  const { clock, office } = place
  const carol = await openUser(place, 'carol')
  await carol.messenger.send('alice', 'goodbye')
  await clock.pass(minuteMs)
  await laptop.messenger.acceptRequest('@carol')
  await close([carol, phone])
  office.retire('carol')
  const tablet = new Device(place, 'alice')
  register(place, 'alice', [laptop, tablet], 2)
  await tablet.open()
  await clock.pass(8 * 60 * minuteMs)
  await tablet.messenger.send('bob', 'written on the tablet')
  await laptop.messenger.attend()
  await clock.pass(2_000)
  t.ok(await isThere(laptop, 'written on the tablet')())
  await close([laptop, tablet, bob])
})

t.test('a device in use gets copies at once, and no node sees them', async (t) => {
  const { place, laptop, phone, bob, copies } = await acquainted(62)
  await phone.messenger.attend()
  await place.clock.pass(minuteMs)
  const before = copies()
  for (const text of ['one', 'two']) await laptop.messenger.send('bob', text)
  await place.clock.pass(2_000)
  t.strictSame(await phone.texts('@bob'), ['hello', 'one', 'two'])
  t.equal(copies(), before)
  phone.kill()
  await laptop.messenger.send('bob', 'three')
  await place.clock.pass(60 * minuteMs)
  await phone.open()
  await place.clock.pass(minuteMs)
  t.strictSame(await phone.texts('@bob'), ['hello', 'one', 'two', 'three'], 'the mailbox has all')
  await close([laptop, phone, bob])
})

/** While the phone is closed, carol recovers her name, gets `text` from the laptop, and retires. */
async function missChatWithRetiredName(seed: number, text: string) {
  const { place, laptop, phone, bob } = await acquainted(seed)
  const { clock } = place
  const lost = await openUser(place, 'carol')
  await phone.messenger.createGroup('Walks', ['carol'])
  await clock.pass(minuteMs)
  await close([phone, lost])
  // The phone never sees the registration that lists this device.
  const carol = new Device(place, 'carol')
  register(place, 'carol', [carol], 2, lost.signer.publicKey)
  await carol.open()
  await clock.pass(60 * minuteMs)
  await laptop.messenger.send('carol', text)
  await clock.pass(minuteMs)
  await close([carol])
  place.office.retire('carol')
  return { clock, laptop, phone, bob }
}

t.test(
  'a returning device gets the messages of a chat that it joins after the other name has retired',
  async (t) => {
    const { clock, laptop, phone, bob } = await missChatWithRetiredName(68, 'expired')
    await clock.pass(16 * 24 * 60 * minuteMs)
    await phone.open()
    await clock.pass(180 * minuteMs)
    t.strictSame(await phone.texts('@carol'), ['expired'])
    await close([laptop, phone, bob])
  },
)

t.test('copies come at once although the latest chat has lost its other name', async (t) => {
  const { clock, laptop, phone, bob } = await missChatWithRetiredName(67, 'hello')
  await phone.open()
  await clock.pass(60 * minuteMs)
  await phone.messenger.attend()
  await clock.pass(minuteMs)
  await laptop.messenger.send('bob', 'at once')
  await clock.pass(2_000)
  t.ok(await isThere(phone, 'at once')())
  await close([laptop, phone, bob])
})
