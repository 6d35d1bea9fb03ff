/** Tests that a message is marked if a device has missed an edit that its author no longer has. */
import t from 'tap'
import { countGapNotes, createSettledGroup, day, hour, minute, whileLosing } from './gaps.js'
import type { Device } from './people.js'

async function shownOn({ messenger }: Device, key: string) {
  const messages = await messenger.history(key, { limit: 50 })
  return messages
    .filter(({ kind }) => kind === 'text')
    .map(({ text, isEditMissing }) => (isEditMissing ? `${text} (edit missing)` : text))
}

t.test('an unread message outlives the edit that has disappeared for its author', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(6621)
  await alice.messenger.setLifetime(key, 7 * day)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await alice.messenger.sendGroup(key, 'Bring boots')
  await clock.pass(hour)
  await bob.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  const unseen = await alice.messenger.sendGroup(key, 'Never seen')
  await alice.messenger.edit(unseen.key, 'Edited, and never seen')
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, key), ['At six (edit missing)', 'Bring boots'])
  t.equal(await countGapNotes(bob, key), 0)
})

t.test('the author has deleted the edited message for herself', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(6622)
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await Promise.all([bob.messenger.close(), laptop.messenger.close()])
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await phone.messenger.close()
  await clock.pass(20 * day)
  await Promise.all([bob.open(), laptop.open()])
  await clock.pass(3 * hour)
  for (const one of [bob, laptop]) t.strictSame(await shownOn(one, key), ['At six (edit missing)'])

  await phone.open()
  await clock.pass(3 * hour)
  for (const one of [phone, laptop])
    t.strictSame(await shownOn(one, key), ['At five'], 'an own device supplies the edit')
})

t.test('a message is marked if an own device passes it on after the answer', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(6623)
  await laptop.messenger.close()
  const message = await alice.messenger.sendGroup(key, 'At six')
  await clock.pass(hour)
  await phone.messenger.close()
  await alice.messenger.edit(message.key, 'At five')
  await clock.pass(hour)
  await alice.messenger.deleteForMe([message.key])
  await clock.pass(20 * day)
  await laptop.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), [])
  await alice.messenger.close()
  await bob.messenger.react(message.key, '👍')
  await clock.pass(hour)
  await phone.open()
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(laptop, key), ['At six (edit missing)'])
})

t.test('an edit that the author still has, or has deleted for all, leaves no mark', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(6624)
  const kept = await alice.messenger.sendGroup(key, 'At six')
  const deleted = await alice.messenger.sendGroup(key, 'Bring boots')
  await clock.pass(hour)
  await whileLosing(bob, async () => {
    await alice.messenger.edit(kept.key, 'At five')
    await alice.messenger.edit(deleted.key, 'Bring shoes')
    await clock.pass(minute)
    await alice.messenger.deleteForAll(deleted.key)
    await clock.pass(minute)
    await alice.messenger.deleteForMe([deleted.key])
  })
  await alice.messenger.sendGroup(key, 'Ready?')
  await clock.pass(3 * hour)
  t.strictSame(await shownOn(bob, key), ['At five', 'Ready?'])
})
