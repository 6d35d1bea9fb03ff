/** Tests that the last member of a group does not wait for members who have left while it could not follow the commits. */
import t, { type Test } from 'tap'
import { day, hour } from './gaps.js'
import { createWorld, openUser } from './people.js'
import { recover } from './recover.js'
import { closeAll, notesOf } from './three-members.js'

/** While dave is away, bob leaves, and the node loses the commits. */
async function leaveDuringAbsence(t: Test) {
  const world = createWorld(7208)
  const { clock, office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  const [alice, bob, carol, dave] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
    await openUser(world, 'dave'),
  ]
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(hour)
  for (const { messenger } of [bob, carol, dave]) await messenger.acceptRequest(key)
  await carol.messenger.sendGroup(key, 'Hello')
  await clock.pass(8 * hour)
  await dave.messenger.close()
  const loseLog = office.backUpSlots()
  office.swallowed.add('dave')
  await alice.messenger.changeRoles(key, { restrict: ['invite'] })
  await clock.pass(hour)
  office.swallowed.clear()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  loseLog()
  return { world, clock, office, alice, bob, carol, dave, key }
}

t.test('the last member continues the group, and adds a recovered name', async (t) => {
  const { world, clock, office, alice, carol, dave, key } = await leaveDuringAbsence(t)
  await alice.messenger.close()
  office.retire('alice')
  const recovered = await recover(t, world, carol)
  await clock.pass(15 * day)
  await dave.open()
  await clock.pass(hour)
  await dave.messenger.checkContact('carol')
  await dave.messenger.accept('carol')
  await clock.pass(4 * day)
  for (const [{ messenger }, other] of [
    [dave, 'carol'],
    [recovered, 'dave'],
  ] as const)
    t.strictSame(messenger.conversation(key)?.members, [other])
  await dave.messenger.sendGroup(key, 'Still here')
  await clock.pass(hour)
  t.strictSame(await recovered.texts(key), ['Still here'])
})

t.test('a reported departure has no effect once a member has added the device again', async (t) => {
  const { clock, alice, bob, carol, dave, key } = await leaveDuringAbsence(t)
  await closeAll([alice, carol])
  await clock.pass(15 * day)
  await dave.open()
  await clock.pass(hour)
  t.strictSame((await dave.memory.get('doubts', key)).departed, ['bob'])
  await dave.messenger.close()
  await alice.open()
  await clock.pass(3 * day)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(hour)
  await dave.open()
  await clock.pass(3 * day)
  await bob.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'I am back')
  await clock.pass(hour)
  t.strictSame(await dave.texts(key), ['Hello', 'I am back'])
  t.notOk((await notesOf(dave, key)).includes('bob left bob no-device'))
})
