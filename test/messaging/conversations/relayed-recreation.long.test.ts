/** Tests that a member learns of a group's recreation although the device that has made it is gone. */
import t, { type Test } from 'tap'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { day, hour, whileLosing } from './gaps.js'
import { takeOver } from './hostile.js'
import { createWorld, Device, openUser, register } from './people.js'
import { recover } from './recover.js'
import { closeAll, notesOf } from './three-members.js'

/**
 * While carol is away, the admin alice recovers her name, recreates the group, and recovers again. Bob takes over.
 * Carol cannot verify the announcement, because she has never seen its device listed.
 */
async function recreateDuringAbsence(t: Test) {
  const world = createWorld(7207)
  const { clock, office } = world
  office.keepCommitLog()
  const [alice, bob, carol] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
  ]
  t.teardown(() => closeAll([alice, bob, carol]))
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  const withBob = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  const withoutBob = await alice.messenger.createGroup('Choir', ['carol'])
  await clock.pass(hour)
  for (const { messenger } of [bob, carol]) await messenger.acceptRequest(key)
  const byCarol = await carol.messenger.createGroup('Chess', ['bob'])
  await clock.pass(8 * hour)
  await carol.messenger.close()
  const second = await recover(t, world, alice)
  await bob.messenger.checkContact('alice')
  await bob.messenger.accept('alice')
  await clock.pass(hour / 6)
  await second.messenger.acceptRequest(key)
  const successor = await second.messenger.recreate(key, 'A fresh start')
  await clock.pass(hour)
  await (await recover(t, world, second)).messenger.close()
  await bob.messenger.checkContact('alice')
  await clock.pass(13 * day)
  return { clock, bob, carol, key, successor, withBob, withoutBob, byCarol }
}

t.test('the new admin tells a member who returns to the old group', async (t) => {
  const { clock, carol, key, successor } = await recreateDuringAbsence(t)
  await carol.open()
  await clock.pass(hour)
  t.equal(carol.messenger.conversation(key)?.successor, successor)
  const notes = (await notesOf(carol, key)).filter((note) => note.includes('recreated'))
  t.strictSame(notes, ['bob recreated'], 'the note names no actor')
})

t.test('a relayed announcement cannot name just any group', async (t) => {
  const { clock, bob, carol, key, withBob, withoutBob, byCarol } = await recreateDuringAbsence(t)
  const asBob = await takeOver(bob, key)
  await carol.open()
  await clock.pass(hour)
  const announce = async (group: string, fields: object = { isReported: true }) => {
    const groupId = hexToBytes(group)
    await asBob(carol, { kind: 'group-note', note: 'recreated', text: '', groupId, ...fields })
    await clock.pass(hour)
    return carol.messenger.conversation(key)?.successor
  }
  t.equal(await announce(byCarol), undefined, 'its creator is still a member')
  t.equal(await announce(withoutBob), undefined, 'the sender is not in it')
  t.equal(await announce(withBob, {}), undefined, 'the sender poses as its creator')
  t.equal(await announce(withBob), withBob, 'a shared group of the former member is possible')
})

t.test("a member tells the creator's new device when it joins the old group", async (t) => {
  const world = createWorld(7208)
  const { clock, office } = world
  office.keepCommitLog()
  const [alice, bob, carol] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
  ]
  t.teardown(() => closeAll([alice, bob, carol]))
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol'])
  await clock.pass(hour)
  for (const { messenger } of [alice, carol]) await messenger.acceptRequest(key)
  await clock.pass(8 * hour)
  let successor = ''
  await whileLosing(carol, async () => {
    successor = await alice.messenger.recreate(key, 'A fresh start')
  })
  const second = await recover(t, world, alice)
  // Carol has missed the announcement, and so adds the new device to the old group.
  for (const { messenger } of [bob, carol]) {
    await messenger.checkContact('alice')
    await messenger.accept('alice')
    await clock.pass(hour)
  }
  t.equal(second.messenger.conversation(key)?.isJoinedLate, true)
  t.equal(second.messenger.conversation(key)?.successor, successor)
  await second.messenger.acceptRequest(key)
  await carol.messenger.sendGroup(key, 'Anybody here?')
  await clock.pass(day)
  t.equal(carol.messenger.conversation(key)?.successor, successor, 'that device tells the others')
})

