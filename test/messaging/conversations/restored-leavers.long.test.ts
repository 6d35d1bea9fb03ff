/** Tests devices that are restored from a copy which is older than their user's departure from a group. */
import t from 'tap'
import { backUpWithPositions, day, hour } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld } from './people.js'
import { createGroupOfThree } from './three-members.js'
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

for (const [name, absent] of [
  ['bob', 'alice'],
  ['alice', 'bob'],
] as const) {
  t.test(
    `${name} learns of a departure while ${absent}, who would commit it, is away`,
    async (t) => {
      const walks = await createWalks(t)
      const { clock, phone, key, expectAllRead } = walks
      const leaver = walks[name]
      await walks[absent].messenger.close()
      const restore = await backUpWithPositions(leaver)
      await expectAllRead('Hello', phone, leaver)
      await leaver.messenger.leave(key)
      await clock.pass(hour)
      await restore()
      await clock.pass(hour)
      await leaver.messenger.sendGroup(key, 'Anybody?')
      await clock.pass(12 * hour)
      t.equal(leaver.messenger.conversation(key)?.standing, 'open', 'one member could be lying')
      await clock.pass(12 * hour)
      t.equal(leaver.messenger.conversation(key)?.standing, 'left')
      await walks[absent].open()
      await clock.pass(hour)
      t.strictSame(phone.messenger.conversation(key)?.members, [absent])
      t.strictSame(await phone.texts(key), ['Hello'])
    },
  )
}

t.test('an admin who cannot commit a departure is believed at once', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hour)
  await alice.messenger.close()
  await laptop.messenger.close()
  const restore = await backUpWithPositions(phone)
  await expectAllRead('Hello', bob, phone)
  office.silent.add('alice')
  await phone.messenger.leave(key)
  await clock.pass(hour)
  await restore()
  t.equal(phone.messenger.conversation(key)?.standing, 'open')
  await clock.pass(4 * hour)
  t.equal(phone.messenger.conversation(key)?.standing, 'left')
})

t.test('a restored device removes the last other member once she has added it again', async (t) => {
  const place = createWorld(7355)
  const { clock, office } = place
  office.keepCommitLog()
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  closeAtEnd(t, bob, carol)
  await carol.messenger.close()
  const restore = await backUpWithPositions(bob)
  await bob.messenger.remove(key, 'alice')
  await clock.pass(day)
  await alice.messenger.close()
  await restore()
  await bob.messenger.remove(key, 'carol')
  await clock.pass(20 * day)
  await carol.open()
  await clock.pass(hour)
  const { members, changesWaiting } = bob.messenger.conversation(key)
  t.strictSame({ members, changesWaiting }, { members: [], changesWaiting: 0 })
  t.equal(carol.messenger.conversation(key)?.standing, 'removed')
})
