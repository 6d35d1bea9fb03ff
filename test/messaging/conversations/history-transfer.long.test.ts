/** Tests how a device imports the history that another device of its name has packed for it. */
import t from 'tap'
import { packNextHistoryPart } from '../../../client/library/history/pack-part.js'
import {
  decompressAndDecodePart,
  encodeAndCompressPart,
  encodeMessageLine,
} from '../../../client/library/history/part-format.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { matches } from '../../support/matches.js'
import { bring, further, listed, packed } from './further-devices.js'
import { createWorld, Device, openUser, register } from './people.js'

const hourMs = 3_600_000
const bytes = (length: number) => new Uint8Array(length).fill(7)

t.test('a message in transit arrives although a new device has replaced its sender', async (t) => {
  const place = createWorld(909)
  const [phone, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const dave = await openUser(place, 'dave')
  await phone.messenger.send('dave', 'hello dave')
  await place.clock.pass(hourMs)
  await bob.messenger.close()
  await phone.messenger.send('bob', 'hello bob')
  await place.clock.pass(hourMs)
  const next = await further(place, phone)
  await bring(phone, next)
  await phone.messenger.close()
  register(place, 'alice', [next], 3, phone.signer.publicKey)
  await place.clock.pass(7 * hourMs)
  const letters = place.office.accepted.filter(({ recipient }) => recipient === 'dave').length
  await bob.open()
  await place.clock.pass(2 * hourMs)
  t.strictSame(await bob.texts('@alice'), ['hello bob'])
  matches(t, await next.messenger.history('@bob'), [{ state: 'delivered' }])
  t.strictSame(await dave.texts('@alice'), ['hello dave'])
  t.equal(place.office.accepted.filter(({ recipient }) => recipient === 'dave').length, letters)
  for (const each of [next, bob, dave]) await each.messenger.close()
})

t.test('groups and contacts with a changed key appear as on the other device', async (t) => {
  const place = createWorld(901)
  const [alice, bob, carol] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'carol'),
  ]
  await alice.messenger.send('bob', 'hello bob')
  await alice.messenger.send('carol', 'hello carol')
  await place.clock.pass(hourMs)
  for (const each of [bob, carol]) await each.messenger.acceptRequest('@alice')
  const walks = await alice.messenger.createGroup('Walks', ['bob', 'carol'])
  const trip = await alice.messenger.createGroup('Trip', ['carol'])
  await alice.messenger.rename(walks, 'Long walks')
  await alice.messenger.sendGroup(trip, 'it is over')
  await alice.messenger.leave(trip)
  await alice.messenger.block('carol')
  await place.clock.pass(2 * hourMs)
  // Change bob's owner key, so the name might belong to another person.
  register(place, 'bob', [bob], 2, carol.signer.publicKey)
  await alice.messenger.checkContact('bob')
  const states = alice.messenger.contacts().map(({ name, state }) => `${name} ${state}`)
  t.strictSame(states.sort(), ['bob changed', 'carol known'])

  const laptop = await further(place, alice)
  matches(
    t,
    laptop.messenger.contacts().find(({ name }) => name === 'bob'),
    { state: 'known' },
    'he is new there',
  )
  laptop.events.length = 0
  await bring(alice, laptop)
  const standing = (key: string) => laptop.messenger.conversation(key)
  matches(t, standing(walks), { standing: 'open', title: 'Long walks' })
  matches(t, standing(trip), { standing: 'left', title: 'Trip' })
  t.strictSame(await laptop.texts(trip), ['it is over'])
  t.strictSame(await laptop.texts('@bob'), ['hello bob'])
  const contacts = () => new Map(laptop.messenger.contacts().map((each) => [each.name, each]))
  matches(t, contacts().get('bob'), { state: 'changed' })
  matches(t, contacts().get('carol'), { isBlocked: true })
  t.notOk(
    laptop.events.some(({ kind }) => kind === 'message'),
    'nothing is told as new',
  )
  await t.rejects(laptop.messenger.send('bob', 'is it you?'), { code: 'key-changed' })

  await laptop.messenger.accept('bob')
  await bring(alice, laptop)
  matches(t, contacts().get('bob'), { state: 'known' }, 'what the user says here counts')
  for (const each of [alice, bob, carol, laptop]) await each.messenger.close()
})

