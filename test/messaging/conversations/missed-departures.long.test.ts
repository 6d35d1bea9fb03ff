/** Tests a member who joins after another has left, while no admin is there to commit that departure. */
import t, { type Test } from 'tap'
import { day, hour } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

async function inviteDave(
  t: Test,
  { world, clock, phone, key, expectAllRead }: Awaited<ReturnType<typeof createWalks>>,
) {
  const dave = await openUser(world, 'dave')
  closeAtEnd(t, dave)
  await phone.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  await expectAllRead('Hello', dave, phone)
  return dave
}

t.test(
  'a newcomer does not bring back a member who has left and replaced his device',
  async (t) => {
    const walks = await createWalks(t)
    const { clock, alice, bob, phone, key, addDevice, expectAllRead } = walks
    await alice.messenger.close()
    await bob.messenger.leave(key)
    await clock.pass(hour)
    await bob.messenger.close()
    const dave = await inviteDave(t, walks)
    const fresh = await addDevice('bob')
    await clock.pass(day)
    await expectAllRead('Without bob', dave, phone)
    t.equal(fresh.messenger.conversation(key), undefined)
    await alice.open()
    await clock.pass(hour)
    t.strictSame(dave.messenger.conversation(key)?.members, ['alice', 'carol'])
  },
)

for (const when of ['before', 'after']) {
  t.test(`a false report does not lock out a member who is heard ${when} it`, async (t) => {
    const walks = await createWalks(t)
    const { clock, alice, bob, phone, laptop, key, addDevice, expectAllRead } = walks
    for (const { messenger } of [alice, laptop]) await messenger.close()
    if (when === 'after') await bob.messenger.close()
    const dave = await inviteDave(t, walks)
    const forge = await takeOver(phone, key)
    await forge(dave, {
      kind: 'gap-answer',
      parts: [],
      snapshot: [],
      hasMore: false,
      departed: ['bob'],
    })
    if (when === 'after') {
      await bob.open()
      await clock.pass(hour)
    }
    await bob.messenger.close()
    const fresh = await addDevice('bob')
    await clock.pass(day)
    await expectAllRead('Welcome back', dave, fresh)
  })
}

t.test('the invitation of a leaver waits until an admin has committed his departure', async (t) => {
  const { clock, alice, bob, phone, key } = await createWalks(t)
  await alice.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await phone.messenger.invite(key, ['bob'])
  await clock.pass(day)
  await alice.open()
  await clock.pass(hour)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob', 'carol'])
  t.strictSame(phone.warnings(), [])
})
