/** Tests the join requests of a name that the user blocks. */
import t from 'tap'
import { hour } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

t.test('a block ends a join request on all devices, and each reports that', async (t) => {
  const { world, clock, alice, phone, laptop, key } = await createWalks(t)
  const pest = await openUser(world, 'pest')
  closeAtEnd(t, pest)
  await alice.messenger.changeLink(key, { entry: 'by-hand' })
  await clock.pass(hour)
  await pest.messenger.join(await alice.messenger.link(key))
  await clock.pass(hour)
  const shown = [phone, laptop].map(({ messenger }, i) => {
    messenger.onEvent(({ kind, conversation }) => {
      if (kind === 'group-changed') shown[i] = conversation.knocks?.length ?? 0
    })
    return messenger.conversation(key).knocks.length
  })
  t.strictSame(shown, [1, 1])
  await phone.messenger.block('pest')
  await clock.pass(hour)
  t.strictSame(shown, [0, 0])
  await t.rejects(laptop.messenger.letIn(key, 'pest'), { code: 'unknown-name' })
})
