/** Tests that marks, deletions for oneself and the profiles of contacts follow to the user's other devices. */
import t, { type Test } from 'tap'
import { packNextHistoryPart } from '../../../client/library/history/pack-part.js'
import { decompressAndDecodePart } from '../../../client/library/history/part-format.js'
import { encodeContent } from '../../../client/messaging/content/content.js'
import { locallyDeletedMax } from '../../../client/messaging/content/own-device-content.js'
import { seenPartition } from '../../../client/messaging/store/transactions.js'
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { timeMsMax } from '../../../proto/limits.js'
import { closeAtEnd, takeOver } from './hostile.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { loadReleasedMessenger, upgradeClient } from './released-messenger.js'
import { createWalks } from './walks.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const unset = { value: 0, setAtMs: 0 }

/** Sets up alice, who has two devices, in a conversation with bob. Nothing is left in flight. */
async function setUp(t: Test, seed: number) {
  const place = createWorld(seed)
  const [phone, laptop] = (await openDevices(place, 'alice', 2)) as [Device, Device]
  const bob = await openUser(place, 'bob')
  closeAtEnd(t, phone, laptop, bob)
  await phone.messenger.send('bob', 'hello')
  await place.clock.pass(hourMs)
  await bob.messenger.send('alice', 'hi')
  await place.clock.pass(2 * hourMs)
  return { place, clock: place.clock, phone, laptop, bob }
}

function marks({ messenger }: Device, key = '@bob'): string {
  const { isPinned, isMuted, isArchived } = messenger.conversation(key) ?? {}
  return [isPinned && 'pinned', isMuted && 'muted', isArchived && 'archived'].filter(Boolean).join()
}

async function keysOf({ messenger }: Device, conversation: string, ...texts: string[]) {
  const all = await messenger.history(conversation)
  return all.filter(({ text }) => texts.includes(text)).map(({ key }) => key)
}

async function transferHistory({ memory, name }: Device, to: Device): Promise<void> {
  const rounds = { before: Number.MAX_SAFE_INTEGER, until: 1, begunAt: 0 }
  const { content, isLast } = await packNextHistoryPart(memory, name, 1, rounds)
  await to.messenger.transfers.add({ ...(await decompressAndDecodePart(content)), isLast })
}

t.test('marks travel with the delayed copies, and the last change of each wins', async (t) => {
  const { place, clock, phone, laptop } = await setUp(t, 5501)
  const before = place.office.accepted.length
  await phone.messenger.mark('@bob', { isPinned: true, isMuted: true })
  const waiting = (await phone.memory.all('outbox')).filter(({ stage }) => stage === 'waiting')
  t.strictSame(
    waiting.map(({ lane }) => lane),
    ['@bob>copies'],
  )
  await clock.pass(1_000)
  await laptop.messenger.mark('@bob', { isMuted: false })
  await laptop.messenger.archive('@bob', 'until-text')
  laptop.events.length = 0
  await clock.pass(hourMs)
  t.strictSame([marks(phone), marks(laptop)], ['pinned,archived', 'pinned,archived'])
  t.ok(laptop.events.some((event) => event.kind === 'group-changed' && event.conversation.isPinned))
  t.strictSame(
    place.office.accepted.slice(before).map(({ recipient }) => recipient),
    ['alice', 'alice', 'alice'],
  )
})

t.test('a new message undoes archiving on every device, unless the chat is muted', async (t) => {
  const { clock, phone, laptop, bob } = await setUp(t, 5502)
  await phone.messenger.archive('@bob', 'until-text')
  await clock.pass(1_000)
  await bob.messenger.send('alice', 'overtakes the mark')
  await clock.pass(hourMs)
  t.strictSame([marks(phone), marks(laptop)], ['', ''])

  await laptop.messenger.send('bob', 'its copy is still waiting')
  await clock.pass(1_000)
  await laptop.messenger.archive('@bob', 'until-text')
  await clock.pass(hourMs)
  t.strictSame([marks(phone), marks(laptop)], ['archived', 'archived'])

  await phone.messenger.mark('@bob', { isMuted: true })
  await clock.pass(hourMs)
  await bob.messenger.send('alice', 'while muted')
  await clock.pass(hourMs)
  t.strictSame([marks(phone), marks(laptop)], ['muted,archived', 'muted,archived'])
  await laptop.messenger.mark('@bob', { isMuted: false })
  await clock.pass(hourMs)
  await bob.messenger.send('alice', 'no longer muted')
  await clock.pass(hourMs)
  t.strictSame([marks(phone), marks(laptop)], ['', ''])
})

