/** Tests that members agree on a group although a change has reached only some of them, or crosses another. */
import t from 'tap'
import { countGapNotes, day, hour, minute } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { Device, openUser, register } from './people.js'
import { closeAll } from './three-members.js'
import { createWalks } from './walks.js'

t.test('a title that has reached one member spreads after his next message', async (t) => {
  const { clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
  const asAlice = await takeOver(alice, key)
  const titleVersion = { setAtMs: Math.floor(clock.nowMs()), isReported: false }
  await asAlice(bob, { kind: 'group-note', note: 'renamed', text: 'Hikes', titleVersion })
  await expectAllRead('Hello', bob, phone, laptop)
  await clock.pass(hour)
  for (const { messenger } of [bob, phone, laptop])
    t.equal(messenger.conversation(key)?.title, 'Hikes')
})

t.test('a new device does not bring back a name that has left during an outage', async (t) => {
  const { clock, office, alice, bob, key, addDevice } = await createWalks(t)
  await alice.messenger.close()
  await bob.messenger.leave(key)
  await clock.pass(20 * day)
  const tablet = await addDevice('bob', bob)
  office.silent.add('alice')
  await alice.open()
  await clock.pass(minute)
  await alice.messenger.checkContact('bob')
  await clock.pass(hour / 2)
  office.silent.clear()
  await clock.pass(3 * day)
  t.strictSame(alice.messenger.conversation(key)?.members, ['carol'])
  t.equal(tablet.messenger.conversation(key), undefined)
})

t.test(
  'a message from a fork does not make a device drop a commit that has won its slot',
  async (t) => {
    const { world, clock, alice, bob, phone, key, expectAllRead } = await createWalks(t)
    const { epoch = 0 } = (await alice.memory.get('groups', key)) ?? {}
    await alice.messenger.close()
    const { mail } = alice.begin()
    const postInOrder = async (...args) => {
      const answer = await mail.postInOrder(...args)
      await clock.sleep(10_000)
      return answer
    }
    alice.options = { mail: { ...mail, postInOrder } }
    await alice.open()
    await clock.pass(minute)
    const asBob = await takeOver(bob, key, { corrupts: true })
    await alice.messenger.changeRoles(key, { promote: ['carol'] })
    await clock.pass(2_000)
    await asBob(alice, {
      kind: 'text',
      id: world.random(16),
      text: 'Hello',
      sentAtMs: clock.nowMs(),
    })
    t.ok(await alice.memory.get('doubts', key))
    await clock.pass(minute)
    t.equal((await alice.memory.get('groups', key))?.epoch, epoch + 1)
    await expectAllRead('Still here', alice, phone)
  },
)

t.test(
  'a recovered member who is added weeks later gets the messages that were addressed to him',
  async (t) => {
    const { world, clock, alice, bob, phone, laptop, key } = await createWalks(t)
    for (const one of [bob, phone, laptop]) await one.messenger.close()
    await alice.messenger.sendGroup(key, 'Before')
    await clock.pass(hour)
    const recovered = new Device(world, 'bob')
    register(world, 'bob', [recovered], 2, bob.signer.publicKey)
    await clock.pass(minute)
    await alice.messenger.sendGroup(key, 'Meanwhile')
    await clock.pass(20 * day)
    await recovered.open()
    closeAtEnd(t, recovered)
    await alice.messenger.invite(key, ['bob'])
    await clock.pass(2 * hour)
    t.strictSame(await recovered.texts(key), ['Meanwhile'])
  },
)

t.test(
  'an absent member gets a note for a message whose author has deleted the group and returned',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
    await laptop.messenger.close()
    await expectAllRead('One', bob, phone)
    await phone.messenger.close()
    await expectAllRead('Two', bob, alice)
    await bob.messenger.deleteConversation(key)
    await clock.pass(hour)
    await alice.messenger.invite(key, ['bob'])
    await clock.pass(hour)
    await expectAllRead('Three', bob, alice)
    await clock.pass(40 * day)
    await phone.open()
    await clock.pass(3 * hour)
    t.strictSame(await phone.texts(key), ['One', 'Three'])
    t.equal(await countGapNotes(phone, key), 1)
  },
)

for (const leavesFirst of [false, true])
  t.test(
    `a later member gets no note for an author who has ${leavesFirst ? 'left, ' : ''}deleted the group and returned`,
    async (t) => {
      const { world, clock, alice, bob, phone, laptop, key, expectAllRead } = await createWalks(t)
      await expectAllRead('One', bob, phone)
      await closeAll([phone, laptop])
      await expectAllRead('Two', bob, alice)
      if (leavesFirst) await bob.messenger.leave(key)
      await clock.pass(hour)
      await bob.messenger.deleteConversation(key)
      await clock.pass(hour)
      const dave = await openUser(world, 'dave')
      closeAtEnd(t, dave)
      await alice.messenger.invite(key, ['dave'])
      await clock.pass(hour)
      await dave.messenger.acceptRequest(key)
      await alice.messenger.invite(key, ['bob'])
      await clock.pass(hour)
      await expectAllRead('Three', bob, dave)
      await clock.pass(40 * day)
      t.equal(await countGapNotes(dave, key), 0)
      await phone.open()
      await clock.pass(3 * hour)
      t.equal(await countGapNotes(phone, key), 1, 'the member who has missed a message has one')
    },
  )
