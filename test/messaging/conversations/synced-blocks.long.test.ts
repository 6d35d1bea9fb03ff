/** Tests what a block does to join requests and invitations on the user's other devices. */
import t, { type Test } from 'tap'
import { day, hour, minute } from './gaps.js'
import { closeAtEnd } from './hostile.js'
import { openUser } from './people.js'
import { createWalks } from './walks.js'

async function createWalksAndStranger(t: Test) {
  const walks = await createWalks(t)
  const pest = await openUser(walks.world, 'pest')
  closeAtEnd(t, pest)
  return { ...walks, pest }
}

t.test('a block ends a join request on all devices, and each reports that', async (t) => {
  const { clock, alice, phone, laptop, key, pest } = await createWalksAndStranger(t)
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

t.test('a device declines an invitation that has overtaken the block', async (t) => {
  const { clock, phone, laptop, pest } = await createWalksAndStranger(t)
  await pest.messenger.send('carol', 'Hello')
  await clock.pass(hour)
  await phone.messenger.block('pest')
  // The familiar title makes the phone wait with its own answer.
  const key = await pest.messenger.createGroup('Walks', ['carol'])
  await clock.pass(50 * minute)
  await phone.messenger.close()
  await pest.messenger.sendGroup(key, 'Read me')
  await clock.pass(hour)
  t.equal(laptop.messenger.conversation(key), undefined)
  t.strictSame(pest.messenger.conversation(key).members, [])
})

t.test('a new device stays in an older group to which a blocked member adds it', async (t) => {
  const { clock, phone, laptop, addDevice, pest } = await createWalksAndStranger(t)
  const key = await pest.messenger.createGroup('Club', ['carol'])
  await clock.pass(hour)
  await phone.messenger.acceptRequest(key)
  await clock.pass(2 * day)
  await phone.messenger.block('pest')
  await clock.pass(hour)
  for (const device of [phone, laptop]) await device.messenger.close()
  const tablet = await addDevice('carol', phone, laptop)
  await clock.pass(day)
  await pest.messenger.sendGroup(key, 'Hello')
  await clock.pass(day)
  const { standing, inviter } = tablet.messenger.conversation(key)
  t.strictSame([standing, inviter], ['request', 'pest'])
  // The phone supplies the block before it says that the group is accepted.
  await phone.open()
  await clock.pass(day)
  t.equal(tablet.messenger.conversation(key)?.standing, 'open')
  t.strictSame(pest.messenger.conversation(key).members, ['carol'])
})

t.test('a message that has overtaken a block is shown after the unblocking', async (t) => {
  const { clock, phone, laptop, pest } = await createWalksAndStranger(t)
  await pest.messenger.send('carol', 'Before')
  await clock.pass(hour)
  await laptop.messenger.close()
  await phone.messenger.block('pest')
  await clock.pass(1000)
  await pest.messenger.send('carol', 'Meanwhile')
  await clock.pass(minute)
  await laptop.open()
  await clock.pass(day)
  t.equal(laptop.messenger.conversation('@pest'), undefined)
  await phone.messenger.unblock('pest')
  await clock.pass(day)
  for (const one of [phone, laptop]) t.strictSame(await one.texts('@pest'), ['Meanwhile'])
})
