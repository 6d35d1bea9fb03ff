/** Lets a test lose envelopes, and put back an earlier copy of a device's store. */
import { tables } from '../../../client/library/page/message-store.js'
import type { MailboxOptions } from '../../../client/messaging/mail/mail.js'
import type { RowChange } from '../../../client/messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { createWorld, type Device, openDevices, openUser } from './people.js'

export const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour

/** Creates a group of the admin alice, bob, and carol with two devices. Its first key updates are over. */
export async function createSettledGroup(seed: number) {
  const world = createWorld(seed)
  world.office.placesKnownMs = 400 * day
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  const [phone, laptop] = (await openDevices(world, 'carol', 2)) as [Device, Device]
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol'], { hasAdmins: true })
  await world.clock.pass(minute)
  for (const one of [bob, phone, laptop]) await one.messenger.acceptRequest(key)
  await world.clock.pass(2 * hour)
  return { world, clock: world.clock, alice, bob, phone, laptop, key }
}

/** Discards every envelope that a device fetches during `work`, and in the hour after it. */
export async function whileLosing(device: Device, work: () => Promise<unknown>): Promise<void> {
  const { office, clock } = device.world
  await device.messenger.close()
  device.options = {
    openMailbox: (options) => office.openMailbox({ ...options, take: async () => {} }),
  }
  await device.open()
  await work()
  await clock.pass(hour)
  await device.messenger.close()
  device.options = {}
  await device.open()
}

/** Opens a device whose mailbox delivers nothing until the returned function is called. */
export async function openBeforeFetching(device: Device): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  device.options = {
    openMailbox: (options) =>
      device.world.office.openMailbox({
        ...options,
        take: (arrived) => released.then(() => options.take(arrived)),
      }),
  }
  await device.open()
  return release
}

/** Copies the store of a device, and returns a function that restarts the device with the copy. */
export async function backUp(device: Device): Promise<() => Promise<void>> {
  const copy = createInMemoryMessageStore()
  for (const table of tables)
    await copy.commit((await device.memory.all(table)).map((put) => ({ table, put }) as RowChange))
  return async () => {
    await device.messenger.close()
    device.memory = copy
    await device.open()
  }
}

/** Like `backUp`. After the restore, the home node reports the device's position, which usually reveals a gap. */
export async function backUpWithPositions(device: Device) {
  const restore = await backUp(device)
  return async ({ hasGap } = { hasGap: true }): Promise<void> => {
    await openAfterGap(device, restore, hasGap)
  }
}

/** Opens a device, whose home node then reports that it has dropped envelopes. */
export async function openAfterGap(
  device: Device,
  open: () => Promise<unknown> = () => device.open(),
  hasGap = true,
): Promise<void> {
  let mailbox: MailboxOptions | undefined
  device.options = {
    openMailbox(options) {
      mailbox = options
      return device.world.office.openMailbox(options)
    },
  }
  await open()
  await device.world.clock.pass(minute)
  await mailbox?.positions?.save(new Uint8Array(32), 10, { hasGap })
}

export async function countGapNotes({ messenger }: Device, key: string): Promise<number> {
  return (await messenger.history(key, { limit: 200 })).filter(
    ({ note }) => note === 'messages-lost',
  ).length
}

export async function unreadTextsOf({ memory }: Device): Promise<string[]> {
  const rows = await Promise.all(
    (await memory.all('news')).map(({ key }) => memory.get('history', key)),
  )
  return rows.flatMap((row) => (row?.kind === 'text' ? [row.text] : []))
}
