/** Tests that a replaced group is accepted together with its successor, because the user sees both as one chat. */
import t from 'tap'
import { day, hour } from './gaps.js'
import { createWorld, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

for (const knowsCreator of [true, false]) {
  const how = knowsCreator ? 'is open at once' : 'is accepted later'
  t.test(`the replaced group's messages are supplied if its successor ${how}`, async (t) => {
    const world = createWorld(6691)
    const { clock, office } = world
    office.keepCommitLog()
    office.keepsWelcomes = true
    const [old] = await openReleasedDevices(world, 'erin', await loadReleasedMessenger('cc07c4f'))
    const [alice, bob, carol, dave] = [
      await openUser(world, 'alice'),
      await openUser(world, 'bob'),
      await openUser(world, 'carol'),
      await openUser(world, 'dave'),
    ]
    t.teardown(() => closeAll([old, bob, carol, dave]))
    if (knowsCreator) await dave.messenger.send('bob', 'Hello')
    await clock.pass(hour)
    await dave.messenger.close()
    const key = await alice.messenger.createGroup('Walks', ['bob', 'dave', 'erin'])
    await clock.pass(hour)
    for (const one of [bob, old]) await one.messenger.acceptRequest(key)
    await bob.messenger.sendGroup(key, 'Expired')
    await clock.pass(20 * day)
    await closeAll([alice, old])
    office.silent.add('alice')
    await bob.messenger.invite(key, ['carol'])
    await clock.pass(2 * day)
    office.silent.clear()
    const successor = bob.messenger.currentGroup(key)
    t.not(successor, key)

    await dave.open()
    await clock.pass(3 * hour)
    t.equal(dave.messenger.conversation(key)?.continuedIn, successor)
    if (!knowsCreator) {
      t.equal(dave.messenger.conversation(key)?.standing, 'request')
      await dave.messenger.acceptRequest(successor)
    }
    await clock.pass(6 * hour)
    t.strictSame(await dave.texts(key), ['Expired'])
  })
}
