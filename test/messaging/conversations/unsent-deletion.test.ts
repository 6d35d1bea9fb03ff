/** Tests that deleting a conversation cancels its unsent messages. */
import t from 'tap'
import { createWorld, openUser } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000

t.test('a first message that is deleted while offline is never sent', async (t) => {
  const place = createWorld(921)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  t.teardown(() => closeAll([alice, bob]))
  office.isDown = true
  await alice.messenger.send('bob', 'Written in anger')
  await clock.pass(60_000)
  await alice.messenger.deleteConversation('@bob')
  office.isDown = false
  await clock.pass(hourMs)
  t.equal(office.accepted.length, 0)
  t.strictSame(alice.messenger.conversations(), [])
  t.strictSame(bob.messenger.conversations(), [])
})
