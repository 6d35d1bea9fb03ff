/** Tests removing a device from its name before the recipients have read its messages. */
import t from 'tap'
import type { Content } from '../../../client/messaging/content/content.js'
import { linkSecretBytes } from '../../../proto/limits.js'
import { matches } from '../../support/matches.js'
import { createClub } from './club.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { createGroupOfThree, notesOf } from './three-members.js'

const hourMs = 3_600_000

/** Sets up bob and alice, who has a laptop and a phone. The returned `removePhone` leaves her with the laptop alone. */
async function phoneGone(seed: number) {
  const place = createWorld(seed)
  const { clock } = place
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  const bob = await openUser(place, 'bob')
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  return {
    place,
    clock,
    laptop,
    phone,
    bob,
    async removePhone() {
      await phone.messenger.close()
      register(place, 'alice', [laptop], 2, laptop.signer.publicKey)
      await clock.pass(7 * hourMs)
    },
    async close() {
      for (const device of [laptop, bob]) {
        t.strictSame(await device.memory.all('outbox'), [], device.address)
        await device.messenger.close()
      }
    },
  }
}

t.test(
  'a conversation that the removed device started still arrives with its messages',
  async (t) => {
    const { clock, laptop, phone, bob, removePhone, close } = await phoneGone(441)
    await bob.messenger.close()
    await phone.messenger.send('bob', 'from the phone')
    await clock.pass(hourMs)
    await laptop.messenger.send('bob', 'from the laptop')
    await clock.pass(hourMs)
    await removePhone()
    await bob.open()
    await clock.pass(2 * hourMs)
    t.strictSame(await bob.texts('@alice'), ['from the phone', 'from the laptop'])
    const said = await laptop.messenger.history('@bob')
    matches(t, said, [{ state: 'delivered' }, { state: 'delivered' }])
    await close()
  },
)

t.test('messages that the recipients already have are not shown twice', async (t) => {
  const { clock, laptop, phone, bob, removePhone, close } = await phoneGone(442)
  const group = await laptop.messenger.createGroup('Tea', ['bob'])
  await clock.pass(hourMs)
  await bob.messenger.acceptRequest(group)
  await clock.pass(hourMs)
  await phone.messenger.sendGroup(group, 'one')
  await clock.pass(hourMs)
  await bob.messenger.close()
  await phone.messenger.sendGroup(group, 'two')
  await phone.messenger.send('bob', 'three')
  await clock.pass(hourMs)
  await removePhone()
  await bob.open()
  await clock.pass(2 * hourMs)
  t.strictSame(await bob.texts(group), ['one', 'two'])
  t.strictSame(await bob.texts('@alice'), ['three'])
  for (const key of [group, '@bob']) {
    const states = (await laptop.messenger.history(key)).flatMap(({ state }) => state ?? [])
    t.strictSame([...new Set(states)], ['delivered'])
  }
  await clock.pass(80 * hourMs)
  await close()
})

t.test('a device that is removed before it has joined a conversation is not added', async (t) => {
  const place = createWorld(5013)
  const { clock } = place
  const [laptop, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await laptop.messenger.send('bob', 'Hello')
  await clock.pass(hourMs)
  // The phone never logs in, so it has no key packages.
  register(place, 'alice', [laptop, new Device(place, 'alice')], 2)
  await laptop.messenger.syncDevices()
  await clock.pass(10_000)
  t.equal(laptop.messenger.conversation('@bob')?.changesWaiting, 1)
  register(place, 'alice', [laptop], 3)
  await laptop.messenger.syncDevices()
  await clock.pass(7 * hourMs)
  for (const device of [laptop, bob]) {
    t.strictSame(await device.memory.all('wishes'), [], device.name)
    t.strictSame(device.warnings(), [])
    await device.messenger.close()
  }
})

for (const content of [
  { kind: 'group-note', note: 'removed', text: '', name: 'bob' },
  { kind: 'group-note', note: 'recreated', text: 'Gone', groupId: new Uint8Array(32).fill(9) },
] as const) {
  t.test(
    `a member checks the sender of '${content.note}' before it knows of a theft`,
    async (t) => {
      const place = createWorld(5301)
      const { alice, bob, carol, key } = await createGroupOfThree(place)
      closeAtEnd(t, bob, carol)
      await place.clock.pass(hourMs)
      const forge = await takeOver(alice, key)
      register(place, 'alice', [new Device(place, 'alice')], 2)
      await place.clock.pass(120_000)
      await forge(bob, content)
      t.equal(bob.messenger.conversation(key)?.standing, 'open')
      const notes = await notesOf(bob, key)
      t.strictSame(
        notes.filter((note) => note.includes(content.note)),
        [],
      )
    },
  )
}

for (const what of ['title', 'timer', 'timer in a message', 'join link'] as const) {
  t.test(`a member who has not heard of a theft refuses the stolen device's ${what}`, async (t) => {
    const { clock, random, alice, bob, key, replaceDevice } = await createClub(t)
    const thief = await takeOver(alice, key)
    await replaceDevice(alice)
    await clock.pass(120_000)
    const [id, setAtMs] = [random(16), Math.floor(clock.nowMs())]
    const lifetime = { seconds: 60, setAtMs }
    const contents: Record<typeof what, Content> = {
      title: { kind: 'group-note', note: 'renamed', text: 'Mine' },
      timer: { kind: 'lifetime', id, lifetime, isKnown: false },
      'timer in a message': { kind: 'text', id, text: 'Hi', sentAtMs: setAtMs, lifetime },
      'join link': {
        kind: 'group-link',
        id,
        setAtMs,
        former: [],
        link: { secret: random(linkSecretBytes), entry: 'anybody' },
      },
    }
    await thief(bob, contents[what])
    const { title, lifetimeMs, entry } = bob.messenger.conversation(key) ?? {}
    t.strictSame([title, lifetimeMs, entry], ['Club', 0, undefined])
  })
}
