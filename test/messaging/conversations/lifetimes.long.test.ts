/**
 * Tests that disappearing messages expire on all devices, neither early nor much too late, and leave nothing behind.
 */

import t from 'tap'
import { expiryUnreadMsMax } from '../../../client/messaging/runtime/timings.js'
import { createWorld, type Device, openDevices, openUser } from './people.js'
import { loadReleasedMessenger, openReleasedDevices } from './released-messenger.js'
import { closeWithoutWarnings } from './three-members.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs
const earlier = await loadReleasedMessenger()

/** Sets up a conversation between bob and alice, who has two devices. */
async function friends(seed: number) {
  const place = createWorld(seed)
  const bob = await openUser(place, 'bob')
  const [laptop, phone] = await openDevices(place, 'alice', 2)
  if (laptop === undefined || phone === undefined) throw new Error('No devices.')
  await laptop.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  await place.clock.pass(hourMs)
  return { place, clock: place.clock, bob, laptop, phone }
}

/** Marks all messages of a conversation as read. */
async function read({ messenger }: Device, conversation: string): Promise<void> {
  const all = await messenger.history(conversation, { limit: 200 })
  await messenger.noteShown(all.map(({ key }) => key))
}

const lifetimeOf = ({ messenger }: Device, key: string) => messenger.conversation(key)?.lifetimeMs

const notesOf = async ({ messenger }: Device, key: string) =>
  (await messenger.history(key)).flatMap(({ note, names, text }) =>
    note === 'lifetime' ? [[names?.[0], text]] : [],
  )

t.test(
  'a message expires with its edits and reactions, counted from sending or reading',
  async (t) => {
    const { clock, bob, laptop, phone } = await friends(421)
    await bob.messenger.setLifetime('@alice', dayMs)
    await clock.pass(hourMs)
    for (const [device, key] of [
      [bob, '@alice'],
      [laptop, '@bob'],
      [phone, '@bob'],
    ] as const) {
      t.equal(lifetimeOf(device, key), dayMs)
      t.strictSame(await notesOf(device, key), [['bob', '86400']])
    }
    const { key } = await laptop.messenger.send('bob', 'a secret')
    await laptop.messenger.edit(key, 'a better secret')
    await clock.pass(10 * hourMs)
    await read(bob, '@alice')
    await bob.messenger.react(key.replace('@bob', '@alice'), '🤫')
    await clock.pass(13 * hourMs)
    t.strictSame(
      await laptop.texts('@bob'),
      ['one', 'a better secret'],
      'it was not there for a day',
    )
    await clock.pass(hourMs + minuteMs)
    t.strictSame(await laptop.texts('@bob'), ['one'])
    t.strictSame(await bob.texts('@alice'), ['one', 'a better secret'], 'bob has read it later')
    await clock.pass(10 * hourMs)
    for (const [device, conversation] of [
      [bob, '@alice'],
      [laptop, '@bob'],
      [phone, '@bob'],
    ] as const) {
      t.strictSame(await device.texts(conversation), ['one'], device.address)
      const rows = await Promise.all(
        (['history', 'news', 'endings', 'seen', 'drafts'] as const).map((table) =>
          device.memory.all(table),
        ),
      )
      t.notMatch(JSON.stringify(rows), /secret|🤫/, 'nothing of it is kept')
      t.strictSame(await device.memory.all('endings'), [])
    }
    t.ok(bob.events.some((event) => event.kind === 'message-removed'))
    await laptop.messenger.setLifetime('@bob', 0)
    await laptop.messenger.send('bob', 'this stays')
    await clock.pass(40 * dayMs)
    for (const device of [laptop, phone])
      t.strictSame(await device.texts('@bob'), ['one', 'this stays'])
    t.strictSame(await bob.texts('@alice'), ['one', 'this stays'])
    await t.rejects(laptop.messenger.setLifetime('@bob', 1_500), { code: 'invalid-input' })
    await t.rejects(laptop.messenger.setLifetime('@bob', 29 * dayMs), { code: 'invalid-input' })
    await closeWithoutWarnings(t, [bob, laptop, phone])
  },
)

