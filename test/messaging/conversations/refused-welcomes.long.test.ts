/** Tests invitations that are read only after the inviting device was lost. */

import t, { type Test } from 'tap'
import { hasReceipt } from '../../../client/messaging/conversations/delivery-states.js'
import { refusedWelcomesFollowedMax } from '../../../client/messaging/runtime/limits.js'
import { dayMs } from '../../../proto/basics/days.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { notesOf } from './three-members.js'
import { createWalks } from './walks.js'

const hourMs = 3_600_000

/** Alice invites Bob, who is offline, and Carol to some groups. Then she loses her device, and Bob comes back. */
async function inviteAndLoseDevice(relation: 'contact' | 'blocked' | 'stranger', count = 1) {
  const place = createWorld(5270)
  const { clock } = place
  const alice = await openUser(place, 'alice')
  const bob = await openUser(place, 'bob')
  const carol = await openUser(place, 'carol')
  await carol.messenger.send('alice', 'Hello')
  if (relation !== 'stranger') await bob.messenger.send('alice', 'Hello')
  await clock.pass(hourMs)
  if (relation === 'blocked') await bob.messenger.block('alice')
  await bob.messenger.close()
  const keys: string[] = []
  for (let i = 0; i < count; i++)
    keys.push(await alice.messenger.createGroup('Club', ['bob', 'carol'], { hasAdmins: true }))
  await clock.pass(hourMs)
  await alice.messenger.close()
  // Bob misses a registration, so he cannot tell whether the device was lost before it invited him.
  register(place, 'alice', [new Device(place, 'alice')], 3)
  await clock.pass(hourMs)
  await bob.open()
  await clock.pass(3 * hourMs)
  return { clock, bob, carol, keys, key: keys[0] ?? '' }
}

t.test('another member repeats the invitation, and the group gets an admin', async (t) => {
  const { clock, bob, carol, key } = await inviteAndLoseDevice('contact')
  closeAtEnd(t, bob, carol)
  for (const each of [bob, carol])
    t.strictSame(each.messenger.conversation(key)?.roles?.admins, ['bob'], each.name)
  await carol.messenger.sendGroup(key, 'Welcome')
  await clock.pass(hourMs)
  t.strictSame(await bob.texts(key), ['Welcome'])
})

for (const relation of ['blocked', 'stranger'] as const) {
  t.test(`no member is asked if the inviter is unlisted and ${relation}`, async (t) => {
    const { bob, carol, key } = await inviteAndLoseDevice(relation)
    closeAtEnd(t, bob, carol)
    t.strictSame(await bob.memory.get('groups', key), undefined)
  })
}

t.test('a lost device causes requests for a limited number of groups', async (t) => {
  const { bob, carol, keys } = await inviteAndLoseDevice('contact', refusedWelcomesFollowedMax + 1)
  closeAtEnd(t, bob, carol)
  const groups = await Promise.all(keys.map((key) => bob.memory.get('groups', key)))
  t.equal(groups.filter((group) => group !== undefined).length, refusedWelcomesFollowedMax)
})

for (const end of ['retires', 'replaces her device']) {
  t.test(`an invitation counts only if it arrived before its sender ${end}`, async (t) => {
    const place = createWorld(5271)
    const { clock, office } = place
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    closeAtEnd(t, alice, bob)
    await bob.messenger.send('alice', 'Hello')
    await clock.pass(hourMs)
    await bob.messenger.close()
    const early = await alice.messenger.createGroup('Early', ['bob'])
    await alice.messenger.sendGroup(early, 'Goodbye')
    await clock.pass(hourMs)
    office.relayed.add('bob')
    const late = await alice.messenger.createGroup('Late', ['bob'])
    await clock.pass(60_000)
    await alice.messenger.close()
    if (end === 'retires') office.retire('alice')
    else
      register(
        place,
        'alice',
        [new Device(place, 'alice')],
        office.registered('alice').sequence + 1,
      )
    await clock.pass(60_000)
    office.relay()
    await bob.open()
    await clock.pass(60_000)
    t.strictSame(await bob.texts(early), ['Goodbye'])
    t.equal(bob.messenger.conversation(late), undefined)
  })
}

