/** Tests that a recreated direct conversation continues where it left off, on every device. */
import t from 'tap'
import { pairGroupsMax } from '../../../client/messaging/runtime/limits.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

t.test(
  'a returning device gets the messages that arrived just before the conversation was recreated',
  async (t) => {
    const place = createWorld(690)
    const { clock } = place
    const [phone, tablet] = await openDevices(place, 'bob', 2)
    if (phone === undefined || tablet === undefined) throw new Error('Two devices are missing.')
    const carol = await openUser(place, 'carol')
    await carol.messenger.send('bob', 'Hello')
    await clock.pass(dayMs)
    await phone.messenger.send('carol', 'Hello yourself')
    await clock.pass(dayMs)
    await tablet.messenger.close()
    // Cause a commit that the tablet never receives.
    const laptop = new Device(place, 'carol')
    register(place, 'carol', [carol, laptop], 2, carol.signer.publicKey)
    await laptop.open()
    await carol.messenger.syncDevices()
    await clock.pass(137 * dayMs)
    await carol.messenger.send('bob', 'Is the tablet there?')
    await clock.pass(hourMs)
    await phone.messenger.send('carol', 'Not yet')
    await clock.pass(hourMs)
    await phone.messenger.recreate('@carol', '')
    await clock.pass(hourMs)
    await tablet.open()
    await clock.pass(2 * dayMs)
    t.strictSame((await tablet.texts('@carol')).slice(2), ['Is the tablet there?', 'Not yet'])
    await carol.messenger.send('bob', 'And now?')
    await clock.pass(dayMs)
    const all = ['Hello', 'Hello yourself', 'Is the tablet there?', 'Not yet', 'And now?']
    t.strictSame(await phone.texts('@carol'), all)
    t.strictSame(await carol.texts('@bob'), all)
    t.strictSame(await tablet.texts('@carol'), all)
    for (const each of [phone, tablet, carol, laptop]) await each.messenger.close()
  },
)

async function activeGroupsOf({ memory }: Device) {
  return (await memory.all('groups')).filter((one) => !one.isSuperseded).map(({ key }) => key)
}

for (const isReversed of [false, true]) {
  t.test(
    `all devices use the latest group, with Welcomes in ${isReversed ? 'reverse' : 'their'} order`,
    async (t) => {
      const world = createWorld(691)
      const { clock, office } = world
      const [bob, phone] = [await openUser(world, 'bob'), await openUser(world, 'frank')]
      await bob.messenger.send('frank', 'Hello')
      await clock.pass(hourMs)
      await phone.messenger.send('bob', 'Hello yourself')
      await clock.pass(hourMs)
      const laptop = new Device(world, 'frank')
      register(world, 'frank', [phone, laptop], 2)
      await laptop.open()
      await clock.pass(1_000)
      await laptop.messenger.close()
      await phone.messenger.syncDevices()
      await clock.pass(hourMs)
      await phone.messenger.recreate('@bob', '')
      await clock.pass(hourMs)
      await bob.messenger.recreate('@frank', '')
      await clock.pass(hourMs)
      if (isReversed) office.reverseQueue('frank', laptop.signer.publicKey)
      await laptop.open()
      await clock.pass(hourMs)
      const latest = await activeGroupsOf(bob)
      t.equal(latest.length, 1)
      for (const one of [phone, laptop]) t.strictSame(await activeGroupsOf(one), latest)
      await laptop.messenger.send('bob', 'From the laptop')
      await clock.pass(hourMs)
      t.equal((await phone.texts('@bob')).at(-1), 'From the laptop')
      t.equal((await bob.texts('@frank')).at(-1), 'From the laptop')
      for (const one of [phone, laptop, bob]) await one.messenger.close()
    },
  )
}

t.test(
  'the last group in which an absent contact has written outlasts many new ones',
  async (t) => {
    const world = createWorld(6688)
    const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
    closeAtEnd(t, alice)
    await bob.messenger.send('alice', 'Before')
    await world.clock.pass(60_000)
    await alice.messenger.acceptRequest('@bob')
    const write = await takeOver(bob, '@alice')
    for (let i = 0; i < pairGroupsMax + 3; i++) await alice.messenger.recreate('@bob', '')
    await write(alice, {
      kind: 'text',
      id: world.random(16),
      text: 'Back',
      sentAtMs: world.clock.nowMs(),
    })
    t.strictSame(await alice.texts('@bob'), ['Before', 'Back'])
    t.equal((await alice.memory.all('groups')).length, pairGroupsMax + 1)
  },
)
