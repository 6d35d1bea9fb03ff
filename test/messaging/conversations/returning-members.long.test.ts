/** Tests what a member gets when she returns to a group, after weeks offline or after leaving it. */
import t from 'tap'
import {
  backUpWithPositions,
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  openBeforeFetching,
  whileLosing,
} from './gaps.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { updateLeaf } from './three-members.js'
import { createWalks } from './walks.js'

t.test('a gap is filled although author and reader are online in turn, weeks apart', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(5)
  world.office.keepsWelcomes = true
  world.office.keepCommitLog()
  for (const one of [bob, phone, laptop]) await one.messenger.close()
  await alice.messenger.sendGroup(key, 'missed')
  await clock.pass(hour)
  await alice.messenger.close()
  for (const one of [bob, alice, bob]) {
    await clock.pass(20 * day)
    await one.open()
    await clock.pass(hour)
    await one.messenger.close()
  }
  await bob.open()
  t.strictSame(await bob.texts(key), ['missed'])
})

t.test('a message that came with a changed key is passed on with its mark', async (t) => {
  const { world, clock, bob, phone, laptop, key } = await createSettledGroup(8)
  world.office.keepCommitLog()
  await bob.messenger.sendGroup(key, 'old key')
  await clock.pass(hour)
  await laptop.messenger.close()
  register(world, 'bob', [bob], 2, new Device(world, 'bob').signer.publicKey)
  await clock.pass(day)
  const sent = await bob.messenger.sendGroup(key, 'new key')
  await clock.pass(hour)
  await bob.messenger.close()
  await clock.pass(16 * day)
  await laptop.open()
  await clock.pass(hour)
  for (const one of [phone, laptop])
    t.equal((await one.messenger.message(sent.key))?.isDoubtful, true)
})

t.test('a timer that was turned off during an absence deletes no message', async (t) => {
  const { world, clock, alice, bob, phone, key } = await createSettledGroup(9)
  world.office.keepCommitLog()
  await alice.messenger.changeRoles(key, { restrict: ['timer'] })
  await alice.messenger.setLifetime(key, day)
  await clock.pass(hour)
  await bob.messenger.close()
  await alice.messenger.setLifetime(key, 0)
  await clock.pass(hour)
  await alice.messenger.close()
  await clock.pass(15 * day)
  const sent = await phone.messenger.sendGroup(key, 'stays')
  await clock.pass(hour)
  await bob.open()
  await clock.pass(hour)
  await bob.messenger.noteShown([sent.key])
  await clock.pass(2 * day)
  t.strictSame(await bob.texts(key), ['stays'])
})

t.test('a gap is filled by an author who has left the group and come back', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(10)
  world.office.keepCommitLog()
  await bob.messenger.sendGroup(key, 'one')
  await clock.pass(hour)
  for (const one of [phone, laptop]) await one.messenger.close()
  await bob.messenger.sendGroup(key, 'two')
  await clock.pass(15 * day)
  await bob.messenger.leave(key)
  await clock.pass(hour)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(hour)
  await bob.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'three')
  await phone.open()
  await clock.pass(day)
  t.strictSame(
    [await phone.texts(key), await countGapNotes(phone, key)],
    [['one', 'two', 'three'], 0],
  )
})

t.test(
  'a returning device gets the expired messages of a member who joined meanwhile',
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(11)
    world.office.keepCommitLog()
    await bob.messenger.close()
    const dave = await openUser(world, 'dave')
    // Bob asks only the first five members whether his state is current, and their receipts would reveal a gap.
    const others = ['anna', 'ben', 'cleo']
    for (const name of others) await (await openUser(world, name)).messenger.close()
    await alice.messenger.invite(key, [...others, 'dave'])
    await clock.pass(hour)
    await dave.messenger.acceptRequest(key)
    await dave.messenger.sendGroup(key, 'I am new here')
    await clock.pass(40 * day)
    await bob.open()
    await clock.pass(3 * hour)
    t.strictSame((await bob.texts(key)).slice(-1), ['I am new here'])
  },
)

t.test('one request fills a gap that needs several answers', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(12)
  await bob.messenger.close()
  const texts = [...'abcde'].map((letter) => letter.repeat(15_000))
  for (const text of texts) await alice.messenger.sendGroup(key, text)
  await clock.pass(40 * day)
  await alice.messenger.close()
  for (const device of [bob, alice]) {
    await device.open()
    await clock.pass(hour)
    await device.messenger.close()
  }
  await bob.open()
  await clock.pass(minute)
  const initials = (await bob.texts(key))
    .filter((text) => texts.includes(text))
    .map((text) => text[0])
  t.equal(initials.join(''), 'abcde')
})

