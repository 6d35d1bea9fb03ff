/** Tests that a group with a released client continues in a successor when its commits can no longer be ordered. */

import t from 'tap'
import { sequencerGoneReason } from '../../../client/messaging/legacy/recreation-reasons.js'
import { matches } from '../../support/matches.js'
import { createMixedGroup } from './mixed-group.js'
import { createWorld, Device, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeAll, notesOf } from './three-members.js'

const [hourMs, dayMs] = [3_600_000, 86_400_000]

t.test('after a day without its sequencer, a group moves with its waiting changes', async (t) => {
  const { clock, office, alice, bob, carol, dave, key, current, membersAt } =
    await createMixedGroup(t, 5031)
  office.silent.add('alice')
  await bob.messenger.remove(key, 'carol')
  await clock.pass(12 * hourMs)
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(11 * hourMs)
  t.equal(current(bob), key, 'a shorter outage changes nothing')
  await clock.pass(2 * hourMs)
  const next = current(bob)
  t.not(next, key)
  t.equal(alice.messenger.conversation(key)?.successor, next)
  t.equal(alice.messenger.conversation(next)?.standing, 'open')
  t.strictSame(membersAt(bob), ['alice', 'dave'])
  await alice.messenger.sendGroup(next, 'It goes on')
  await clock.pass(hourMs)
  t.strictSame(await bob.texts(next), ['Hello', 'Hello', 'Hello', 'It goes on'])
  t.strictSame(await dave.texts(next), ['It goes on'])
  t.strictSame(
    carol.messenger.conversations().map(({ standing }) => standing),
    ['removed'],
  )
  t.equal((await notesOf(carol, key)).at(-1), 'bob removed carol')
})

t.test('a group outlives the name of its creator', async (t) => {
  const { clock, office, alice, bob, carol, key, membersAt } = await createMixedGroup(t, 5032)
  alice.kill()
  office.forget('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(120_000)
  t.strictSame(membersAt(carol), ['bob', 'dave'])
})

t.test('a send that is repeated after the group has moved writes no second message', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5032)
  const options = { id: 'ab'.repeat(16) }
  const first = await bob.messenger.sendGroup(key, 'Once', options)
  alice.kill()
  office.forget('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(120_000)
  t.not(current(bob), key)
  t.equal((await bob.messenger.sendGroup(current(bob), 'Once', options)).key, first.key)
  await clock.pass(120_000)
  const texts = await carol.texts(current(carol))
  t.equal(texts.filter((text) => text === 'Once').length, 1)
})

t.test('recreate leaves out a retired name', async (t) => {
  const { office, alice, bob, key } = await createMixedGroup(t, 5033)
  alice.kill()
  office.forget('alice')
  const next = await bob.messenger.recreate(key, '')
  t.strictSame(bob.messenger.conversation(next)?.members, ['carol'])
})

t.test('a member whose key is not accepted joins the successor when it is', async (t) => {
  const { place, clock, office, bob, carol, key, current, membersAt } = await createMixedGroup(
    t,
    5034,
  )
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(12 * hourMs)
  carol.kill()
  const fresh = new Device(place, 'carol')
  register(place, 'carol', [fresh], 2)
  await fresh.open()
  t.teardown(() => closeAll([fresh]))
  await clock.pass(13 * hourMs)
  t.strictSame(membersAt(bob), ['alice', 'dave'])
  await bob.messenger.accept('carol')
  await clock.pass(hourMs)
  t.strictSame(fresh.messenger.conversation(current(bob))?.members, ['alice', 'bob', 'dave'])
})

t.test('a commit that the sequencer never confirmed does not hold the group up', async (t) => {
  const { clock, office, alice, bob, carol, key, membersAt } = await createMixedGroup(t, 5035)
  await carol.messenger.close()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(hourMs)
  office.silent.add('alice')
  await carol.open()
  await clock.pass(hourMs)
  await carol.messenger.remove(key, 'dave')
  await clock.pass(dayMs)
  t.strictSame(membersAt(alice), ['bob', 'carol'])
})

