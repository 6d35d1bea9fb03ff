/** Tests how a returning device reads a commit by which a member has added an admin's device that is no longer listed. */
import t, { type Test } from 'tap'
import { equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { day, hour, minute } from './gaps.js'
import { forgeCommit, takeOver } from './hostile.js'
import { createWorld, type Device, openUser, register } from './people.js'
import { recover } from './recover.js'
import { closeAll } from './three-members.js'

/** Creates a group whose admin is alice. Carol writes, and then goes offline. */
async function createClub(t: Test) {
  const world = createWorld(7206)
  const { clock, office } = world
  office.keepCommitLog()
  const [alice, bob, carol, dave] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
    await openUser(world, 'dave'),
  ]
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(hour)
  for (const { messenger } of [bob, carol]) await messenger.acceptRequest(key)
  const earlier = await carol.messenger.sendGroup(key, 'Earlier')
  await clock.pass(8 * hour)
  await carol.messenger.close()
  await clock.pass(hour)
  return { world, clock, alice, bob, carol, dave, key, earlier }
}

/** Bob adds alice's second device, which invites dave and is replaced too. Bob then takes over, and goes offline. */
async function recoverTwice(t: Test) {
  const club = await createClub(t)
  const { world, clock, alice, bob, dave, key } = club
  const second = await recover(t, world, alice)
  await bob.messenger.checkContact('alice')
  await bob.messenger.accept('alice')
  await clock.pass(10 * minute)
  await second.messenger.acceptRequest(key)
  await second.messenger.invite(key, ['dave'])
  await clock.pass(8 * hour)
  await dave.messenger.acceptRequest(key)
  await (await recover(t, world, second)).messenger.close()
  await bob.messenger.checkContact('alice')
  await clock.pass(day)
  t.strictSame(dave.messenger.conversation(key)?.roles?.admins, ['bob'])
  await bob.messenger.close()
  await clock.pass(15 * day)
  return club
}

t.test('the log alone leads past an admin who has recovered twice', async (t) => {
  const { clock, carol, dave, key } = await recoverTwice(t)
  await dave.messenger.sendGroup(key, 'From a member whom carol does not know')
  await clock.pass(minute)
  await carol.open()
  await clock.pass(4 * minute)
  t.strictSame(await carol.texts(key), ['Earlier', 'From a member whom carol does not know'])
  t.strictSame(carol.messenger.conversation(key)?.roles?.admins, ['bob'])
})

t.test('an admin who follows such a commit cannot delete earlier messages', async (t) => {
  const { clock, bob, carol, dave, key, earlier } = await recoverTwice(t)
  await carol.open()
  await clock.pass(hour)
  await bob.open()
  await clock.pass(hour)
  const later = await dave.messenger.sendGroup(key, 'Later')
  await clock.pass(hour)
  t.strictSame(await carol.texts(key), ['Earlier', 'Later'])
  for (const message of [earlier, later]) await bob.messenger.deleteForAll(message.key)
  await clock.pass(hour)
  t.strictSame((await carol.texts(key)).filter(Boolean), ['Earlier'])
})

t.test('the admin whom the reader knew before can still delete them', async (t) => {
  const { world, clock, alice, bob, carol, key, earlier } = await createClub(t)
  let admin = alice
  for (let times = 0; times < 2; times++) {
    admin = await recover(t, world, admin)
    await bob.messenger.checkContact('alice')
    await bob.messenger.accept('alice')
    await clock.pass(10 * minute)
  }
  await clock.pass(15 * day)
  await carol.open()
  await clock.pass(hour)
  await carol.messenger.accept('alice')
  await clock.pass(hour)
  t.strictSame(await carol.texts(key), ['Earlier'])
  const asAdmin = await takeOver(admin, key)
  const of = hexToBytes(earlier.id)
  await asAdmin(carol, { kind: 'deletion', id: world.random(16), of, writer: 'carol' })
  t.strictSame((await carol.texts(key)).filter(Boolean), [])
})

const registerAgain = (device: Device) => {
  const { sequence, ownerKey } = device.world.office.registered(device.name)
  register(device.world, device.name, [device], sequence + 1, ownerKey)
}

async function hasForgedDevice(reader: Device, admin: Device, key: string): Promise<boolean> {
  const { members } = await reader.memory.get('groups', key)
  return members.some(
    ({ name, deviceKey }) => name === admin.name && !equalBytes(deviceKey, admin.signer.publicKey),
  )
}

/** Lets bob add a forged device under alice's name while nobody else is online. */
async function forgeDuringAbsence(t: Test) {
  const club = await createClub(t)
  const { clock, alice, bob, key } = club
  await alice.messenger.close()
  await forgeCommit(bob, key, [], { plant: 'alice', isPosted: true, madeAtMs: clock.nowMs() })
  await clock.pass(hour)
  return club
}

for (const fact of ['the admin has not registered since', 'its author is no longer listed'])
  t.test(`a forged device of an admin is refused if ${fact}`, async (t) => {
    const { world, clock, alice, bob, carol, key } = await forgeDuringAbsence(t)
    if (fact === 'its author is no longer listed') {
      registerAgain(alice)
      await (await recover(t, world, bob)).messenger.close()
    }
    await clock.pass(15 * day)
    await carol.open()
    await clock.pass(minute)
    t.notOk(await hasForgedDevice(carol, alice, key))
  })

t.test('a device that has followed a forged commit returns to the admin', async (t) => {
  const { clock, alice, carol, key } = await forgeDuringAbsence(t)
  registerAgain(alice)
  await clock.pass(15 * day)
  await carol.open()
  await clock.pass(minute)
  t.ok(await hasForgedDevice(carol, alice, key))
  await alice.open()
  await clock.pass(3 * hour)
  await alice.messenger.sendGroup(key, 'From alice')
  await carol.messenger.sendGroup(key, 'From carol')
  await clock.pass(hour)
  for (const one of [alice, carol]) {
    t.notOk(await hasForgedDevice(one, alice, key), one.name)
    t.strictSame((await one.texts(key)).sort(), ['Earlier', 'From alice', 'From carol'], one.name)
  }
})
