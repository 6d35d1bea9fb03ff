import t from 'tap'
import {
  backUp,
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  unreadTextsOf,
  whileLosing,
} from './gaps.js'
import { createWorld, Device, openUser, register } from './people.js'
import { recover } from './recover.js'

t.test(
  'a gap has one note until its author fills it, and the two are never online together',
  async (t) => {
    const { clock, alice, bob, key } = await createSettledGroup(1)
    await whileLosing(bob, async () => {
      for (const text of ['one', 'two']) await alice.messenger.sendGroup(key, text)
    })
    await alice.messenger.sendGroup(key, 'three')
    await clock.pass(15_000)
    await alice.messenger.close()
    await clock.pass(hour)
    t.strictSame([await bob.texts(key), await countGapNotes(bob, key)], [['three'], 1])
    await bob.messenger.close()
    await alice.open()
    await clock.pass(hour)
    await alice.messenger.close()
    await bob.open()
    await clock.pass(minute)
    t.strictSame(
      [await bob.texts(key), await countGapNotes(bob, key)],
      [['one', 'two', 'three'], 0],
    )
  },
)

t.test('another own device fills a gap while the author is away', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(2)
  const [date, secret] = [
    await alice.messenger.sendGroup(key, '3 May'),
    await alice.messenger.sendGroup(key, '4711'),
  ]
  await clock.pass(minute)
  await whileLosing(laptop, async () => {
    await alice.messenger.sendGroup(key, 'missed')
    await alice.messenger.edit(date.key, '9 May')
    await alice.messenger.react(date.key, '👍')
    await alice.messenger.deleteForAll(secret.key)
    await clock.pass(minute)
    await phone.messenger.sendGroup(key, 'mine')
  })
  await alice.messenger.sendGroup(key, 'last')
  await clock.pass(15_000)
  await alice.messenger.close()
  await clock.pass(minute)
  t.strictSame(await laptop.texts(key), ['9 May', 'missed', 'mine', 'last'])
  const shown = (await laptop.messenger.history(key)).filter(({ kind }) => kind === 'text')
  t.strictSame(
    shown.map(({ isBrought }) => isBrought),
    [true, true, undefined, undefined],
    'only the phone vouches for what it passed on',
  )
  t.equal(shown[0]?.reactions?.length, 1)
  t.equal(shown[2]?.deliveries?.bob?.isConfirmed, true)
})

t.test(
  'after three weeks away, a member has the messages and settings, but nothing that is gone',
  async (t) => {
    const { clock, alice, bob, key } = await createSettledGroup(3)
    await bob.messenger.close()
    await alice.messenger.rename(key, 'Runs')
    await alice.messenger.changeLink(key, { entry: 'by-hand' })
    const early = await alice.messenger.sendGroup(key, 'early')
    const deleted = await alice.messenger.sendGroup(key, 'deleted')
    await clock.pass(minute)
    await alice.messenger.deleteForAll(deleted.key)
    await alice.messenger.setLifetime(key, day)
    await alice.messenger.sendGroup(key, 'disappeared')
    await clock.pass(20 * day)
    t.equal((await alice.messenger.message(early.key))?.deliveries?.bob?.state, 'expired')
    await bob.open()
    await clock.pass(3 * hour)
    t.strictSame(await bob.texts(key), ['early'])
    const { title, lifetimeMs, entry } = bob.messenger.conversation(key) ?? {}
    t.strictSame([title, lifetimeMs, entry], ['Runs', day, 'by-hand'])
    t.equal(
      (await bob.memory.get('history', early.key))?.endsAtMs,
      undefined,
      'the later timer does not apply',
    )
    t.equal((await alice.messenger.message(early.key))?.deliveries?.bob?.isConfirmed, true)
    t.equal(await countGapNotes(bob, key), 0)
  },
)