t.test('a member who deletes a group and is invited again is told of no loss', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(13)
  for (const text of ['one', 'two']) await bob.messenger.sendGroup(key, text)
  await clock.pass(hour)
  await bob.messenger.deleteConversation(key)
  await clock.pass(day)
  await alice.messenger.invite(key, ['bob'])
  await clock.pass(hour)
  await bob.messenger.acceptRequest(key)
  await bob.messenger.sendGroup(key, 'three')
  await clock.pass(day)
  t.strictSame((await alice.texts(key)).slice(-3), ['one', 'two', 'three'])
  t.strictSame(await bob.texts(key), ['three'])
  t.strictSame([await countGapNotes(alice, key), await countGapNotes(bob, key)], [0, 0])
})

t.test(
  'a returning device waits only hours for a silent sequencer, also with an unconfirmed commit',
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(14)
    const { office } = world
    office.keepCommitLog()
    await bob.messenger.close()
    await alice.messenger.changeRoles(key, { promote: ['carol'] })
    await clock.pass(hour)
    office.swallowed.add('bob')
    await alice.messenger.changeRoles(key, { restrict: ['timer'] })
    await clock.pass(13 * day)
    office.swallowed.clear()
    await alice.messenger.sendGroup(key, 'hello')
    await clock.pass(hour)
    office.silent.add('alice')
    await bob.open()
    await clock.pass(6 * hour)
    t.strictSame(await bob.texts(key), ['hello'])
  },
)

t.test(
  'a device that has missed all replies in a direct chat changes to its new MLS group',
  async (t) => {
    const world = createWorld(15)
    const alice = await openUser(world, 'alice')
    const [phone, laptop] = (await openDevices(world, 'bob', 2)) as [Device, Device]
    await alice.messenger.close()
    await phone.messenger.send('alice', 'hello')
    await world.clock.pass(hour)
    await laptop.messenger.close()
    await alice.open()
    await world.clock.pass(minute)
    await alice.messenger.acceptRequest('@bob')
    await world.clock.pass(16 * day)
    await alice.messenger.recreate('@bob', '')
    await world.clock.pass(hour)
    await laptop.open()
    await world.clock.pass(minute)
    const [expected, actual] = await Promise.all(
      [phone, laptop].map(async ({ memory }) =>
        (await memory.all('groups')).filter((one) => !one.isSuperseded).map(({ key }) => key),
      ),
    )
    t.strictSame(actual, expected)
  },
)

t.test(
  'a member who has missed a recreation is told when he writes in the old group',
  async (t) => {
    const { clock, alice, bob, key } = await createWalks(t)
    await whileLosing(bob, () => alice.messenger.recreate(key, 'A fresh start'))
    for (const text of ['One', 'Two']) await bob.messenger.sendGroup(key, text)
    await clock.pass(hour)
    const { successor } = alice.messenger.conversation(key)
    t.ok(successor)
    t.equal(bob.messenger.conversation(key).successor, successor)
    const notes = (await bob.messenger.history(key)).filter(({ note }) => note === 'recreated')
    t.strictSame(
      notes.map(({ text }) => text),
      ['A fresh start'],
    )
  },
)

t.test('a member stays in a group that a name recreates which he has blocked', async (t) => {
  const { clock, alice, bob, phone, key } = await createWalks(t)
  await bob.messenger.block('alice')
  const next = await alice.messenger.recreate(key, '')
  const again = await alice.messenger.recreate(key, '')
  const other = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  await clock.pass(minute)
  await phone.messenger.sendGroup(next, 'Still here')
  await clock.pass(minute)
  t.strictSame(await bob.texts(next), ['Still here'])
  await clock.pass(3 * hour)
  for (const one of [again, other]) t.equal(bob.messenger.conversation(one), undefined)
  t.strictSame(alice.messenger.conversation(other).members, ['carol'])
})

for (const source of ['log', 'mailbox'])
  t.test(
    `an old, unsent message reaches a member whose renewal is read from the ${source}`,
    async (t) => {
      const { clock, office, alice, bob, phone, key } = await createWalks(t)
      office.full.add('bob')
      await alice.messenger.sendGroup(key, 'Written long ago')
      await clock.pass(minute)
      await alice.messenger.close()
      office.full.clear()
      await clock.pass(source === 'log' ? 0 : 27 * day)
      const restore = await backUpWithPositions(bob)
      await updateLeaf(bob)
      await clock.pass(hour)
      await phone.messenger.sendGroup(key, 'Before')
      await clock.pass(hour)
      await restore()
      await clock.pass(source === 'log' ? 30 * day : 3 * day)
      const fetch = await openBeforeFetching(alice)
      await clock.pass(minute)
      fetch()
      await clock.pass(5 * minute)
      t.ok((await bob.texts(key)).includes('Written long ago'))
      t.notOk(JSON.stringify(alice.events).includes('"expired"'), 'it is not given up first')
    },
  )
