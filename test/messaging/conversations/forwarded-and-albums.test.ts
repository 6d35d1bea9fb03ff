/** Tests the forwarded mark and albums: between current clients, towards released ones, and in copies of the history. */
import t from 'tap'
import { encodeMessageLine } from '../../../client/library/history/part-format.js'
import { decodeContent } from '../../../client/messaging/content/content.js'
import { textContentToWire } from '../../../client/messaging/content/text-content.js'
import { decodeBytesJson } from '../../../client/store/bytes-json.js'
import { JsonReader } from '../../../client/store/json-reader.js'
import { parseHistoryRow } from '../../../client/store/parse-history-row.js'
import { encode } from '../../../proto/codec.js'
import { captionLengthMax, textLengthMax } from '../../../proto/limits.js'
import * as wire from '../../../proto/wire.js'
import { matches } from '../../support/matches.js'
import { repositoryFile } from '../../support/vectors.js'
import { createWorld, Device, openDevices, openUser, register } from './people.js'
import { loadReleasedMessenger, openReleasedDevices, upgradeClient } from './released-messenger.js'

const hourMs = 3_600_000
const released = await loadReleasedMessenger('f24a687')
const oldest = await loadReleasedMessenger('2cf1d87')

const filled = (byte: number, length = 32) => new Uint8Array(length).fill(byte)
const file = {
  id: filled(1),
  key: filled(2),
  node: filled(3),
  size: 9,
  pieces: 1,
  type: 'image/png',
  name: 'a.png',
}
const part = (index: number) => ({ id: 'ab'.repeat(16), index, count: 2 })

/** Returns the text, the mark and the album of each message. */
async function shown({ messenger }: Device, conversation: string) {
  const texts = (await messenger.history(conversation)).filter(({ kind }) => kind === 'text')
  return texts.map(({ text, isForwarded, album }) => [text, isForwarded, album])
}

t.test('each name gets the fields, or the fallback that all its devices can read', async (t) => {
  const place = createWorld(551)
  const { clock } = place
  const alice = await openDevices(place, 'alice', 2)
  const bob = await openUser(place, 'bob')
  const [carol] = await openReleasedDevices(place, 'carol', released)
  const [dave] = await openReleasedDevices(place, 'dave', oldest)
  const erin = [new Device(place, 'erin'), new Device(place, 'erin')]
  register(place, 'erin', erin, 1)
  if (!alice[0] || !carol || !dave || !erin[1]) throw new Error('No device.')
  erin[1].program = released
  for (const device of erin) await device.open()
  const { messenger } = alice[0]
  const group = await messenger.createGroup('Tea', ['bob', 'carol', 'dave', 'erin'])
  await clock.pass(hourMs)
  for (const device of [bob, carol, dave, ...erin]) await device.messenger.acceptRequest(group)
  const isForwarded = true
  const { key } = await messenger.sendGroup(group, 'Tea?', { isForwarded })
  await messenger.sendGroup(group, 'Ours', { file, album: part(0) })
  await messenger.sendGroup(group, '', { file, album: part(1), isForwarded })
  await clock.pass(2 * hourMs)
  await messenger.edit(key, 'Tea!')
  await clock.pass(2 * hourMs)

  for (const device of [...alice, bob]) {
    t.strictSame(await shown(device, group), [
      ['Tea!', true, undefined],
      ['Ours', undefined, part(0)],
      ['', true, part(1)],
    ])
  }
  for (const device of [carol, ...erin]) {
    const texts = ['Forwarded:\nTea!', 'Ours', 'Forwarded']
    t.strictSame(
      await shown(device, group),
      texts.map((text) => [text, undefined, undefined]),
    )
    matches(t, (await device.messenger.history(group)).at(-1), { file })
  }
  t.strictSame(await dave.texts(group), [
    'Forwarded:\nTea?',
    'Photo: update to see it\nOurs',
    'Photo: update to see it\nForwarded',
    'Edited: Forwarded:\nTea!',
  ])
  const sent = (await messenger.history(group)).filter(({ kind }) => kind === 'text')
  t.strictSame(
    sent.map(({ state }) => state),
    ['delivered', 'delivered', 'delivered'],
  )
  t.notOk((await messenger.deleteForAll(key)).isForwarded, 'a deleted message loses the mark')
  for (const device of [...alice, bob, carol, dave, ...erin]) {
    t.strictSame(device.warnings(), [])
    await device.messenger.close()
  }
})