t.test('a member that has missed a commit creates no successor', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5036)
  office.swallowed.add('bob')
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hourMs)
  office.swallowed.clear()
  office.silent.add('alice')
  await alice.messenger.sendGroup(key, 'Without Carol')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(dayMs + hourMs)
  t.equal(current(bob), key)
  t.equal(carol.messenger.conversations().length, 1)
})

t.test('all members choose the same one of two rival successors', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5037)
  await alice.messenger.close()
  for (const { name } of [bob, carol]) office.relayed.add(name)
  const rivals = [
    await bob.messenger.recreate(key, sequencerGoneReason),
    await carol.messenger.recreate(key, sequencerGoneReason),
  ].sort()
  await clock.pass(60_000)
  office.relayed.clear()
  office.relay()
  await alice.open()
  await clock.pass(hourMs)
  t.not(rivals[0], rivals[1])
  for (const each of [alice, bob, carol]) {
    t.equal(current(each), rivals[0], each.name)
    t.equal(each.messenger.conversation(rivals[1] ?? '')?.successor, rivals[0])
  }
})

t.test('two members who block each other choose the same rival successor', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5037)
  await bob.messenger.block('carol')
  await carol.messenger.block('bob')
  for (const { name } of [bob, carol]) office.relayed.add(name)
  const [winner] = [
    await bob.messenger.recreate(key, sequencerGoneReason),
    await carol.messenger.recreate(key, sequencerGoneReason),
  ].sort()
  await clock.pass(60_000)
  office.relayed.clear()
  office.relay()
  await clock.pass(4 * hourMs)
  for (const each of [alice, bob, carol]) {
    t.equal(current(each), winner, each.name)
    t.equal(each.messenger.conversation(winner)?.members.length, 2)
  }
})

t.test('a name that was removed from the successor cannot replace it', async (t) => {
  const { clock, alice, bob, carol, key, current } = await createMixedGroup(t, 5038)
  const before = await carol.memory.get('conversations', key)
  if (before === undefined) throw new Error('Carol is not in the group.')
  const next = await bob.messenger.recreate(key, sequencerGoneReason)
  await clock.pass(hourMs)
  await bob.messenger.remove(next, 'carol')
  await clock.pass(hourMs)
  await carol.messenger.close()
  await carol.memory.commit([{ table: 'conversations', put: before }])
  await carol.open()
  const hers = await carol.messenger.recreate(key, sequencerGoneReason)
  await clock.pass(hourMs)
  for (const each of [alice, bob]) {
    t.equal(current(each), next)
    t.equal(each.messenger.conversation(hers)?.successor, undefined)
  }
})

for (const days of [0, 20])
  t.test(
    `a member who never joined the old group learns which successor counts, after ${days} days`,
    async (t) => {
      const { clock, office, bob, carol, dave, key, current } = await createMixedGroup(t, 5039)
      office.keepsWelcomes = days > 0
      office.swallowed.add('dave')
      await bob.messenger.invite(key, ['dave'])
      await clock.pass(hourMs)
      office.swallowed.clear()
      if (days > 0) await dave.messenger.close()
      for (const { name } of [bob, carol]) office.relayed.add(name)
      const [winner, loser] = [
        await bob.messenger.recreate(key, sequencerGoneReason),
        await carol.messenger.recreate(key, sequencerGoneReason),
      ].sort()
      await clock.pass(60_000)
      office.relayed.clear()
      office.relay()
      await clock.pass(hourMs)
      t.equal(current(bob), winner)
      if (days > 0) {
        for (const { messenger } of [bob, carol]) await messenger.close()
        await clock.pass(days * 24 * hourMs)
        await dave.open()
        await clock.pass(hourMs)
      }
      t.equal(dave.messenger.conversation(key), undefined)
      t.equal(dave.messenger.currentGroup(loser ?? ''), winner)
    },
  )

