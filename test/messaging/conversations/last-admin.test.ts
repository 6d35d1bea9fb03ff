/** Tests the last admin's own device after she has left the group. */
import t from 'tap'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { closeAll, createGroupOfThree } from './three-members.js'

const hourMs = 3_600_000

t.test('the last admin who has left accepts her successor', async (t) => {
  const place = createWorld(5150)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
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

t.test('a member who has missed that the admin left does not split the group', async (t) => {
  const dayMs = 24 * hourMs
  const place = createWorld(5061)
  const { clock, office } = place
  office.placesKnownMs = 400 * dayMs
  const { alice, bob, carol } = await createGroupOfThree(place)
  const dave = await openUser(place, 'dave')
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true })
  await clock.pass(2 * hourMs)
  await carol.messenger.close()
  await alice.messenger.leave(key)
  await clock.pass(2 * hourMs)
  await closeAll([alice, bob])
  await clock.pass(15 * dayMs)
  await carol.open()
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(3 * dayMs)
  t.equal(dave.messenger.conversation(key), undefined, 'dave is not added to a second branch')
  await bob.open()
  t.teardown(() => closeAll([bob, carol, dave]))
  await clock.pass(3 * dayMs)
  for (const each of [bob, carol, dave])
    t.strictSame(each.messenger.conversation(key)?.roles?.admins, ['bob'], each.name)
})
