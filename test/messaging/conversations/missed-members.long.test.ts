/** Tests what happens when a device acts before it has learned who has joined or left. */
import t from 'tap'
import { standbyNodesOf } from '../../../client/messaging/send/log-copies.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { backUp, createSettledGroup, day, hour, minute, whileLosing } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, Device, openUser, register } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

/** Opens a device that sends, but does not fetch. */
async function openWithoutFetching(device: Device): Promise<void> {
  const { office } = device.world
  await device.messenger.close()
  device.options = {
    openMailbox: async (options) => {
      const mailbox = await office.openMailbox(options)
      await mailbox.close()
      return mailbox
    },
  }
  await device.open()
  device.options = {}
}

/** Opens a reader after 15 days, when an author has written 'hello' and gone offline. */
async function returnAfterWeeks(reader: Device, author: Device, key: string): Promise<void> {
  const { clock } = reader.world
  await clock.pass(15 * day)
  await author.messenger.sendGroup(key, 'hello')
  await clock.pass(minute)
  await author.messenger.close()
  await reader.open()
  await clock.pass(5 * minute)
}

t.test('a message reaches exactly those who were members when it was written', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(1)
  const [dave, erin] = [await openUser(world, 'dave'), await openUser(world, 'erin')]
  await openWithoutFetching(bob)
  await bob.messenger.sendGroup(key, 'before')
  await clock.pass(minute)
  await alice.messenger.invite(key, ['dave', 'erin'])
  await clock.pass(minute)
  await erin.messenger.close()
  await alice.messenger.remove(key, 'erin')
  await clock.pass(minute)
  const after = await bob.messenger.sendGroup(key, 'after')
  t.strictSame(Object.keys(after.deliveries ?? {}), ['alice', 'carol'])
  await bob.messenger.close()
  await bob.open()
  await clock.pass(hour)
  t.strictSame(await dave.texts(key), ['after'])
  const { deliveries = {} } = (await bob.messenger.message(after.key)) ?? {}
  t.strictSame(Object.keys(deliveries), ['alice', 'carol', 'dave'])
  await bob.messenger.deleteForAll(after.key)
  await clock.pass(hour)
  t.strictSame(await dave.texts(key), [])
})

t.test('a restored device writes to a member whom it has invited after its copy', async (t) => {
  const { world, clock, alice, key } = await createSettledGroup(2)
  const dave = await openUser(world, 'dave')
  const restore = await backUp(alice)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(day)
  await restore()
  await alice.messenger.sendGroup(key, 'hello')
  await clock.pass(3 * hour)
  t.strictSame(await dave.texts(key), ['hello'])
})

t.test('an admin who was away for weeks does not bring back a member who has left', async (t) => {
  const { world, clock, alice, bob, phone, key } = await createSettledGroup(3)
  world.office.keepsWelcomes = true
  await alice.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await bob.messenger.close()
  await clock.pass(20 * day)
  const tablet = new Device(world, 'bob')
  register(world, 'bob', [bob, tablet], 2)
  await tablet.open()
  await alice.open()
  await clock.pass(day)
  t.strictSame(alice.messenger.conversation(key)?.members, ['carol'])
  t.strictSame(phone.messenger.conversation(key)?.members, ['alice'])
  t.equal(tablet.messenger.conversation(key), undefined)
})

t.test('a member catches up alone after the creator has changed home nodes twice', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(4)
  const { office } = world
  office.keepsWelcomes = true
  for (const one of [bob, phone, laptop]) await one.messenger.close()
  office.setHomeNodes('alice', [new Uint8Array(32).fill(201)])
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  office.setHomeNodes('alice', [new Uint8Array(32).fill(202)])
  await returnAfterWeeks(bob, alice, key)
  t.strictSame(await bob.texts(key), ['hello'])
})

