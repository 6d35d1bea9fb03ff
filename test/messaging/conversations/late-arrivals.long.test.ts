/** Tests contents that arrive late or out of order, or that are read after their author's device has gone. */
import t from 'tap'
import type { Content } from '../../../client/messaging/content/content.js'
import type { ReceivedEnvelope } from '../../../client/messaging/mail/mail.js'
import {
  countGapNotes,
  createSettledGroup,
  day,
  hour,
  minute,
  unreadTextsOf,
  whileLosing,
} from './gaps.js'
import { takeOver } from './hostile.js'
import { Device, openDevices, openUser, register } from './people.js'

const idOf = (number: number) => new Uint8Array(16).fill(number)
const textOf = (number: number, sentAtMs: number): Content => ({
  kind: 'text',
  id: idOf(number),
  text: `${number}`,
  sentAtMs,
})

t.test('messages from before the Welcome are sorted by their dates', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(1)
  const forge = await takeOver(alice, key)
  for (const number of [3, 1, 2])
    await forge(bob, textOf(number, clock.nowMs() - day + number * hour))
  t.strictSame(await bob.texts(key), ['1', '2', '3'])
})

t.test('late messages keep their order after a row from a wrong clock', async (t) => {
  const { clock, alice, bob, key } = await createSettledGroup(2)
  const [note] = await bob.memory.all('history')
  if (note === undefined) throw new Error('Bob has no join note.')
  const place = (clock.nowMs() + 60 * day) * 1_000
  await bob.memory.commit([{ table: 'history', put: { ...note, place } }])
  const forge = await takeOver(alice, key)
  const sinceMs = clock.nowMs() - hour
  for (const number of [4, 5, 1, 3, 2]) await forge(bob, textOf(number, sinceMs + number))
  t.strictSame(await bob.texts(key), ['1', '2', '3', '4', '5'])
})

t.test(
  "a message that is months late precedes its author's later one in a busy chat",
  async (t) => {
    const { clock, alice, bob, key } = await createSettledGroup(41)
    const forge = await takeOver(alice, key)
    await forge(bob, textOf(2, clock.nowMs()))
    const later = (await bob.memory.all('history')).find(({ text }) => text === '2')
    if (later === undefined) throw new Error('Bob lacks the message.')
    const sinceMs = clock.nowMs() - 100 * day
    const rows = Array.from({ length: 600 }, (_, i) => {
      const atMs = sinceMs + (i + 1) * hour
      const byCarol = i > 0 && { key: `${key}/carol/${i}`, sender: 'carol', text: 'other' }
      return { ...later, ...byCarol, sentAtMs: atMs, arrivedAtMs: atMs, place: atMs * 1_000 }
    })
    await bob.memory.commit(rows.map((put) => ({ table: 'history', put })))
    await forge(bob, textOf(1, sinceMs))
    const late = (await bob.memory.all('history')).find(({ text }) => text === '1')
    t.ok((late?.place ?? Infinity) < (sinceMs + hour) * 1_000)
  },
)

t.test("a member's date cannot reverse the messages of another", async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(3)
  const forge = await takeOver(bob, key)
  await forge(alice, textOf(1, clock.nowMs() + 20 * hour))
  await alice.messenger.sendGroup(key, 'first')
  await clock.pass(hour)
  const rows = await alice.memory.all('history')
  await alice.memory.commit(rows.map((row) => ({ table: 'history', remove: row.key })))
  await alice.messenger.sendGroup(key, 'second')
  await clock.pass(hour)
  t.strictSame(await phone.texts(key), ['first', 'second'])
})

t.test('a reported timer with an impossible date loses in either order', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(4)
  const forge = await takeOver(bob, key)
  const timers = [0, 3_000 * day].map((aheadMs, i): Content => {
    const lifetime = { seconds: 3_600 * (i + 1), setAtMs: clock.nowMs() + aheadMs }
    return { kind: 'lifetime', id: idOf(i), lifetime, isKnown: true }
  })
  for (const timer of timers) await forge(alice, timer)
  for (const timer of timers.toReversed()) await forge(phone, timer)
  for (const one of [alice, phone]) t.equal(one.messenger.conversation(key)?.lifetimeMs, hour)
})

t.test('a waiting message is shown although its device was replaced later', async (t) => {
  const { world, clock, alice, bob, phone } = await createSettledGroup(5)
  await bob.messenger.checkContact('carol')
  const key = await alice.messenger.createGroup('Later', ['bob'])
  await clock.pass(hour)
  await bob.messenger.close()
  await alice.messenger.invite(key, ['carol'])
  await clock.pass(hour)
  await phone.messenger.sendGroup(key, 'in time')
  await clock.pass(day)
  register(world, 'carol', [new Device(world, 'carol')], 2)
  await bob.open()
  await clock.pass(5 * minute)
  t.strictSame(await bob.texts(key), ['in time'])
})

