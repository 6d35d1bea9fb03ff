/** Tests that a device which was away learns that a released client has left, and can verify the takeover. */

import t, { type Test } from 'tap'
import { countGapNotes, day, hour, minute } from './gaps.js'
import { createMixedGroup } from './mixed-group.js'
import { closeAll, notesOf, updateLeaf } from './three-members.js'

/** Lets Alice, who runs 0.3.0, leave while Carol is away. Bob writes after `awayMs`. */
async function leaveWhileCarolIsAway(t: Test, awayMs: number, isAdmin = true) {
  const group = await createMixedGroup(t, 7112)
  const { clock, office, alice, bob, carol, key } = group
  office.keepCommitLog()
  office.keepsWelcomes = true
  if (isAdmin) await alice.messenger.changeRoles(key, { promote: ['alice'] })
  await clock.pass(hour)
  await carol.messenger.close()
  await alice.messenger.leave(key)
  await clock.pass(awayMs)
  await bob.messenger.sendGroup(key, 'Waiting')
  await clock.pass(hour)
  return group
}

for (const [days, isAdmin] of [
  [2, true],
  [20, true],
  [20, false],
])
  t.test(
    `a device that was away for ${days} days sees that ${isAdmin ? 'the admin' : 'a member'} has left`,
    async (t) => {
      const { clock, alice, bob, carol, key, membersAt } = await leaveWhileCarolIsAway(
        t,
        days * day,
        isAdmin,
      )
      await closeAll([alice, bob])
      await carol.open()
      await clock.pass(2 * minute)
      t.equal((await carol.texts(key)).at(-1), 'Waiting')
      t.strictSame(membersAt(carol), ['bob'])
      const departures = (await notesOf(carol, key)).filter((note) => /left|removed/.test(note))
      t.strictSame(departures, ['alice left alice'])
    },
  )

t.test('a copy of the leave note that arrives many epochs later is no lost message', async (t) => {
  const { clock, bob, carol, key } = await leaveWhileCarolIsAway(t, day)
  await updateLeaf(bob, 6)
  await clock.pass(3 * day)
  await bob.messenger.close()
  await carol.open()
  await clock.pass(hour)
  await carol.messenger.close()
  await bob.open()
  await clock.pass(minute)
  t.equal(await countGapNotes(bob, key), 0)
})
