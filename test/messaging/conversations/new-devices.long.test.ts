/** Tests that new devices of a name join its conversations and receive the messages meant for them. */

import t from 'tap'
import { hour, minute, openBeforeFetching } from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, createGroupOfThree, joined } from './three-members.js'
import { createWalks } from './walks.js'

t.test('a new device joins every conversation, and a lost one is removed', async (t) => {
  const place = createWorld(27)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  await alice.messenger.send('bob', 'before')
  await place.clock.until(async () => (await bob.texts('@alice')).length === 1, 'before')
  await place.clock.pass(1_000)
  const second = new Device(place, 'alice')
  register(place, 'alice', [alice, second], 2)
  await second.open()
  await alice.messenger.syncDevices()
  await place.clock.until(joined(second.messenger, key, ['bob', 'carol']), 'in the group')
  await place.clock.until(() => second.messenger.conversation('@bob') !== undefined, 'in the pair')
  const [note] = await second.messenger.history('@bob')
  t.equal(note?.note, 'joined-later', 'it says what it has not seen')
  await bob.messenger.send('alice', 'to both')
  await second.messenger.send('bob', 'from the second')
  for (const each of [alice, second]) {
    const isThere = async () => (await each.texts('@bob')).join().includes('from the second')
    await place.clock.until(isThere, 'from the second')
    await place.clock.until(async () => (await each.texts('@bob')).includes('to both'), 'to both')
  }
  t.notOk((await second.texts('@bob')).includes('before'))

  register(place, 'alice', [second], 3, alice.signer.publicKey)
  await second.messenger.syncDevices()
  for (const each of [second, bob, carol]) {
    const name = each === second ? 'alice' : undefined
    await place.clock.until(() => {
      const group = each.messenger.conversation(key)
      return name ? group?.ownDevices === 1 : group?.changesWaiting === 0
    }, 'the first is gone')
  }
  await second.messenger.sendGroup(key, 'only the second')
  await place.clock.until(async () => (await carol.texts(key)).length === 1, 'carol hears')
  t.strictSame(await alice.texts(key), [])
  await closeAll([alice, second, bob, carol])
})

t.test('a message reaches a device that the recipient has just added', async (t) => {
  const place = createWorld(28)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'long ago')
  await clock.pass(3_600_000)
  const tablet = new Device(place, 'bob')
  register(place, 'bob', [bob, tablet], 2)
  await tablet.open()
  await alice.messenger.send('bob', 'just now')
  await clock.until(async () => (await bob.texts('@alice')).length === 2, 'at the first device')
  await bob.messenger.syncDevices()
  await clock.until(() => tablet.messenger.conversation('@alice') !== undefined, 'it is let in')
  await clock.until(async () => (await tablet.texts('@alice')).length > 0, 'the text')
  await clock.pass(3_600_000)
  t.strictSame(await tablet.texts('@alice'), ['just now'])
  t.strictSame(await bob.texts('@alice'), ['long ago', 'just now'], 'once')
  await closeAll([alice, bob, tablet])
})

t.test("other members add a new device while the name's own devices are offline", async (t) => {
  const place = createWorld(31)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  await alice.messenger.send('bob', 'before')
  await place.clock.until(async () => (await bob.texts('@alice')).length === 1, 'before')
  await bob.messenger.acceptRequest('@alice')
  alice.kill()
  const second = new Device(place, 'alice')
  register(place, 'alice', [alice, second], 2)
  await bob.messenger.checkContact('alice')
  // The new device has not logged in yet. Members must neither give up on it nor delay other changes.
  await bob.messenger.rename(key, 'Long walks')
  await place.clock.pass(600_000)
  await second.open()
  await place.clock.until(joined(second.messenger, key, ['bob', 'carol']), 'in the group')
  await place.clock.until(() => second.messenger.conversation('@bob') !== undefined, 'in the pair')
  const [note] = await second.messenger.history(key)
  t.equal(note?.note, 'joined-later')
  await second.messenger.acceptRequest(key)
  await second.messenger.sendGroup(key, 'from the second')
  for (const each of [bob, carol]) {
    await place.clock.until(async () => (await each.texts(key)).length === 1, 'heard')
    t.strictSame(each.warnings(), [])
  }
  t.equal(second.messenger.conversation(key)?.ownDevices, 2)
  await closeAll([second, bob, carol])
})

t.test('a restored device that replaces the old one stays in its groups', async (t) => {
  const place = createWorld(32)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  alice.kill()
  const second = new Device(place, 'alice')
  register(place, 'alice', [second], 2, alice.signer.publicKey)
  await second.open()
  await bob.messenger.checkContact('alice')
  await place.clock.until(joined(second.messenger, key, ['bob', 'carol']), 'in the group')
  t.equal(second.messenger.conversation(key)?.ownDevices, 1, 'the old one is out')
  await bob.messenger.sendGroup(key, 'Welcome back')
  for (const each of [second, carol]) {
    await place.clock.until(async () => (await each.texts(key)).length === 1, 'heard')
  }
  t.strictSame(bob.warnings(), [])
  await closeAll([second, bob, carol])
})

t.test(
  'a new device of a contact with a changed key is added only once the key is accepted',
  async (t) => {
    const place = createWorld(33)
    const { alice, bob, carol, key } = await createGroupOfThree(place)
    alice.kill()
    const second = new Device(place, 'alice')
    register(place, 'alice', [alice, second], 2, second.signer.publicKey)
    await second.open()
    await bob.messenger.checkContact('alice')
    await place.clock.pass(3_600_000)
    t.equal(second.messenger.conversation(key), undefined)
    await bob.messenger.accept('alice')
    await place.clock.until(joined(second.messenger, key, ['bob', 'carol']), 'in the group')
    await closeAll([second, bob, carol])
  },
)

