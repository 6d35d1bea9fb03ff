/** Tests that messages and settings reach a device although its name, its author or its folder has changed. */

import t from 'tap'
import {
  backUp,
  backUpWithPositions,
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  openBeforeFetching,
  unreadTextsOf,
  whileLosing,
} from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'

t.test(
  "the author's other device fills a gap, but not with what a newcomer must not read",
  async (t) => {
    const { world, clock, alice, phone, laptop, key } = await createSettledGroup(1)
    const early = await laptop.messenger.sendGroup(key, 'early')
    const dave = await openUser(world, 'dave')
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(minute)
    await dave.messenger.acceptRequest(key)
    await clock.pass(2 * hour)
    await dave.messenger.close()
    await laptop.messenger.edit(early.key, 'still early')
    const late = await laptop.messenger.sendGroup(key, 'late')
    await clock.pass(minute)
    await laptop.messenger.edit(late.key, 'later')
    await clock.pass(hour)
    await laptop.messenger.close()
    await clock.pass(16 * day)
    await dave.open()
    await clock.pass(3 * hour)
    t.strictSame([await dave.texts(key), await countGapNotes(dave, key)], [['later'], 0])
    t.equal((await phone.messenger.message(late.key))?.deliveries?.dave?.isConfirmed, true)
  },
)

t.test('a restored device finds the chats that began after its copy was made', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(2)
  const restore = await backUp(bob)
  const later = await alice.messenger.createGroup('Later', ['bob'])
  await alice.messenger.sendGroup(later, 'in a group')
  await alice.messenger.send('bob', 'directly')
  await alice.messenger.sendGroup(key, 'one')
  await clock.pass(2 * hour)
  await restore()
  await alice.messenger.sendGroup(key, 'two')
  await clock.pass(6 * hour)
  t.strictSame(
    [await bob.texts(key), await bob.texts(later), await bob.texts('@alice')],
    [['one', 'two'], ['in a group'], ['directly']],
  )
})

t.test(
  'a message to a name that has just been recovered follows when its key is accepted',
  async (t) => {
    const { world, clock, alice, bob } = await createSettledGroup(3)
    await alice.messenger.send('bob', 'before')
    await clock.pass(2 * hour)
    await whileLosing(bob, () => alice.messenger.send('bob', 'unread'))
    await bob.messenger.close()
    const recovered = new Device(world, 'bob')
    register(world, 'bob', [recovered], 2)
    await recovered.open()
    await clock.pass(hour)
    t.equal(alice.messenger.contacts().find(({ name }) => name === 'bob')?.state, 'changed')
    t.strictSame(await recovered.texts('@alice'), [])
    await alice.messenger.accept('bob')
    await clock.pass(minute)
    t.strictSame(await recovered.texts('@alice'), ['unread'])
  },
)

t.test('a newcomer gets a title that its inviter has not seen', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(4)
  await whileLosing(alice, () => bob.messenger.rename(key, 'Runs'))
  const dave = await openUser(world, 'dave')
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(minute)
  t.equal(dave.messenger.conversation(key)?.title, 'Runs')
})

t.test('reading a group after being removed from it counts on the other device', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(5)
  await phone.messenger.send('bob', 'hello')
  const last = await alice.messenger.sendGroup(key, 'goodbye')
  await clock.pass(minute)
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  t.strictSame(await unreadTextsOf(laptop), ['goodbye'])
  await phone.messenger.noteShown([last.key])
  await clock.pass(hour)
  t.strictSame(await unreadTextsOf(laptop), [])
})

t.test('reading a group before learning of the removal counts on the other device', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(5)
  await phone.messenger.send('bob', 'hello')
  const last = await alice.messenger.sendGroup(key, 'goodbye')
  await clock.pass(hour)
  await phone.messenger.close()
  await alice.messenger.remove(key, 'carol')
  await clock.pass(hour)
  const fetch = await openBeforeFetching(phone)
  await phone.messenger.noteShown([last.key])
  await clock.pass(minute)
  fetch()
  await clock.pass(hour)
  t.strictSame(await unreadTextsOf(laptop), [])
})

t.test('a new device joins a direct chat within the hour while its sequencer is off', async (t) => {
  const { world, clock, alice, bob } = await createSettledGroup(6)
  await alice.messenger.send('bob', 'before')
  await clock.pass(2 * hour)
  world.office.silent.add('alice')
  const tablet = new Device(world, 'bob')
  register(world, 'bob', [bob, tablet], 2)
  await tablet.open()
  await alice.messenger.send('bob', 'since')
  await clock.pass(hour)
  t.strictSame(await tablet.texts('@alice'), ['since'])
})

t.test('a timer that is set while the first message waits reaches its recipient', async (t) => {
  const world = createWorld(7)
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  world.office.isDown = true
  const { key } = await alice.messenger.send('bob', 'stays')
  await alice.messenger.setLifetime('@bob', day)
  world.office.isDown = false
  await world.clock.pass(hour)
  t.equal(bob.messenger.conversation('@alice')?.lifetimeMs, day)
  const row = await bob.memory.get('history', key.replace('@bob', '@alice'))
  t.strictSame([row?.text, row?.endsAtMs], ['stays', undefined])
})

