/** Tests a member who joins after another has left, while no admin is there to commit that departure. */
import t, { type Test } from 'tap'
import { createClub } from './club.js'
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

for (const isBack of [true, false]) {
  t.test(
    `an admin who rejoins ${isBack ? 'keeps a leaver who is back' : 'still removes a leaver'}`,
    async (t) => {
      const { clock, office, alice, bob, carol, dave, key } = await createClub(t)
      office.keepsWelcomes = true
      office.servesCommitLog = false
      office.keepsUnfetchedCommits = false
      await alice.messenger.changeRoles(key, { promote: ['bob'] })
      await carol.messenger.sendGroup(key, 'Goodbye')
      await clock.pass(hour)
      await alice.messenger.close()
      await carol.messenger.leave(key)
      // Bob reads the note, and goes offline before it is his turn to commit.
      await clock.pass(10_000)
      await bob.messenger.close()
      if (isBack) {
        await alice.open()
        await clock.pass(hour)
        await alice.messenger.invite(key, ['carol'])
      } else {
        await carol.messenger.close()
        await dave.messenger.invite(key, ['erin'])
      }
      await clock.pass(20 * day)
      await bob.open()
      await clock.pass(day)
      const { members = [] } = (await dave.memory.get('groups', key)) ?? {}
      t.equal(
        members.some(({ name }) => name === 'carol'),
        isBack,
      )
    },
  )
}
