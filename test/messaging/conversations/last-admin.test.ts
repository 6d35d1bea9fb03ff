/** Tests the last admin's own device after she has left the group. */
import t from 'tap'
import { closeAtEnd } from './hostile.js'
import { one, world } from './people.js'

const hourMs = 3_600_000

t.test('the last admin who has left accepts her successor', async (t) => {
  const place = world(5150)
  const { clock } = place
  const [alice, bob] = [await one(place, 'alice'), await one(place, 'bob')]
  closeAtEnd(t, alice, bob)
  const key = await alice.messenger.createGroup('Walks', ['bob'], { hasAdmins: true })
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest(key)
  await alice.messenger.leave(key)
  await clock.pass(2 * hourMs)
  t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['bob'])
  t.strictSame(alice.warnings(), [])
  t.strictSame(await alice.memory.all('states'), [], 'she has followed her removal')
})