t.test('the device of a retired name can change nothing', async (t) => {
  const { world, clock, alice, bob } = await createSettledGroup(6)
  await alice.messenger.send('bob', 'before')
  await clock.pass(hour)
  const forge = await takeOver(bob, '@alice')
  world.office.retire('bob')
  await clock.pass(day)
  const lifetime = { seconds: 60, setAtMs: clock.nowMs() }
  await forge(alice, { kind: 'lifetime', id: idOf(1), lifetime, isKnown: false })
  await forge(alice, textOf(2, clock.nowMs()))
  t.strictSame(
    [await alice.texts('@bob'), alice.messenger.conversation('@bob')?.lifetimeMs],
    [['before'], 0],
  )
})

t.test(
  "a gap before an author's first known message gets a note, also if somebody has joined since",
  async (t) => {
    const { world, clock, alice, bob, key } = await createSettledGroup(7)
    await whileLosing(bob, () => alice.messenger.sendGroup(key, 'missed'))
    await openUser(world, 'dave')
    await alice.messenger.invite(key, ['dave'])
    await clock.pass(minute)
    await alice.messenger.sendGroup(key, 'seen')
    await clock.pass(minute / 3)
    await alice.messenger.close()
    await clock.pass(hour)
    t.strictSame([await bob.texts(key), await countGapNotes(bob, key)], [['seen'], 1])
  },
)

t.test('a message that is deleted before it has left leaves no gap', async (t) => {
  const { clock, alice, bob, phone, laptop, key } = await createSettledGroup(8)
  const readers = [alice, bob, laptop]
  for (const one of readers) await one.messenger.close()
  await phone.messenger.deleteForAll((await phone.messenger.sendGroup(key, 'oops')).key)
  await clock.pass(hour)
  await phone.messenger.close()
  for (const one of readers) await one.open()
  await clock.pass(hour)
  for (const one of readers)
    t.strictSame([await one.texts(key), await countGapNotes(one, key)], [[], 0])
})

t.test(
  'a device that was away learns what was read in a group that has removed its user',
  async (t) => {
    const { clock, alice, phone, laptop, key } = await createSettledGroup(9)
    await phone.messenger.send('bob', 'hello')
    const read = await alice.messenger.sendGroup(key, 'read')
    await alice.messenger.sendGroup(key, 'unread')
    await clock.pass(hour)
    await laptop.messenger.close()
    await phone.messenger.noteShown([read.key])
    await alice.messenger.remove(key, 'carol')
    await clock.pass(16 * day)
    await laptop.open()
    await clock.pass(2 * hour)
    t.strictSame(await unreadTextsOf(laptop), ['unread'])
  },
)

t.test('messages that are months late keep their order, however they arrive', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(91)
  const send = await takeOver(bob, key)
  const startMs = clock.nowMs() - 100 * 24 * hour
  const numbers = Array.from({ length: 41 }, (_, i) => i)
  for (const number of numbers.map((i) => (i * 17) % 41)) {
    const sentAtMs = startMs + number * minute
    await send(alice, { kind: 'text', id: world.random(16), text: `${number}`, sentAtMs })
  }
  t.strictSame(await alice.texts(key), numbers.map(String))
})

t.test('a burst that is months late keeps its order, however it arrives', async (t) => {
  const { world, clock, alice, bob, key } = await createSettledGroup(92)
  const send = await takeOver(bob, key)
  const arrivedAtMs = clock.nowMs()
  const numbers = Array.from({ length: 600 }, (_, i) => i)
  // Each message with an odd number is overtaken by the next one.
  for (const number of numbers.map((i) => (i % 2 === 1 ? i + 1 : Math.max(0, i - 1)))) {
    const sentAtMs = arrivedAtMs - 100 * day + number
    await send(
      alice,
      { kind: 'text', id: world.random(16), text: `${number}`, sentAtMs },
      arrivedAtMs,
    )
  }
  const shown = (await alice.memory.all('history')).filter(({ kind }) => kind === 'text')
  const inOrder = shown.sort((a, b) => a.place - b.place).map(({ text }) => Number(text))
  t.equal(inOrder.length, 600)
  t.strictSame(
    inOrder,
    inOrder.toSorted((a, b) => a - b),
  )
})

t.test("a backdated message does not reorder another author's old ones", async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(11)
  const [asAlice, asCarol] = [await takeOver(alice, key), await takeOver(phone, key)]
  const startMs = clock.nowMs()
  await clock.pass(day)
  await asAlice(bob, textOf(2, clock.nowMs()))
  await asCarol(bob, textOf(9, 1))
  // The backdated message has arrived weeks later, and so stands after alice's.
  const row = (await bob.memory.all('history')).find(({ text }) => text === '9')
  await bob.memory.commit([{ table: 'history', put: { ...row, place: clock.nowMs() * 1_000 } }])
  await clock.pass(day)
  await asAlice(bob, textOf(1, startMs))
  t.strictSame(await bob.texts(key), ['1', '2', '9'])
})

