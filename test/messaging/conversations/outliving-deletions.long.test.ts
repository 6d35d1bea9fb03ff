/** Tests that a deletion for everybody is not given up. Nothing would tell its author that the message is still shown. */

import t, { type Test } from 'tap'
import { day, hour, minute } from './gaps.js'
import { recover } from './recover.js'
import { createWalks } from './walks.js'

/** Returns a group and a direct conversation, in one of which bob has received a message from carol's phone. */
async function withMessage(t: Test, kind: 'direct' | 'group') {
  const walks = await createWalks(t)
  const { clock, bob, phone, key } = walks
  await bob.messenger.send('carol', 'Hello')
  await clock.pass(hour)
  const isDirect = kind === 'direct'
  const { messenger } = phone
  const message = await (isDirect
    ? messenger.send('bob', 'Oops')
    : messenger.sendGroup(key, 'Oops'))
  await clock.pass(hour)
  const isShownToBob = async () => (await bob.texts(isDirect ? '@carol' : key)).includes('Oops')
  t.ok(await isShownToBob())
  return { ...walks, message, chat: isDirect ? '@bob' : key, isShownToBob }
}

for (const kind of ['direct', 'group'] as const) {
  t.test(`an unsent deletion is sent after the ${kind} conversation is deleted`, async (t) => {
    const { clock, office, phone, message, chat, isShownToBob } = await withMessage(t, kind)
    office.isDown = true
    await phone.messenger.deleteForAll(message.key)
    await phone.messenger.deleteConversation(chat)
    await clock.pass(minute)
    office.isDown = false
    await clock.pass(hour)
    t.notOk(await isShownToBob())
    t.equal(phone.messenger.conversation(chat), undefined)
  })
}

for (const where of ['phone', 'laptop'] as const) {
  t.test(`a deletion outlasts a holiday if the ${where} deletes the conversation`, async (t) => {
    const { clock, bob, message, chat, isShownToBob, ...devices } = await withMessage(t, 'direct')
    await bob.messenger.close()
    await devices.phone.messenger.deleteForAll(message.key)
    await clock.pass(hour)
    await devices[where].messenger.deleteConversation(chat)
    await clock.pass(21 * day)
    await bob.open()
    await clock.pass(4 * hour)
    t.notOk(await isShownToBob())
    t.equal(devices.phone.messenger.conversation(chat), undefined)
  })
}

t.test('a confirmed deletion leaves no row in a deleted conversation', async (t) => {
  const { clock, phone, message, chat } = await withMessage(t, 'direct')
  await phone.messenger.deleteForAll(message.key)
  await clock.pass(2 * hour)
  await phone.messenger.deleteConversation(chat)
  for (const table of ['history', 'journal'] as const) {
    const rows = (await phone.memory.all(table)).filter(({ key }) => key.startsWith(chat))
    t.strictSame(rows, [], table)
  }
})

t.test('a deletion that waits for a changed key for weeks reaches our other device', async (t) => {
  const { world, clock, bob, phone, laptop, message, chat } = await withMessage(t, 'direct')
  await recover(t, world, bob)
  await phone.messenger.checkContact('bob')
  await phone.messenger.accept('bob')
  world.office.isDown = true
  await phone.messenger.deleteForAll(message.key)
  t.equal((await phone.memory.all('drafts')).length, 1)
  await phone.messenger.close()
  await clock.pass(15 * day)
  await phone.open()
  await clock.pass(minute)
  world.office.isDown = false
  await clock.pass(day)
  t.notOk((await laptop.texts(chat)).includes('Oops'))
})
