/** Tests Welcomes that nodes keep beyond the normal retention. The year's scenario `old-welcome` does so on real nodes. */

import t from 'tap'
import { dayMs } from '../../../proto/basics/days.js'
import { createWorld, type Device, openUser, type World } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000

function createKeepingWorld(seed: number): World {
  const world = createWorld(seed)
  world.office.keepsWelcomes = true
  world.office.keepsUnfetchedCommits = true
  world.office.placesKnownMs = 400 * dayMs
  return world
}

t.test('a Welcome for a released client is not marked', async (t) => {
  const world = createKeepingWorld(1)
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  const released = await openReleasedDevices(world, 'carol', await loadReleasedMessenger('cc07c4f'))
  await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await world.clock.pass(hourMs)
  const marked = world.office.accepted.filter(({ isLasting }) => isLasting)
  t.strictSame(
    marked.map(({ recipient }) => recipient),
    ['bob'],
  )
  await closeAll([alice, bob, ...released])
})

t.test(
  'the sender checks rarely, and the recipient asks for the expired first message',
  async (t) => {
    const world = createKeepingWorld(2)
    const { clock, office } = world
    const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
    await clock.pass(hourMs)
    await bob.messenger.close()
    await alice.messenger.send('bob', 'hello')
    await clock.pass(200 * dayMs)
    t.equal(office.accepted.filter(({ isLasting }) => isLasting).length, 1)
    t.ok(office.statusChecks < 250, `${office.statusChecks} status checks`)
    await bob.open()
    await clock.pass(hourMs)
    await bob.messenger.acceptRequest('@alice')
    await clock.pass(4 * hourMs)
    t.strictSame(await bob.texts('@alice'), ['hello'])
    await closeAll([alice, bob])
  },
)

t.test('an absent user who was removed and invited again by a newer member joins', async (t) => {
  const world = createKeepingWorld(3)
  const { clock } = world
  const [alice, bob, carol] = [
    await openUser(world, 'alice'),
    await openUser(world, 'bob'),
    await openUser(world, 'carol'),
  ]
  await clock.pass(hourMs)
  await bob.messenger.close()
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await alice.messenger.invite(group, ['carol'])
  await clock.pass(hourMs)
  await carol.messenger.acceptRequest(group)
  await alice.messenger.remove(group, 'bob')
  await clock.pass(dayMs)
  await carol.messenger.invite(group, ['bob'])
  await clock.pass(40 * dayMs)
  await carol.messenger.sendGroup(group, 'hello')
  await clock.pass(hourMs)
  await closeAll([alice, carol])
  await bob.open()
  await clock.pass(hourMs)
  t.strictSame(await bob.texts(group), ['hello'])
  await closeAll([bob])
})

t.test('an old Welcome does not replace a newer group of a direct conversation', async (t) => {
  const world = createKeepingWorld(4)
  const { clock, office } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await clock.pass(hourMs)
  await bob.messenger.close()
  await alice.messenger.send('bob', 'first')
  await clock.pass(hourMs)
  // A message that is fetched and never confirmed makes alice recreate the conversation.
  office.dropped.add('bob')
  await alice.messenger.send('bob', 'second')
  await clock.pass(hourMs)
  office.dropped.clear()
  await clock.pass(50 * dayMs)
  await alice.messenger.close()
  for (const device of office.registered('bob').devices) office.reverseQueue('bob', device)
  await bob.open()
  await clock.pass(hourMs)
  const marksOf = async ({ memory }: Device) =>
    (await memory.all('groups')).map(({ key, isSuperseded }) => `${key} ${isSuperseded}`).sort()
  t.equal((await marksOf(bob)).length, 2)
  t.strictSame(await marksOf(bob), await marksOf(alice))
  await closeAll([bob])
})

t.test('a Welcome that has gone through a relay outlasts an absence', async (t) => {
  const world = createKeepingWorld(94)
  const { clock, office } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await clock.pass(hourMs)
  await bob.messenger.close()
  office.relayed.add('bob')
  const group = await alice.messenger.createGroup('Walks', ['bob'])
  await clock.pass(60_000)
  office.relay()
  await clock.pass(dayMs)
  office.relayed.clear()
  await clock.pass(10 * dayMs)
  await alice.messenger.sendGroup(group, 'Saturday?')
  await clock.pass(hourMs)
  await alice.messenger.close()
  await clock.pass(10 * dayMs)
  await bob.open()
  await clock.pass(5 * 60_000)
  t.strictSame(await bob.texts(group), ['Saturday?'])
  await closeAll([bob])
})
