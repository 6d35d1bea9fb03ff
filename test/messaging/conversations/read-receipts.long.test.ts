/** Tests that a disappearing message that was read on one device also disappears from the reader's other devices. */

import t from 'tap'
import { readReceiptIdOf } from '../../../client/messaging/conversations/read-receipts.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger } from './released-messenger.js'
import { closeWithoutWarnings } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs

/** Sets up a chat between bob and alice, who has two devices, in which messages disappear after a day. */
async function friends(seed: number, laptopProgram?: Device['program']) {
  const place = createWorld(seed)
  const bob = await openUser(place, 'bob')
  const [phone, laptop] = [new Device(place, 'alice'), new Device(place, 'alice')]
  register(place, 'alice', [phone, laptop], 1)
  if (laptopProgram !== undefined) laptop.program = laptopProgram
  for (const device of [phone, laptop]) await device.open()
  await phone.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  await phone.messenger.setLifetime('@bob', dayMs)
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, bob, phone, laptop }
}

/** Marks the messages that match as read. */
async function read({ messenger }: Device, conversation: string, texts: RegExp): Promise<void> {
  const all = await messenger.history(conversation, { limit: 200 })
  await messenger.noteShown(all.filter(({ text }) => texts.test(text)).map(({ key }) => key))
}

t.test('only read messages disappear, and no sooner than their timer allows', async (t) => {
  const { clock, bob, phone, laptop } = await friends(441)
  // Send more messages than one receipt can list, and than one page of history holds.
  const codes = Array.from({ length: 70 }, (_, i) => `code ${i}`)
  for (const text of ['unread', ...codes]) await bob.messenger.send('alice', text)
  await clock.pass(dayMs)
  await read(phone, '@bob', /code/)
  await clock.pass(dayMs - minuteMs)
  t.strictSame(await laptop.texts('@bob'), ['one', 'unread', ...codes])
  await clock.pass(2 * hourMs)
  for (const device of [phone, laptop]) t.strictSame(await device.texts('@bob'), ['one', 'unread'])
  await closeWithoutWarnings(t, [bob, phone, laptop])
})

t.test(
  "the receipt goes only to the reader's own name, and is sent before the client closes",
  async (t) => {
    const { clock, bob, phone, laptop } = await friends(442)
    await bob.messenger.send('alice', 'code')
    await clock.pass(2 * hourMs)
    const seenByBob = await bob.memory.all('seen')
    await read(phone, '@bob', /code/)
    await phone.messenger.hurry()
    await clock.pass(5_000)
    await phone.messenger.close()
    await clock.pass(hourMs)
    t.strictSame(await bob.memory.all('seen'), seenByBob, 'bob has received nothing')
    await clock.pass(dayMs - hourMs + minuteMs)
    t.strictSame(await laptop.texts('@bob'), ['one'])
    await closeWithoutWarnings(t, [bob, laptop])
  },
)

for (const order of ['after', 'before'] as const) {
  t.test(`a device that was off gets the receipt ${order} the message`, async (t) => {
    const { place, clock, bob, phone, laptop } = await friends(443)
    await laptop.messenger.close()
    await bob.messenger.send('alice', 'code')
    await bob.messenger.send('alice', 'unread')
    await clock.pass(hourMs)
    await read(phone, '@bob', /code/)
    await clock.pass(2 * dayMs)
    if (order === 'before') place.office.reverseQueue('alice', laptop.signer.publicKey)
    await laptop.open()
    await clock.pass(minuteMs)
    t.strictSame(await laptop.texts('@bob'), ['one', 'unread'])
    await closeWithoutWarnings(t, [bob, phone, laptop])
  })
}

t.test('a receipt from the sender starts no timer', async (t) => {
  const { clock, bob, phone, laptop } = await friends(445)
  const { key } = await bob.messenger.send('alice', 'code')
  await clock.pass(hourMs)
  await bob.messenger.close()
  const ids = [readReceiptIdOf(key.replace('@alice', '@bob'))]
  const put = { key: '@alice/alice', conversation: '@alice', name: 'alice', ids, dueAtMs: 0 }
  await bob.memory.commit([{ table: 'owed', put }])
  await bob.open()
  await clock.pass(2 * dayMs)
  t.strictSame(await bob.memory.all('owed'), [], 'bob has sent it')
  t.strictSame(await laptop.texts('@bob'), ['one', 'code'])
  await closeWithoutWarnings(t, [bob, phone, laptop])
})

t.test('an older client on the other device accepts the receipt', async (t) => {
  const { clock, bob, phone, laptop } = await friends(444, await loadReleasedMessenger())
  await bob.messenger.send('alice', 'code')
  await clock.pass(hourMs)
  await read(phone, '@bob', /code/)
  await clock.pass(2 * dayMs)
  await bob.messenger.send('alice', 'later')
  await clock.pass(hourMs)
  t.strictSame(await phone.texts('@bob'), ['one', 'later'])
  t.strictSame(await laptop.texts('@bob'), ['one', 'code', 'later'])
  await closeWithoutWarnings(t, [bob, phone, laptop])
})
