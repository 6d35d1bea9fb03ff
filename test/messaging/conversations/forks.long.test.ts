/** Tests that members who see different commits, or see them at different times, end in one group. */
import t from 'tap'
import { createClub } from './club.js'
import { day, hour, minute } from './gaps.js'
import { forgeCommit, pretendAdmin } from './hostile.js'
import { closeAll, notesOf, updateLeaf } from './three-members.js'

for (const [source, awayMs] of [
  ['mailbox', hour],
  ['log', 20 * day],
] as const) {
  t.test(`a late reader of the ${source} refuses a premature takeover`, async (t) => {
    const { clock, alice, bob, carol, dave, key, replaceDevice, reads } = await createClub(t)
    await dave.messenger.close()
    await pretendAdmin(bob, key)
    await bob.messenger.changeRoles(key, { demote: ['alice'] })
    await clock.pass(minute)
    await bob.messenger.close()
    await alice.messenger.changeRoles(key, { promote: ['carol'] })
    await clock.pass(hour)
    await replaceDevice(alice)
    await clock.pass(awayMs)
    await dave.open()
    await clock.pass(20 * minute)
    t.strictSame(dave.messenger.conversation(key)?.roles, carol.messenger.conversation(key)?.roles)
    t.ok(await reads(dave, carol))
    t.notOk((await notesOf(dave, key)).includes('bob promoted bob'))
  })

  t.test(
    `a late reader of the ${source} refuses the displacement of a device that was dropped afterwards`,
    async (t) => {
      const { clock, alice, bob, carol, dave, key, replaceDevice, reads } = await createClub(t)
      // Dave can date the loss of a device only if he has seen it listed.
      await reads(dave, carol)
      await dave.messenger.close()
      await forgeCommit(bob, key, [], { remove: 'carol', plant: 'carol', isPosted: true })
      await clock.pass(hour)
      t.ok(await reads(carol, alice))
      await updateLeaf(alice)
      await replaceDevice(carol)
      await clock.pass(awayMs)
      await dave.open()
      await clock.pass(30 * minute)
      t.match(alice.warnings().join(), /'bob' tried a change/)
      t.ok(await reads(dave, alice))
    },
  )
}

t.test('a member does not write to a removed name whom the winning branch still has', async (t) => {
  const { clock, office, alice, bob, carol, dave, key, reads } = await createClub(t)
  await alice.messenger.changeRoles(key, { promote: ['bob'] })
  await clock.pass(hour)
  for (const name of ['bob', 'carol']) office.swallowed.add(name)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  await alice.messenger.close()
  office.silent.add('alice')
  await bob.messenger.invite(key, ['erin'])
  await clock.pass(24 * hour)
  office.swallowed.clear()
  await clock.pass(2 * hour)
  t.ok(await reads(bob, dave), 'dave has joined the winning branch')
  t.notOk(await reads(carol, dave))
  await alice.open()
  await clock.pass(2 * hour)
  t.strictSame(dave.messenger.conversation(key)?.members, ['alice', 'bob', 'erin'])
})

for (const [admins, updates] of [
  [[], 0],
  [[], 2],
  [['carol'], 0],
  [['carol'], 2],
] as const) {
  t.test(
    `a fork at a restored sequencer ends: ${1 + updates} commits by ${admins.length > 0 ? 'an admin' : 'a member'}`,
    async (t) => {
      const { clock, office, alice, bob, carol, erin, key, reads } = await createClub(t)
      await alice.messenger.changeRoles(key, { promote: admins })
      await clock.pass(hour)
      const restore = office.backUpSlots()
      office.swallowed.add('carol')
      await alice.messenger.remove(key, 'dave')
      await clock.pass(hour)
      office.swallowed.clear()
      restore()
      await closeAll([alice, bob])
      await carol.messenger.invite(key, ['erin'])
      await clock.pass(5 * minute)
      await updateLeaf(carol, updates)
      for (const one of [alice, bob]) await one.open()
      for (const one of [alice, carol]) await one.messenger.sendGroup(key, one.name)
      await clock.pass(3 * hour)
      t.strictSame(bob.messenger.conversation(key)?.members, ['alice', 'carol', 'erin'])
      for (const one of [alice, bob, carol])
        t.strictSame((await one.texts(key)).sort(), ['alice', 'carol'], one.name)
      for (const one of [alice, carol, erin]) t.ok(await reads(one, bob), one.name)
    },
  )
}