t.test(
  'a laptop that was closed for weeks gets the blocks, marks, deletions and read state',
  async (t) => {
    const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(4)
    const [read, deleted] = [
      await alice.messenger.sendGroup(key, 'read'),
      await bob.messenger.sendGroup(key, 'deleted'),
    ]
    await clock.pass(minute)
    await laptop.messenger.close()
    const later = await alice.messenger.sendGroup(key, 'read later')
    await alice.messenger.sendGroup(key, 'unread')
    await clock.pass(minute)
    await phone.messenger.noteShown([read.key, later.key])
    await phone.memory.commit([read, later].map((one) => ({ table: 'news', remove: one.key })))
    await phone.messenger.deleteForMe([deleted.key])
    await phone.messenger.mark(key, { isMuted: true })
    await phone.messenger.block('bob')
    await clock.pass(20 * day)
    await laptop.open()
    await clock.pass(3 * hour)
    t.strictSame(await laptop.texts(key), ['read', 'read later', 'unread'])
    t.strictSame(await unreadTextsOf(laptop), ['unread'])
    t.ok(laptop.messenger.conversation(key)?.isMuted)
    t.ok(laptop.messenger.contacts().find(({ name }) => name === 'bob')?.isBlocked)
  },
)

t.test(
  'a newcomer gets the current title, no earlier message, and no note about a gap',
  async (t) => {
    const { world, clock, alice, key } = await createSettledGroup(5)
    const dave = await openUser(world, 'dave')
    const before = await alice.messenger.sendGroup(key, 'before')
    await alice.messenger.rename(key, 'Runs')
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(minute)
    t.equal(dave.messenger.conversation(key)?.title, 'Runs')
    await dave.messenger.acceptRequest(key)
    await alice.messenger.edit(before.key, 'edited')
    await alice.messenger.sendGroup(key, 'after')
    await clock.pass(3 * hour)
    t.strictSame(await dave.texts(key), ['after'])
    t.notOk(
      dave.events.some(
        (event) => event.kind === 'message' && event.message.note === 'messages-lost',
      ),
    )
  },
)

t.test('a further device gets all messages since it was listed, and no earlier one', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(6)
  await alice.messenger.sendGroup(key, 'before')
  await clock.pass(hour)
  const tablet = new Device(world, 'bob')
  register(world, 'bob', [bob, tablet], 2)
  const texts = Array.from({ length: 25 }, (_, i) => `meanwhile ${i}`)
  for (const text of texts) await alice.messenger.sendGroup(key, text)
  await tablet.open()
  await bob.messenger.syncDevices()
  await clock.pass(3 * hour)
  t.strictSame(await tablet.texts(key), texts)
})

t.test(
  "a further device gets the messages of an author's closed device from another one",
  async (t) => {
    const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(9)
    await bob.messenger.close()
    for (const one of [phone, laptop]) await one.messenger.sendGroup(key, 'before')
    await clock.pass(hour)
    const tablet = new Device(world, 'bob')
    register(world, 'bob', [bob, tablet], 2)
    await phone.messenger.sendGroup(key, 'meanwhile')
    await clock.pass(3 * hour)
    await phone.messenger.close()
    await tablet.open()
    await alice.messenger.sendGroup(key, 'after')
    await clock.pass(2 * day)
    t.strictSame(await tablet.texts(key), ['meanwhile', 'after'])
  },
)

t.test('a gap that exceeds one answer is filled in its order', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(7)
  const texts = ['a', '字'.repeat(16_000), 'b', 'c'.repeat(15_000), 'd'.repeat(15_000)]
  await whileLosing(bob, async () => {
    for (const text of texts) await alice.messenger.sendGroup(key, text)
  })
  await alice.messenger.sendGroup(key, 'last')
  await clock.pass(8 * hour)
  t.strictSame(
    (await bob.texts(key)).map(({ length }) => length),
    [...texts, 'last'].map(({ length }) => length),
  )
})

