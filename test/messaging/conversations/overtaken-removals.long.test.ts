/** Tests a removal that a device learns from the sequencer, because its own commit is faster than the reading of its mailbox. */

import t from 'tap'
import { day, hour } from './gaps.js'
import { takeOver } from './hostile.js'
import { openedWith } from './people.js'
import { epochOf, queueChange } from './three-members.js'
import { createWalks } from './walks.js'

t.test('a removal counts from its arrival, although our own commit has overtaken it', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createWalks(t)
  await alice.messenger.changeRoles(key, { allow: ['rename'] })
  await clock.pass(hour)
  for (const { messenger } of [phone, laptop]) await messenger.close()
  await bob.messenger.rename(key, 'Hikes')
  await bob.messenger.sendGroup(key, 'Before')
  await clock.pass(hour)
  const forge = await takeOver(bob, key, { isPosted: true })
  await alice.messenger.remove(key, 'bob')
  await clock.pass(hour)
  const sentAtMs = clock.nowMs()
  await forge(phone, { kind: 'group-note', note: 'renamed', text: 'Forged' })
  await forge(phone, { kind: 'text', id: phone.world.random(16), text: 'After', sentAtMs })
  await clock.pass(7 * day)
  await queueChange(phone, key, { want: 'refresh', name: 'carol' })
  // The first title needs a lookup of bob, and everything else waits behind it.
  const { promise: isAnswering, resolve: answer } = Promise.withResolvers<void>()
  const epoch = await epochOf(phone)
  await openedWith(phone, (mail) => ({
    async addressee(name, ...parameters) {
      if (name === 'bob') await isAnswering
      return mail.addressee(name, ...parameters)
    },
  }))
  await clock.until(async () => (await epochOf(phone)) > epoch, 'the removal is applied')
  answer()
  await clock.pass(day)
  for (const { messenger } of [phone, alice]) t.equal(messenger.conversation(key)?.title, 'Hikes')
  t.strictSame(await phone.texts(key), ['Before'])
})
