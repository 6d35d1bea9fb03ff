/** Tests the state of a message on a device that has not sent it, and so never hears that it has failed or expired. */

import t, { type Test } from 'tap'
import { day, hour } from './gaps.js'
import { createWalks } from './walks.js'

/** Returns a group in which carol's phone has written while bob is away. */
async function withAbsentReader(t: Test) {
  const walks = await createWalks(t)
  const { clock, bob, phone, laptop, key } = walks
  await bob.messenger.close()
  const sent = await phone.messenger.sendGroup(key, 'Hello')
  await clock.pass(hour)
  const onLaptop = async (name: string) => {
    const listed = (await laptop.messenger.history(key)).find((one) => one.key === sent.key)
    t.strictSame(await laptop.messenger.message(sent.key), listed)
    const { state, isConfirmed } = listed?.deliveries?.[name] ?? {}
    return [state, isConfirmed]
  }
  return { ...walks, sent, onLaptop }
}

t.test('a copy is unconfirmed after 14 days, until a receipt comes', async (t) => {
  const { clock, alice, bob, laptop, sent, onLaptop } = await withAbsentReader(t)
  await clock.pass(13 * day)
  t.strictSame(await onLaptop('bob'), ['sent', undefined])
  await clock.pass(2 * day)
  t.strictSame(await onLaptop('bob'), ['expired', false])
  t.strictSame(await onLaptop('alice'), ['delivered', true])
  await alice.messenger.react(sent.key, '👍')
  await clock.pass(hour)
  t.equal(laptop.events.findLast(({ kind }) => kind === 'message-changed').message.state, 'expired')
  await bob.open()
  await clock.pass(day)
  t.strictSame(await onLaptop('bob'), ['delivered', true])
})

t.test('the user can send an unconfirmed copy again from her other device', async (t) => {
  const { clock, bob, phone, laptop, key, sent, onLaptop } = await withAbsentReader(t)
  await t.rejects(laptop.messenger.retry(sent.key), { code: 'refused' })
  await phone.messenger.close()
  await clock.pass(15 * day)
  await laptop.messenger.retry(sent.key)
  await clock.pass(hour)
  t.strictSame(await onLaptop('bob'), ['stored', undefined])
  await bob.open()
  await clock.pass(day)
  t.strictSame(await bob.texts(key), ['Hello'])
  t.strictSame(await onLaptop('bob'), ['delivered', true])
})

t.test('the copy of a message from a removed device cannot be sent again', async (t) => {
  const { clock, laptop, sent, onLaptop } = await withAbsentReader(t)
  await laptop.messenger.close()
  const row = await laptop.memory.get('history', sent.key)
  await laptop.memory.commit([{ table: 'history', put: { ...row, isAfterRemoval: true } }])
  await laptop.open()
  await clock.pass(15 * day)
  t.strictSame(await onLaptop('bob'), ['sent', undefined])
  await t.rejects(laptop.messenger.retry(sent.key), { code: 'refused' })
})