for (const count of [1, 3, 8]) {
  t.test(
    `a restored device loses none of ${count} messages whose numbers and keys it uses again`,
    async (t) => {
      const { clock, alice, bob, key } = await createSettledGroup(10 + count)
      const restore = await backUp(bob)
      const old = ['old 1', 'old 2', 'old 3']
      for (const text of old) await bob.messenger.sendGroup(key, text)
      await clock.pass(minute)
      await alice.messenger.sendGroup(key, 'reply')
      await clock.pass(hour)
      await restore()
      const texts = Array.from({ length: count }, (_, i) => `new ${i}`)
      for (const text of texts) await bob.messenger.sendGroup(key, text)
      const untrue = new Set<string>()
      for (let i = 0; i < 240; i++) {
        await clock.pass(minute)
        const shown = await alice.texts(key)
        for (const { text, deliveries } of await bob.messenger.history(key))
          if (deliveries?.alice?.isConfirmed && !shown.includes(text)) untrue.add(text)
      }
      t.strictSame([...untrue], [], 'a receipt for the old numbers confirms no new message')
      t.strictSame(await alice.texts(key), [...old, 'reply', ...texts])
      t.strictSame(await bob.texts(key), ['reply', ...texts])
      t.equal(await countGapNotes(bob, key), 1, 'a note stands for the old messages')
    },
  )
}

t.test('a message whose receipt has expired is confirmed once both are back', async (t) => {
  const world = createWorld(8)
  const { clock } = world
  const [alice, bob] = [await openUser(world, 'alice'), await openUser(world, 'bob')]
  await alice.messenger.send('bob', 'hi')
  await clock.pass(minute)
  await bob.messenger.send('alice', 'hi')
  await clock.pass(2 * hour)
  const { key } = await alice.messenger.send('bob', 'read at once')
  await clock.pass(1_000)
  await alice.messenger.close()
  await clock.pass(25 * day)
  await bob.messenger.close()
  await alice.open()
  await clock.pass(25 * day)
  const delivery = async () => (await alice.messenger.message(key))?.deliveries?.bob
  t.equal((await delivery())?.isConfirmed, false, 'the message may have arrived')
  await bob.open()
  await clock.pass(3 * hour)
  t.strictSame(await delivery(), { state: 'delivered', isConfirmed: true })
})

t.test('two renamings at once end in one title', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(9)
  await Promise.all([alice.messenger.rename(key, 'Runs'), bob.messenger.rename(key, 'Hikes')])
  await clock.pass(minute)
  t.strictSame(
    [alice, bob, phone].map((one) => one.messenger.conversation(key)?.title),
    ['Runs', 'Runs', 'Runs'],
  )
})

t.test(
  'a device in use gets copies and read marks within seconds, and any other gets them with a reply',
  async (t) => {
    const { clock, alice, phone, laptop, key } = await createSettledGroup(20)
    await phone.messenger.sendGroup(key, 'question')
    await clock.pass(11_000)
    t.strictSame(await laptop.texts(key), [])
    const reply = await alice.messenger.sendGroup(key, 'reply')
    await clock.pass(11_000)
    t.strictSame(await laptop.texts(key), ['question', 'reply'])
    await laptop.messenger.attend()
    await clock.pass(10 * minute)
    await phone.messenger.noteShown([reply.key])
    await phone.messenger.sendGroup(key, 'thanks')
    await clock.pass(10_000)
    t.strictSame([(await laptop.texts(key)).at(-1), await unreadTextsOf(laptop)], ['thanks', []])
  },
)

t.test(
  'an own device supplies the deletion of a lost device as soon as the new key is accepted',
  async (t) => {
    const { world, clock, bob, phone, laptop, key } = await createSettledGroup(22)
    const secret = await bob.messenger.sendGroup(key, '4711')
    await clock.pass(hour)
    await laptop.messenger.close()
    await bob.messenger.deleteForAll(secret.key)
    await clock.pass(hour)
    await recover(t, world, bob)
    await clock.pass(20 * day)
    await laptop.open()
    await laptop.messenger.checkContact('bob')
    await clock.pass(4 * day)
    t.strictSame([await phone.texts(key), await laptop.texts(key)], [[], ['4711']])
    await laptop.messenger.accept('bob')
    await clock.pass(5 * minute)
    t.strictSame([await laptop.texts(key), await countGapNotes(laptop, key)], [[], 0])
  },
)

