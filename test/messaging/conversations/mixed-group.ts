/** Fixture of a group with a released client, which continues in a successor when its sequencer is gone. */
import type { Test } from 'tap'
import { hour } from './gaps.js'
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