t.test(
  "a second device gets the messages of a stranger's lost device from the first",
  async (t) => {
    const { world, clock, phone, laptop } = await createWalks(t)
    await laptop.messenger.close()
    const lost = await openUser(world, 'dave')
    await lost.messenger.send('carol', 'One')
    await clock.pass(hourMs)
    await phone.messenger.acceptRequest('@dave')
    lost.kill()
    const dave = new Device(world, 'dave')
    register(world, 'dave', [dave], 2)
    await dave.open()
    closeAtEnd(t, dave)
    await dave.messenger.send('carol', 'Two')
    await clock.pass(hourMs)
    await phone.messenger.accept('dave')
    await clock.pass(hourMs)
    await laptop.open()
    await clock.pass(3 * hourMs)
    t.strictSame(await laptop.texts('@dave'), ['One', 'Two'])
  },
)

for (const absent of ['the other name', 'the same name'])
  for (const hasSeenListing of [true, false]) {
    const title = `${absent}, ${hasSeenListing ? 'which saw' : 'which never saw'} it listed`
    t.test(`a direct group of a lost device is joined by ${title}`, async (t) => {
      const place = createWorld(5272)
      const { clock, office } = place
      const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
      closeAtEnd(t, alice, bob)
      await alice.messenger.send('bob', 'Hello')
      await clock.pass(hourMs)
      await bob.messenger.send('alice', 'Hi')
      await clock.pass(hourMs)
      const [away, present] = absent === 'the same name' ? [alice, bob] : [bob, alice]
      for (const each of [alice, bob]) await each.messenger.close()
      const lost = new Device(place, 'alice')
      register(place, 'alice', [alice, lost], 2)
      if (hasSeenListing) {
        const contact = await away.memory.get('contacts', 'alice')
        const { devices, sequence } = office.registered('alice')
        await away.memory.commit([{ table: 'contacts', put: { ...contact, devices, sequence } }])
      }
      await lost.open()
      await lost.messenger.send('bob', 'From the new device')
      await clock.pass(60_000)
      lost.kill()
      await present.open()
      await clock.pass(hourMs)
      register(place, 'alice', [alice], 3)
      await clock.pass(hourMs)
      await away.open()
      await clock.pass(hourMs)
      await present.messenger.send(away.name, 'Are you there?')
      await clock.pass(5 * 60_000)
      t.ok((await away.texts(`@${present.name}`)).includes('Are you there?'))
      await away.messenger.send(present.name, 'Yes')
      await clock.pass(5 * 60_000)
      const all = ['Hello', 'Hi', 'From the new device', 'Are you there?', 'Yes']
      t.strictSame(await present.texts(`@${away.name}`), all)
      // Only a device of the same name can pass on a lost device's message.
      const expected = away === bob ? all : all.filter((text) => text !== 'From the new device')
      t.strictSame(await away.texts(`@${present.name}`), expected)
      if (away === alice) t.match((await notesOf(alice, '@bob')).join(), /joined-later/)
    })
  }

/** Carol creates a group and retires her name. Bob writes in it, and then replaces it. Alice runs 0.3.0. */
async function writeBeforeSuccessor(t: Test, hasAliceJoined: boolean, { isSilent = false } = {}) {
  const place = createWorld(5271)
  const { clock, office } = place
  const [alice] = await openReleasedDevices(place, 'alice', await loadReleasedMessenger('cc07c4f'))
  const bob = await openUser(place, 'bob')
  const carol = await openUser(place, 'carol')
  const dave = await openUser(place, 'dave')
  closeAtEnd(t, alice, bob, dave)
  for (const name of ['bob', 'carol']) await alice.messenger.send(name, 'Hello')
  await bob.messenger.send('carol', 'Hello')
  await clock.pass(hourMs)
  if (!hasAliceJoined) await alice.messenger.close()
  const key = await carol.messenger.createGroup('Club', ['alice', 'bob'])
  await clock.pass(hourMs)
  if (hasAliceJoined) {
    if (!isSilent) await alice.messenger.sendGroup(key, 'I am here')
    await clock.pass(hourMs)
    await alice.messenger.close()
  }
  const sent = await bob.messenger.sendGroup(key, 'Before the successor')
  carol.kill()
  office.retire('carol')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(24 * hourMs)
  const next = bob.messenger.currentGroup(key)
  t.not(next, key)
  return { clock, office, alice, bob, key, next, sent }
}

