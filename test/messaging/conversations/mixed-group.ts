/** Fixture of a group with a released client, which continues in a successor when its sequencer is gone. */
import type { Test } from 'tap'
import { sequencerGoneReason } from '../../../client/messaging/legacy/recreation-reasons.js'
import { day, hour } from './gaps.js'
import { createWorld, type Device, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree } from './three-members.js'

/** Returns a group that alice, who runs 0.3.0, created with bob and carol. Dave is not in it. */
export async function createMixedGroup(t: Test, seed: number) {
  const place = createWorld(seed)
  const [released] = await openReleasedDevices(
    place,
    'alice',
    await loadReleasedMessenger('cc07c4f'),
  )
  const { alice, bob, carol, key } = await createGroupOfThree(place, released)
  const dave = await openUser(place, 'dave')
  t.teardown(() => closeAll([alice, bob, carol, dave]))
  for (const each of [alice, bob, carol]) await each.messenger.sendGroup(key, 'Hello')
  await place.clock.pass(hour)
  const current = (device: Device) => device.messenger.currentGroup(key)
  const membersAt = (device: Device) => device.messenger.conversation(current(device))?.members
  return { ...place, place, alice, bob, carol, dave, key, current, membersAt }
}

/**
 * Returns a group that bob has replaced while carol is away. The note in the old group has expired, and her
 * invitation has been repeated, unless the group `isQuiet`.
 */
export async function replaceDuringAbsence(
  t: Test,
  { leavesOlderClient = false, isQuiet = false } = {},
) {
  const group = await createMixedGroup(t, 5394)
  const { clock, office, alice, bob, carol, dave, key } = group
  office.keepCommitLog()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await dave.messenger.acceptRequest(key)
  await carol.messenger.close()
  const next = await bob.messenger.recreate(key, sequencerGoneReason)
  await clock.pass(hour)
  if (leavesOlderClient) await alice.messenger.leave(next)
  if (isQuiet) await closeAll([alice, bob, dave])
  await clock.pass(16 * day)
  await closeAll([alice, bob])
  return { ...group, next }
}