t.test('a message that was seen before archiving does not undo it by arriving late', async (t) => {
  const { place, clock, phone, laptop, bob } = await setUp(t, 5503)
  const storedAtMs = clock.nowMs() - 3 * hourMs
  await phone.messenger.archive('@bob', 'until-text')
  await clock.pass(hourMs)
  const asBob = await takeOver(bob, '@alice')
  const late = { kind: 'text', id: place.random(16), text: 'late', sentAtMs: storedAtMs } as const
  for (const device of [laptop, phone]) await asBob(device, late, storedAtMs)
  t.equal(marks(laptop), 'archived')
  t.equal(marks(phone), '', 'the archiving device had not seen it, so it is new to the user')
  await clock.pass(hourMs)
  t.equal(marks(laptop), '', 'and it tells the other device')
})

t.test('a mark that is dated ahead can be changed, and only own devices set marks', async (t) => {
  const { place, clock, phone, laptop, bob } = await setUp(t, 5504)
  const pinnedAt = (setAtMs: number) =>
    ({
      kind: 'marks',
      conversation: '@bob',
      pinned: { value: 1, setAtMs },
      muted: unset,
      archived: unset,
      archivedUntilMs: 0,
    }) as const
  const [hi] = (await laptop.messenger.history('@bob')).filter(({ text }) => text === 'hi')
  const messages = [{ writer: 'bob', id: hexToBytes(hi?.id ?? ''), noteAtMs: 0 }]
  const deletion = { kind: 'local-deletion', conversation: '@bob', messages } as const
  const profile = {
    id: place.random(16),
    displayName: 'Not Bob',
    picture: new Uint8Array(),
    setAtMs: timeMsMax,
  }
  const contents = [
    pinnedAt(clock.nowMs()),
    deletion,
    { ...profile, kind: 'contact-profile' } as const,
  ]
  const state = async () => [marks(laptop), await laptop.texts('@bob'), laptop.messenger.profiles()]
  const before = await state()
  const asBob = await takeOver(bob, '@alice')
  for (const content of contents) await asBob(laptop, content)
  t.strictSame(await state(), before, 'a contact changes nothing')

  const asPhone = await takeOver(phone, '@bob')
  await asPhone(laptop, pinnedAt(timeMsMax))
  await asPhone(laptop, { ...profile, kind: 'profile' })
  t.equal(marks(laptop), '', 'no change could follow this one')
  await t.resolves(laptop.messenger.setProfile({ displayName: 'Alice A' }))
  const aheadMs = clock.nowMs() + 365 * 24 * hourMs
  await asPhone(laptop, pinnedAt(aheadMs))
  t.equal(marks(laptop), 'pinned')
  await laptop.messenger.mark('@bob', { isPinned: false })
  await asPhone(laptop, pinnedAt(aheadMs))
  t.equal(marks(laptop), '')

  register(place, 'alice', [laptop], 2)
  await laptop.messenger.syncDevices()
  await clock.pass(minuteMs)
  for (const content of [pinnedAt(aheadMs + hourMs), ...contents]) await asPhone(laptop, content)
  t.strictSame(await state(), before, 'a removed device changes nothing')
})