t.test(
  "a member's message disappears on a device whose Welcome has outlived the timer",
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(6)
    world.office.keepsWelcomes = true
    world.office.keepCommitLog()
    const dave = await openUser(world, 'dave')
    await alice.messenger.changeRoles(key, { restrict: ['timer'] })
    await alice.messenger.setLifetime(key, day)
    await clock.pass(hour)
    await dave.messenger.close()
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(hour)
    await alice.messenger.close()
    await clock.pass(15 * day)
    await bob.messenger.sendGroup(key, 'brief')
    await dave.open()
    await clock.pass(hour)
    t.strictSame(await dave.texts(key), ['brief'])
    await clock.pass(16 * day)
    t.strictSame(await dave.texts(key), [])
  },
)

t.test('a name that was recovered during the absence of the admin stays a member', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(7)
  world.office.keepCommitLog()
  for (const one of [alice, bob, phone, laptop]) await one.messenger.close()
  const recovered = new Device(world, 'bob')
  register(world, 'bob', [recovered], 2)
  await clock.pass(20 * day)
  for (const one of [recovered, alice]) await one.open()
  await clock.pass(12 * hour)
  await alice.messenger.accept('bob')
  await clock.pass(hour)
  await alice.messenger.sendGroup(key, 'welcome back')
  await clock.pass(minute)
  t.strictSame(await recovered.texts(key), ['welcome back'])
})

t.test(
  'a member who has left is not brought back although her leave note can no longer be verified',
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(5)
    world.office.keepsWelcomes = true
    world.office.keepCommitLog()
    await alice.messenger.close()
    await bob.messenger.leave(key)
    await clock.pass(hour)
    await bob.messenger.close()
    const recovered = new Device(world, 'bob')
    register(world, 'bob', [recovered], 3)
    await clock.pass(20 * day)
    await openWithoutFetching(alice)
    await alice.messenger.checkContact('bob')
    await alice.messenger.close()
    for (const one of [recovered, alice]) await one.open()
    await clock.pass(minute)
    await alice.messenger.accept('bob')
    await clock.pass(day)
    t.strictSame(alice.messenger.conversation(key)?.members, ['carol'])
    t.equal(recovered.messenger.conversation(key), undefined)
    await alice.messenger.invite(key, ['bob'])
    await clock.pass(hour)
    t.ok(recovered.messenger.conversation(key), 'an invitation still works')
  },
)

t.test(
  'a device that has only the edit of a message does not pass it on to a later member',
  async (t) => {
    const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(6641)
    const dave = await openUser(world, 'dave')
    closeAtEnd(t, alice, bob, phone, laptop, dave)
    await whileLosing(laptop, () => phone.messenger.sendGroup(key, 'Before Dave'))
    const { key: message = '' } = (await phone.messenger.history(key)).at(-1) ?? {}
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(minute)
    await dave.messenger.acceptRequest(key)
    await phone.messenger.edit(message, 'Edited')
    await clock.pass(2 * hour)
    await laptop.messenger.edit(message, 'Edited again')
    await clock.pass(2 * hour)
    t.strictSame(await bob.texts(key), ['Edited again'])
    t.strictSame(await dave.texts(key), [])
  },
)

t.test(
  'a device gets a message that it has withheld, if its sender was unblocked during its absence',
  async (t) => {
    const { clock, alice, bob, phone, laptop } = await createSettledGroup(6642)
    closeAtEnd(t, alice, bob, phone, laptop)
    await phone.messenger.send('bob', 'Hello')
    await clock.pass(hour)
    await phone.messenger.block('bob')
    await clock.pass(hour)
    await bob.messenger.send('carol', 'Withheld')
    await clock.pass(hour)
    await laptop.messenger.close()
    await phone.messenger.unblock('bob')
    await clock.pass(2 * hour)
    await bob.messenger.close()
    await clock.pass(15 * day)
    await laptop.open()
    await clock.pass(hour)
    t.strictSame(await laptop.texts('@bob'), ['Hello', 'Withheld'])
  },
)

