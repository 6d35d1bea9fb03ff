/** Tests that accepting, dismissing or blocking a sender on one device applies to the user's other devices too. */

import t from 'tap'
import { requestCharactersMax } from '../../../client/messaging/runtime/limits.js'
import { defaultTimings } from '../../../client/messaging/runtime/timings.js'
import { matches } from '../../support/matches.js'
import { createWorld, Device, openDevices, openUser, register, type World } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000

interface Place {
  readonly place: World
  readonly phone: Device
  readonly tablet: Device
  readonly eve: Device
}

/** Sets up a message request from eve to bob, who has two devices, with nothing left in flight. */
async function asked(seed: number): Promise<Place> {
  const place = createWorld(seed)
  const [phone, tablet] = await openDevices(place, 'bob', 2)
  const eve = await openUser(place, 'eve')
  if (phone === undefined || tablet === undefined) throw new Error('No devices.')
  await eve.messenger.send('bob', 'one')
  await place.clock.pass(2 * hourMs)
  return { place, phone, tablet, eve }
}

const standings = (...devices: readonly Device[]) =>
  devices.map(({ messenger }) => messenger.conversation('@eve')?.standing)

t.test(
  'a reply on the phone accepts the request on the tablet, which then gets all messages',
  async (t) => {
    const { place, phone, tablet, eve } = await asked(211)
    const long = 'x'.repeat(requestCharactersMax / 20 - 10)
    // The tablet withholds some of these messages, because it does not know yet that eve is accepted.
    await phone.messenger.send('eve', 'hello')
    await phone.messenger.close()
    for (let i = 0; i < 24; i++) await eve.messenger.send('bob', `${`${i}`.padEnd(8)}${long}`)
    await place.clock.pass(10_000)
    t.strictSame(standings(tablet), ['request'])
    t.ok((await tablet.texts('@eve')).length < 24)
    await phone.open()
    await place.clock.pass(3 * hourMs)
    t.equal((await phone.texts('@eve')).length, 26)
    t.strictSame(standings(phone, tablet), ['open', 'open'])
    t.equal((await tablet.texts('@eve')).length, 26)
    const states = (await eve.messenger.history('@bob')).flatMap(({ state }) => state ?? [])
    t.strictSame(new Set(states), new Set(['delivered']))
    await closeAll([phone, tablet, eve])
  },
)

t.test('accepting and blocking explicitly reach the other device', async (t) => {
  const { place, phone, tablet, eve } = await asked(212)
  const lettersToBob = () =>
    place.office.accepted.filter(({ recipient }) => recipient === 'bob').length
  const before = lettersToBob()
  await phone.messenger.acceptRequest('@eve')
  t.equal(lettersToBob(), before, 'nothing leaves at that moment')
  await place.clock.pass(hourMs)
  t.strictSame(standings(phone, tablet), ['open', 'open'])

  await tablet.messenger.block('eve')
  await place.clock.pass(hourMs)
  matches(t, phone.messenger.contacts(), [{ name: 'eve', isBlocked: true }])
  await eve.messenger.send('bob', 'two')
  await place.clock.pass(2 * hourMs)
  for (const device of [phone, tablet]) t.strictSame(await device.texts('@eve'), ['one'])
  t.equal((await eve.messenger.history('@bob')).at(-1)?.state, 'held')

  await phone.messenger.unblock('eve')
  await place.clock.pass(3 * hourMs)
  matches(t, tablet.messenger.contacts(), [{ name: 'eve', isBlocked: false }])
  for (const device of [phone, tablet]) t.strictSame(await device.texts('@eve'), ['one', 'two'])
  t.equal((await eve.messenger.history('@bob')).at(-1)?.state, 'delivered')
  t.strictSame([...phone.warnings(), ...tablet.warnings()], [])
  await closeAll([phone, tablet, eve])
})

t.test('the latest of a block and an unblock wins, whichever arrives last', async (t) => {
  const { place, phone, tablet, eve } = await asked(213)
  await phone.messenger.acceptRequest('@eve')
  await place.clock.pass(hourMs)
  await tablet.messenger.close()
  await phone.messenger.block('eve')
  await place.clock.pass(1_000)
  await phone.messenger.unblock('eve')
  await place.clock.pass(hourMs)
  place.office.reverseQueue('bob', tablet.signer.publicKey)
  await tablet.open()
  await place.clock.pass(hourMs)
  matches(t, tablet.messenger.contacts(), [{ name: 'eve', isBlocked: false }])
  t.strictSame(standings(phone, tablet), ['open', 'open'])
  await closeAll([phone, tablet, eve])
})

