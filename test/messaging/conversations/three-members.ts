/** Fixture of a group of three, with which many tests begin. */

import type { Test } from 'tap'
import type { Messenger } from '../../../client/messaging/messenger.js'
import type { GroupChangeRow } from '../../../client/messaging/store/rows/group-rows.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { type Device, openUser, type World } from './people.js'

export const joined = (messenger: Messenger, key: string, members: readonly string[]) => () =>
  messenger.conversation(key)?.members.join() === members.join()

/** Creates a group of alice, bob and carol, and waits until all have joined and accepted it. */
export async function createGroupOfThree(place: World, creator?: Device) {
  const alice = creator ?? (await openUser(place, 'alice'))
  const bob = await openUser(place, 'bob')
  const carol = await openUser(place, 'carol')
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await place.clock.until(joined(carol.messenger, key, ['alice', 'bob']), 'carol in')
  await place.clock.until(joined(bob.messenger, key, ['alice', 'carol']), 'bob in')
  for (const each of [bob, carol]) await each.messenger.acceptRequest(key)
  return { alice, bob, carol, key }
}

export async function closeAll(devices: readonly Device[]): Promise<void> {
  for (const device of devices) if (device.isAlive) await device.messenger.close()
}

/** Asserts that no device has warned its user, and closes them all. */
export async function closeWithoutWarnings(t: Test, devices: readonly Device[]): Promise<void> {
  for (const device of devices) t.strictSame(device.warnings(), [], device.address)
  await closeAll(devices)
  await devices[0]?.world.clock.settle()
}

/** Returns the system messages of a conversation, such as "alice removed carol". */
export async function notesOf(device: Device, key: string): Promise<string[]> {
  const history = await device.messenger.history(key, { limit: 200 })
  return history
    .filter(({ kind }) => kind === 'note')
    .map(({ sender, note, names = [], text }) => `${sender} ${note} ${names} ${text}`.trim())
}

export const epochOf = async ({ memory }: Device) => (await memory.all('groups'))[0]?.epoch ?? 0

/** Makes the device update its leaf now, as if a month had passed. */
export async function updateLeaf(device: Device, times = 1): Promise<void> {
  for (let done = 0; done < times; done++) {
    await device.messenger.close()
    const [group] = await device.memory.all('groups')
    if (group === undefined) throw new Error('No group.')
    const put = { ...group, leafUpdate: { dueAtMs: 0, isReady: true } }
    await device.memory.commit([{ table: 'groups', put }])
    await device.open()
    await device.world.clock.pass(60_000)
    if ((await epochOf(device)) !== group.epoch + 1) throw new Error('No update was made.')
  }
}

/** Saves a pending change in the store of a closed device. */
export function queueChange(
  device: Device,
  group: string,
  change: Pick<GroupChangeRow, 'want' | 'name' | 'deviceKey'>,
) {
  const { want, name, deviceKey = new Uint8Array() } = change
  const key = `${group}/${want}/${name}/${bytesToHex(deviceKey)}`
  const put = { ...change, key, group, shelf: group, attempts: 0, dueAtMs: 0 }
  return device.memory.commit([{ table: 'wishes', put }])
}
