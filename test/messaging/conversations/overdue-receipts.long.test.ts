/** A receipt that is overdue after a long absence must wait for the group's commits. Older clients get no second one. */
import t from 'tap'
import { day, hour, minute } from './gaps.js'
import { createMixedGroup } from './mixed-group.js'
import { updateLeaf } from './three-members.js'

t.test('an overdue receipt waits until an absence has been recorded', async (t) => {
  const { clock, office, alice, bob, carol, key } = await createMixedGroup(t, 1)
  office.placesKnownMs = 400 * day
  await alice.messenger.sendGroup(key, 'Have a good trip')
  await clock.pass(1_000)
  t.ok((await bob.texts(key)).includes('Have a good trip'))
  await bob.messenger.close()
  await updateLeaf(carol, 8)
  await clock.pass(42 * day)
  const stateForBob = async () =>
    (await alice.messenger.history(key)).find(({ text }) => text === 'Have a good trip')?.deliveries
      ?.bob?.state
  t.equal(await stateForBob(), 'expired')

  bob.options = {
    openMailbox: (options) =>
      office.openMailbox({
        ...options,
        onRead: async (...read) => {
          await clock.sleep(minute)
          await options.onRead?.(...read)
        },
      }),
  }
  await bob.open()
  await clock.pass(6 * hour)
  t.equal(await stateForBob(), 'delivered')
})