t.test(
  'an offline device still gets the message, and an unread message expires eventually',
  async (t) => {
    const { clock, bob, laptop, phone } = await friends(422)
    await laptop.messenger.setLifetime('@bob', hourMs)
    await clock.pass(hourMs)
    await bob.messenger.close()
    await phone.messenger.close()
    await laptop.messenger.send('bob', 'two')
    await clock.pass(5 * dayMs)
    t.strictSame(await laptop.texts('@bob'), ['one'])
    await phone.open()
    await bob.open()
    await clock.pass(minuteMs)
    t.strictSame(await phone.texts('@bob'), ['one'], 'its time was over before it came')
    t.strictSame(await bob.texts('@alice'), ['one', 'two'])
    await clock.pass(8 * dayMs)
    t.strictSame(await bob.texts('@alice'), ['one', 'two'], 'bob has not looked yet')
    await clock.pass(expiryUnreadMsMax)
    t.strictSame(await bob.texts('@alice'), ['one'])
    await closeWithoutWarnings(t, [bob, laptop, phone])
  },
)

t.test(
  'a reply makes no unread message disappear, and reading does so on a device that was offline',
  async (t) => {
    const { clock, bob, laptop, phone } = await friends(428)
    await laptop.messenger.setLifetime('@bob', hourMs)
    await clock.pass(hourMs)
    await phone.messenger.close()
    const many = Array.from({ length: 120 }, (_, i) => `question ${i}`)
    for (const text of many) await bob.messenger.send('alice', text)
    await clock.pass(minuteMs)
    t.equal((await laptop.texts('@bob')).length, 1 + many.length)
    await laptop.messenger.send('bob', 'yes')
    await clock.pass(dayMs)
    await phone.open()
    await clock.pass(hourMs)
    for (const one of [laptop, phone]) t.equal((await one.texts('@bob')).length, 1 + many.length)
    await phone.messenger.close()
    const all = await laptop.messenger.history('@bob', { limit: 200 })
    await laptop.messenger.noteShown(all.map(({ key }) => key))
    await clock.pass(dayMs)
    await phone.open()
    await clock.pass(minuteMs)
    for (const one of [laptop, phone]) t.strictSame(await one.texts('@bob'), ['one'])
    await closeWithoutWarnings(t, [bob, laptop, phone])
  },
)

t.test(
  'all devices agree on which messages expire, even if some learn of the lifetime late',
  async (t) => {
    const { place, clock, bob, laptop, phone } = await friends(429)
    await bob.messenger.close()
    await laptop.messenger.send('bob', 'before')
    await clock.pass(minuteMs)
    await phone.messenger.setLifetime('@bob', dayMs)
    await laptop.messenger.send('bob', 'after')
    t.equal(lifetimeOf(laptop, '@bob'), 0, 'the phone tells it later')
    await clock.pass(minuteMs)
    place.office.reverseQueue('bob', bob.signer.publicKey)
    await bob.open()
    await clock.pass(2 * hourMs)
    t.strictSame((await bob.texts('@alice')).sort(), ['after', 'before', 'one'])
    await read(bob, '@alice')
    await clock.pass(2 * dayMs)
    t.strictSame(await bob.texts('@alice'), ['one', 'before'])
    for (const device of [laptop, phone]) {
      t.strictSame(await device.texts('@bob'), ['one', 'before'], device.address)
    }
    await closeWithoutWarnings(t, [bob, laptop, phone])
  },
)

t.test('concurrent lifetime changes converge on one value', async (t) => {
  const { clock, bob, laptop, phone } = await friends(423)
  await Promise.all([
    laptop.messenger.setLifetime('@bob', dayMs),
    phone.messenger.setLifetime('@bob', 7 * dayMs),
    bob.messenger.setLifetime('@alice', hourMs),
  ])
  await clock.pass(2 * hourMs)
  const all = [lifetimeOf(bob, '@alice'), lifetimeOf(laptop, '@bob'), lifetimeOf(phone, '@bob')]
  t.strictSame(all, [hourMs, hourMs, hourMs], 'of the same moment the shortest')
  await closeWithoutWarnings(t, [bob, laptop, phone])
})

