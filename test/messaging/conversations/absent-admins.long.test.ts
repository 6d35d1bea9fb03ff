/** Tests that members and devices that return do not depend on an admin or a device that is gone. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { backUp, day, hour, minute } from './gaps.js'
import { closeAtEnd, forgeCommit } from './hostile.js'
import { Device, openUser, register } from './people.js'
import { createWalks } from './walks.js'

t.test('a returning member reaches members who have all changed their devices', async (t) => {
  const { clock, office, alice, bob, key, addDevice, expectAllRead } = await createWalks(t)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  await bob.messenger.close()
  const loseLog = office.backUpSlots()
  const successor = await addDevice('alice', alice)
  await clock.pass(8 * hour)
  await alice.messenger.close()
  const { sequence, ownerKey } = office.registered('alice')
  register(alice.world, 'alice', [successor], sequence + 1, ownerKey)
  await clock.pass(20 * day)
  loseLog()
  await successor.messenger.sendGroup(key, 'Meanwhile')
  await bob.open()
  await clock.pass(12 * hour)
  await expectAllRead('Back', bob, successor)
})

t.test('a new device is added only to the successor of a recreated group', async (t) => {
  const { clock, alice, bob, key, addDevice } = await createWalks(t)
  const next = await alice.messenger.recreate(key, 'A new start')
  await clock.pass(hour)
  const tablet = await addDevice('bob', bob)
  await clock.pass(8 * hour)
  matches(t, tablet.messenger.conversations(), [{ key: next }])
})

t.test(
  'a group continues from its last device, although that one has missed a commit',
  async (t) => {
    const { clock, office, alice, bob, phone, laptop, key, addDevice, expectAllRead } =
      await createWalks(t)
    await expectAllRead('Hello', bob, phone)
    const loseLog = office.backUpSlots()
    await bob.messenger.close()
    office.swallowed.add('bob')
    await alice.messenger.changeRoles(key, { restrict: ['invite'] })
    await clock.pass(minute)
    office.swallowed.clear()
    await alice.messenger.sendGroup(key, 'Goodbye')
    await clock.pass(hour)
    for (const { messenger } of [alice, phone, laptop]) await messenger.close()
    loseLog()
    office.retire('alice')
    const replacement = await addDevice('carol')
    await bob.open()
    await clock.pass(3 * day)
    await expectAllRead('Still here', bob, replacement)
  },
)

t.test(
  'own devices fill their gaps in a direct chat whose other name has replaced its device',
  async (t) => {
    const { clock, bob, phone, laptop } = await createWalks(t)
    await phone.messenger.send('bob', 'One')
    await clock.pass(hour)
    await laptop.messenger.close()
    await bob.messenger.send('carol', 'Two')
    await clock.pass(hour)
    await bob.messenger.close()
    await phone.messenger.close()
    const { sequence } = bob.world.office.registered('bob')
    register(bob.world, 'bob', [new Device(bob.world, 'bob')], sequence + 1)
    await phone.open()
    await clock.pass(20 * day)
    await laptop.open()
    await clock.pass(2 * hour)
    t.strictSame(await laptop.texts('@bob'), ['One', 'Two'])
  },
)

for (const isRemoved of [false, true]) {
  t.test(
    `a member can ${isRemoved ? 'not add a removed' : 'add a recovered'} name whose old device the admin has removed`,
    async (t) => {
      const { world, clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
      await alice.messenger.changeRoles(key, { restrict: ['invite'] })
      await expectAllRead('Hello', bob, phone, laptop)
      await bob.messenger.close()
      const recovered = new Device(world, 'bob')
      register(world, 'bob', [recovered], 2)
      await recovered.open()
      closeAtEnd(t, recovered)
      await clock.pass(7 * hour)
      t.strictSame(laptop.messenger.conversation(key)?.members, ['alice'])
      if (isRemoved) await alice.messenger.remove(key, 'bob')
      await clock.pass(minute)
      await alice.messenger.close()
      if (isRemoved) await forgeCommit(phone, key, [laptop], { plant: 'bob' })
      else await phone.messenger.accept('bob')
      await clock.pass(hour)
      if (isRemoved) t.match(laptop.warnings().join(), /'carol' tried a change/)
      else await expectAllRead('Back', recovered, phone, laptop)
    },
  )
}

t.test('a restored device rejoins through an own device that is newer than its copy', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = await createWalks(t)
  for (const { messenger } of [alice, phone, laptop]) await messenger.close()
  const restore = await backUp(bob)
  const tablet = await addDevice('bob', bob)
  await clock.pass(8 * hour)
  await restore()
  await tablet.messenger.sendGroup(key, 'One')
  await clock.pass(hour)
  await expectAllRead('Two', tablet, bob)
})

t.test('a returning device adds a waiting one within a day, although nobody answers', async (t) => {
  const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = await createWalks(t)
  await expectAllRead('Goodbye', bob, phone)
  await bob.messenger.close()
  await clock.pass(10 * day)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  await alice.messenger.leave(key)
  await clock.pass(3 * day)
  const replacement = await addDevice('carol')
  bob.world.office.silent.add('alice')
  await bob.open()
  await clock.pass(20 * hour)
  await expectAllRead('Hello', bob, replacement)
})

t.test('a newcomer who cannot verify her inviter is invited again within hours', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  const dave = await openUser(world, 'dave')
  await dave.messenger.close()
  await phone.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  for (const { messenger } of [alice, phone, laptop]) await messenger.close()
  register(world, 'carol', [laptop], 2, phone.signer.publicKey)
  await clock.pass(hour)
  await dave.open()
  closeAtEnd(t, dave)
  await bob.messenger.sendGroup(key, 'One')
  await clock.pass(4 * hour)
  await expectAllRead('Two', bob, dave)
})

t.test('a returning device learns of the admins that a retired creator has named', async (t) => {
  const { clock, office, alice, bob } = await createWalks(t)
  const key = await alice.messenger.createGroup('Choir', ['bob', 'carol'])
  await clock.pass(3 * hour)
  await bob.messenger.close()
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(15 * day)
  await alice.messenger.close()
  office.retire('alice')
  await bob.open()
  await clock.pass(hour)
  t.ok(bob.messenger.conversation(key)?.roles?.admins.includes('bob'))
})

t.test('a new device does not write to a name that has declined its invitation', async (t) => {
  const { world, clock, alice, bob, key, addDevice } = await createWalks(t)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(minute)
  await alice.messenger.close()
  await dave.messenger.dismissRequest(key)
  await clock.pass(hour)
  const tablet = await addDevice('bob', bob)
  await clock.pass(8 * hour)
  const { deliveries = {} } = await tablet.messenger.sendGroup(key, 'Hello')
  t.strictSame(Object.keys(deliveries), ['alice', 'carol'])
})

t.test("members add an admin's new device while her old one stays closed", async (t) => {
  const { clock, alice, bob, phone, laptop, addDevice, expectAllRead } = await createWalks(t)
  await expectAllRead('Hello', bob, alice)
  for (const { messenger } of [alice, laptop]) await messenger.close()
  const tablet = await addDevice('alice', alice)
  await clock.pass(13 * hour)
  await expectAllRead('On the tablet', bob, tablet)
  await clock.pass(20 * day)
  for (const device of [alice, laptop]) await device.open()
  await clock.pass(hour)
  await expectAllRead('All are back', tablet, alice, bob, phone, laptop)
})
