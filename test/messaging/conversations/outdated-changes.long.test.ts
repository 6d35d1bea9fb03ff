/** Tests that what a device knew or had queued before an absence neither undoes later changes, nor is forgotten without reason. */
import t, { type Test } from 'tap'
import { createClub } from './club.js'
import { backUpWithPositions, day, hour, minute } from './gaps.js'
import { closeAll } from './three-members.js'
import { createWalks } from './walks.js'

/** Creates the club at nodes from which a device cannot catch up after weeks, so that it needs a Welcome. */
async function createClubWithoutLog(t: Test) {
  const club = await createClub(t)
  Object.assign(club.office, {
    keepsWelcomes: true,
    servesCommitLog: false,
    keepsUnfetchedCommits: false,
  })
  await club.carol.messenger.sendGroup(club.key, 'Hello')
  await club.clock.pass(hour)
  return club
}

t.test(
  'a member who rejoins does not write to a leaver whom no admin has removed yet',
  async (t) => {
    const { clock, alice, bob, carol, dave, key } = await createClubWithoutLog(t)
    await alice.messenger.close()
    await carol.messenger.leave(key)
    await clock.pass(hour)
    await closeAll([bob, carol])
    await dave.messenger.invite(key, ['erin'])
    await clock.pass(20 * day)
    await bob.open()
    await clock.pass(day)
    const { deliveries } = await bob.messenger.sendGroup(key, 'Not for Carol')
    t.strictSame(Object.keys(deliveries), ['alice', 'dave', 'erin'])
  },
)

t.test('an old automatic admission does not bring back a removed member', async (t) => {
  const { clock, office, alice, bob, carol, dave, erin, key } = await createClubWithoutLog(t)
  await alice.messenger.changeLink(key, { entry: 'known' })
  await bob.messenger.send('erin', 'Come along')
  await clock.pass(hour)
  await bob.messenger.close()
  await erin.messenger.join(await alice.messenger.link(key))
  await clock.pass(minute)
  office.silent.add('alice')
  await bob.open()
  await clock.pass(minute)
  t.ok((await bob.memory.all('wishes')).some(({ name }) => name === 'erin'))
  await bob.messenger.close()
  office.silent.clear()
  await alice.messenger.letIn(key, 'erin')
  await clock.pass(hour)
  await alice.messenger.remove(key, 'erin')
  await clock.pass(hour)
  await closeAll([carol, dave])
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(day)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob', 'carol', 'dave'])
})

t.test('a waiting promotion ends when another admin has made it', async (t) => {
  const { clock, office, alice, bob, key } = await createClub(t)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hour)
  office.silent.add('alice')
  await bob.messenger.changeRoles(key, { promote: ['carol'] })
  await clock.pass(minute)
  await bob.messenger.close()
  office.silent.clear()
  for (const change of ['promote', 'demote']) {
    await alice.messenger.changeRoles(key, { [change]: ['carol'] })
    await clock.pass(hour)
  }
  await bob.open()
  await clock.pass(day)
  t.strictSame(alice.messenger.conversation(key)?.roles?.admins, ['alice', 'bob'])
})

for (const isBack of [true, false]) {
  t.test(
    `an admin who rejoins ${isBack ? 'keeps a leaver who is back' : 'still removes a leaver'}`,
    async (t) => {
      const { clock, alice, bob, carol, dave, key } = await createClubWithoutLog(t)
      await alice.messenger.changeRoles(key, { promote: ['bob'] })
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

t.test("a member who rejoins keeps an admin's announced removal", async (t) => {
  const { clock, office, alice, bob, carol, dave, key } = await createClubWithoutLog(t)
  await carol.messenger.close()
  office.silent.add('alice')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(minute)
  await closeAll([alice, bob])
  office.silent.clear()
  await dave.messenger.invite(key, ['erin'])
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(day)
  const { deliveries } = await bob.messenger.sendGroup(key, 'Not for Carol')
  t.strictSame(Object.keys(deliveries), ['alice', 'dave', 'erin'])
})

t.test('a restored folder does not repeat the changes that were waiting in it', async (t) => {
  const { clock, office, alice, bob, key } = await createClub(t)
  office.silent.add('alice')
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(minute)
  await alice.messenger.changeRoles(key, { promote: ['carol'] })
  await alice.messenger.remove(key, 'dave')
  const restore = await backUpWithPositions(alice)
  office.silent.clear()
  await clock.pass(hour)
  await alice.messenger.changeRoles(key, { demote: ['carol'] })
  await alice.messenger.remove(key, 'erin')
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(day)
  await restore()
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(3 * day)
  t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol', 'dave'])
  t.strictSame(bob.messenger.conversation(key)?.roles?.admins, ['alice', 'bob'])
  t.match(
    alice.warnings().join(),
    /given-up: This device was restored.*promote 'carol', remove 'dave'/,
  )
})

t.test('a leaver stays out although his last commit adds his new device', async (t) => {
  const { clock, office, alice, bob, phone, key, addDevice } = await createWalks(t)
  await alice.messenger.close()
  office.silent.add('alice')
  const tablet = await addDevice('bob', bob)
  await bob.messenger.close()
  await bob.open()
  await clock.pass(10 * minute)
  t.equal((await bob.memory.all('pendings')).length, 1)
  await bob.messenger.leave(key)
  await clock.pass(minute)
  office.silent.clear()
  await clock.pass(hour)
  const { deliveries } = await phone.messenger.sendGroup(key, 'Not for Bob')
  t.strictSame(Object.keys(deliveries), ['alice'])
  t.equal(tablet.messenger.conversation(key)?.standing, 'left')
})
