/** Tests deleting conversations when clocks differ, devices were offline, or a history transfer is running. */

import t from 'tap'
import { createWorld, type Device, openDevices, openUser } from './people.js'
import { closeWithoutWarnings } from './three-members.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs

/** Sets up a conversation in which bob, who has two devices, and carol have both written. */
async function friends(seed: number) {
  const place = createWorld(seed)
  const [phone, laptop] = await openDevices(place, 'bob', 2)
  const carol = await openUser(place, 'carol')
  if (phone === undefined || laptop === undefined) throw new Error('No devices.')
  await phone.messenger.send('carol', 'hello')
  await place.clock.pass(hourMs)
  await carol.messenger.send('bob', 'hello bob')
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, phone, laptop, carol }
}

async function reopen(device: Device, options: Device['options']): Promise<void> {
  await device.messenger.close()
  device.options = options
  await device.open()
}

const noMailbox: NonNullable<Device['options']['openMailbox']> = async () => ({
  homes: [],
  onChange: () => () => {},
  fetch: async () => 0,
  follow: async () => {},
  ringAt: () => {},
  close: async () => {},
})

t.test('deletes on both devices although one clock is slightly behind', async (t) => {
  const { clock, phone, laptop, carol } = await friends(436)
  await reopen(phone, { timeMs: () => clock.elapsedMs() - 1_500 })
  await carol.messenger.send('bob', 'are you there?')
  await clock.pass(30_000)
  await phone.messenger.deleteConversation('@carol')
  await clock.pass(2 * hourMs)
  t.strictSame([await phone.texts('@carol'), await laptop.texts('@carol')], [[], []])
  await closeWithoutWarnings(t, [phone, laptop, carol])
})

t.test('also deletes a message that has already expired on the deleting device', async (t) => {
  const { place, clock, phone, laptop, carol } = await friends(437)
  await phone.messenger.setLifetime('@carol', hourMs)
  await clock.pass(hourMs)
  await carol.messenger.send('bob', 'a secret')
  await clock.pass(60_000)
  const shown = await phone.messenger.history('@carol')
  // The read receipt is lost.
  place.office.dropped.add('bob')
  await phone.messenger.noteShown(shown.map(({ key }) => key))
  await clock.pass(2 * hourMs)
  place.office.dropped.delete('bob')
  t.notOk((await phone.texts('@carol')).includes('a secret'))
  t.ok((await laptop.texts('@carol')).includes('a secret'))
  await phone.messenger.deleteConversation('@carol')
  await clock.pass(2 * hourMs)
  t.strictSame(await laptop.texts('@carol'), [])
  await closeWithoutWarnings(t, [phone, laptop, carol])
})

t.test(
  'a message sent after the deletion reaches the other device despite clock skew',
  async (t) => {
    const { clock, phone, laptop, carol } = await friends(438)
    await reopen(carol, { timeMs: () => clock.elapsedMs() + 10 * hourMs })
    await carol.messenger.send('bob', 'good evening')
    await clock.pass(hourMs)
    await phone.messenger.send('carol', 'good morning')
    await clock.pass(2 * hourMs)
    await phone.messenger.deleteConversation('@carol')
    await phone.messenger.send('carol', 'once more')
    await clock.pass(2 * hourMs)
    for (const device of [phone, laptop]) t.strictSame(await device.texts('@carol'), ['once more'])
    await closeWithoutWarnings(t, [phone, laptop, carol])
  },
)

t.test('deleted messages do not count as unread', async (t) => {
  const { clock, phone, laptop, carol } = await friends(439)
  await clock.pass(40 * dayMs)
  await carol.messenger.send('bob', 'long ago')
  await clock.pass(hourMs)
  // Without a mailbox, the phone does not receive the next message.
  await reopen(phone, { openMailbox: noMailbox })
  await carol.messenger.send('bob', 'news')
  await clock.pass(hourMs)
  await phone.messenger.deleteConversation('@carol')
  await clock.pass(2 * hourMs)
  t.strictSame(await laptop.texts('@carol'), ['news'])
  const news = await laptop.memory.all('news')
  t.strictSame(
    news.map(({ key }) => key),
    (await laptop.messenger.history('@carol')).map(({ key }) => key),
  )
  await closeWithoutWarnings(t, [phone, laptop, carol])
})

t.test('a running history transfer does not bring deleted messages back', async (t) => {
  const { clock, phone, laptop, carol } = await friends(440)
  await clock.pass(40 * dayMs)
  const messages = await phone.memory.all('history')
  await laptop.messenger.deleteConversation('@carol')
  const old = { conversations: [], contacts: [], messages, isLast: true }
  await laptop.messenger.transfers.add(old)
  await carol.messenger.send('bob', 'once more')
  await clock.pass(2 * hourMs)
  for (const device of [phone, laptop]) t.strictSame(await device.texts('@carol'), ['once more'])
  await closeWithoutWarnings(t, [phone, laptop, carol])
})
