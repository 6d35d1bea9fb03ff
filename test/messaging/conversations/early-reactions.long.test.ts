/** Tests that a device passes on a reaction whose message is older than the device. */
import t from 'tap'
import { matches } from '../../support/matches.js'
import { backUpWithPositions, countGapNotes, day, hour } from './gaps.js'
import { createWalks } from './walks.js'

t.test('a restored device gets its lost reaction back from a newer own device', async (t) => {
  const { clock, bob, key, addDevice } = await createWalks(t)
  const message = await bob.messenger.sendGroup(key, 'Hello')
  await clock.pass(2 * day)
  const tablet = await addDevice('bob', bob)
  await clock.pass(2 * day)
  t.strictSame(await tablet.texts(key), [])
  const restore = await backUpWithPositions(bob)
  await bob.messenger.react(message.key, '👍')
  await clock.pass(2 * hour)
  await restore()
  await clock.pass(day)
  const { reactions } = await bob.messenger.message(message.key)
  matches(t, reactions, [{ name: 'bob', emoji: '👍' }])
  t.equal(await countGapNotes(bob, key), 0)
})