t.test(
  'a transfer neither changes messages that the device received itself nor restores deleted ones',
  async (t) => {
    const place = createWorld(902)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    await alice.messenger.send('bob', 'one')
    await place.clock.pass(hourMs)
    await bob.messenger.acceptRequest('@alice')
    const slip = await bob.messenger.send('alice', 'slip')
    const two = await bob.messenger.send('alice', 'two')
    await place.clock.pass(hourMs)
    const laptop = await further(place, alice)
    const parts = await packed(alice)
    await bob.messenger.deleteForAll(slip.key)
    await bob.messenger.send('alice', 'three')
    await place.clock.pass(hourMs)
    t.strictSame(await laptop.texts('@alice'), [])
    for (const part of parts) await laptop.messenger.transfers.add(part)
    t.strictSame(await laptop.texts('@bob'), ['one', 'two', 'three'])

    // Forge the texts, as a stolen device could.
    const forged = (await packed(alice)).map((part) => ({
      ...part,
      messages: part.messages.map((row) => ({ ...row, text: `not ${row.text}` })),
    }))
    for (const part of forged) await laptop.messenger.transfers.add(part)
    t.strictSame(await laptop.texts('@bob'), ['one', 'two', 'three'])
    const said = await laptop.messenger.history('@bob')
    const brought = said.flatMap(({ text, isBrought }) => (isBrought ? [text] : []))
    t.strictSame(
      brought,
      ['one', 'two'],
      'it says which ones are known by the word of the other device',
    )

    await bob.messenger.edit(two.key, 'two, or so')
    await place.clock.pass(hourMs)
    t.strictSame(await laptop.texts('@bob'), ['one', 'two, or so', 'three'])
    t.strictSame(laptop.warnings(), [])
    for (const each of [alice, bob, laptop]) await each.messenger.close()
  },
)

