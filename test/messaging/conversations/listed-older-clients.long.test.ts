/** Tests that a device gets into a group with an active 0.3.0 client while the sequencer and the only admin are away. */

import t, { type Test } from 'tap'
import { backUpWithPositions, day, hour } from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, epochOf, updateLeaf } from './three-members.js'

/** Alice is the admin, and her home node is the sequencer. Bob runs 0.3.0. */
async function createGroup(t: Test, isAdminReleased = false) {
  const world = createWorld(6673)
  const { clock, office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  const released = await loadReleasedMessenger('cc07c4f')
  const [alice] = isAdminReleased
    ? await openReleasedDevices(world, 'alice', released)
    : [await openUser(world, 'alice')]
  const [bob] = await openReleasedDevices(world, 'bob', released)
  const [carol, dave] = [await openUser(world, 'carol'), await openUser(world, 'dave')]
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(hour)
  for (const one of [bob, carol, dave]) await one.messenger.acceptRequest(key)
  await clock.pass(3 * hour)
  const expectAllRead = async (text: string, writer: Device, ...readers: Device[]) => {
    await writer.messenger.sendGroup(writer.messenger.currentGroup(key), text)
    await clock.pass(hour)
    for (const one of readers)
      t.equal((await one.texts(one.messenger.currentGroup(key))).at(-1), text, one.name)
  }
  const startOutage = async () => {
    await alice.messenger.close()
    office.silent.add('alice')
  }
  return { world, clock, office, alice, bob, carol, dave, key, expectAllRead, startOutage }
}

for (const isAdminReleased of [false, true])
  for (const end of ['returns', 'stays away']) {
    const admin = isAdminReleased ? '0.3.0' : 'current'
    t.test(`a restored device rejoins: ${admin} admin, and the sequencer ${end}`, async (t) => {
      const { clock, office, alice, bob, carol, dave, key, expectAllRead, startOutage } =
        await createGroup(t, isAdminReleased)
      const restore = await backUpWithPositions(dave)
      await updateLeaf(dave)
      await expectAllRead('Before', carol, dave)
      await startOutage()
      await restore()
      await clock.pass(hour)
      await expectAllRead('Meanwhile', carol, bob)
      await clock.pass(20 * hour)
      t.strictSame(await dave.texts(key), ['Before', 'Meanwhile'])
      await expectAllRead('One', dave, bob, carol)
      await expectAllRead('Two', bob, carol, dave)

      await clock.pass(5 * day)
      if (end === 'returns') office.silent.clear()
      await alice.open()
      await clock.pass(3 * day)
      await expectAllRead('Three', alice, bob, carol, dave)
      await expectAllRead('Four', dave, alice, bob, carol)
    })
  }

t.test('the 0.3.0 client follows if the addition loses its slot', async (t) => {
  const { world, clock, office, alice, bob, carol, dave, key, expectAllRead, startOutage } =
    await createGroup(t)
  for (const name of ['bob', 'carol', 'dave']) office.swallowed.add(name)
  await alice.messenger.changeRoles(key, { restrict: ['invite'] })
  await clock.pass(60_000)
  await startOutage()
  office.swallowed.clear()
  const tablet = new Device(world, 'dave')
  t.teardown(() => closeAll([tablet]))
  register(world, 'dave', [dave, tablet], 2)
  await tablet.open()
  await dave.messenger.syncDevices()
  await clock.pass(20 * hour)
  await expectAllRead('One', bob, carol, tablet)
  office.silent.clear()
  await clock.pass(6 * hour)
  await tablet.messenger.sendGroup(key, 'Apart')
  await carol.messenger.sendGroup(key, 'Two')
  await clock.pass(day)
  const present = [bob, carol, dave, tablet]
  for (const one of [carol, dave, tablet])
    t.strictSame((await one.texts(key)).sort(), ['Apart', 'One', 'Two'])
  const epochs = () => Promise.all(present.map(epochOf))
  const settled = await epochs()
  await clock.pass(day)
  t.equal(new Set(settled).size, 1)
  t.strictSame(await epochs(), settled, 'the branches do not keep adding each other')
  await alice.open()
  await expectAllRead('Three', tablet, alice, bob, carol, dave)
  await expectAllRead('Four', bob, alice, tablet)
})

t.test('members make no more commits without a slot than 0.3.0 applies in a row', async (t) => {
  const { world, clock, bob, carol, dave, key, expectAllRead, startOutage } = await createGroup(t)
  await startOutage()
  const joined: boolean[] = []
  // The first tablet stays, and has not seen the commit that has added it.
  const kept = [dave]
  t.teardown(() => closeAll(kept.slice(1)))
  for (let sequence = 2; sequence <= 19; sequence++) {
    const tablet = new Device(world, 'dave')
    register(world, 'dave', [...kept, tablet], sequence)
    await tablet.open()
    await dave.messenger.syncDevices()
    await clock.pass(10 * hour)
    joined.push(tablet.messenger.conversation(key) !== undefined)
    if (kept.length === 1) kept.push(tablet)
    else tablet.kill()
  }
  t.equal(joined.lastIndexOf(true), 15)
  await expectAllRead('Still here', carol, bob, dave)
})

t.test('no commit goes without a slot while a client before 0.3.0 is listed', async (t) => {
  const world = createWorld(6674)
  const { clock, office } = world
  const [alice, dave] = [await openUser(world, 'alice'), await openUser(world, 'dave')]
  const [bob] = await openReleasedDevices(world, 'bob', await loadReleasedMessenger('2cf1d87'))
  const tablet = new Device(world, 'dave')
  t.teardown(() => closeAll([bob, dave, tablet]))
  const key = await alice.messenger.createGroup('Walks', ['bob', 'dave'], { hasAdmins: true })
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await clock.pass(3 * hour)
  await alice.messenger.close()
  office.silent.add('alice')
  register(world, 'dave', [dave, tablet], 2)
  await tablet.open()
  await dave.messenger.syncDevices()
  await clock.pass(2 * day)
  t.equal(tablet.messenger.conversation(key), undefined)
  office.silent.clear()
  await clock.pass(day)
  t.ok(tablet.messenger.conversation(key))
})

t.test('members who joined later still repair the fork of a 0.3.0 client', async (t) => {
  const world = createWorld(6673)
  const { clock, office } = world
  office.keepCommitLog()
  const [bob] = await openReleasedDevices(world, 'bob', await loadReleasedMessenger('cc07c4f'))
  const [alice, carol] = [await openUser(world, 'alice'), await openUser(world, 'carol')]
  t.teardown(() => closeAll([bob, carol]))
  const key = await alice.messenger.createGroup('Walks', ['bob'], { hasAdmins: true })
  await clock.pass(day)
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hour)
  for (const one of [bob, carol]) await one.messenger.acceptRequest(key)
  await clock.pass(2 * day)
  await closeAll([alice, carol])
  const restoreSequencer = office.backUpSlots()
  for (const name of ['alice', 'carol']) office.swallowed.add(name)
  await updateLeaf(bob)
  await clock.pass(hour)
  await bob.messenger.close()
  restoreSequencer()
  office.swallowed.clear()
  await carol.open()
  await updateLeaf(carol, 2)
  await bob.open()
  await carol.messenger.sendGroup(key, 'One')
  await clock.pass(3 * day)
  await bob.messenger.sendGroup(key, 'Two')
  await clock.pass(3 * day)
  for (const one of [bob, carol]) t.strictSame(await one.texts(key), ['One', 'Two'], one.name)
})
