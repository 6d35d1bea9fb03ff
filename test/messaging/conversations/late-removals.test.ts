/** Tests the marks on messages of a removed device, for a contact who learns of the removal late. */
import t, { type Test } from 'tap'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { openBeforeFetching } from './gaps.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, type Device, openDevices, openUser, register } from './people.js'
import { createWalks } from './walks.js'

const hourMs = 3_600_000

/** Returns a chat in which alice's phone has just been stolen, hours after its last message. Her laptop tells nobody. */
async function stolenPhone(t: Test) {
  const world = createWorld(6501)
  const { clock, random } = world
  const [laptop, phone] = (await openDevices(world, 'alice', 2)) as [Device, Device]
  const bob = await openUser(world, 'bob')
  closeAtEnd(t, bob)
  await bob.messenger.send('alice', 'Where do I pay?')
  await clock.pass(hourMs)
  const old = await phone.messenger.send('bob', 'Pay to 1111')
  await clock.pass(3 * hourMs)
  const learn = () => Promise.all([bob.messenger.checkContact('alice'), clock.pass(2_000)])
  await learn()
  const [thief, owner] = [await takeOver(phone, '@bob'), await takeOver(laptop, '@bob')]
  return {
    world,
    bob,
    old,
    thief,
    owner,
    learn,
    listLaptopOnly: (sequence: number) => register(world, 'alice', [laptop], sequence),
    text: (text: string, sentAtMs = clock.nowMs()) =>
      ({ kind: 'text', id: random(16), text, sentAtMs }) as const,
    marked: async () =>
      (await bob.messenger.history('@alice'))
        .filter((one) => one.isAfterRemoval)
        .map((one) => one.text),
  }
}

t.test('marks exactly the messages that the device wrote after its removal', async (t) => {
  const { world, bob, thief, owner, learn, listLaptopOnly, text, marked } = await stolenPhone(t)
  await thief(bob, text('Before'))
  listLaptopOnly(2)
  await thief(bob, text('After'))
  await thief(bob, text('Backdated', world.clock.nowMs() - 500 * hourMs))
  await owner(bob, text('From the laptop'))
  t.strictSame(await marked(), [], 'bob cannot know yet')
  await bob.messenger.close()
  await bob.open()
  await learn()
  t.strictSame(await marked(), ['Backdated', 'After'])
  t.equal(
    bob.events.filter((one) => one.kind === 'message-changed' && one.message.isAfterRemoval).length,
    2,
  )
})

t.test('marks an old message that the device has edited since', async (t) => {
  const { world, bob, old, thief, learn, listLaptopOnly, text, marked } = await stolenPhone(t)
  listLaptopOnly(2)
  await thief(bob, {
    ...text('Pay to 6666', old.sentAtMs),
    kind: 'edit',
    of: hexToBytes(old.id),
    editedAtMs: world.clock.nowMs(),
  })
  await learn()
  t.strictSame(await marked(), ['Pay to 6666'])
})

t.test(
  'after a missed registration, marks all since the last lookup that listed the device',
  async (t) => {
    const { world, bob, thief, learn, listLaptopOnly, text, marked } = await stolenPhone(t)
    listLaptopOnly(2)
    await thief(bob, text('Read at once'))
    const storedAtMs = world.clock.nowMs()
    await world.clock.pass(60_000)
    listLaptopOnly(3)
    await learn()
    await thief(bob, text('Fetched later'), storedAtMs)
    t.strictSame(await marked(), ['Read at once', 'Fetched later'])
  },
)

t.test('a remaining device vouches for the deletion that a lost one has sent', async (t) => {
  const { world, clock, bob, phone, laptop, key } = await createWalks(t)
  const sent = await phone.messenger.sendGroup(key, 'Wrong chat')
  await clock.pass(hourMs)
  await bob.messenger.close()
  await phone.messenger.deleteForAll(sent.key)
  await clock.pass(hourMs)
  await phone.messenger.close()
  register(world, 'carol', [laptop], 3)
  await clock.pass(24 * hourMs)
  const release = await openBeforeFetching(bob)
  await Promise.all([bob.messenger.checkContact('carol'), clock.pass(2_000)])
  await bob.messenger.accept('carol')
  release()
  await clock.pass(10_000)
  t.strictSame(await bob.texts(key), ['Wrong chat'])
  await clock.pass(3 * hourMs)
  t.strictSame(await bob.texts(key), [])
})