t.test('messages that arrive after a dismissal stay as a new request', async (t) => {
  const { place, phone, tablet, eve } = await asked(214)
  await phone.messenger.dismissRequest('@eve')
  await eve.messenger.send('bob', 'two')
  await place.clock.pass(1_000)
  t.strictSame(await tablet.texts('@eve'), ['one', 'two'])
  await place.clock.pass(hourMs)
  for (const device of [phone, tablet]) t.strictSame(await device.texts('@eve'), ['two'])
  t.strictSame(standings(phone, tablet), ['request', 'request'])
  await phone.messenger.dismissRequest('@eve')
  await place.clock.pass(hourMs)
  t.strictSame(tablet.messenger.conversations(), [])
  await closeAll([phone, tablet, eve])
})

t.test("accepting or declining a stranger's group applies to both devices", async (t) => {
  const { place, phone, tablet, eve } = await asked(215)
  const key = await eve.messenger.createGroup('Walks', ['bob'])
  const other = await eve.messenger.createGroup('Talks', ['bob'])
  await place.clock.pass(hourMs)
  const inGroup = (group: string) =>
    [phone, tablet].map(({ messenger }) => messenger.conversation(group)?.standing)
  t.strictSame(inGroup(key), ['request', 'request'])
  await phone.messenger.acceptRequest(key)
  await phone.messenger.dismissRequest(other)
  await place.clock.pass(2 * hourMs)
  t.strictSame(inGroup(key), ['open', 'open'])
  t.strictSame(inGroup(other), [undefined, undefined])
  const third = await eve.messenger.createGroup('Chalks', ['bob'])
  await place.clock.pass(hourMs)
  await phone.messenger.acceptRequest(third)
  await phone.messenger.leave(third)
  await place.clock.pass(2 * hourMs)
  t.strictSame(inGroup(third), ['left', 'left'], 'leaving right after accepting deletes nothing')
  await closeAll([phone, tablet, eve])
})

t.test('a device that is added later also shows requests, and hides blocked senders', async (t) => {
  const { place, phone, tablet, eve } = await asked(216)
  const mallory = await openUser(place, 'mallory')
  await mallory.messenger.send('bob', 'buy this')
  await place.clock.pass(hourMs)
  matches(t, await phone.messenger.block('mallory'), { name: 'mallory', isBlocked: true })
  const group = await eve.messenger.createGroup('Walks', ['bob'])
  await place.clock.pass(hourMs)

  const laptop = new Device(place, 'bob')
  register(place, 'bob', [phone, tablet, laptop], 2)
  await laptop.open()
  await phone.messenger.syncDevices()
  // The phone has deleted the chat with mallory. Her client adds the laptop when it next checks its contacts.
  await place.clock.pass(defaultTimings.contactCheckMs + hourMs)
  t.strictSame(standings(phone, tablet, laptop), ['request', 'request', 'request'])
  t.equal(laptop.messenger.conversation(group)?.standing, 'request')
  matches(
    t,
    laptop.messenger.contacts().find(({ name }) => name === 'mallory'),
    { isBlocked: true },
  )
  await mallory.messenger.send('bob', 'are you there?')
  await place.clock.pass(hourMs)
  t.strictSame(await laptop.texts('@mallory'), [])

  matches(t, await laptop.messenger.unblock('mallory'), { name: 'mallory', isBlocked: false })
  await laptop.messenger.acceptRequest('@eve')
  await place.clock.pass(3 * hourMs)
  t.strictSame(standings(phone, tablet, laptop), ['open', 'open', 'open'])
  t.strictSame([...phone.warnings(), ...laptop.warnings()], [])
  await closeAll([phone, tablet, laptop, eve, mallory])
})

t.test('a new device gets the block of a name that has been retired', async (t) => {
  const { place, phone, tablet, eve } = await asked(6708)
  await phone.messenger.acceptRequest('@eve')
  await phone.messenger.block('eve')
  await place.clock.pass(2 * hourMs)
  await eve.messenger.close()
  const carol = await openUser(place, 'carol')
  await phone.messenger.send('carol', 'Hello')
  place.office.retire('eve')
  await place.clock.pass(24 * hourMs)
  const laptop = new Device(place, 'bob')
  register(place, 'bob', [phone, tablet, laptop], 2)
  await laptop.open()
  await place.clock.pass(12 * hourMs)
  const blocked = laptop.messenger.contacts().filter(({ isBlocked }) => isBlocked)
  t.strictSame(
    blocked.map(({ name }) => name),
    ['eve'],
  )
  await closeAll([phone, tablet, laptop, carol])
})
