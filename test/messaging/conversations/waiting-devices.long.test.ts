/** Tests that a member who comes online late does not make a waiting device wait for an admin again. */
import t from 'tap'
import { backUpWithPositions, day, hour, minute } from './gaps.js'
import { updateLeaf } from './three-members.js'
import { createWalks } from './walks.js'

for (const { awayMs, isAdded } of [
  { awayMs: day, isAdded: true },
  { awayMs: minute, isAdded: false },
])
  t.test(
    `a new device that has waited ${isAdded ? 'for a day is' : 'briefly is not'} added without a slot`,
    async (t) => {
      const { clock, office, alice, bob, phone, laptop, key, addDevice } = await createWalks(t)
      for (const { messenger } of [alice, bob, phone, laptop]) await messenger.close()
      office.silent.add('alice')
      const tablet = await addDevice('bob', bob)
      await clock.pass(awayMs)
      await phone.open()
      await phone.messenger.sendGroup(key, 'Hello')
      await clock.pass(3 * hour)
      t.equal(tablet.messenger.conversation(key) !== undefined, isAdded)
    },
  )

t.test('a device that has asked a day ago is added again without a slot', async (t) => {
  const { clock, office, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  const restore = await backUpWithPositions(bob)
  await updateLeaf(bob)
  await clock.pass(hour)
  await phone.messenger.sendGroup(key, 'Before')
  await clock.pass(hour)
  for (const { messenger } of [alice, phone, laptop]) await messenger.close()
  await restore()
  await clock.pass(day)
  office.silent.add('alice')
  await phone.open()
  await clock.pass(3 * hour)
  await expectAllRead('After', phone, bob)
})
