/** Tests a device that returns to a direct chat with a client of 0.3.0 while the node with the log and its mailbox is off. */
import t from 'tap'
import { day, hour } from './gaps.js'
import { createWorld, type Device, openDevices } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { updateLeaf } from './three-members.js'

const missed = Array.from({ length: 12 }, (_, index) => `Missed ${index}`)

/** Opens a device that gets only the envelopes that are stored from now on. */
async function openWithoutBacklog(device: Device): Promise<void> {
  const { clock, office } = device.world
  const openedAtMs = clock.nowMs()
  device.options = {
    openMailbox: (options) =>
      office.openMailbox({
        ...options,
        take: async (arrived) => {
          if (arrived.storedAtMs >= openedAtMs) await options.take(arrived)
        },
      }),
  }
  await device.open()
}

for (const { title, isPhoneOpen, waitMs } of [
  {
    title: 'an own device repeats all recent leaf updates at once',
    isPhoneOpen: true,
    waitMs: hour,
  },
  {
    title: 'a device that still lacks commits asks again after a day',
    isPhoneOpen: false,
    waitMs: 30 * hour,
  },
])
  t.test(title, async (t) => {
    const world = createWorld(6698)
    const { clock, office } = world
    office.keepCommitLog()
    const [bob] = await openReleasedDevices(world, 'bob', await loadReleasedMessenger('cc07c4f'))
    const [phone, laptop] = await openDevices(world, 'carol', 2)
    await bob.messenger.send('carol', 'Hello')
    await clock.pass(hour)
    for (const one of [phone, laptop]) await one.messenger.acceptRequest('@bob')
    await phone.messenger.send('bob', 'Hi')
    await clock.pass(day)
    await laptop.messenger.close()
    await clock.pass(13 * day)
    for (const text of missed) {
      await updateLeaf(phone)
      await phone.messenger.send('bob', text)
      await clock.pass(hour)
    }
    if (!isPhoneOpen) await phone.messenger.close()
    office.silent.add('bob')
    await openWithoutBacklog(laptop)
    await bob.messenger.send('carol', 'Back?')
    await clock.pass(hour)
    if (!isPhoneOpen) await openWithoutBacklog(phone)
    await clock.pass(waitMs)
    t.strictSame((await laptop.texts('@bob')).sort(), ['Back?', 'Hello', 'Hi', ...missed].sort())
  })
