/** Tests that a user's devices agree on deletions and marks, although they have stored different messages. */
import t from 'tap'
import { backUpWithPositions, day, hour, unreadTextsOf, whileLosing } from './gaps.js'
import { register } from './people.js'
import { createWalks } from './walks.js'

/** Adds a direct chat of bob and carol to the group. Carol has read both chats on both devices. */
async function createChats(t) {
  const walks = await createWalks(t)
  const { clock, bob, phone, laptop, key } = walks
  const direct = await bob.messenger.send('carol', 'Hello')
  await clock.pass(hour)
  await phone.messenger.send('bob', 'Hello, bob')
  await phone.messenger.sendGroup(key, 'A secret')
  await clock.pass(2 * hour)
  t.strictSame(await laptop.texts(key), ['A secret'])
  const isSecretStored = async () =>
    (await laptop.memory.all('history')).some(({ text }) => text === 'A secret')
  return { ...walks, direct, isSecretStored }
}

t.test('a group that was left earlier is deleted on both devices', async (t) => {
  const { clock, phone, laptop, key, isSecretStored } = await createChats(t)
  await phone.messenger.leave(key)
  await clock.pass(hour)
  await phone.messenger.deleteConversation(key)
  await clock.pass(hour)
  t.equal(laptop.messenger.conversation(key), undefined)
  t.equal(await isSecretStored(), false)
})

t.test('a group is deleted on a device that was closed for a month', async (t) => {
  const { clock, phone, laptop, key, isSecretStored } = await createChats(t)
  await laptop.messenger.close()
  await phone.messenger.deleteConversation(key)
  await clock.pass(30 * day)
  await laptop.open()
  await clock.pass(2 * hour)
  t.equal(laptop.messenger.conversation(key), undefined)
  t.equal(await isSecretStored(), false)
})

t.test(
  'a restored device applies an old deletion, and stays in the group that the user has joined again',
  async (t) => {
    const { clock, alice, phone, laptop, key, isSecretStored, expectAllRead } = await createChats(t)
    const restore = await backUpWithPositions(laptop)
    await phone.messenger.deleteConversation(key)
    await clock.pass(hour)
    await alice.messenger.invite(key, ['carol'])
    await clock.pass(hour)
    await expectAllRead('I am back', phone, alice, laptop)
    await restore()
    await clock.pass(2 * day)
    t.equal(await isSecretStored(), false)
    await expectAllRead('Welcome', alice, phone, laptop)
    t.strictSame(await phone.texts(key), ['I am back', 'Welcome'])
    t.equal(phone.events.filter(({ kind }) => kind === 'conversation-deleted').length, 1)
  },
)

t.test('an edit does not bring a deleted chat back on a later device', async (t) => {
  const { clock, bob, phone, laptop, direct, addDevice } = await createChats(t)
  await phone.messenger.deleteConversation('@bob')
  await clock.pass(hour)
  const tablet = await addDevice('carol', phone, laptop)
  await clock.pass(day)
  await bob.messenger.edit(direct.key, 'Hello again')
  await clock.pass(hour)
  t.strictSame(
    (await tablet.memory.all('history')).filter(({ kind }) => kind === 'text'),
    [],
  )
})

/** Carol deletes the chat with bob on her phone. Her laptop is closed until his last message has expired in its mailbox. */
async function deleteMissedMessage(t) {
  const chats = await createChats(t)
  const { clock, bob, phone, laptop } = chats
  await laptop.messenger.close()
  const missed = await bob.messenger.send('carol', 'Missed')
  await clock.pass(hour)
  await phone.messenger.deleteConversation('@bob')
  await clock.pass(20 * day)
  const storedTexts = async () =>
    (await laptop.memory.all('history'))
      .filter(({ kind, conversation }) => kind === 'text' && conversation === '@bob')
      .map(({ text }) => text)
  return { ...chats, missed, storedTexts }
}

t.test('an edit does not bring back a missed message of a deleted chat', async (t) => {
  const { clock, bob, laptop, missed, storedTexts } = await deleteMissedMessage(t)
  await laptop.open()
  await clock.pass(2 * hour)
  await bob.messenger.edit(missed.key, 'Edited')
  await clock.pass(2 * hour)
  t.strictSame(await storedTexts(), [])
  const later = await bob.messenger.send('carol', 'Later')
  await bob.messenger.edit(later.key, 'Later, and edited')
  await clock.pass(hour)
  t.strictSame(await storedTexts(), ['Later, and edited'])
})

