/** Tests a change of roles that waits for an unresponsive sequencer. */
import t from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { day, hour } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'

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
  await clock.pass(hour)
  for (const member of [bob, carol, dave]) await member.messenger.acceptRequest(key)
  const spam = await carol.messenger.sendGroup(key, 'Spam')
  await clock.pass(hour)
  place.office.silent.add('alice')
  const changed = bob.messenger.changeRoles(key, { restrict: ['rename'] })
  await clock.pass(30 * hour)
  await changed
  const successor = carol.messenger.currentGroup(key)
  t.not(successor, key)
  t.strictSame(carol.messenger.conversation(successor)?.roles?.rights, ['invite', 'timer'])
  // An admin's device that never joined the replaced group has the message in the successor, and deletes it there.
  const { id } = await dave.memory.get('history', spam.key)
  const send = await takeOver(bob, successor)
  t.strictSame(await dave.texts(successor), ['Spam'])
  await send(dave, { kind: 'deletion', id: id.toReversed(), of: id, writer: 'carol' })
  await clock.pass(hour)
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
    await clock.pass(hour)
    for (const member of [bob, carol, dave]) await member.messenger.acceptRequest(key)
    await clock.pass(3 * hour)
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

t.test("a creator is told if another member's successor ends her change of roles", async (t) => {
  const { clock, office, bob, carol } = await createMixedGroup(t, 7261)
  const sequencer = new Uint8Array(32).fill(201)
  office.setHomeNodes('bob', [sequencer])
  await clock.pass(day)
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol'])
  await clock.pass(hour)
  office.silentNodes.add(bytesToHex(sequencer))
  await bob.messenger.changeRoles(key, { promote: ['bob'] })
  await bob.messenger.close()
  await carol.messenger.invite(key, ['dave'])
  await clock.pass(2 * day)
  await bob.open()
  await clock.pass(hour)
  t.equal(bob.messenger.conversation(bob.messenger.currentGroup(key)).creator, 'carol')
  t.strictSame(
    bob.warnings().filter((one) => one.includes('roles')),
    [
      "not-changed: The roles could not be changed: The group was recreated. Only 'carol', who created this group, can turn admins on.",
    ],
  )
})