t.test('an old message that an edit brings to a new device stays read', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(8)
  const [read, unread] = [
    await alice.messenger.sendGroup(key, 'a'),
    await alice.messenger.sendGroup(key, 'b'),
  ]
  await clock.pass(hour)
  await bob.memory.commit([{ table: 'news', remove: read.key }])
  const tablet = new Device(world, 'bob')
  register(world, 'bob', [bob, tablet], 2)
  await tablet.open()
  await clock.pass(7 * hour)
  await alice.messenger.edit(read.key, 'read')
  await alice.messenger.edit(unread.key, 'unread')
  await clock.pass(hour)
  t.strictSame(
    [await tablet.texts(key), await unreadTextsOf(tablet)],
    [['read', 'unread'], ['unread']],
  )
})

t.test(
  'messages that their author has lost in a restore still reach the other devices',
  async (t) => {
    const { clock, bob, phone, laptop, key } = await createSettledGroup(20)
    const restore = await backUp(bob)
    await laptop.messenger.close()
    await bob.messenger.sendGroup(key, 'lost 1')
    await bob.messenger.sendGroup(key, 'lost 2')
    await clock.pass(hour)
    await restore()
    await bob.messenger.sendGroup(key, 'new')
    await clock.pass(20 * day)
    await laptop.open()
    await clock.pass(3 * hour)
    for (const one of [phone, laptop])
      t.strictSame(
        [await one.texts(key), await countGapNotes(one, key)],
        [['lost 1', 'lost 2', 'new'], 0],
      )
  },
)

t.test(
  'a restored device that uses its numbers again gets back more than fits one answer',
  async (t) => {
    const { clock, laptop, key } = await createSettledGroup(21)
    await laptop.messenger.sendGroup(key, 'kept')
    await clock.pass(hour)
    const restore = await backUp(laptop)
    const lost = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(15_000))
    for (const text of lost) await laptop.messenger.sendGroup(key, text)
    await clock.pass(hour)
    await restore()
    await laptop.messenger.sendGroup(key, 'new')
    await clock.pass(6 * hour)
    const starts = (await laptop.texts(key)).map((text) => text.slice(0, 4))
    t.strictSame(starts, ['kept', 'aaaa', 'bbbb', 'cccc', 'dddd', 'new'])
    t.equal(await countGapNotes(laptop, key), 0)
  },
)

t.test(
  'a group message can be sent again while a recovered member has no device there',
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(22)
    await bob.messenger.close()
    const recovered = new Device(world, 'bob')
    register(world, 'bob', [recovered], 2)
    await recovered.open()
    await alice.messenger.close()
    await alice.open()
    const message = await alice.messenger.sendGroup(key, 'Welcome back')
    await clock.pass(hour)
    t.equal((await alice.messenger.message(message.key))?.deliveries?.bob?.state, 'failed')
    await Promise.all([alice.messenger.accept('bob'), alice.messenger.retry(message.key)])
    await clock.pass(hour)
    t.strictSame(await recovered.texts(key), ['Welcome back'])
  },
)

t.test('a member is told of messages that expired, and that their author has lost', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(23)
  const restore = await backUp(bob)
  await alice.messenger.close()
  await bob.messenger.sendGroup(key, 'lost')
  await clock.pass(hour)
  await restore()
  await bob.messenger.sendGroup(key, 'new')
  await clock.pass(20 * day)
  await alice.open()
  await clock.pass(3 * hour)
  t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['new'], 1])
})

t.test('a member who has only the first of two lost messages is told of the other', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(24)
  const restore = await backUp(bob)
  await bob.messenger.sendGroup(key, 'received')
  await clock.pass(hour)
  await alice.messenger.close()
  await bob.messenger.sendGroup(key, 'lost')
  await clock.pass(hour)
  await restore()
  await bob.messenger.sendGroup(key, 'new')
  await clock.pass(20 * day)
  await alice.open()
  await clock.pass(3 * hour)
  t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['received', 'new'], 1])
})

t.test('a member who has only the last of two lost messages is told of the other', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(25)
  const restore = await backUp(bob)
  await alice.messenger.close()
  await bob.messenger.sendGroup(key, 'lost')
  await clock.pass(20 * day)
  await bob.messenger.sendGroup(key, 'received')
  await clock.pass(hour)
  await restore()
  await clock.pass(hour)
  await alice.open()
  await clock.pass(3 * hour)
  await bob.messenger.sendGroup(key, 'new')
  await clock.pass(3 * hour)
  t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['received', 'new'], 1])
})

t.test('a member is told of a further lost message that another one reports later', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(26)
  const restore = await backUp(bob)
  await bob.messenger.sendGroup(key, 'received')
  await clock.pass(hour)
  await whileLosing(alice, () => bob.messenger.sendGroup(key, 'lost'))
  for (const one of [phone, laptop]) await one.messenger.close()
  await restore()
  await bob.messenger.sendGroup(key, 'new')
  await clock.pass(day)
  t.equal(await countGapNotes(alice, key), 0)
  for (const one of [phone, laptop]) await one.open()
  await clock.pass(day)
  t.strictSame([await alice.texts(key), await countGapNotes(alice, key)], [['received', 'new'], 1])
  t.strictSame([(await phone.texts(key)).length, await countGapNotes(phone, key)], [3, 0])
})

t.test('a returning device reaches a contact who has lost their chat in a restore', async (t) => {
  const world = createWorld(27)
  const { clock, office } = world
  office.keepCommitLog()
  office.keepsWelcomes = true
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await clock.pass(hour)
  const restore = await backUpWithPositions(alice)
  await bob.messenger.close()
  await alice.messenger.send('bob', 'lost')
  await clock.pass(hour)
  await restore()
  await clock.pass(20 * day)
  await bob.open()
  await clock.pass(minute)
  await bob.messenger.send('alice', 'I am back')
  await clock.pass(2 * hour)
  t.strictSame(await alice.texts('@bob'), ['I am back'])
})
