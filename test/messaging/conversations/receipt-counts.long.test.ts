/** Holds the number of receipts that messages to a group bring back, which docs/performance.md states. */
import t from 'tap'
import { day, hour, minute } from './gaps.js'
import { createWorld, type Device, openDevices, openUser } from './people.js'

t.test('one receipt of each device covers many messages of a group', async (t) => {
  const world = createWorld(1)
  const { clock, office } = world
  const alice = await openUser(world, 'alice')
  const names = ['bob', 'carol', 'dave', 'erin', 'fred']
  const devices: Device[] = []
  for (const name of names) devices.push(...(await openDevices(world, name, 2)))
  const key = await alice.messenger.createGroup('Walks', names)
  await clock.pass(minute)
  for (const { messenger } of devices) await messenger.acceptRequest(key)
  const countEnvelopesAfter = async (messages: number): Promise<number> => {
    const before = office.accepted.length
    for (let i = 0; i < messages; i++) {
      await alice.messenger.sendGroup(key, `message ${i}`)
      await clock.pass(10_000)
    }
    await clock.pass(6 * hour)
    return office.accepted.slice(before).filter(({ recipient }) => recipient === 'alice').length
  }
  // The first message also brings the first key updates.
  await countEnvelopesAfter(1)

  t.equal(await countEnvelopesAfter(1), devices.length)
  // A device sends another receipt if its random delay ends before the last message, so the mean is 1.3 per device.
  const envelopes = await countEnvelopesAfter(20)
  t.ok(envelopes <= 2 * devices.length, `${envelopes} envelopes for 20 messages`)
  const deliveries = (await alice.messenger.history(key)).flatMap((one) =>
    Object.values(one.deliveries ?? {}),
  )
  t.equal(deliveries.filter(({ isConfirmed }) => isConfirmed).length, 22 * names.length)
})

t.test('a large group sends fewer receipts, and causes no status checks', async (t) => {
  const world = createWorld(2)
  const { clock, office } = world
  const alice = await openUser(world, 'alice')
  const names = ['bob', 'carol', 'dave', 'erin', 'fred', 'gina', 'hugo', 'ivy', 'jon', 'kim']
  const devices: Device[] = []
  for (const name of names) devices.push(await openUser(world, name))
  const key = await alice.messenger.createGroup('Walks', names)
  await clock.pass(minute)
  for (const { messenger } of devices) await messenger.acceptRequest(key)
  await alice.messenger.sendGroup(key, 'Welcome')
  await clock.pass(6 * hour)

  const before = office.accepted.length
  office.statusChecks = 0
  for (let i = 0; i < 30; i++) {
    await alice.messenger.sendGroup(key, `message ${i}`)
    await clock.pass(2 * minute)
  }
  await clock.pass(41 * minute)
  const { length } = office.accepted.slice(before).filter(({ recipient }) => recipient === 'alice')
  t.ok(length <= 35, `${length} receipts for 300 deliveries`)
  t.equal(office.statusChecks, 0, `${office.statusChecks} status checks`)
  const deliveries = (await alice.messenger.history(key)).flatMap((one) =>
    Object.values(one.deliveries ?? {}),
  )
  t.equal(deliveries.filter(({ isConfirmed }) => isConfirmed).length, 31 * names.length)

  for (const { messenger } of devices.slice(1)) await messenger.close()
  for (let i = 0; i < 5; i++) await alice.messenger.sendGroup(key, `late message ${i}`)
  await clock.pass(minute)
  await Promise.all([alice.messenger.checkDeliveries(key), clock.pass(minute)])
  t.equal(office.statusChecks, 5 + 9, 'an open chat asks only once about each absent member')
})

t.test('only the oldest message to an absent user is checked again', async (t) => {
  const world = createWorld(3)
  const { clock, office } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await bob.messenger.send('alice', 'Goodbye')
  await clock.pass(hour)
  await bob.messenger.close()
  office.statusChecks = 0
  for (let i = 0; i < 30; i++) await alice.messenger.send('bob', `message ${i}`)
  await clock.pass(15 * day)
  t.ok(office.statusChecks < 200, `${office.statusChecks} status checks`)
  const expired = (await alice.messenger.history('@bob')).filter(({ state }) => state === 'expired')
  t.equal(expired.length, 30)
})
