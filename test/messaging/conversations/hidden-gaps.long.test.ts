/** Tests that neither a full mailbox nor a reused number keeps messages from a device unnoticed. */
import t from 'tap'
import { envelopesPerGroupMax } from '../../../client/messaging/runtime/limits.js'
import { backUp, countGapNotes, day, hour, minute } from './gaps.js'
import { createWalks } from './walks.js'

t.test("one member's full mailbox stops no message to the others", async (t) => {
  const { clock, office, alice, bob, phone, laptop, key } = await createWalks(t)
  office.full.add('bob')
  for (let i = 0; i < envelopesPerGroupMax + 2; i++) await phone.messenger.sendGroup(key, `${i}`)
  await clock.pass(hour)
  const all = await phone.texts(key)
  for (const one of [alice, laptop]) t.strictSame(await one.texts(key), all)
  office.full.clear()
  await clock.pass(2 * hour)
  t.strictSame(await bob.texts(key), all)
})

for (const lost of [1, 3]) {
  t.test(
    `a missed message gets a note although a restore has reused ${lost} numbers`,
    async (t) => {
      const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
      const write = async (text: string) => {
        await alice.messenger.sendGroup(key, text)
        await clock.pass(hour)
      }
      const restore = await backUp(alice)
      for (let i = 0; i < lost; i++) await write(`Before ${i}`)
      for (const one of [bob, phone, laptop]) await one.messenger.close()
      await restore()
      await alice.messenger.changeRoles(key, { restrict: ['invite'] })
      await clock.pass(hour)
      await write('Expired')
      await alice.messenger.close()
      await clock.pass(15 * day)
      await alice.open()
      await write('Last')
      await alice.messenger.close()
      await bob.open()
      await clock.pass(10 * minute)
      t.strictSame((await bob.texts(key)).slice(lost), ['Last'])
      t.equal(await countGapNotes(bob, key), 1)
      await alice.open()
      await clock.pass(4 * hour)
      t.strictSame((await bob.texts(key)).slice(lost), ['Expired', 'Last'])
      t.equal(await countGapNotes(bob, key), 0)
    },
  )
}