t.test(
  'a member who is added to a group that was just replaced learns of its successor',
  async (t) => {
    const { clock, office, bob, carol, dave, key, current } = await createMixedGroup(t, 5043)
    // Carol adds dave before she hears that bob has replaced the group.
    office.relayed.add('carol')
    const next = await bob.messenger.recreate(key, sequencerGoneReason)
    await bob.messenger.invite(next, ['dave'])
    await carol.messenger.invite(key, ['dave'])
    await clock.pass(60_000)
    office.relayed.clear()
    office.relay()
    await clock.pass(hourMs)
    t.equal(dave.messenger.conversation(key)?.successor, next)
    for (const each of [bob, carol, dave]) t.equal(current(each), next, each.name)
  },
)

t.test('a member who leaves a successor also leaves the group that it replaced', async (t) => {
  const { clock, alice, bob, carol, key } = await createMixedGroup(t, 5040)
  const next = await bob.messenger.recreate(key, sequencerGoneReason)
  await clock.pass(hourMs)
  await carol.messenger.leave(next)
  await clock.pass(hourMs)
  t.equal(carol.messenger.conversation(key)?.standing, 'left')
  for (const group of [key, next])
    t.strictSame(alice.messenger.conversation(group)?.members, ['bob'])
})

t.test('a successor is the same chat, with its history, marks and join link', async (t) => {
  const { clock, office, bob, carol, dave, key, current, membersAt } = await createMixedGroup(
    t,
    5049,
  )
  await bob.messenger.changeLink(key, { entry: 'anybody' })
  const link = (await bob.messenger.link(key)) ?? ''
  await carol.messenger.mark(key, { isMuted: true, isPinned: true })
  await clock.pass(hourMs)
  office.silent.add('alice')
  await bob.messenger.remove(key, 'alice')
  await clock.pass(26 * hourMs)
  const next = current(carol)
  await bob.messenger.sendGroup(next, 'It goes on')
  await dave.messenger.join(link)
  await clock.pass(hourMs)
  t.strictSame(membersAt(carol), ['bob', 'dave'])
  matches(t, carol.messenger.conversations(), [
    { key, continuedIn: next },
    { key: next, isMuted: true, isPinned: true, entry: 'anybody' },
  ])
  t.strictSame(await carol.texts(next), ['Hello', 'Hello', 'Hello', 'It goes on'])
  const all = await carol.messenger.history(next)
  t.strictSame(
    await carol.messenger.history(next, { before: all.at(-1)?.place ?? 0, limit: 4 }),
    all.slice(-5, -1),
  )
  await carol.messenger.deleteConversation(next)
  t.strictSame([carol.messenger.conversations(), await carol.texts(key)], [[], []])
})

t.test(
  'a device that could join only the successor gets the messages since its registration',
  async (t) => {
    const { place, clock, office, bob, carol, key, current } = await createMixedGroup(t, 5041)
    office.silent.add('alice')
    const tablet = new Device(place, 'carol')
    register(place, 'carol', [carol, tablet], 2)
    await tablet.open()
    await clock.pass(hourMs)
    await bob.messenger.sendGroup(key, 'Meanwhile')
    await clock.pass(2 * dayMs)
    t.strictSame(await tablet.texts(current(bob)), ['Meanwhile'])
    t.equal((await carol.texts(current(bob))).filter((text) => text === 'Meanwhile').length, 1)
    await tablet.messenger.close()
  },
)

t.test('a forked direct chat with a released client continues in a new group', async (t) => {
  const { place, clock, office, alice, bob } = await createMixedGroup(t, 5061)
  await bob.messenger.send('alice', 'Hello')
  await clock.pass(2 * dayMs)
  await alice.messenger.send('bob', 'Before')
  await clock.pass(hourMs)
  await alice.messenger.close()
  const forgetSlots = office.backUpSlots()
  office.swallowed.add('alice')
  const laptop = new Device(place, 'bob')
  register(place, 'bob', [bob, laptop], 2)
  await laptop.open()
  t.teardown(() => closeAll([laptop]))
  await clock.pass(12 * hourMs)
  office.swallowed.clear()
  forgetSlots()
  await alice.open()
  await clock.pass(12 * hourMs)
  await alice.messenger.send('bob', 'After')
  await clock.pass(5 * 60_000)
  for (const one of [bob, laptop]) t.equal((await one.texts('@alice')).at(-1), 'After')
})