t.test('a message written just before the lifetime was set stays on all devices', async (t) => {
  const { clock, bob, laptop, phone } = await friends(430)
  await laptop.messenger.send('bob', 'two')
  await laptop.messenger.setLifetime('@bob', hourMs)
  await laptop.messenger.send('bob', 'three')
  await clock.pass(hourMs / 2)
  await read(bob, '@alice')
  t.strictSame(await bob.texts('@alice'), ['one', 'two', 'three'])
  await clock.pass(dayMs)
  for (const [device, conversation] of [
    [bob, '@alice'],
    [laptop, '@bob'],
    [phone, '@bob'],
  ] as const) {
    t.strictSame(await device.texts(conversation), ['one', 'two'])
  }
  await closeWithoutWarnings(t, [bob, laptop, phone])
})

t.test('a wrong clock neither keeps a message nor removes it early', async (t) => {
  const { clock, bob, laptop, phone } = await friends(424)
  // The time according to the nodes, which does not depend on this computer's clock.
  const timeMs = () => clock.elapsedMs()
  for (const device of [bob, laptop]) {
    await device.messenger.close()
    device.options = { timeMs }
    await device.open()
  }
  await laptop.messenger.setLifetime('@bob', 7 * dayMs)
  await clock.pass(hourMs)
  await laptop.messenger.send('bob', 'two')
  await clock.pass(minuteMs)
  await read(bob, '@alice')
  for (const byMs of [30 * dayMs, -60 * dayMs]) {
    clock.shift(byMs)
    await clock.pass(3 * dayMs)
    t.strictSame(await bob.texts('@alice'), ['one', 'two'])
    t.strictSame(await laptop.texts('@bob'), ['one', 'two'])
  }
  // Offline and with a clock that is ahead, the device hides the message but does not delete it.
  await bob.messenger.close()
  bob.options = { timeMs: () => clock.elapsedMs() + 20 * dayMs, openMailbox: noMailbox }
  await bob.open()
  await clock.pass(minuteMs)
  t.strictSame(await bob.texts('@alice'), ['one'])
  await bob.messenger.close()
  bob.options = { timeMs }
  await bob.open()
  await clock.pass(minuteMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'two'])
  await clock.pass(dayMs)
  t.strictSame(await bob.texts('@alice'), ['one'])
  t.strictSame(await laptop.texts('@bob'), ['one'])
  await closeWithoutWarnings(t, [bob, laptop, phone])
})

t.test(
  'a running client waits for a node to confirm the time when its clock jumps by weeks',
  async (t) => {
    const { place, clock, bob, laptop, phone } = await friends(427)
    const leap = { ms: 0 }
    const earliestTimeMs = () => clock.elapsedMs()
    await bob.messenger.close()
    bob.options = { timeMs: () => clock.elapsedMs() + leap.ms, earliestTimeMs }
    await bob.open()
    await laptop.messenger.setLifetime('@bob', 7 * dayMs)
    await clock.pass(hourMs)
    await laptop.messenger.send('bob', 'two')
    await clock.pass(hourMs)
    await read(bob, '@alice')
    const removals = () => bob.events.filter(({ kind }) => kind === 'message-removed').length
    leap.ms = 60 * dayMs
    await clock.pass(2 * hourMs)
    t.strictSame(await bob.texts('@alice'), ['one', 'two'], 'the clock may have been set')
    t.equal(removals(), 0)
    place.office.isDown = true
    await clock.pass(2 * hourMs)
    t.strictSame(await bob.texts('@alice'), ['one'], 'nobody can say so: it is hidden')
    leap.ms = 0
    place.office.isDown = false
    await clock.pass(2 * hourMs)
    t.strictSame(await bob.texts('@alice'), ['one', 'two'])
    await clock.pass(7 * dayMs)
    t.strictSame(await bob.texts('@alice'), ['one'])
    t.strictSame(await bob.memory.all('endings'), [])
    await closeWithoutWarnings(t, [bob, laptop, phone])
  },
)