/** While carol is away, alice recreates the group on a laptop that she then removes. Her phone stays in both groups, but is closed. */
async function recreateOnRemovedLaptop(t: Test) {
  const world = createWorld(7209)
  const { clock, office } = world
  office.keepsWelcomes = true
  office.keepCommitLog()
  const [alice, bob, carol, dave] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
    await openUser(world, 'dave'),
  ]
  t.teardown(() => closeAll([bob, carol, dave]))
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol'])
  const earlier = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await clock.pass(hour)
  for (const { messenger } of [alice, carol]) await messenger.acceptRequest(key)
  await clock.pass(2 * day)
  await carol.messenger.close()
  const laptop = new Device(world, 'alice')
  register(world, 'alice', [alice, laptop], 2)
  await laptop.open()
  await alice.messenger.syncDevices()
  await clock.pass(3 * hour)
  const successor = await laptop.messenger.recreate(key, 'A fresh start')
  await clock.pass(hour)
  laptop.kill()
  register(world, 'alice', [alice], 3)
  await alice.messenger.syncDevices()
  const later = await alice.messenger.createGroup('Choir', ['bob', 'carol'])
  await clock.pass(hour)
  await alice.messenger.close()
  const byStranger = await dave.messenger.createGroup('Chess', ['bob', 'carol'])
  await clock.pass(20 * day)
  return { clock, alice, bob, carol, key, successor, earlier, later, byStranger }
}

t.test(
  "a member tells a returning device while the creator's other device is closed",
  async (t) => {
    const { clock, carol, key, successor } = await recreateOnRemovedLaptop(t)
    await carol.open()
    await clock.pass(day)
    t.equal(carol.messenger.conversation(key)?.successor, successor)
  },
)

t.test('for a present creator, only a group from the absence can be named', async (t) => {
  const { clock, bob, carol, key, earlier, later, byStranger } = await recreateOnRemovedLaptop(t)
  const asBob = await takeOver(bob, key)
  await carol.open()
  await clock.pass(hour)
  const announce = async (group: string) => {
    await asBob(carol, {
      kind: 'group-note',
      note: 'recreated',
      text: '',
      groupId: hexToBytes(group),
      isReported: true,
    })
    await clock.pass(hour)
    return carol.messenger.conversation(key)?.successor
  }
  t.ok([earlier, byStranger, later].every((one) => carol.messenger.conversation(one)))
  t.equal(await announce(earlier), undefined, 'it precedes the absence')
  t.equal(await announce(byStranger), undefined, 'its creator is not in the old group')
  t.equal(await announce(later), later)
})

t.test("a member tells the creator's own device when it returns", async (t) => {
  const world = createWorld(7210)
  const { clock, office } = world
  office.keepsWelcomes = true
  office.keepCommitLog()
  const [phone, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  t.teardown(() => closeAll([phone, bob]))
  const key = await bob.messenger.createGroup('Club', ['alice'])
  await clock.pass(hour)
  await phone.messenger.acceptRequest(key)
  await clock.pass(2 * day)
  await phone.messenger.close()
  const laptop = new Device(world, 'alice')
  register(world, 'alice', [phone, laptop], 2)
  await laptop.open()
  await bob.messenger.checkContact('alice')
  await bob.messenger.sendGroup(key, 'Hello')
  await clock.pass(day)
  await laptop.messenger.acceptRequest(key)
  const successor = await laptop.messenger.recreate(key, 'A fresh start')
  await clock.pass(hour)
  laptop.kill()
  register(world, 'alice', [phone], 3)
  await clock.pass(20 * day)
  await phone.open()
  await phone.messenger.syncDevices()
  await clock.pass(day)
  t.equal(phone.messenger.conversation(key)?.successor, successor)
})

t.test("the creator's announcement completes a relayed one", async (t) => {
  const { clock, alice, carol, key } = await recreateOnRemovedLaptop(t)
  const recreations = async () =>
    (await carol.messenger.history(key, { limit: 50 }))
      .filter(({ note }) => note === 'recreated')
      .map(({ text, names }) => [text, names])
  await carol.open()
  await clock.pass(3 * hour)
  t.strictSame(await recreations(), [['', []]])
  await alice.open()
  t.teardown(() => closeAll([alice]))
  await clock.pass(day)
  t.strictSame(await recreations(), [['A fresh start', ['alice']]])
})

for (const isRemoved of [true, false])
  t.test(
    `an absent member who is ${isRemoved ? 'removed from' : 'still in'} the new group`,
    async (t) => {
      const world = createWorld(7209)
      const { clock, office } = world
      office.keepCommitLog()
      const [alice, bob, carol] = [
        await openUser(world, 'alice'),
        await openUser(world, 'bob'),
        await openUser(world, 'carol'),
      ]
      t.teardown(() => closeAll([alice, bob, carol]))
      const key = await alice.messenger.createGroup('Club', ['bob', 'carol'])
      await clock.pass(hour)
      for (const { messenger } of [bob, carol]) await messenger.acceptRequest(key)
      await clock.pass(8 * hour)
      await carol.messenger.close()
      const successor = await alice.messenger.recreate(key, 'A fresh start')
      await clock.pass(hour)
      if (isRemoved) await alice.messenger.remove(successor, 'carol')
      await clock.pass(20 * day)
      await carol.open()
      await clock.pass(hour)
      t.equal(carol.messenger.conversation(key)?.standing, isRemoved ? 'removed' : 'open')
    },
  )
