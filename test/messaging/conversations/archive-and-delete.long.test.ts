/** Tests archived and deleted conversations. A new message brings them back, but deleted messages stay deleted. */

import t from 'tap'
import { matches } from '../../support/matches.js'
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
  await phone.messenger.send('carol', 'a secret')
  await place.clock.pass(hourMs)
  await carol.messenger.send('bob', 'a secret, too')
  await place.clock.pass(3 * hourMs)
  return { place, phone, laptop, carol }
}

const keys = ({ messenger }: Device) => messenger.conversations().map(({ key }) => key)

/** Returns all rows that may hold message content, as one string. */
async function remembered({ memory }: Device): Promise<string> {
  const tables = ['history', 'news', 'drafts', 'outbox', 'seen', 'files'] as const
  const rows = await Promise.all(tables.map((table) => memory.all(table)))
  return JSON.stringify(rows)
}

t.test(
  'an archived conversation returns with the next message, unless it is archived permanently',
  async (t) => {
    const { place, phone, laptop, carol } = await friends(411)
    const isArchived = () => phone.messenger.conversation('@carol')?.isArchived
    await phone.messenger.archive('@carol', 'until-text')
    t.equal(isArchived(), true)
    await carol.messenger.react((await carol.messenger.history('@bob'))[0]?.key ?? '', '👍')
    await place.clock.pass(2 * hourMs)
    t.equal(isArchived(), true, 'a reaction is no text')
    t.equal(laptop.messenger.conversation('@carol')?.isArchived, true, 'the other device follows')
    await phone.messenger.close()
    await phone.open()
    t.equal(isArchived(), true)
    await carol.messenger.send('bob', 'hello again')
    await place.clock.pass(hourMs)
    t.equal(isArchived(), false)
    await phone.messenger.archive('@carol', 'always')
    await carol.messenger.send('bob', 'are you there?')
    await place.clock.pass(hourMs)
    t.equal(isArchived(), true)
    await phone.messenger.archive('@carol', undefined)
    t.equal(isArchived(), false)
    await phone.messenger.archive('@carol', 'until-text')
    await phone.messenger.mark('@carol', { isMuted: true })
    await phone.messenger.mark('@carol', { isPinned: true })
    await carol.messenger.send('bob', 'hello?')
    await place.clock.pass(hourMs)
    const marked = { isArchived: true, isMuted: true, isPinned: true }
    matches(t, phone.messenger.conversation('@carol'), marked, 'a muted one stays away')
    matches(t, laptop.messenger.conversation('@carol'), marked, 'on the other device too')
    await t.rejects(phone.messenger.archive('@dave', 'always'), { code: 'unknown-name' })
    await closeWithoutWarnings(t, [phone, laptop, carol])
  },
)

t.test('a deleted conversation is gone on all devices, and can be started again', async (t) => {
  const { place, phone, laptop, carol } = await friends(412)
  // The copy of this message is still on its way to the phone.
  await laptop.messenger.send('carol', 'one more secret')
  place.office.isDown = true
  await phone.messenger.send('carol', 'the last secret')
  await place.clock.pass(1_000)
  await phone.messenger.deleteConversation('@carol')
  place.office.isDown = false
  t.strictSame(keys(phone), [])
  t.strictSame(await phone.texts('@carol'), [])
  await place.clock.pass(2 * hourMs)
  for (const device of [phone, laptop]) {
    t.strictSame(keys(device), [], device.address)
    t.notMatch(await remembered(device), /secret/, 'nothing of it is kept')
  }
  t.ok(laptop.events.some(({ kind }) => kind === 'conversation-deleted'))
  t.notOk((await carol.texts('@bob')).includes('the last secret'), 'it had not left')

  await carol.messenger.send('bob', 'hello')
  await place.clock.pass(2 * hourMs)
  for (const device of [phone, laptop]) {
    t.strictSame(await device.texts('@carol'), ['hello'])
    t.equal(device.messenger.conversation('@carol')?.standing, 'open', 'nobody is asked again')
  }
  t.equal((await carol.messenger.history('@bob')).at(-1)?.state, 'delivered')
  await phone.messenger.deleteConversation('@carol')
  await phone.messenger.send('carol', 'once more')
  await place.clock.pass(2 * hourMs)
  for (const device of [phone, laptop]) t.strictSame(await device.texts('@carol'), ['once more'])
  t.strictSame(await phone.memory.all('outbox'), [])
  await place.clock.pass(40 * dayMs)
  await phone.messenger.deleteConversation('@carol')
  await place.clock.pass(2 * hourMs)
  t.strictSame([keys(phone), keys(laptop)], [[], []], 'also when it has been quiet for long')
  await t.rejects(phone.messenger.deleteConversation('@dave'), { code: 'unknown-name' })
  await closeWithoutWarnings(t, [phone, laptop, carol])
})

