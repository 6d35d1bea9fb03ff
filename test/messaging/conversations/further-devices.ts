/** Opens further devices of a name, and gives them its history. */
import { packNextHistoryPart } from '../../../client/library/history/pack-part.js'
import { decompressAndDecodePart } from '../../../client/library/history/part-format.js'
import { createInMemoryStorage } from '../../../client/library/homes/storage-location.js'
import type { TransferredHistory } from '../../../client/messaging/account/import-history.js'
import { streamBackupPartsOf } from '../../../client/store/backup.js'
import { decodeBackup, encodeBackup } from '../../../client/store/backup-content.js'
import { restoreHomeFromBackup } from '../../../client/store/restore.js'
import { hour } from './gaps.js'
import { Device, register, type World } from './people.js'

/** Opens a second device that the name lists, but that no conversation has added yet. */
export async function listed(place: World, first: Device): Promise<Device> {
  const laptop = new Device(place, first.name)
  register(place, first.name, [first, laptop], 2)
  await laptop.open()
  return laptop
}

/** Opens a second device, and waits until the name's conversations have added it. */
export async function further(place: World, first: Device): Promise<Device> {
  const laptop = await listed(place, first)
  await first.messenger.syncDevices()
  await place.clock.pass(3 * hour)
  return laptop
}

/**
 * Packs and decodes all parts of a device's history, including the last one with the messages that arrived meanwhile.
 */
export async function packed({
  memory,
  name,
  world,
}: Device): Promise<readonly TransferredHistory[]> {
  const parts: TransferredHistory[] = []
  let rounds = { before: Number.MAX_SAFE_INTEGER, until: 0 }
  for (let number = 1; ; number++) {
    const begunAt = world.clock.nowMs() * 1_000
    const part = await packNextHistoryPart(memory, name, number, { ...rounds, begunAt })
    const { isLast } = part
    parts.push({ ...(await decompressAndDecodePart(part.content)), isLast })
    if (isLast) return parts
    rounds = part.next
  }
}

export async function bring(from: Device, to: Device): Promise<void> {
  for (const part of await packed(from)) await to.messenger.transfers.add(part)
}

/** Exports a device, and returns a new one that has imported the backup. It is neither listed nor open. */
export async function importBackup({ world, name, memory }: Device): Promise<Device> {
  const source = { ...createInMemoryStorage(), messages: async () => memory }
  await source.keys.create({ name, purpose: 'device' })
  const file = encodeBackup(streamBackupPartsOf(source, world.clock.nowMs()))
  const restored = new Device(world, name)
  const target = { ...createInMemoryStorage(), messages: async () => restored.memory }
  await restoreHomeFromBackup(target, decodeBackup('2', file, 'The backup'))
  return restored
}
