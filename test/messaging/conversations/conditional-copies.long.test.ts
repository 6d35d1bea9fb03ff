/** Tests a member who reads the removal of an unlisted device from a standby node, which does not show when it was made. */
import t, { type Test } from 'tap'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { createSettledGroup, day, hour, minute } from './gaps.js'
import { forgeCommit } from './hostile.js'
import { openUser, register } from './people.js'
import { addStandbyNode, standby } from './standby-node.js'
import { closeAll, epochOf } from './three-members.js'

/** Creates a group of the admin alice, bob, carol with two devices, and dave, who is then closed. */
async function createGroupWithAbsentMember(t: Test) {
  const group = await createSettledGroup(7405)
  const { world, clock, alice, bob, phone, laptop, key } = group
  const dave = await openUser(world, 'dave')
  t.teardown(() => closeAll([alice, bob, phone, laptop, dave]))
  const sequencer = addStandbyNode(world)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await clock.pass(7 * hour)
  await closeAll([laptop, dave])
  const unlistLaptop = () => {
    const { sequence, ownerKey } = world.office.registered('carol')
    register(world, 'carol', [phone], sequence + 1, ownerKey)
  }
  return { ...group, office: world.office, dave, sequencer: bytesToHex(sequencer), unlistLaptop }
}

t.test('a message after such a removal is shown while the sequencer is off', async (t) => {
  const { clock, office, alice, bob, phone, dave, key, sequencer, unlistLaptop } =
    await createGroupWithAbsentMember(t)
  await closeAll([alice, phone])
  office.full.add('dave')
  unlistLaptop()
  await bob.messenger.checkContact('carol')
  await clock.pass(hour)
  t.equal(await epochOf(bob), (await epochOf(dave)) + 1, 'Bob has removed the laptop')
  await bob.messenger.close()
  await phone.open()
  await clock.pass(hour)
  office.full.clear()
  office.silentNodes.add(sequencer)
  await phone.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hour)
  await phone.messenger.close()
  await dave.open()
  await clock.pass(5 * minute)
  t.strictSame(await dave.texts(key), ['Waiting'])
})

for (const { when, awayMs = 7 * hour, isSequencerOff = true } of [
  { when: 'while the sequencer is off' },
  { when: 'after a long absence', awayMs: 20 * day, isSequencerOff: false },
  { when: 'after a long absence, while the sequencer is off', awayMs: 20 * day },
]) {
  t.test(`a member who finds the copy of a premature removal ${when} catches up`, async (t) => {
    const { clock, office, alice, bob, phone, laptop, dave, key, sequencer, unlistLaptop } =
      await createGroupWithAbsentMember(t)
    await forgeCommit(bob, key, [], { remove: laptop, isPosted: true, copyAt: standby })
    await clock.pass(hour)
    office.full.add('dave')
    await alice.messenger.changeRoles(key, { restrict: ['rename'] })
    await clock.pass(hour)
    unlistLaptop()
    await clock.pass(awayMs)
    await alice.messenger.close()
    office.full.clear()
    if (isSequencerOff) office.silentNodes.add(sequencer)
    await phone.messenger.sendGroup(key, 'Waiting')
    await clock.pass(minute)
    await phone.messenger.close()
    await dave.open()
    await clock.pass(hour)
    office.silentNodes.clear()
    await phone.open()
    await clock.pass(3 * hour)
    t.strictSame(await dave.texts(key), ['Waiting'])
    t.strictSame(dave.messenger.conversation(key)?.roles, phone.messenger.conversation(key)?.roles)
  })
}