t.test('a message received from its author replaces the transferred copy', async (t) => {
  const place = createWorld(912)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  const laptop = await listed(place, alice)
  await place.clock.pass(1_000)
  await bob.messenger.send('alice', 'two')
  await place.clock.pass(10_000)
  for (const part of await packed(alice)) {
    const messages = part.messages.map((row) => ({ ...row, text: `not ${row.text}` }))
    await laptop.messenger.transfers.add({ ...part, messages })
  }
  t.strictSame(await laptop.texts('@bob'), ['not one', 'not two'])
  // Bob resends the messages that he wrote since alice's name has listed the laptop.
  await alice.messenger.syncDevices()
  await place.clock.pass(3 * hourMs)
  const said = await laptop.messenger.history('@bob')
  matches(t, said.at(-1), { text: 'two', isBrought: undefined })
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test('a message that is transferred again as deleted loses its file', async (t) => {
  const place = createWorld(930)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const keys = { id: bytes(32), key: bytes(32), node: bytes(32) }
  const file = { ...keys, size: 9, pieces: 1, type: 'text/plain', name: 'a.txt' }
  const { key } = await alice.messenger.send('bob', 'one', { file })
  await place.clock.pass(hourMs)
  const laptop = await listed(place, alice)
  await bring(alice, laptop)
  const row = { key, pieces: 1, keptAtMs: 0, isLeaving: false }
  await laptop.memory.commit([{ table: 'files', put: row }])
  await alice.messenger.deleteForAll(key)
  await bring(alice, laptop)
  t.strictSame(await laptop.memory.all('files'), [])
  matches(t, laptop.events.at(-1), { kind: 'message-changed', message: { key, note: 'deleted' } })
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test('transferred disappearing messages expire on the new device too', async (t) => {
  const place = createWorld(903)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'stays')
  await place.clock.pass(3 * hourMs)
  await bob.messenger.acceptRequest('@alice')
  await place.clock.pass(3 * hourMs)
  await alice.messenger.setLifetime('@bob', 24 * hourMs)
  await alice.messenger.send('bob', 'goes')
  await place.clock.pass(hourMs)
  const laptop = await further(place, alice)
  await bring(alice, laptop)
  t.strictSame(await laptop.texts('@bob'), ['stays', 'goes'])
  await place.clock.pass(24 * hourMs)
  t.strictSame(await laptop.texts('@bob'), ['stays'])
  t.strictSame(await alice.texts('@bob'), ['stays'])

  // Simulate a message that was still unsent when it was packed, and so has no expiry time.
  await alice.messenger.send('bob', 'waits')
  const parts = (await packed(alice)).map((part) => ({
    ...part,
    messages: part.messages.map(({ endsAtMs: _, ...row }) => row),
  }))
  const tablet = new Device(place, 'alice')
  register(place, 'alice', [alice, laptop, tablet], 3)
  await tablet.open()
  for (const part of parts) await tablet.messenger.transfers.add(part)
  t.strictSame(await tablet.texts('@bob'), ['stays', 'waits'])
  t.equal(tablet.messenger.conversation('@bob')?.lifetimeMs, 24 * hourMs)
  await place.clock.pass(25 * hourMs)
  t.strictSame(await tablet.texts('@bob'), ['stays'])
  await tablet.messenger.close()
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test('the new device can write to contacts that it knows only from the transfer', async (t) => {
  const place = createWorld(904)
  const [alice, bob] = [await openUser(place, 'alice'), new Device(place, 'bob')]
  // A registration that was never updated has the sequence number 0.
  register(place, 'bob', [bob], 0)
  await bob.open()
  await alice.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await bob.messenger.acceptRequest('@alice')
  const laptop = await listed(place, alice)
  await bring(alice, laptop)
  await laptop.messenger.send('bob', 'two')
  await place.clock.pass(3 * hourMs)
  t.strictSame(await bob.texts('@alice'), ['one', 'two'])
  t.strictSame(await laptop.texts('@bob'), ['one', 'two'])
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test(
  'joining a conversation after its transfer adds no note about missing messages',
  async (t) => {
    const place = createWorld(910)
    const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
    await alice.messenger.send('bob', 'one')
    await place.clock.pass(hourMs)
    await bob.messenger.acceptRequest('@alice')
    const laptop = await listed(place, alice)
    await bring(alice, laptop)
    await alice.messenger.syncDevices()
    await place.clock.pass(3 * hourMs)
    await bob.messenger.send('alice', 'two')
    await place.clock.pass(hourMs)
    const said = await laptop.messenger.history('@bob')
    t.strictSame(
      said.map(({ note, text }) => note ?? text),
      ['one', 'two'],
    )
    for (const each of [alice, bob, laptop]) await each.messenger.close()
  },
)

t.test('accepting a changed key on the new device removes no member from a group', async (t) => {
  const place = createWorld(905)
  const [alice, bob, carol] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'carol'),
  ]
  const walks = await carol.messenger.createGroup('Walks', ['alice', 'bob'])
  await place.clock.pass(hourMs)
  for (const each of [alice, bob]) await each.messenger.acceptRequest(walks)
  await bob.messenger.sendGroup(walks, 'Sunday?')
  await place.clock.pass(hourMs)
  register(place, 'bob', [bob], 2, carol.signer.publicKey)
  await alice.messenger.checkContact('bob')
  const laptop = await further(place, alice)
  await bring(alice, laptop)
  matches(
    t,
    laptop.messenger.contacts().find(({ name }) => name === 'bob'),
    { state: 'changed' },
  )
  await laptop.messenger.accept('bob')
  await place.clock.pass(12 * hourMs)
  t.strictSame(carol.messenger.conversation(walks)?.members, ['alice', 'bob'])
  const notes = (await carol.messenger.history(walks)).map(({ note }) => note)
  t.notOk(notes.includes('removed'))
  for (const each of [alice, bob, carol, laptop]) await each.messenger.close()
})

t.test('no removal is shown while a new device waits to be added to a group', async (t) => {
  const place = createWorld(911)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  const walks = await bob.messenger.createGroup('Walks', ['alice'])
  await place.clock.pass(hourMs)
  await alice.messenger.acceptRequest(walks)
  await bob.messenger.sendGroup(walks, 'Sunday?')
  await place.clock.pass(hourMs)
  const laptop = await listed(place, alice)
  await bring(alice, laptop)
  matches(t, laptop.messenger.conversation(walks), { standing: 'removed', isAwaited: true })
  const brought = (await packed(laptop)).flatMap(({ conversations }) => conversations)
  matches(
    t,
    brought.find(({ key }) => key === walks),
    { standing: 'open' },
    'a further device learns that its user is in it',
  )
  await alice.messenger.syncDevices()
  await place.clock.pass(3 * hourMs)
  matches(t, laptop.messenger.conversation(walks), { standing: 'open', isAwaited: undefined })
  await bob.messenger.remove(walks, 'alice')
  await place.clock.pass(hourMs)
  matches(t, laptop.messenger.conversation(walks), { standing: 'removed', isAwaited: undefined })
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test('a conversation that was deleted on either device is not restored', async (t) => {
  const place = createWorld(906)
  const [alice, bob, carol] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'carol'),
  ]
  for (const each of [bob, carol]) {
    await alice.messenger.send(each.name, 'one')
    await place.clock.pass(hourMs)
    await each.messenger.acceptRequest('@alice')
  }
  await alice.messenger.deleteConversation('@carol')
  const laptop = await listed(place, alice)
  const parts = await packed(alice)
  await bring(alice, laptop)
  t.strictSame(
    laptop.messenger.conversations().map(({ key }) => key),
    ['@bob'],
  )
  await laptop.messenger.deleteConversation('@bob')
  // Later parts hold older messages, which this device has never seen.
  const later = parts.map((part) => ({
    ...part,
    messages: part.messages.map((row) => {
      const id = new Uint8Array(16).fill(9)
      return { ...row, id, key: `${row.conversation}/${row.sender}/${bytesToHex(id)}` }
    }),
  }))
  for (const part of later) await laptop.messenger.transfers.add(part)
  t.strictSame(laptop.messenger.conversations(), [])
  await laptop.messenger.send('bob', 'two')
  t.strictSame(await laptop.texts('@bob'), ['two'])
  for (const each of [alice, bob, carol, laptop]) await each.messenger.close()
})

t.test('a contact that was accepted on one device is not a stranger on the new one', async (t) => {
  const place = createWorld(907)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await bob.messenger.send('alice', 'one')
  await place.clock.pass(hourMs)
  await alice.messenger.acceptRequest('@bob')
  await place.clock.pass(hourMs)
  await alice.messenger.close()
  const laptop = await listed(place, alice)
  await bob.messenger.checkContact('alice')
  await place.clock.pass(3 * hourMs)
  const standing = () => laptop.messenger.conversation('@bob')?.standing
  t.equal(standing(), 'request', 'he has let it in')
  await alice.open()
  await bring(alice, laptop)
  t.equal(standing(), 'open')
  for (const each of [alice, bob, laptop]) await each.messenger.close()
})

t.test("a member's new device does not readmit a removed user", async (t) => {
  const place = createWorld(911)
  const { clock } = place
  const [alice, bob, eve] = [
    await openUser(place, 'alice'),
    await openUser(place, 'bob'),
    await openUser(place, 'eve'),
  ]
  const walks = await alice.messenger.createGroup('Walks', ['bob', 'eve'])
  await clock.pass(hourMs)
  for (const each of [bob, eve]) await each.messenger.acceptRequest(walks)
  await alice.messenger.changeLink(walks, { entry: 'anybody' })
  await alice.messenger.remove(walks, 'eve')
  await clock.pass(hourMs)
  const laptop = await further(place, alice)
  t.equal(laptop.messenger.conversation(walks)?.entry, 'anybody')
  await bring(alice, laptop)
  await eve.messenger.join((await alice.messenger.link(walks)) ?? '')
  await clock.pass(hourMs)
  t.not(eve.messenger.conversation(walks)?.standing, 'open')
  matches(t, alice.messenger.conversation(walks), { members: ['bob'], knocks: [{ name: 'eve' }] })
  for (const each of [alice, bob, eve, laptop]) await each.messenger.close()
})

t.test('a late message is sorted by when it was written, and is transferred too', async (t) => {
  const place = createWorld(908)
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await alice.messenger.send('bob', 'one')
  await place.clock.pass(hourMs)
  await alice.messenger.send('bob', 'three')
  await place.clock.pass(hourMs)
  const { memory } = alice
  const begunAt = place.clock.nowMs() * 1_000
  const rounds = { before: Number.MAX_SAFE_INTEGER, until: 0, begunAt }
  const first = await packNextHistoryPart(memory, 'alice', 1, rounds)
  t.equal(first.messages, 2)
  const [before] = await memory.page('history', '@bob', begunAt, 1)
  if (before === undefined) throw new Error('Nothing was said.')
  const placeOfTwo = (before.place ?? 0) - 60_000_000
  const two = { ...before, key: `${before.key}ff`, place: placeOfTwo, text: 'two' }
  await memory.commit([{ table: 'history', put: two }])
  const second = await packNextHistoryPart(memory, 'alice', 2, { ...first.next, begunAt })
  const { messages } = await decompressAndDecodePart(second.content)
  t.ok(messages.some(({ text }) => text === 'two'))
  t.strictSame([second.isLast, second.messages], [true, 0], 'what goes once more does not count')
  for (const each of [alice, bob]) await each.messenger.close()
})

t.test('skips a message with an invalid position', async (t) => {
  const said = { conversation: '@bob', sender: 'bob', id: bytes(16), sentAtMs: 1, arrivedAtMs: 1 }
  const row = { ...said, key: '', kind: 'text', direction: 'in', text: 'one', place: 1 } as const
  const lines = [encodeMessageLine(row), encodeMessageLine({ ...row, text: 'two', place: -1 })]
  const { messages } = await decompressAndDecodePart(
    await encodeAndCompressPart({ conversations: [], contacts: [] }, lines),
  )
  t.strictSame(
    messages.map(({ text }) => text),
    ['one'],
  )
})

t.test('a repeated transfer adds the mark of a missing edit', async (t) => {
  const place = createWorld(931)
  const [phone, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await bob.messenger.send('alice', 'At six')
  await place.clock.pass(hourMs)
  await phone.messenger.acceptRequest('@bob')
  const laptop = await further(place, phone)
  await bring(phone, laptop)
  const row = (await phone.memory.all('history')).find(({ kind }) => kind === 'text')
  await phone.memory.commit([{ table: 'history', put: { ...row, lostEditAtMs: 1 } }])
  await bring(phone, laptop)
  t.equal((await laptop.messenger.message(row.key))?.isEditMissing, true)
})
