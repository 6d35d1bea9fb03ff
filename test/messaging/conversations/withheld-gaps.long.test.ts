/** Tests the note for withheld messages, once the user wants them and their sender is offline. */
import t from 'tap'
import { countGapNotes, hour } from './gaps.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

async function createChat(t) {
  const { world, clock, bob } = await createWalks(t)
  const erin = await openUser(world, 'erin')
  t.teardown(() => erin.messenger.close())
  await erin.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  const counts = async () => [(await bob.texts('@erin')).length, await countGapNotes(bob, '@erin')]
  return { clock, bob, erin, counts }
}

t.test('an accepted request has a note until its last messages have come', async (t) => {
  const { clock, bob, erin, counts } = await createChat(t)
  for (let i = 0; i < 14; i++) await erin.messenger.send('bob', `${i}`.padEnd(16_000, '.'))
  await clock.pass(hour)
  await erin.messenger.close()
  t.strictSame(await counts(), [13, 0])
  await bob.messenger.acceptRequest('@erin')
  await clock.pass(hour)
  t.strictSame(await counts(), [13, 1])
  await erin.open()
  await clock.pass(3 * hour)
  t.strictSame(await counts(), [15, 0])
})

for (const isDeleted of [false, true]) {
  const what = isDeleted ? 'is known to be deleted' : 'has come'
  t.test(`an unblocked chat has a note until the withheld message ${what}`, async (t) => {
    const { clock, bob, erin, counts } = await createChat(t)
    await bob.messenger.acceptRequest('@erin')
    await bob.messenger.block('erin')
    await erin.messenger.send('bob', 'Are you there?')
    await clock.pass(hour)
    if (isDeleted) await erin.messenger.deleteConversation('@bob')
    await erin.messenger.close()
    t.strictSame(await counts(), [1, 0])
    await bob.messenger.unblock('erin')
    await clock.pass(hour)
    t.strictSame(await counts(), [1, 1])
    await erin.open()
    await clock.pass(3 * hour)
    t.strictSame(await counts(), [isDeleted ? 1 : 2, 0])
  })
}