t.test(
  'a released client gets the whole text at the length limit, and the mark after its upgrade',
  async (t) => {
    const place = createWorld(552)
    const alice = await openUser(place, 'alice')
    const [bob] = await openReleasedDevices(place, 'bob', released)
    if (bob === undefined) throw new Error('No device.')
    const send = (text: string, options = {}) =>
      alice.messenger.send('bob', text, { isForwarded: true, ...options })
    await bob.messenger.send('alice', 'Hello')
    await place.clock.pass(hourMs)
    const line = 'Forwarded:\n'
    const expected = ['Hello']
    for (const [limit, options] of [
      [textLengthMax, {}],
      [captionLengthMax, { file }],
    ] as const) {
      const fitting = '茶'.repeat(limit - line.length)
      await send(fitting, options)
      await send(`${fitting}x`, options)
      expected.push(line + fitting, `${fitting}x`)
    }
    const { key } = await send('Tea?')
    await place.clock.pass(hourMs)
    t.strictSame(await bob.texts('@alice'), [...expected, 'Forwarded:\nTea?'])
    await upgradeClient(bob)
    await bob.messenger.send('alice', 'Updated')
    await place.clock.pass(48 * hourMs)
    await alice.messenger.edit(key, 'Tea!')
    await place.clock.pass(hourMs)
    t.strictSame((await shown(bob, '@alice')).at(-2), ['Tea!', true, undefined])
    t.strictSame(bob.warnings(), [])
    for (const device of [alice, bob]) await device.messenger.close()
  },
)

t.test('a lost message keeps its fields when it is resent, also as an edit', async (t) => {
  const place = createWorld(553)
  const { clock, office } = place
  const [alice, bob] = [await openUser(place, 'alice'), await openUser(place, 'bob')]
  await bob.messenger.send('alice', 'Hello')
  await clock.pass(hourMs)
  office.dropped.add('bob')
  await alice.messenger.send('bob', 'one', { file, album: part(0), isForwarded: true })
  const { key } = await alice.messenger.send('bob', '', { file, album: part(1), isForwarded: true })
  await alice.messenger.edit(key, 'two')
  await clock.pass(hourMs)
  t.strictSame(await bob.texts('@alice'), ['Hello'])
  office.dropped.delete('bob')
  await clock.pass(72 * hourMs)
  t.strictSame((await shown(bob, '@alice')).slice(1), [
    ['one', true, part(0)],
    ['two', true, part(1)],
  ])
  for (const device of [alice, bob]) await device.messenger.close()
})

const id = filled(7, 16)
const invalidAlbums = [
  { id, index: 1, count: 1 },
  { id, index: 1, count: 11 },
  { id, index: 2, count: 2 },
  { id, index: 2 ** 32 - 1, count: 10 },
  { id: filled(7, 15), index: 1, count: 2 },
  { id: filled(7, 17), index: 1, count: 2 },
]

t.test('refuses a message with an impossible album', async (t) => {
  const read = (album: wire.AlbumPart.$Properties, attached: object = { file }) => {
    const text = textContentToWire({ id, text: 'Look', sentAtMs: 1, ...attached })
    return decodeContent(encode(wire.Content, { text: { ...text, album } }))
  }
  matches(t, read({ id, index: 9, count: 10 }), { album: { id, index: 9, count: 10 } })
  for (const album of [...invalidAlbums, {}, { id, count: 1 }])
    t.throws(() => read(album), { message: /^Album/ })
  t.throws(() => read({ id, count: 2 }, {}), { message: /must have a file/ })
})

t.test(
  'backups and history transfers keep the fields, and a released program ignores them',
  async (t) => {
    const stored = { key: 'k', shelf: '@bob', direction: 'in' } as const
    const times = { place: 1, sentAtMs: 1, arrivedAtMs: 1 }
    const plain = {
      ...stored,
      ...times,
      conversation: '@bob',
      kind: 'text',
      sender: 'bob',
      id,
      text: '',
      file,
    } as const
    const row = { ...plain, isForwarded: true, album: { id, index: 1, count: 2 } } as const
    const copy = (album: (typeof invalidAlbums)[number] = row.album) => ({
      ...(decodeBytesJson(encodeMessageLine({ ...row, album })) as object),
      ...stored,
    })
    t.strictSame(parseHistoryRow(new JsonReader(copy(), 'row')), row)
    for (const album of invalidAlbums)
      t.throws(() => parseHistoryRow(new JsonReader(copy(album), 'row')), RangeError)
    const folder = repositoryFile('node_modules/.cache/rookery-f24a687/package/dist/client/store/')
    const { readHistory } = await import(new URL('backup-content.js', folder).href)
    const { JsonReader: ReleasedReader } = await import(new URL('json-reader.js', folder).href)
    t.strictSame(readHistory(new ReleasedReader(copy(), 'row')), plain)
  },
)
