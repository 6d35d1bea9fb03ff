/** Tests that the leaf of a retired 0.3.0 client, which prevents a move, does not make the other members wait for an admin. */

import t from 'tap'
import { countGapNotes, day, hour } from './gaps.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, Device, openUser, register } from './people.js'
import { recover } from './recover.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll } from './three-members.js'

const stories = [
  { creator: 'alice', title: "the retired creator's successor is away" },
  { creator: 'bob', title: 'the admin is away, and the sequencer is silent' },
]

for (const { creator, title } of stories)
  t.test(`a new device gets in while ${title}`, async (t) => {
    const place = createWorld(5063)
    const { clock, office } = place
    const released = await loadReleasedMessenger('cc07c4f')
    const [alice] = await openReleasedDevices(place, 'alice', released)
    const [bob, phone, dave] = [
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
      await openUser(place, 'dave'),
    ]
    const [laptop, tablet] = [new Device(place, 'carol'), new Device(place, 'dave')]
    const present = [phone, dave, laptop, tablet]
    t.teardown(() => closeAll([bob, ...present]))
    const [admin, other] = creator === 'alice' ? [alice, bob] : [bob, alice]
    const key = await admin.messenger.createGroup('Walks', [other.name, 'carol', 'dave'], {
      hasAdmins: true,
    })
    await clock.pass(hour)
    for (const one of [other, phone, dave]) await one.messenger.acceptRequest(key)
    await clock.pass(3 * hour)
    await bob.messenger.close()
    alice.kill()
    office.retire('alice')
    if (creator === 'bob') office.silent.add('bob')
    await clock.pass(40 * day)
    const send = (one, text) => one.messenger.sendGroup(one.messenger.currentGroup(key), text)
    const textsAt = (one) => one.texts(one.messenger.currentGroup(key))

    for (const [first, added] of [
      [phone, laptop],
      [dave, tablet],
    ]) {
      register(place, first.name, [first, added], 2)
      await added.open()
      await clock.pass(hour)
      await send(first, `${first.name} has a new device`)
      await clock.pass(23 * hour)
      t.equal(added.messenger.conversation(key)?.standing, 'open', added.name)
    }
    await send(laptop, 'Laptop')
    await clock.pass(hour)
    for (const one of present)
      t.strictSame((await textsAt(one)).slice(-2), ['dave has a new device', 'Laptop'])

    await clock.pass(5 * day)
    await bob.open()
    await clock.pass(4 * day)
    await send(bob, 'Back')
    await clock.pass(hour)
    t.strictSame(await textsAt(bob), [
      'carol has a new device',
      'dave has a new device',
      'Laptop',
      'Back',
    ])
    for (const one of present) {
      t.equal((await textsAt(one)).at(-1), 'Back')
      t.equal(await countGapNotes(one, one.messenger.currentGroup(key)), 0)
    }
  })

t.test("a recovered member gets in while the retired admin's successor is away", async (t) => {
  const place = createWorld(5064)
  const { clock, office } = place
  const [alice] = await openReleasedDevices(place, 'alice', await loadReleasedMessenger('cc07c4f'))
  const [bob, carol, lost] = [
    await openUser(place, 'bob'),
    await openUser(place, 'carol'),
    await openUser(place, 'dave'),
  ]
  t.teardown(() => closeAll([bob, carol]))
  const key = await alice.messenger.createGroup('Walks', ['bob', 'carol', 'dave'], {
    hasAdmins: true,
  })
  await clock.pass(hour)
  for (const one of [bob, carol, lost]) await one.messenger.acceptRequest(key)
  await lost.messenger.sendGroup(key, 'Hello')
  await clock.pass(3 * hour)
  await bob.messenger.close()
  alice.kill()
  office.retire('alice')
  await clock.pass(20 * day)
  const send = (one, text) => one.messenger.sendGroup(one.messenger.currentGroup(key), text)
  const textsAt = (one) => one.texts(one.messenger.currentGroup(key))

  const dave = await recover(t, place, lost)
  await clock.pass(7 * hour)
  await carol.messenger.accept('dave')
  await clock.pass(12 * hour)
  await dave.messenger.acceptRequest(key)
  await send(dave, 'I am back')
  await clock.pass(hour)
  t.strictSame(await textsAt(carol), ['Hello', 'I am back'])

  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(day)
  await bob.messenger.accept('dave')
  await clock.pass(4 * day)
  await send(bob, 'So am I')
  await clock.pass(hour)
  for (const one of [bob, carol, dave]) t.equal((await textsAt(one)).at(-1), 'So am I', one.name)
})

t.test('0.3.0 cannot replace a group whose admins it has missed, and is still read', async (t) => {
  const { clock, office, alice, bob, carol } = await createMixedGroup(t, 7352)
  office.keepCommitLog()
  const key = await bob.messenger.createGroup('Club', ['alice', 'carol'])
  await clock.pass(hour)
  await alice.messenger.close()
  await bob.messenger.changeRoles(key, { promote: ['carol'] })
  await clock.pass(hour)
  bob.kill()
  await carol.messenger.close()
  office.retire('bob')
  await clock.pass(day)
  await alice.open()
  await clock.pass(hour)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(day)
  const second = alice.messenger.currentGroup(key)
  t.not(second, key)
  await alice.messenger.sendGroup(second, 'Anybody here?')
  await carol.open()
  await clock.pass(hour)
  const { roles, title } = carol.messenger.conversation(carol.messenger.currentGroup(key))
  t.ok(roles.admins.includes('carol'))
  t.equal(carol.messenger.conversation(second).title, title)
  t.strictSame(await carol.texts(second), ['Anybody here?'])
})