t.test('a device that is added later gets the marks and the profiles', async (t) => {
  const { place, clock, phone, laptop, bob } = await setUp(t, 5505)
  const [kept, left] = [
    await phone.messenger.createGroup('Tea', ['bob']),
    await phone.messenger.createGroup('Old', ['bob']),
  ]
  await bob.messenger.setProfile({ displayName: 'Bob B' })
  await phone.messenger.setProfile({ displayName: 'Alice A' })
  await bob.messenger.send('alice', 'with my profile')
  await clock.pass(hourMs)
  await phone.messenger.mark('@bob', { isPinned: true })
  await phone.messenger.mark(kept, { isMuted: true })
  await phone.messenger.archive(left, 'until-text')
  await phone.messenger.leave(left)
  await clock.pass(2 * hourMs)
  t.equal(marks(laptop, left), 'archived', 'the mark does not depend on the group that was left')
  await bob.messenger.close()

  const tablet = new Device(place, 'alice')
  register(place, 'alice', [phone, laptop, tablet], 2)
  await tablet.open()
  closeAtEnd(t, tablet)
  await phone.messenger.syncDevices()
  await clock.pass(2 * hourMs)
  t.strictSame([marks(tablet), marks(tablet, kept)], ['pinned', 'muted'])
  t.equal((await tablet.messenger.ownProfile()).displayName, 'Alice A')
  t.strictSame(tablet.messenger.profiles(), [{ name: 'bob', displayName: 'Bob B' }])
  await transferHistory(phone, tablet)
  t.equal(marks(tablet, left), 'archived')
  t.equal(
    (await tablet.memory.get('profiles', 'bob'))?.said?.setAtMs,
    0,
    "bob's own word will replace it",
  )
})

t.test('a released device is sent nothing new, and gets the marks after its upgrade', async (t) => {
  const place = createWorld(5506)
  const { clock } = place
  const [phone, old] = [new Device(place, 'alice'), new Device(place, 'alice')]
  register(place, 'alice', [phone, old], 1)
  old.program = await loadReleasedMessenger('f24a687')
  for (const device of [phone, old]) await device.open()
  const bob = await openUser(place, 'bob')
  const { key } = await phone.messenger.send('bob', 'hello')
  await clock.pass(hourMs)
  await phone.messenger.mark('@bob', { isPinned: true })
  await phone.messenger.deleteForMe([key])
  await clock.pass(hourMs)
  t.strictSame([old.warnings(), await old.texts('@bob')], [[], ['hello']])
  await transferHistory(old, phone)
  t.strictSame(await phone.texts('@bob'), [], 'a history transfer does not bring it back')
  await upgradeClient(old)
  closeAtEnd(t, phone, old, bob)
  await clock.pass(5 * hourMs)
  t.equal(marks(old), 'pinned')
})

t.test('messages that the user deletes leave every own device, and stay away', async (t) => {
  const { clock, phone, laptop, bob } = await setUp(t, 5507)
  const withdrawn = await bob.messenger.send('alice', 'withdrawn')
  await bob.messenger.deleteForAll(withdrawn.key)
  const secret = await bob.messenger.send('alice', 'secret')
  await bob.messenger.edit(secret.key, 'secret, edited')
  await clock.pass(20_000)
  const keys = await keysOf(phone, '@bob', 'hello', '', 'secret, edited')
  t.equal(keys.length, 3)
  await phone.messenger.deleteForMe([...keys, ...keys, 'no such key'])
  await clock.pass(2 * hourMs)
  const confirmed = await bob.messenger.message(secret.key)
  t.strictSame(
    [confirmed?.state, confirmed?.deliveries],
    ['delivered', { alice: { state: 'delivered', isConfirmed: true } }],
  )

  // Tens of thousands of later envelopes would have the same effect.
  for (const { memory } of [phone, laptop])
    await memory.commit([{ table: 'seen', shelf: seenPartition, removeBelow: 2 ** 50 }])
  await bob.messenger.edit(secret.key, 'secret, edited again')
  await clock.pass(hourMs)
  for (const { memory, events } of [phone, laptop]) {
    t.strictSame(
      (await memory.all('history')).map(({ text }) => text),
      ['hi'],
    )
    t.equal((await memory.all('news')).filter(({ key }) => keys.includes(key)).length, 0)
    t.strictSame(
      events.flatMap((event) => (event.kind === 'message-removed' ? [event.key] : [])),
      keys,
    )
  }
  t.strictSame(await bob.texts('@alice'), ['hello', 'hi', 'secret, edited again'])
})

