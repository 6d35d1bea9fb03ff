/** Tests that a returning device applies the commits in its mailbox before it updates its own leaf. */

import t from 'tap'
import { createSettledGroup, day, hour } from './gaps.js'
import { closeAll, epochOf, updateLeaf } from './three-members.js'

t.test('a sequencer that lacks the last commits causes no fork', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(5065)
  t.teardown(() => closeAll([alice, bob, phone, laptop]))
  await bob.messenger.close()
  const forgetSlots = world.office.backUpSlots()
  for (const one of [alice, phone, laptop, alice, phone, laptop]) {
    await updateLeaf(one)
    await one.messenger.sendGroup(key, 'Meanwhile')
    await clock.pass(hour)
  }
  await clock.pass(3 * day)
  forgetSlots()
  const epoch = await epochOf(alice)
  const [group] = await bob.memory.all('groups')
  const put = { ...group, leafUpdate: { dueAtMs: 0, isReady: true } }
  await bob.memory.commit([{ table: 'groups', put }])
  await bob.open()
  await clock.pass(hour)
  for (const one of [alice, bob]) t.equal(await epochOf(one), epoch + 1, one.name)
  t.equal((await bob.texts(key)).length, 6)
  t.strictSame(bob.warnings(), [])
})
