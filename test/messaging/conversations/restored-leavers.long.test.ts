/** Tests devices that are restored from a copy which is older than their user's departure from a group. */
import t from 'tap'
import { backUpWithPositions, day, hour } from './gaps.js'
import { createWalks } from './walks.js'

for (const [action, standing] of [
  ['leave', 'left'],
  ['deleteConversation', undefined],
] as const) {
  t.test(`another own device repeats '${action}' while the admin is away`, async (t) => {
    const { clock, alice, bob, phone, key, expectAllRead } = await createWalks(t)
    await alice.messenger.close()
    const restore = await backUpWithPositions(phone)
    await expectAllRead('Hello', bob, phone)
    await phone.messenger[action](key)
    await clock.pass(hour)
    await restore()
    t.equal(phone.messenger.conversation(key)?.standing, 'open')
    await clock.pass(2 * hour)
    t.equal(phone.messenger.conversation(key)?.standing, standing)
  })
}

t.test('the only admin learns that her successor has removed her', async (t) => {
  const { clock, alice, bob, key, expectAllRead } = await createWalks(t)
  const restore = await backUpWithPositions(alice)
  await expectAllRead('Hello', bob, alice)
  await alice.messenger.leave(key)
  await clock.pass(hour)
  await restore()
  await clock.pass(2 * day)
  t.equal(alice.messenger.conversation(key)?.standing, 'removed')
})

t.test('an only device learns of its departure when the admin returns', async (t) => {
  const { clock, alice, bob, phone, key, expectAllRead } = await createWalks(t)
  await alice.messenger.close()
  const restore = await backUpWithPositions(bob)
  await expectAllRead('Hello', phone, bob)
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await restore()
  await clock.pass(hour)
  await bob.messenger.sendGroup(key, 'Anybody?')
  await clock.pass(day)
  await alice.open()
  await clock.pass(hour)
  t.equal(bob.messenger.conversation(key)?.standing, 'removed')
  t.strictSame(await phone.texts(key), ['Hello'])
})