t.test('a released client that has refused the old group gets its messages', async (t) => {
  const { clock, alice, bob, key, next, sent } = await writeBeforeSuccessor(t, false)
  await alice.open()
  await clock.pass(48 * hourMs)
  t.equal(alice.messenger.conversation(key), undefined)
  t.strictSame(await alice.texts(next), ['Before the successor'])
  const { deliveries } = await bob.memory.get('history', sent.key)
  t.ok(hasReceipt(deliveries.alice))
})

t.test(
  'a released client gets no second copy from an author who has missed its receipts',
  async (t) => {
    const { clock, office, alice, bob, key, next } = await writeBeforeSuccessor(t, true, {
      isSilent: true,
    })
    office.swallowed.add('bob')
    await alice.open()
    await clock.pass(hourMs)
    await alice.messenger.close()
    // Bob resends the message. Her second receipt is lost during his absence, as if it had expired.
    await clock.pass(48 * hourMs)
    await bob.messenger.close()
    await alice.open()
    await clock.pass(12.5 * 24 * hourMs)
    office.swallowed.delete('bob')
    await bob.open()
    await clock.pass(7 * 24 * hourMs)
    t.strictSame(await alice.texts(key), ['Before the successor'])
    t.strictSame(await alice.texts(next), [])
  },
)

t.test('a released client whose receipts are lost gets no second copy', async (t) => {
  const { clock, office, alice, key, next } = await writeBeforeSuccessor(t, true)
  office.swallowed.add('bob')
  await alice.open()
  await clock.pass(7 * 24 * hourMs)
  t.strictSame(await alice.texts(key), ['I am here', 'Before the successor'])
  t.strictSame(await alice.texts(next), [])
})

t.test(
  'a second device gets each late message of a direct group that it never joined',
  async (t) => {
    const { world, clock, phone, laptop } = await createWalks(t)
    await laptop.messenger.close()
    const [dave] = await openReleasedDevices(world, 'dave', await loadReleasedMessenger('cc07c4f'))
    await dave.messenger.send('carol', 'One')
    await clock.pass(hourMs)
    await phone.messenger.acceptRequest('@dave')
    await clock.pass(hourMs)
    const writeInOldGroup = await takeOver(dave, '@carol')
    await clock.pass(16 * dayMs)
    await phone.messenger.recreate('@dave', '')
    await laptop.open()
    for (const text of ['Two', 'Three']) {
      await clock.pass(10 * dayMs)
      const content = { kind: 'text', id: world.random(16), sentAtMs: clock.nowMs(), text } as const
      for (const device of [phone, laptop]) await writeInOldGroup(device, content)
      await clock.pass(5 * 60_000)
      t.equal((await laptop.texts('@dave')).at(-1), text)
    }
  },
)

t.test('a returning device gets a request whose direct group is recreated for it', async (t) => {
  const { world, clock, office, phone, laptop } = await createWalks(t)
  await laptop.messenger.close()
  const dave = await openUser(world, 'dave')
  office.keepsWelcomes = false
  await dave.messenger.send('carol', 'One')
  await clock.pass(hourMs)
  await dave.messenger.close()
  await clock.pass(16 * dayMs)
  office.silent.add('dave')
  await laptop.open()
  await clock.pass(3 * hourMs)
  const { groups } = await phone.memory.get('conversations', '@dave')
  t.equal(groups.length, 2, 'the group was recreated')
  t.strictSame(await laptop.texts('@dave'), ['One'])
  for (const { messenger } of [phone, laptop])
    t.equal(messenger.conversation('@dave')?.standing, 'request')
})
