/** Tests that a member who was away adds a recovered name to a group again, unless it was removed meanwhile. */

import t, { type Test } from 'tap'
import { pendingChangeRowKey } from '../../../client/messaging/membership/pending-changes.js'
import { changesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { takeOver } from './hostile.js'
import { createWorld, openUser } from './people.js'
import { recover } from './recover.js'
import { closeAll } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

async function createClub(t: Test, hasAdmins: boolean) {
  const place = createWorld(5035)
  const { clock } = place
  place.office.keepCommitLog()
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const carol = await openUser(place, 'carol')
  t.teardown(() => closeAll([alice, bob]))
  const key = await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins })
  await clock.pass(hourMs)
  for (const { messenger } of [bob, carol]) await messenger.acceptRequest(key)
  await carol.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  await carol.messenger.close()
  return { place, clock, alice, bob, carol, key }
}

/** Returns a group in which carol has been without a device for weeks, which bob has missed. */
async function recoveredDuringAbsence(t: Test, hasAdmins: boolean) {
  const { place, clock, alice, bob, carol, key } = await createClub(t, hasAdmins)
  const erin = await openUser(place, 'erin')
  await alice.messenger.invite(key, ['erin'])
  await clock.pass(hourMs)
  await erin.messenger.acceptRequest(key)
  await erin.messenger.sendGroup(key, 'Hello')
  await clock.pass(hourMs)
  await erin.messenger.close()
  await bob.messenger.close()
  const fresh = await recover(t, place, carol)
  await alice.messenger.checkContact('carol')
  await clock.pass(dayMs)
  // The admin makes a further commit.
  const dave = await openUser(place, 'dave')
  await dave.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(dayMs)
  const isBackOnceBobAccepts = async (withinMs = 3 * dayMs) => {
    await bob.messenger.checkContact('carol')
    await bob.messenger.accept('carol')
    await clock.pass(withinMs)
    return fresh.messenger.conversation(key) !== undefined
  }
  return { clock, alice, bob, erin, key, isBackOnceBobAccepts }
}

for (const hasAdmins of [true, false]) {
  const kind = hasAdmins ? 'with admins' : 'without admins'
  t.test(`a member who was away adds a recovered name to a group ${kind}`, async (t) => {
    const { clock, alice, bob, isBackOnceBobAccepts } = await recoveredDuringAbsence(t, hasAdmins)
    await clock.pass(15 * dayMs)
    await bob.open()
    await clock.pass(3 * hourMs)
    await alice.messenger.close()
    t.ok(await isBackOnceBobAccepts())
  })

  t.test(`the log alone shows that a recovered name has stayed in a group ${kind}`, async (t) => {
    const { clock, alice, bob, isBackOnceBobAccepts } = await recoveredDuringAbsence(t, hasAdmins)
    await alice.messenger.close()
    await clock.pass(15 * dayMs)
    await bob.open()
    t.ok(await isBackOnceBobAccepts(dayMs))
  })

  t.test(`a member who was away adds no removed name to a group ${kind}`, async (t) => {
    const { clock, alice, bob, key, isBackOnceBobAccepts } = await recoveredDuringAbsence(
      t,
      hasAdmins,
    )
    await alice.messenger.remove(key, 'carol')
    await clock.pass(15 * dayMs)
    await bob.open()
    t.notOk(await isBackOnceBobAccepts())
  })

  t.test(`a removal that fills the queue of changes lasts in a group ${kind}`, async (t) => {
    const { clock, alice, bob, key, isBackOnceBobAccepts } = await recoveredDuringAbsence(
      t,
      hasAdmins,
    )
    await alice.messenger.close()
    const invitation = {
      shelf: key,
      group: key,
      want: 'add',
      attempts: 0,
      dueAtMs: clock.nowMs() + 60_000,
    } as const
    await alice.memory.commit(
      Array.from({ length: changesPerGroupMax - 1 }, (_, i) => ({
        table: 'wishes',
        put: {
          ...invitation,
          key: pendingChangeRowKey(key, { want: 'add', name: `nobody${i}` }),
          name: `nobody${i}`,
        },
      })),
    )
    await alice.open()
    await alice.messenger.remove(key, 'carol')
    await clock.pass(hourMs)
    await alice.messenger.close()
    await clock.pass(15 * dayMs)
    await bob.open()
    t.notOk(await isBackOnceBobAccepts())
  })
}

t.test('an old answer does not bring back a name that was removed since', async (t) => {
  const { clock, alice, bob, key, isBackOnceBobAccepts } = await recoveredDuringAbsence(t, false)
  const answeredAtMs = clock.nowMs()
  await alice.messenger.remove(key, 'carol')
  await clock.pass(15 * dayMs)
  const send = await takeOver(alice, key)
  await bob.open()
  await clock.pass(60_000)
  await send(
    bob,
    { kind: 'gap-answer', parts: [], snapshot: [], hasMore: false, awaited: ['carol'] },
    answeredAtMs,
  )
  t.notOk(await isBackOnceBobAccepts())
})

for (const isKnown of [false, true])
  t.test(
    `a member adds a ${isKnown ? 'known' : 'new'} name that was invited and recovered while he was away`,
    async (t) => {
      const { place, clock, alice, bob, key } = await createClub(t, false)
      const dave = await openUser(place, 'dave')
      if (isKnown) await bob.messenger.send('dave', 'Hello')
      await clock.pass(hourMs)
      await bob.messenger.close()
      // Bob never sees this device listed.
      const second = await recover(t, place, dave)
      await alice.messenger.invite(key, ['dave'])
      await clock.pass(hourMs)
      await alice.messenger.close()
      const third = await recover(t, place, second)
      await clock.pass(15 * dayMs)
      await bob.open()
      await clock.pass(dayMs)
      if (isKnown) await bob.messenger.accept('dave')
      await clock.pass(dayMs)
      t.strictSame(third.messenger.conversation(key)?.members, ['alice', 'bob', 'carol'])
    },
  )

t.test(
  'another member commits the removal of a name without a device for its author',
  async (t) => {
    const { clock, alice, bob, erin, key, isBackOnceBobAccepts } = await recoveredDuringAbsence(
      t,
      false,
    )
    const { epoch = 0 } = (await alice.memory.get('groups', key)) ?? {}
    await erin.open()
    await clock.pass(hourMs)
    alice.world.office.silent.add('alice')
    await alice.messenger.remove(key, 'carol')
    await clock.pass(60_000)
    await alice.messenger.close()
    alice.world.office.silent.clear()
    await clock.pass(hourMs)
    t.equal((await erin.memory.get('groups', key))?.epoch, epoch + 1, 'one commit is enough')
    await erin.messenger.close()
    await clock.pass(15 * dayMs)
    await bob.open()
    t.notOk(await isBackOnceBobAccepts())
  },
)
