/** Fixture of a group with an admin, at nodes that keep commits as long as real ones. */
import type { Test } from 'tap'
import { hour, minute } from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'
import { closeAll } from './three-members.js'

/** Creates a group of the admin alice, and of bob, carol and dave in this seniority. Its first key updates are over. */
export async function createClub(t: Test) {
  const world = createWorld(6620)
  const { clock, office } = world
  office.keepCommitLog()
  const all: Device[] = []
  t.teardown(() => closeAll(all))
  for (const name of ['alice', 'bob', 'carol', 'dave', 'erin'])
    all.push(await openUser(world, name))
  const [alice, bob, carol, dave, erin] = all as [Device, Device, Device, Device, Device]
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(minute)
  for (const one of [bob, carol, dave]) await one.messenger.acceptRequest(key)
  await clock.pass(2 * hour)

  /** Registers a new device in place of `old`, with the same owner key, as a restored backup does. */
  const replaceDevice = async (old: Device) => {
    await old.messenger.close()
    const fresh = new Device(world, old.name)
    const { sequence, ownerKey } = office.registered(old.name)
    register(world, old.name, [fresh], sequence + 1, ownerKey)
    await fresh.open()
    all.push(fresh)
    return fresh
  }
  /** Whether a new message of the writer is shown to the reader within a minute. */
  const reads = async (reader: Device, writer: Device) => {
    const { text } = await writer.messenger.sendGroup(key, `At ${clock.nowMs()}`)
    await clock.pass(minute)
    return (await reader.texts(key)).includes(text)
  }
  return { ...world, world, all, alice, bob, carol, dave, erin, key, replaceDevice, reads }
}
