/** Tests that a device with an outdated view of blocks does not take its user out of a group. */
import t, { type Test } from 'tap'
import { day, hour, minute, whileLosing } from './gaps.js'
import { type Device, openUser } from './people.js'
import { createWalks } from './walks.js'

async function createScene(t: Test) {
  const scene = await createWalks(t)
  const { clock, alice, bob, phone } = scene
  const invite = async () => {
    const key = await alice.messenger.createGroup('Choir', ['bob', 'carol'])
    await clock.pass(minute)
    return key
  }
  const block = async () => {
    await phone.messenger.block('alice')
    await clock.pass(hour)
  }
  const expectMember = async (key: string, ...devices: Device[]) => {
    await bob.messenger.sendGroup(key, 'One')
    await clock.pass(3 * hour)
    await bob.messenger.sendGroup(key, 'Two')
    await clock.pass(hour)
    t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol'])
    for (const device of devices) t.strictSame(await device.texts(key), ['One', 'Two'])
  }
  return { ...scene, invite, block, expectMember }
}

t.test('an invitation overtakes the unblocking of its sender', async (t) => {
  const { phone, laptop, invite, block, expectMember } = await createScene(t)
  await block()
  await phone.messenger.unblock('alice')
  await expectMember(await invite(), phone, laptop)
})

t.test('the unblocking has expired while the laptop was closed', async (t) => {
  const { clock, phone, laptop, invite, block, expectMember } = await createScene(t)
  await block()
  await laptop.messenger.close()
  await phone.messenger.unblock('alice')
  await clock.pass(15 * day)
  const key = await invite()
  await phone.messenger.close()
  await laptop.open()
  await clock.pass(3 * hour)
  await phone.open()
  await expectMember(key, phone, laptop)
})

t.test('the laptop reads a later block before the invitation', async (t) => {
  const { clock, office, phone, laptop, invite, block, expectMember } = await createScene(t)
  await phone.messenger.send('alice', 'Hello')
  await clock.pass(3 * hour)
  await laptop.messenger.close()
  const key = await invite()
  await block()
  office.reverseQueue('carol', laptop.signer.publicKey)
  await laptop.open()
  await expectMember(key, phone, laptop)
})

t.test('two devices still decline the invitation of a blocked name', async (t) => {
  const { clock, bob, phone, laptop, invite, block } = await createScene(t)
  await block()
  const key = await invite()
  await bob.messenger.sendGroup(key, 'One')
  await clock.pass(3 * hour)
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
  for (const { messenger } of [phone, laptop]) t.equal(messenger.conversation(key), undefined)
})

t.test('a block that only one device knows declines an invitation', async (t) => {
  const { clock, bob, phone, invite } = await createScene(t)
  await phone.messenger.block('alice')
  const key = await invite()
  await bob.messenger.sendGroup(key, 'One')
  await clock.pass(3 * hour)
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
})

t.test('another member does not bring back a group that both devices have ignored', async (t) => {
  const { clock, bob, phone, laptop, invite, block } = await createScene(t)
  await block()
  for (const { messenger } of [phone, laptop]) await messenger.close()
  const key = await invite()
  await clock.pass(13 * day)
  for (const device of [phone, laptop]) await device.open()
  await bob.messenger.sendGroup(key, 'One')
  await clock.pass(2 * day)
  for (const { messenger } of [phone, laptop]) t.equal(messenger.conversation(key), undefined)
})

t.test('a block erases no group that the user has accepted on another device', async (t) => {
  const { world, clock, phone, laptop } = await createScene(t)
  const dave = await openUser(world, 'dave')
  const key = await dave.messenger.createGroup('Choir', ['carol'])
  await clock.pass(hour)
  await whileLosing(laptop, () => phone.messenger.acceptRequest(key))
  await dave.messenger.sendGroup(key, 'One')
  await clock.pass(minute)
  await dave.messenger.close()
  t.equal(laptop.messenger.conversation(key)?.standing, 'request')
  await laptop.messenger.block('dave')
  await clock.pass(hour)
  t.strictSame(await phone.texts(key), ['One'])
})

t.test('a device that has missed its removal does not refuse the next invitation', async (t) => {
  const { clock, office, alice, phone, laptop, key, expectMember } = await createScene(t)
  await alice.messenger.close()
  await phone.messenger.leave(key)
  await clock.pass(hour)
  await whileLosing(laptop, () => alice.open())
  await laptop.messenger.close()
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hour)
  await phone.messenger.acceptRequest(key)
  office.servesCommitLog = false
  await laptop.open()
  await clock.pass(hour)
  await expectMember(key, phone)
})

t.test(
  'a declined group does not open when a member replaces the leaf before the note has left',
  async (t) => {
    const { clock, office, world, alice, bob } = await createScene(t)
    const dave = await openUser(world, 'dave')
    t.teardown(() => dave.messenger.close())
    const key = await alice.messenger.createGroup('Choir', ['bob', 'dave'])
    await clock.pass(minute)
    await dave.messenger.dismissRequest(key)
    await dave.messenger.close()
    await bob.messenger.close()
    const deviceKey = dave.signer.publicKey
    const change = { want: 'renew', name: 'dave', deviceKey, attempts: 0, dueAtMs: 0 }
    await bob.memory.commit([
      { table: 'wishes', put: { ...change, key: `${key}/renew/dave/`, shelf: key, group: key } },
    ])
    await bob.open()
    await clock.pass(5_000)
    t.ok(office.waiting('dave', deviceKey) > 0)
    await dave.open()
    await clock.pass(minute)
    t.strictSame(dave.messenger.conversations(), [])
    await clock.pass(2 * hour)
    t.strictSame(bob.messenger.conversation(key)?.members, ['alice'])
  },
)

t.test(
  'a device that learns of a block late does not add the other one to the group',
  async (t) => {
    const { world, clock, phone, laptop } = await createScene(t)
    const dave = await openUser(world, 'dave')
    t.teardown(() => dave.messenger.close())
    await dave.messenger.send('carol', 'Hello')
    await clock.pass(hour)
    await phone.messenger.block('dave')
    await phone.messenger.close()
    const key = await dave.messenger.createGroup('Choir', ['carol'])
    await clock.pass(13 * day)
    t.equal(laptop.messenger.conversation(key)?.standing, 'request')
    await dave.messenger.sendGroup(key, 'One')
    await phone.open()
    await clock.pass(day)
    t.equal(phone.messenger.conversation(key), undefined)
  },
)