t.test('a removed member does not get back in with a new device', async (t) => {
  const place = createWorld(34)
  const { alice, bob, carol, key } = await createGroupOfThree(place)
  carol.kill()
  const second = new Device(place, 'carol')
  register(place, 'carol', [carol, second], 2)
  await alice.messenger.checkContact('carol')
  await bob.messenger.remove(key, 'carol')
  await place.clock.until(joined(alice.messenger, key, ['bob']), 'carol is out')
  await second.open()
  await place.clock.pass(86_400_000)
  t.equal(second.messenger.conversation(key), undefined)
  t.strictSame(alice.messenger.conversation(key)?.members, ['bob'])
  await closeAll([alice, bob, second])
})

t.test(
  "a message written offline reaches a recipient's device that was switched off",
  async (t) => {
    const place = createWorld(41)
    const alice = await openUser(place, 'alice')
    const phone = new Device(place, 'bob')
    const tablet = new Device(place, 'bob')
    register(place, 'bob', [phone, tablet], 1)
    await phone.open()
    // Alice writes before her client has looked bob up.
    place.office.isDown = true
    await alice.messenger.send('bob', 'Hello')
    await place.clock.pass(60_000)
    place.office.isDown = false
    await place.clock.until(async () => (await phone.texts('@alice')).length === 1, 'the phone')
    await place.clock.pass(3_600_000)
    await tablet.open()
    await place.clock.until(async () => (await tablet.texts('@alice')).length === 1, 'the tablet')
    await place.clock.pass(86_400_000)
    for (const device of [phone, tablet]) t.strictSame(await device.texts('@alice'), ['Hello'])
    await closeAll([alice, phone, tablet])
  },
)

t.test('a chat that starts before a new device has logged in reaches it soon after', async (t) => {
  const place = createWorld(5021)
  const [phone, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await place.clock.pass(60_000)
  const laptop = new Device(place, 'alice')
  register(place, 'alice', [phone, laptop], 2)
  await phone.messenger.syncDevices()
  await phone.messenger.send('bob', 'Hello')
  const key = await phone.messenger.createGroup('Walks', ['bob'])
  await place.clock.pass(30_000)
  await laptop.open()
  await bob.messenger.send('alice', 'An answer')
  await place.clock.pass(120_000)
  t.strictSame(await laptop.texts('@bob'), ['Hello', 'An answer'])
  t.equal(laptop.messenger.conversation(key)?.ownDevices, 2)
  await closeAll([phone, laptop, bob])
})

for (const isSeen of [true, false]) {
  t.test(
    `the first of two new devices gets a message from between them, ${isSeen ? 'with' : 'without'} a lookup`,
    async (t) => {
      const { clock, office, alice, bob, key, addDevice, expectAllRead } = await createWalks(t)
      await expectAllRead('Earlier', alice, bob)
      await alice.messenger.checkContact('bob')
      await bob.messenger.close()
      office.silent.add('alice')
      const first = await addDevice('bob', bob)
      if (isSeen) await alice.messenger.checkContact('bob')
      await clock.pass(minute)
      await alice.messenger.sendGroup(key, 'Between')
      await clock.pass(minute)
      await addDevice('bob', bob, first)
      await alice.messenger.checkContact('bob')
      office.silent.clear()
      await clock.pass(2 * hour)
      t.strictSame(await first.texts(key), ['Between'])
    },
  )
}

t.test('all devices use one group if a new one writes before its Welcome arrives', async (t) => {
  const { world, clock, alice, bob } = await createWalks(t)
  await alice.messenger.send('bob', 'Hello')
  await clock.pass(hour)
  const second = new Device(world, 'alice')
  register(world, 'alice', [alice, second], 2)
  const fetch = await openBeforeFetching(second)
  t.teardown(() => second.messenger.close())
  await alice.messenger.checkContact('alice')
  await clock.pass(minute)
  await second.messenger.send('bob', 'Early')
  await clock.pass(5_000)
  fetch()
  await clock.pass(hour)
  const rows = await Promise.all([alice, second, bob].map(({ memory }) => memory.all('groups')))
  const direct = rows.flat().filter(({ conversation }) => conversation.startsWith('@'))
  t.equal(direct.length, 6)
  t.equal(new Set(direct.filter((row) => !row.isSuperseded).map(({ key }) => key)).size, 1)
  t.strictSame(await bob.texts('@alice'), ['Hello', 'Early'])
})

t.test(
  'the new device of an older client brings no message from before its user joined',
  async (t) => {
    const { world, clock, alice, bob, key, addDevice, expectAllRead } = await createWalks(t)
    await expectAllRead('Private', bob, alice)
    await bob.messenger.close()
    const [olga] = await openReleasedDevices(world, 'olga', await loadReleasedMessenger('cc07c4f'))
    t.teardown(() => olga.messenger.close())
    await alice.messenger.invite(key, ['olga'])
    await clock.pass(hour)
    await addDevice('olga', olga)
    await clock.pass(7 * hour)
    await bob.open()
    await clock.pass(hour)
    await expectAllRead('Public', bob, olga)
    t.strictSame(await olga.texts(key), ['Public'])
  },
)
