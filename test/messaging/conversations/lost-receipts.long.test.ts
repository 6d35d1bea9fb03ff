/** Tests what a sender concludes when a message was fetched and its receipt does not come. */
import t from 'tap'
import { day, hour, minute, whileLosing } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { createWalks } from './walks.js'

t.test('a member whose confirmed messages have disappeared is not invited again', async (t) => {
  const { clock, office, alice, key } = await createWalks(t)
  await clock.pass(day)
  await alice.messenger.setLifetime(key, minute)
  await alice.messenger.sendGroup(key, 'Short-lived')
  await clock.pass(hour)
  await alice.messenger.setLifetime(key, 0)
  await clock.pass(hour)
  const { epoch } = await alice.memory.get('groups', key)
  office.dropped.add('bob')
  await alice.messenger.sendGroup(key, 'Unconfirmed')
  await clock.pass(2 * day)
  t.equal((await alice.memory.get('groups', key)).epoch, epoch)
})

t.test('a later receipt confirms a message behind a gap in an unaccepted chat', async (t) => {
  const world = createWorld(6700)
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  closeAtEnd(t, alice, bob)
  await alice.messenger.send('bob', 'First')
  await world.clock.pass(day)
  await whileLosing(bob, () => alice.messenger.send('bob', 'Lost'))
  await whileLosing(alice, () => alice.messenger.send('bob', 'Its receipt is lost'))
  await alice.messenger.send('bob', 'Last')
  await world.clock.pass(hour)
  const history = await alice.messenger.history('@bob')
  t.strictSame(
    history.filter(({ deliveries }) => deliveries?.bob.isConfirmed).map(({ text }) => text),
    ['First', 'Its receipt is lost', 'Last'],
  )
})
