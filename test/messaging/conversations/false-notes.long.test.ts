/** Tests that a chat shows no note about lost messages if none is lost. */

import t from 'tap'
import { countGapNotes, day, hour, minute, openBeforeFetching, whileLosing } from './gaps.js'
import { openUser, register } from './people.js'
import { createWalks } from './walks.js'

/** Closes bob while he owes alice a receipt, until the group has left his epoch far behind. Carol's laptop stays closed. */
async function leaveBobBehind(t) {
  const walks = await createWalks(t)
  const { clock, alice, bob, laptop, key } = walks
  await alice.messenger.sendGroup(key, 'Goodbye')
  await clock.pass(15_000)
  t.equal((await bob.memory.all('owed')).length, 1)
  for (const one of [bob, laptop]) await one.messenger.close()
  for (let i = 0; i < 8; i++) {
    await alice.messenger.changeRoles(key, i % 2 ? { allow: ['rename'] } : { restrict: ['rename'] })
    await clock.pass(hour)
  }
  await clock.pass(day)
  return walks
}

t.test('a returning device sends its overdue receipt in the current epoch', async (t) => {
  const { clock, alice, bob, key } = await leaveBobBehind(t)
  await bob.open()
  await clock.pass(5 * minute)
  t.equal(await countGapNotes(alice, key), 0)
  const message = (await alice.messenger.history(key)).find(({ text }) => text === 'Goodbye')
  t.equal(message?.deliveries?.bob?.isConfirmed, true)
})

for (const end of ['is unlisted', 'has left without a commit'])
  t.test(`a note goes once the last device that has not answered ${end}`, async (t) => {
    const { world, clock, office, alice, bob, phone, key } = await leaveBobBehind(t)
    const fetch = await openBeforeFetching(bob)
    await bob.messenger.sendGroup(key, 'I am back')
    await clock.pass(minute)
    fetch()
    await clock.pass(5 * day)
    t.equal(await countGapNotes(alice, key), 1)
    if (end === 'is unlisted') {
      register(world, 'carol', [phone], 2)
      await alice.messenger.checkContact('carol')
    } else {
      office.silent.add('alice')
      await phone.messenger.leave(key)
    }
    await clock.pass(hour)
    t.equal(await countGapNotes(alice, key), 0)
  })

t.test(
  'an accepted request has a note until its earlier, withheld messages have come',
  async (t) => {
    const { world, clock, office, bob } = await createWalks(t)
    const erin = await openUser(world, 'erin')
    t.teardown(() => erin.messenger.close())
    await erin.messenger.send('bob', 'Hello')
    await clock.pass(hour)
    await bob.messenger.close()
    for (let i = 0; i < 14; i++) await erin.messenger.send('bob', `${i}`.padEnd(16_000, '.'))
    await clock.pass(hour)
    await erin.messenger.close()
    office.reverseQueue('bob', bob.signer.publicKey)
    await bob.open()
    await clock.pass(hour)
    await bob.messenger.acceptRequest('@erin')
    await clock.pass(hour)
    const counts = async () => [
      (await bob.texts('@erin')).length,
      await countGapNotes(bob, '@erin'),
    ]
    t.strictSame(await counts(), [13, 1])
    await erin.open()
    await clock.pass(3 * hour)
    t.strictSame(await counts(), [15, 0])
  },
)

t.test(
  'a creator who has not written yet gets a note for the first message of a member',
  async (t) => {
    const { clock, alice, bob } = await createWalks(t)
    const key = await alice.messenger.createGroup('Choir', ['bob'])
    await clock.pass(hour)
    await whileLosing(alice, () => bob.messenger.sendGroup(key, 'Lost'))
    await bob.messenger.invite(key, ['carol'])
    await clock.pass(10_000)
    await bob.messenger.sendGroup(key, 'Shown')
    await clock.pass(20_000)
    await bob.messenger.close()
    await clock.pass(hour)
    t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['Shown'], 1])
  },
)