t.test('a deletion applies on the device that accepts a new key last', async (t) => {
  const { world, clock, bob, phone, laptop, key } = await createSettledGroup(21)
  const secret = await bob.messenger.sendGroup(key, '4711')
  await clock.pass(hour)
  register(world, 'bob', [bob], 2, world.random(33).fill(2, 0, 1))
  for (const one of [phone, laptop]) await one.messenger.checkContact('bob')
  await phone.messenger.accept('bob')
  await bob.messenger.deleteForAll(secret.key)
  await clock.pass(hour)
  t.strictSame([await phone.texts(key), await laptop.texts(key)], [[], ['4711']])
  await laptop.messenger.accept('bob')
  await clock.pass(2 * hour)
  t.strictSame([await laptop.texts(key), await countGapNotes(laptop, key)], [[], 0])
})

t.test(
  'only a message that the user has read counts as read, and one that has disappeared goes',
  async (t) => {
    const { clock, alice, phone, laptop, key } = await createSettledGroup(22)
    const transferred = await alice.messenger.sendGroup(key, 'unread')
    await alice.messenger.setLifetime(key, minute)
    const brief = await alice.messenger.sendGroup(key, 'brief')
    await clock.pass(minute)
    await whileLosing(laptop, async () => {
      // A history transfer stores messages without unread marks.
      const row = await phone.memory.get('history', transferred.key)
      if (row === undefined) throw new Error('The phone lacks the message.')
      await phone.memory.commit([
        { table: 'news', remove: row.key },
        { table: 'history', put: { ...row, isBrought: true } },
      ])
      await phone.messenger.noteShown([brief.key])
      await alice.messenger.setLifetime(key, 0)
    })
    await alice.messenger.sendGroup(key, 'last')
    await clock.pass(hour)
    t.strictSame(
      [await laptop.texts(key), (await unreadTextsOf(laptop)).sort()],
      [
        ['unread', 'last'],
        ['last', 'unread'],
      ],
    )
  },
)

t.test(
  'a member who is invited again gets nothing from between, but notices a later gap',
  async (t) => {
    const { clock, alice, bob, key } = await createSettledGroup(23)
    await bob.messenger.sendGroup(key, 'hello')
    await clock.pass(hour)
    await alice.messenger.remove(key, 'bob')
    await clock.pass(hour)
    const between = await alice.messenger.sendGroup(key, 'between')
    await alice.messenger.invite(key, ['bob'])
    await clock.pass(minute)
    await bob.messenger.acceptRequest(key)
    await alice.messenger.sendGroup(key, 'welcome')
    await clock.pass(3 * hour)
    await whileLosing(bob, () => alice.messenger.sendGroup(key, 'missed'))
    await alice.messenger.edit(between.key, 'edited')
    await clock.pass(3 * hour)
    t.strictSame(
      [await bob.texts(key), await countGapNotes(bob, key)],
      [['hello', 'welcome', 'missed'], 0],
    )
  },
)

t.test('a device that is added seconds after a lookup of its name is read', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(24)
  await alice.messenger.checkContact('bob')
  await clock.pass(5_000)
  const tablet = new Device(world, 'bob')
  register(world, 'bob', [bob, tablet], 2)
  await tablet.open()
  await bob.messenger.syncDevices()
  await clock.until(() => tablet.messenger.conversation(key) !== undefined, 'the Welcome')
  await tablet.messenger.sendGroup(key, 'from the tablet')
  await clock.pass(minute)
  t.strictSame([await alice.texts(key), alice.warnings()], [['from the tablet'], []])
})

t.test('a restored device gets its own later messages from the other device', async (t) => {
  const { clock, alice, laptop, key } = await createSettledGroup(25)
  const restore = await backUp(laptop)
  await laptop.messenger.sendGroup(key, 'mine')
  await clock.pass(minute)
  await alice.messenger.sendGroup(key, 'reply')
  await clock.pass(hour)
  await restore()
  await alice.messenger.sendGroup(key, 'last')
  await clock.pass(6 * hour)
  t.strictSame(await laptop.texts(key), ['mine', 'reply', 'last'])
  t.equal(await countGapNotes(laptop, key), 0)
})
