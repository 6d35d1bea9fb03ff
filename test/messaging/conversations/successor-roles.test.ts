/** Tests a change of roles that waits for an unresponsive sequencer. */
import t from 'tap'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'

const hourMs = 3_600_000

t.test('a waiting change of roles is made in the successor', async (t) => {
  const place = createWorld(5151)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const [carol] = (await openReleasedDevices(
    place,
    'carol',
    await loadReleasedMessenger('cc07c4f'),
  )) as [Device]
  const dave = await openUser(place, 'dave')
  closeAtEnd(t, alice, bob, carol, dave)
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hourMs)
  for (const member of [bob, carol, dave]) await member.messenger.acceptRequest(key)
  const spam = await carol.messenger.sendGroup(key, 'Spam')
  await clock.pass(hourMs)
  place.office.silent.add('alice')
  const changed = bob.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(30 * hourMs)
  await changed
  const successor = carol.messenger.currentGroup(key)
  t.not(successor, key)
  t.strictSame(carol.messenger.conversation(successor)?.roles?.rights, ['invite', 'timer'])
  // An admin's device that never joined the replaced group has the message in the successor, and deletes it there.
  const { id } = await dave.memory.get('history', spam.key)
  const send = await takeOver(bob, successor)
  t.strictSame(await dave.texts(successor), ['Spam'])
  await send(dave, { kind: 'deletion', id: id.toReversed(), of: id, writer: 'carol' })
  await clock.pass(hourMs)
  t.equal((await dave.memory.get('history', spam.key)).isDeleted, true)
})

t.test(
  'a member follows the successor although she has just seen the admin registered',
  async (t) => {
    const place = createWorld(6706)
    const { clock } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    const carol = await openUser(place, 'carol')
    const [dave] = await openReleasedDevices(place, 'dave', await loadReleasedMessenger('cc07c4f'))
    closeAtEnd(t, bob, carol, dave, await openUser(place, 'erin'))
    const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'], {
      hasAdmins: true,
    })
    await clock.pass(hourMs)
    for (const member of [bob, carol, dave]) await member.messenger.acceptRequest(key)
    await clock.pass(3 * hourMs)
    await carol.messenger.checkContact('alice')
    await clock.pass(5_000)
    alice.kill()
    place.office.retire('alice')
    await bob.messenger.invite(key, ['erin'])
    await clock.pass(50_000)
    t.not(bob.messenger.currentGroup(key), key)
    t.equal(carol.messenger.currentGroup(key), bob.messenger.currentGroup(key))
  },
)