t.test(
  'both devices agree about messages that are resent or in transit during a deletion',
  async (t) => {
    const { place, phone, laptop, carol } = await friends(413)
    await carol.messenger.send('bob', 'heard')
    await place.clock.pass(1_000)
    // Carol never gets the receipt, so she resends the message.
    place.office.dropped.add('carol')
    await place.clock.pass(2 * hourMs)
    place.office.dropped.delete('carol')
    await phone.messenger.close()
    await carol.messenger.send('bob', 'not heard on the phone')
    await place.clock.pass(1_000)
    await laptop.messenger.close()
    await phone.open()
    await phone.messenger.deleteConversation('@carol')
    await place.clock.pass(2 * hourMs)
    await laptop.open()
    await place.clock.pass(5 * dayMs)
    const texts = [await phone.texts('@carol'), await laptop.texts('@carol')]
    t.strictSame(texts[0], texts[1], 'the same on both')
    t.notOk(texts[0]?.includes('heard'))
    await closeWithoutWarnings(t, [phone, laptop, carol])
  },
)

t.test('an edit does not bring back a deleted message, however old', async (t) => {
  const { place, phone, laptop, carol } = await friends(419)
  const key = (await carol.messenger.history('@bob')).find((one) => one.sender === 'carol')?.key
  await place.clock.pass(31 * dayMs)
  await phone.messenger.deleteConversation('@carol')
  await place.clock.pass(3 * hourMs)
  await carol.messenger.edit(key ?? '', 'a secret, edited')
  await place.clock.pass(3 * hourMs)
  for (const each of [phone, laptop]) {
    t.strictSame(keys(each), [], each.address)
    t.notMatch(await remembered(each), /secret/, each.address)
  }
  await closeWithoutWarnings(t, [phone, laptop, carol])
})

t.test(
  'a deleted group leaves nothing behind, and the others see that the user left',
  async (t) => {
    const { place, phone, laptop, carol } = await friends(414)
    const key = await carol.messenger.createGroup('Walks', ['bob'])
    await carol.messenger.sendGroup(key, 'a secret path')
    await place.clock.pass(hourMs)
    await phone.messenger.acceptRequest(key)
    await place.clock.pass(2 * hourMs)
    await phone.messenger.deleteConversation(key)
    t.strictSame(keys(phone), ['@carol'])
    await place.clock.pass(5_000)
    await carol.messenger.sendGroup(key, 'a secret for nobody')
    await place.clock.pass(5 * hourMs)
    for (const device of [phone, laptop]) {
      t.strictSame(keys(device), ['@carol'], device.address)
      t.notMatch(await remembered(device), /path|nobody/)
      const rows = await device.memory.all('conversations')
      t.strictSame(
        rows.map((row) => row.key),
        ['@carol'],
      )
      t.equal((await device.memory.all('groups')).filter((row) => row.key === key).length, 0)
    }
    t.strictSame(carol.messenger.conversation(key)?.members, [])
    t.ok((await carol.messenger.history(key)).some(({ note }) => note === 'left'))
    await closeWithoutWarnings(t, [phone, laptop, carol])
  },
)