t.test('the log outlasts the node that has replaced the sequencer', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(5)
  const { office } = world
  office.keepCommitLog()
  const nodes = [201, 202, 203].map((byte) => new Uint8Array(32).fill(byte))
  const [replacement, ...others] = standbyNodesOf(nodes, key, new Uint8Array())
  for (const one of [bob, phone, laptop]) await one.messenger.close()
  office.setHomeNodes('alice', nodes)
  office.swallowed.add('bob')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  office.swallowed.clear()
  office.silentNodes.add(bytesToHex(replacement))
  office.setHomeNodes('alice', others)
  await returnAfterWeeks(bob, alice, key)
  t.strictSame(await bob.texts(key), ['hello'])
  const { verdict } = await bob.memory.get('returns', `${key}/log-read`)
  t.equal(verdict, 'incomplete', 'a node that has only copies confirms no state')
})

t.test(
  "a member's message disappears on a device that has missed both the admins and the timer",
  async (t) => {
    const world = createWorld(6686)
    const { clock, office } = world
    office.keepCommitLog()
    const { alice, bob, carol, key } = await createGroupOfThree(world)
    closeAtEnd(t, bob, carol)
    await clock.pass(2 * hour)
    await carol.messenger.close()
    await alice.messenger.setLifetime(key, day)
    await alice.messenger.changeRoles(key, { promote: ['alice'], restrict: ['timer'] })
    await clock.pass(hour)
    await alice.messenger.close()
    await returnAfterWeeks(carol, bob, key)
    t.strictSame(await carol.texts(key), ['hello'])
    await clock.pass(16 * day)
    t.strictSame(await carol.texts(key), [])
  },
)

t.test('a group with 0.3.0 is read from the node that has replaced its sequencer', async (t) => {
  const { place, clock, office, alice, bob, carol, dave, key } = await createMixedGroup(t, 7253)
  const erin = await openUser(place, 'erin')
  await erin.messenger.close()
  office.keepCommitLog()
  const { homeNodes } = office.registered('alice')
  const replacement = new Uint8Array(32).fill(201)
  await alice.messenger.close()
  office.setHomeNodes('alice', [replacement])
  await bob.messenger.invite(key, [erin.name])
  await clock.pass(hour)
  await carol.messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await bob.messenger.close()
  office.setHomeNodes('alice', [...homeNodes, replacement])
  await returnAfterWeeks(carol, dave, key)
  t.strictSame((await carol.texts(key)).slice(3), ['hello'])
})

t.test('a device that has followed a false copy in a group with 0.3.0 rejoins', async (t) => {
  const { place, clock, office, alice, bob, carol, dave, key, membersAt } = await createMixedGroup(
    t,
    7306,
  )
  await closeAll([await openUser(place, 'erin')])
  office.keepCommitLog()
  const loseLaterSlots = office.backUpSlots()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await closeAll([bob, carol])
  office.swallowed.add('bob')
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  await closeAll([alice, dave])
  loseLaterSlots()
  // Bob fills the slot of his removal at another node.
  const { homeNodes } = office.registered('alice')
  const standby = new Uint8Array(32).fill(201)
  office.setHomeNodes('alice', [standby])
  for (const name of ['carol', 'dave']) office.swallowed.add(name)
  await openWithoutFetching(bob)
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(hour)
  await bob.messenger.close()
  office.swallowed.clear()
  office.setHomeNodes('alice', [...homeNodes, standby])
  await dave.open()
  await returnAfterWeeks(carol, dave, key)
  t.strictSame(membersAt(carol), ['alice', 'bob', 'dave', 'erin'], 'she has followed the copy')
  await dave.open()
  await clock.pass(day)
  t.strictSame(membersAt(carol), ['alice', 'dave'])
  t.equal((await carol.texts(key)).at(-1), 'hello')
})

t.test('a returning member gets the title from a member who has just joined', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(7254)
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, alice, bob, phone, laptop, dave)
  world.office.keepCommitLog()
  await closeAll([bob, phone, laptop])
  await alice.messenger.rename(key, 'Hikes')
  await clock.pass(40 * day)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await alice.messenger.close()
  await clock.pass(day)
  await bob.open()
  await clock.pass(3 * hour)
  t.equal(bob.messenger.conversation(key)?.title, 'Hikes')
})