t.test(
  "a retired admin's successor gets in although his invitation from 0.3.0 has expired",
  async (t) => {
    const place = createWorld(5062)
    const { clock, office } = place
    const released = await loadReleasedMessenger('cc07c4f')
    const [alice] = await openReleasedDevices(place, 'alice', released)
    const [erin] = await openReleasedDevices(place, 'erin', released)
    const [bob, carol, dave] = [
      await openUser(place, 'bob'),
      await openUser(place, 'carol'),
      await openUser(place, 'dave'),
    ]
    const members = [bob, carol, dave, erin]
    t.teardown(() => closeAll(members))
    // Bob learns of the group from the answers in this one.
    const other = await bob.messenger.createGroup('Other', ['carol', 'dave'])
    await clock.pass(hourMs)
    for (const one of [carol, dave]) await one.messenger.acceptRequest(other)
    await clock.pass(hourMs)
    await bob.messenger.close()
    const key = await alice.messenger.createGroup(
      'Walks',
      members.map(({ name }) => name),
      { hasAdmins: true },
    )
    await clock.pass(hourMs)
    for (const one of members.slice(1)) await one.messenger.acceptRequest(key)
    await clock.pass(3 * hourMs)
    alice.kill()
    office.retire('alice')
    await clock.pass(30 * dayMs)

    await bob.open()
    for (const one of [carol, dave]) await one.messenger.sendGroup(key, 'Waiting')
    await clock.pass(12 * hourMs)
    t.ok(bob.messenger.conversation(key))
    await clock.pass(dayMs)
    for (const one of [bob, erin])
      await one.messenger.sendGroup(one.messenger.currentGroup(key), one.name)
    await clock.pass(hourMs)
    for (const one of members)
      t.strictSame(
        (await one.texts(one.messenger.currentGroup(key))).slice(-2).sort(),
        ['bob', 'erin'],
        one.name,
      )
    t.not(erin.messenger.currentGroup(key), key)
  },
)

t.test('a device of the old group joins the successor although its key has changed', async (t) => {
  const { place, clock, office, bob, carol, key, current } = await createMixedGroup(t, 5034)
  office.silent.add('alice')
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(12 * hourMs)
  await carol.messenger.close()
  const fresh = new Device(place, 'carol')
  register(place, 'carol', [fresh, carol], 2)
  await fresh.open()
  t.teardown(() => closeAll([fresh]))
  await clock.pass(13 * hourMs)
  t.equal(fresh.messenger.conversation(current(bob)), undefined, 'a new device needs trust')
  await carol.open()
  await clock.pass(hourMs)
  t.not(current(bob), key)
  t.equal(current(carol), current(bob))
})

t.test('a removal that overtakes a claim does not replace the group', async (t) => {
  const { clock, office, alice, bob, carol, key, current } = await createMixedGroup(t, 5038)
  office.setHomeNodes('alice', [new Uint8Array(32).fill(201)])
  await bob.messenger.close()
  const mail = office.mail(bob.address, () => true)
  let delayMs = 20_000
  const postInOrder = async (...given) => {
    await clock.sleep(delayMs)
    return mail.postInOrder(...given)
  }
  bob.options = { mail: { ...mail, postInOrder } }
  await bob.open()
  await bob.messenger.invite(key, ['dave'])
  await clock.pass(5_000)
  delayMs = 0
  await alice.messenger.remove(key, carol.name)
  await clock.pass(hourMs)
  t.equal(current(bob), key)
  t.strictSame(bob.messenger.conversation(key).members, ['alice', 'dave'])
})