t.test('the device that has deleted a chat confirms the edit of an old message', async (t) => {
  const { clock, bob, missed } = await deleteMissedMessage(t)
  await clock.pass(20 * day)
  await bob.messenger.edit(missed.key, 'Edited')
  await clock.pass(2 * hour)
  const waiting = (await bob.memory.all('outbox')).filter(({ text }) => text !== undefined)
  t.equal(waiting.length, 0)
})

t.test('a late deletion of a chat removes a message that only an edit has shown', async (t) => {
  const { clock, bob, phone, laptop, missed, storedTexts } = await deleteMissedMessage(t)
  await bob.messenger.edit(missed.key, 'Edited')
  await clock.pass(hour)
  for (const device of [phone, bob]) await device.messenger.close()
  await laptop.open()
  await clock.pass(hour)
  t.ok((await storedTexts()).includes('Edited'))
  await phone.open()
  await clock.pass(2 * hour)
  t.strictSame(await storedTexts(), [])
})

t.test(
  'a message ends the archiving on a device that gets it only after it has disappeared',
  async (t) => {
    const { clock, phone, laptop } = await createChats(t)
    await phone.messenger.setLifetime('@bob', day)
    await phone.messenger.archive('@bob', 'until-text')
    await clock.pass(hour)
    t.equal(laptop.messenger.conversation('@bob')?.isArchived, true)
    await laptop.messenger.close()
    await phone.messenger.send('bob', 'Are you there?')
    await clock.pass(3 * day)
    await laptop.open()
    await clock.pass(hour)
    t.notOk(laptop.messenger.conversation('@bob')?.isArchived)
  },
)

t.test('a request from a blocked name is answered after the unblocking', async (t) => {
  const { clock, bob, phone } = await createChats(t)
  await bob.messenger.close()
  await phone.messenger.send('bob', 'Expired')
  await clock.pass(20 * day)
  await phone.messenger.block('bob')
  await clock.pass(hour)
  await bob.open()
  await clock.pass(day)
  t.notOk((await bob.texts('@carol')).includes('Expired'))
  await phone.messenger.unblock('bob')
  await clock.pass(hour)
  t.equal((await bob.texts('@carol')).at(-1), 'Expired')
})

t.test(
  'a device gets a large gap from its own name without a pause between the answers',
  async (t) => {
    const { clock, phone, laptop } = await createChats(t)
    await laptop.messenger.close()
    for (let i = 0; i < 12; i++) await phone.messenger.send('bob', `${i}`.padEnd(15_000, '.'))
    await clock.pass(20 * day)
    await laptop.open()
    await clock.pass(2 * 60_000)
    t.equal((await laptop.texts('@bob')).length, 14)
  },
)

t.test('a restored device learns from a returning one what it had read itself', async (t) => {
  const { clock, bob, phone, laptop, key } = await createWalks(t)
  const restore = await backUpWithPositions(phone)
  let sent = { key: '' }
  await whileLosing(laptop, async () => {
    sent = await bob.messenger.sendGroup(key, 'Hello')
  })
  await laptop.messenger.close()
  await phone.messenger.noteShown([sent.key])
  await clock.pass(8 * hour)
  await restore()
  await clock.pass(day)
  t.strictSame(await unreadTextsOf(phone), ['Hello'])
  // The laptop finds the read receipt and the phone's list of unread messages before it has the message.
  await laptop.open()
  await clock.pass(hour)
  await bob.messenger.sendGroup(key, 'Anybody?')
  await clock.pass(day)
  t.strictSame(await laptop.texts(key), ['Hello', 'Anybody?'])
  t.strictSame(await unreadTextsOf(laptop), ['Anybody?'])
  t.strictSame(await unreadTextsOf(phone), ['Anybody?'])
})

t.test('a device without the keys of a chat asks an own device that is added later', async (t) => {
  const { world, clock, office, bob, phone, laptop, addDevice } = await createWalks(t)
  await laptop.messenger.close()
  await phone.messenger.send('bob', 'One')
  await clock.pass(hour)
  await bob.messenger.acceptRequest('@carol')
  await phone.messenger.close()
  // The laptop refuses the Welcome of the phone, which is no longer listed.
  const { sequence, ownerKey } = office.registered('carol')
  register(world, 'carol', [laptop], sequence + 1, ownerKey)
  await laptop.open()
  await clock.pass(12 * day)
  const tablet = await addDevice('carol', laptop)
  await bob.messenger.checkContact('carol')
  await clock.pass(3 * hour)
  await tablet.messenger.send('bob', 'Two')
  await clock.pass(3 * hour)
  t.equal((await laptop.texts('@bob')).at(-1), 'Two')
})
