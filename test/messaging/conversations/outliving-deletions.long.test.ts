/** Tests that a deletion for everybody is not given up. Nothing would tell its author that the message is still shown. */

import t, { type Test } from 'tap'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { day, hour, minute } from './gaps.js'
import { type Device, openedWith } from './people.js'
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

async function rowsOf({ memory }: Device, table: 'history' | 'journal', conversation: string) {
  return (await memory.all(table)).filter(({ key }) => key.startsWith(conversation))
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
    if (kind === 'group') t.strictSame(await rowsOf(phone, 'history', chat), [])
  })
}

for (const action of ['leave', 'deleteConversation'] as const) {
  t.test(`a deletion behind a full outbox is sent before '${action}' takes effect`, async (t) => {
    const { clock, office, alice, phone, message, key, isShownToBob } = await withMessage(
      t,
      'group',
    )
    // Members refuse a deletion once the admin has committed its author's leaving.
    await alice.messenger.close()
    office.isDown = true
    for (let i = 0; i < envelopesPerGroupMax / 2; i++) await phone.messenger.sendGroup(key, `${i}`)
    await phone.messenger.deleteForAll(message.key)
    t.equal((await phone.memory.all('drafts')).length, 1)
    await phone.messenger[action](key)
    office.isDown = false
    await clock.pass(2 * hour)
    t.notOk(await isShownToBob())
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
  for (const table of ['history', 'journal'] as const)
    t.strictSame(await rowsOf(phone, table, chat), [], table)
})

t.test('a deletion that has been a draft for weeks reaches our other device', async (t) => {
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

t.test('a deletion that waits for a changed key takes no key packages', async (t) => {
  const { world, clock, bob, phone, message } = await withMessage(t, 'direct')
  await bob.messenger.close()
  await phone.messenger.deleteForAll(message.key)
  await clock.pass(hour)
  await recover(t, world, bob)
  await phone.messenger.checkContact('bob')
  await clock.pass(3 * day)
  let taken = 0
  await openedWith(phone, (mail) => ({
    takeKeyPackages(...parameters) {
      taken += 1
      return mail.takeKeyPackages(...parameters)
    },
  }))
  await clock.pass(day)
  t.equal((await phone.memory.all('drafts')).length, 1)
  t.equal(taken, 0)
})