t.test('a message that arrives while the clock is weeks ahead disappears in time', async (t) => {
  const { clock, bob, laptop, phone } = await friends(4271)
  let aheadMs = 0
  await bob.messenger.close()
  bob.options = {
    timeMs: () => clock.elapsedMs() + aheadMs,
    earliestTimeMs: () => clock.elapsedMs(),
  }
  await bob.open()
  await laptop.messenger.setLifetime('@bob', dayMs)
  const arrive = async (text: string) => {
    aheadMs = 60 * dayMs
    await laptop.messenger.send('bob', text)
    await clock.pass(60_000)
    aheadMs = 0
  }
  await arrive('read')
  await read(bob, '@alice')
  await arrive('unread')
  await clock.pass(2 * dayMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'unread'])
  await clock.pass(14 * dayMs)
  t.strictSame(await bob.texts('@alice'), ['one'])
  await closeWithoutWarnings(t, [bob, laptop, phone])
})

const noMailbox: NonNullable<Device['options']['openMailbox']> = async () => ({
  homes: [],
  onChange: () => () => {},
  fetch: async () => 0,
  follow: async () => {},
  ringAt: () => {},
  close: async () => {},
})

t.test("a new group member uses the group's lifetime", async (t) => {
  const { place, clock, bob, laptop, phone } = await friends(425)
  const carol = await openUser(place, 'carol')
  const key = await bob.messenger.createGroup('Walks', ['alice'])
  await clock.pass(hourMs)
  await laptop.messenger.acceptRequest(key)
  await bob.messenger.setLifetime(key, dayMs)
  await clock.pass(hourMs)
  await bob.messenger.invite(key, ['carol'])
  await clock.pass(hourMs)
  await carol.messenger.acceptRequest(key)
  t.equal(lifetimeOf(carol, key), dayMs)
  t.strictSame(await notesOf(carol, key), [[undefined, '86400']], 'nobody says who has set it')
  await carol.messenger.sendGroup(key, 'hello')
  await clock.pass(hourMs)
  for (const device of [bob, laptop]) await read(device, key)
  await clock.pass(dayMs)
  for (const device of [bob, laptop, carol])
    t.strictSame(await device.texts(key), [], device.address)
  await closeWithoutWarnings(t, [bob, laptop, phone, carol])
})

t.test('an older client keeps disappearing messages', async (t) => {
  const place = createWorld(426)
  const { clock } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const [carol] = await openReleasedDevices(place, 'carol', earlier)
  if (carol === undefined) throw new Error('No device.')
  const group = await alice.messenger.createGroup('Tea', ['bob', 'carol'])
  await clock.pass(hourMs)
  for (const device of [bob, carol]) await device.messenger.acceptRequest(group)
  await alice.messenger.setLifetime(group, dayMs)
  await clock.pass(hourMs)
  await alice.messenger.sendGroup(group, 'at five')
  await clock.pass(minuteMs)
  await carol.messenger.sendGroup(group, 'fine')
  await clock.pass(hourMs)
  for (const device of [alice, bob]) await read(device, group)
  t.strictSame(await bob.texts(group), ['at five', 'fine'])
  await clock.pass(2 * dayMs)
  t.strictSame(await bob.texts(group), [])
  t.strictSame(await alice.texts(group), [], 'here her texts go, too')
  t.strictSame(await carol.texts(group), ['at five', 'fine'])
  t.strictSame(carol.warnings(), [])
  await closeWithoutWarnings(t, [alice, bob, carol])
})

t.test('the sender stops asking for the state of a message that has disappeared', async (t) => {
  const { clock, bob, laptop, phone } = await friends(5381)
  await bob.messenger.setLifetime('@alice', hourMs)
  await clock.pass(hourMs)
  for (const device of [laptop, phone]) await device.messenger.close()
  await bob.messenger.send('alice', 'soon gone')
  await clock.pass(minuteMs)
  const tracked = async () => (await bob.memory.all('outbox')).filter(({ text }) => text).length
  t.equal(await tracked(), 1)
  await clock.pass(2 * hourMs)
  t.equal(await tracked(), 0)
  await laptop.open()
  await clock.pass(minuteMs)
  t.strictSame(await laptop.texts('@bob'), ['one', 'soon gone'], 'the message still arrives')
  await closeWithoutWarnings(t, [bob, laptop])
})
