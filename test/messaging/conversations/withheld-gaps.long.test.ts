/** Tests the note for withheld messages, once the user wants them and their sender is offline. */
import t from 'tap'
import { ClientError } from '../../../client/core/errors.js'
import { countGapNotes, day, hour } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { createWorld, openUser } from './people.js'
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

for (const isDeleted of [false, true]) {
  const what = isDeleted ? 'are known to be deleted' : 'have come'
  t.test(`a group accepted after 30 days has a note until its messages ${what}`, async (t) => {
    const world = createWorld(1)
    const { office, clock } = world
    office.placesKnownMs = 400 * day
    office.keepCommitLog()
    const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
    closeAtEnd(t, alice, bob)
    const key = await alice.messenger.createGroup('Walks', ['bob'], { hasAdmins: true })
    await clock.pass(hour)
    const sent = []
    for (let i = 0; i < 15; i++)
      sent.push(await alice.messenger.sendGroup(key, `${i}`.padEnd(16_000, '.')))
    await clock.pass(30 * day)
    if (isDeleted) await alice.messenger.deleteForMe(sent.slice(12).map((one) => one.key))
    await alice.messenger.close()
    await bob.messenger.acceptRequest(key)
    await clock.pass(hour)
    const counts = async () => [(await bob.texts(key)).length, await countGapNotes(bob, key)]
    t.strictSame(await counts(), [12, 1])
    // Only short envelopes get through, so an answer without contents would overtake the resent messages.
    const mail = office.mail(alice.address, () => true)
    const post = async (letter, ...rest) => {
      if (letter.envelope.length > 15_000) throw new ClientError('unreachable', 'The line is slow.')
      return mail.post(letter, ...rest)
    }
    alice.options = { mail: { ...mail, post } }
    await alice.open()
    await clock.pass(2 * hour)
    t.strictSame(await counts(), [12, isDeleted ? 0 : 1])
    await alice.messenger.close()
    alice.options = {}
    await alice.open()
    await clock.pass(day)
    t.strictSame(await counts(), [isDeleted ? 12 : 15, 0])
  })
}