for (const step of [5, 7, 11, 17, 22]) {
  t.test(
    `authors keep their order if only some messages precede their dates (${step})`,
    async (t) => {
      const { clock, alice, bob, phone, key } = await createSettledGroup(12)
      const authors = [await takeOver(alice, key), await takeOver(phone, key)]
      const startMs = clock.nowMs() + 5 * minute
      const numbers = Array.from({ length: 23 }, (_, i) => i)
      for (const number of numbers.map((i) => ((i + 1) * step) % 23)) {
        await authors[number % 2]?.(bob, textOf(number, startMs + number))
        await clock.pass(minute)
      }
      const shown = (await bob.texts(key)).map(Number)
      for (const author of [0, 1]) {
        const isByAuthor = (number: number) => number % 2 === author
        t.strictSame(shown.filter(isByAuthor), numbers.filter(isByAuthor))
      }
    },
  )
}

t.test('a timer that only admins may set spares a message that it has overtaken', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(13)
  await alice.messenger.changeRoles(key, { restrict: ['timer'] })
  await clock.pass(hour)
  const send = await takeOver(phone, key)
  const beforeMs = clock.nowMs() - minute
  await alice.messenger.setLifetime(key, day)
  await clock.pass(hour)
  await send(alice, textOf(1, beforeMs))
  await send(bob, textOf(1, beforeMs))
  await send(bob, textOf(2, clock.nowMs()))
  await clock.pass(15 * day)
  await send(bob, textOf(3, beforeMs))
  for (const { messenger } of [alice, bob])
    await messenger.noteShown((await messenger.history(key)).map((one) => one.key))
  await clock.pass(2 * day)
  for (const one of [alice, bob]) t.strictSame(await one.texts(key), ['1'], one.name)
})

t.test('a message stays readable after its author has used hundreds of keys', async (t) => {
  const { world, clock, alice, bob, phone, laptop, key } = await createSettledGroup(14)
  const others = await openDevices(world, 'dave', 8)
  for (const one of [phone, laptop, ...others]) await one.messenger.close()
  await alice.messenger.invite(key, ['dave'])
  await clock.pass(hour)
  const send = await takeOver(alice, key)
  const take = world.office.direct.get(bob.address)
  const held: ReceivedEnvelope[] = []
  world.office.direct.set(bob.address, async (arrived) => void held.push(arrived))
  for (let number = 1; number <= 200; number++) {
    const position = { number, tag: number, previousTag: number - 1, first: 1 }
    await send(bob, { ...textOf(number, clock.nowMs()), position })
  }
  for (const number of [190, 200, 1]) await take?.(held[number - 1] as ReceivedEnvelope)
  await clock.pass(minute)
  t.strictSame(await bob.texts(key), ['1', '190', '200'])
})

t.test('a removal counts from its announcement, also if its commit is read first', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(42)
  await alice.messenger.changeRoles(key, { promote: ['carol'] })
  await clock.pass(hour)
  const forge = await takeOver(bob, key)
  const announce = await takeOver(alice, key)
  const announcedAtMs = clock.nowMs()
  await clock.pass(hour)
  await phone.messenger.remove(key, 'bob')
  await clock.pass(minute)
  await announce(
    phone,
    { kind: 'group-note', note: 'removed', text: '', name: 'bob' },
    announcedAtMs,
  )
  const lifetime = { seconds: 3_600, setAtMs: announcedAtMs + minute }
  await forge(phone, { kind: 'lifetime', id: idOf(1), lifetime, isKnown: false }, lifetime.setAtMs)
  t.equal(phone.messenger.conversation(key)?.lifetimeMs, 0)
})

t.test('a device asks its sibling again when that has got an answer from the author', async (t) => {
  const { clock, alice, phone, laptop, key } = await createSettledGroup(43)
  await whileLosing(phone, () =>
    whileLosing(laptop, () => alice.messenger.sendGroup(key, 'missed')),
  )
  await alice.messenger.sendGroup(key, 'seen')
  await clock.pass(20_000)
  await alice.messenger.close()
  await clock.pass(20 * hour)
  await alice.open()
  const countFilled = async () =>
    [...(await phone.texts(key)), ...(await laptop.texts(key))].filter((text) => text === 'missed')
      .length
  for (let i = 0; i < 1_000 && (await countFilled()) === 0; i++) await clock.pass(5_000)
  await alice.messenger.close()
  t.equal(await countFilled(), 1, 'the author leaves after one answer')
  await clock.pass(10 * minute)
  t.equal(await countFilled(), 2)
})

t.test('such a timer also spares the earlier messages of a member who was away', async (t) => {
  const { clock, alice, bob, phone, key } = await createSettledGroup(14)
  await alice.messenger.changeRoles(key, { restrict: ['timer'] })
  await clock.pass(hour)
  const send = await takeOver(phone, key)
  const beforeMs = clock.nowMs() - minute
  await alice.messenger.setLifetime(key, day)
  await clock.pass(15 * day)
  await send(bob, textOf(1, beforeMs))
  await send(bob, textOf(2, clock.nowMs()))
  await clock.pass(15 * day)
  await send(bob, textOf(3, beforeMs))
  t.strictSame(await bob.texts(key), ['1', '3'], 'the second has expired unread')
  await bob.messenger.noteShown((await bob.messenger.history(key)).map((one) => one.key))
  await clock.pass(2 * day)
  t.strictSame(await bob.texts(key), ['1'])
})