t.test('a deleted system message leaves the other device, where it has another id', async (t) => {
  const { clock, phone, laptop, bob } = await setUp(t, 5508)
  const group = await phone.messenger.createGroup('Tea', ['bob'])
  await clock.pass(hourMs)
  for (const title of ['Coffee', 'Cake']) await bob.messenger.rename(group, title)
  await clock.pass(hourMs)
  const titles = async ({ messenger }: Device) =>
    (await messenger.history(group)).flatMap(({ note, text }) => (note === 'renamed' ? [text] : []))
  await phone.messenger.deleteForMe(await keysOf(phone, group, 'Coffee'))
  await transferHistory(laptop, phone)
  t.strictSame([await titles(phone), await titles(laptop)], [['Cake'], ['Coffee', 'Cake']])
  await clock.pass(hourMs)
  t.strictSame(await titles(laptop), ['Cake'])
})

t.test('a deleted system message leaves a device that recorded it days later', async (t) => {
  const { clock, phone, laptop, bob } = await setUp(t, 5510)
  const timers = async ({ messenger }: Device) =>
    (await messenger.history('@bob')).flatMap(({ note, text }) =>
      note === 'lifetime' ? [text] : [],
    )
  await bob.messenger.setLifetime('@alice', minuteMs)
  await clock.pass(hourMs)
  await laptop.messenger.close()
  for (const seconds of [120, 180, 60]) {
    await bob.messenger.setLifetime('@alice', seconds * 1_000)
    await clock.pass(2 * hourMs)
  }
  await phone.messenger.deleteForMe(await keysOf(phone, '@bob', '120'))
  await clock.pass(48 * hourMs)
  await laptop.open()
  await clock.pass(hourMs)
  t.strictSame(await timers(laptop), ['60', '180', '60'])
  await laptop.messenger.deleteForMe(await keysOf(laptop, '@bob', '180'))
  for (const device of [phone, laptop])
    await device.messenger.deleteForMe((await keysOf(device, '@bob', '60')).slice(0, 1))
  await clock.pass(2 * hourMs)
  t.strictSame(
    [await timers(phone), await timers(laptop)],
    [['60'], ['60']],
    'deleting one on both devices does not delete a second one that looks the same',
  )
})

t.test('a deleted message that has not left is never sent', async (t) => {
  const { place, clock, phone, laptop, bob } = await setUp(t, 5509)
  place.office.full.add('bob')
  const unsent = await phone.messenger.send('bob', 'never mind')
  await phone.messenger.send('bob', 'this one leaves')
  await clock.pass(minuteMs)
  await phone.messenger.deleteForMe([unsent.key])
  place.office.full.clear()
  await clock.pass(2 * hourMs)
  const expected = ['hello', 'hi', 'this one leaves']
  t.strictSame([await bob.texts('@alice'), await laptop.texts('@bob')], [expected, expected])
})

t.test('the limits of the contents', async (t) => {
  const one = { writer: 'a'.repeat(32), id: new Uint8Array(16), noteAtMs: timeMsMax }
  const deletion = (count: number, conversation = 'ab'.repeat(32)) =>
    ({ kind: 'local-deletion', conversation, messages: Array(count).fill(one) }) as const
  t.doesNotThrow(() => encodeContent(deletion(locallyDeletedMax)))
  const all = {
    kind: 'marks',
    conversation: '@bob',
    pinned: unset,
    muted: unset,
    archived: unset,
    archivedUntilMs: 0,
  } as const
  for (const content of [
    ...[deletion(0), deletion(locallyDeletedMax + 1), deletion(1, 'bob'), deletion(1, '')],
    { ...all, pinned: { value: 2, setAtMs: 1 } },
    { ...all, archived: { value: 3, setAtMs: 1 } },
  ])
    t.throws(() => encodeContent(content), { name: 'RefusedError' })
})

t.test(
  'a message ends the archiving, although it has disappeared before the mark arrives',
  async (t) => {
    const { clock, alice, phone, laptop, key } = await createWalks(t)
    await alice.messenger.setLifetime(key, 60_000)
    await clock.pass(3_600_000)
    await phone.messenger.archive(key, 'until-text')
    phone.kill()
    await clock.pass(60_000)
    await laptop.messenger.sendGroup(key, 'Brief')
    await clock.pass(3_600_000)
    await phone.open()
    await clock.pass(2 * 3_600_000)
    for (const { messenger } of [phone, laptop]) t.notOk(messenger.conversation(key)?.isArchived)
  },
)
