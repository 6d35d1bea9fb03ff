/** Tests that no table keeps a row of a removed message, whichever way it was removed. */
import t from 'tap'
import { LocalFiles } from '../../../client/messaging/files/local-files.js'
import { removeOrphanedRows } from '../../../client/messaging/legacy/orphaned-rows.js'
import {
  type MessageStore,
  NothingSavedError,
  type Table,
} from '../../../client/messaging/store/message-store.js'
import { createWorld, type Device, openDevices, openUser, type World } from './people.js'
import { closeAll } from './three-members.js'

const hourMs = 3_600_000
const weekMs = 7 * 24 * hourMs

/**
 * The tables whose rows belong to messages. The others hold keys, contacts, ids and unopened envelopes, which outlast
 * messages.
 */
const messageTables: readonly Table[] = [
  ...(['history', 'news', 'endings', 'files', 'pieces'] as const),
  ...(['drafts', 'outbox', 'owed'] as const),
]
const tables: readonly Table[] = [
  ...messageTables,
  ...(['seen', 'waiting', 'conversations', 'groups', 'wishes', 'contacts'] as const),
  ...(['transfers', 'profiles', 'pictures', 'joining', 'polls'] as const),
]

/** Lists the rows of messages, and every other row that has their content. */
async function rowsIn(memory: MessageStore): Promise<string[]> {
  const found: string[] = []
  for (const table of tables) {
    for (const row of await memory.all(table)) {
      const hasContent = /secret|🤫/u.test(JSON.stringify(Object.values(row)))
      if (hasContent || messageTables.includes(table)) found.push(`${table} ${row.key}`)
    }
  }
  return found.sort()
}

const filled = new Uint8Array(32).fill(1)
const file = {
  id: filled,
  key: filled,
  node: filled,
  size: 90_000,
  pieces: 2,
  type: 'text/plain',
  name: 'secret.txt',
}

/** Stores the file of each message, as a download does. */
async function download({ memory }: Device): Promise<void> {
  const kept = await LocalFiles.open(memory)
  for (const row of await memory.all('history')) {
    if (row.file === undefined || row.amends !== undefined) continue
    await kept.addCompleteFile(
      { key: row.key, pieces: 2, keptAtMs: 0, isLeaving: false },
      () => filled,
    )
  }
}

async function setUp(seed: number) {
  const place = createWorld(seed)
  const [phone, laptop] = await openDevices(place, 'bob', 2)
  if (phone === undefined || laptop === undefined) throw new Error('No devices.')
  return { place, phone, laptop, eve: await openUser(place, 'eve') }
}

/**
 * Has eve send a disappearing message with a file, edit it and react to it. Returns the message's key on her device.
 */
async function write({ clock }: World, eve: Device, conversation: string): Promise<string> {
  const { messenger } = eve
  const { key } = await (conversation === '@bob'
    ? messenger.send('bob', 'secret', { file })
    : messenger.sendGroup(conversation, 'secret', { file }))
  await messenger.edit(key, 'secret, edited')
  await messenger.react(key, '🤫')
  await clock.pass(3 * hourMs)
  return key
}

const refusals = {
  dismissed: ({ messenger }: Device, key: string) => messenger.dismissRequest(key),
  blocked: ({ messenger }: Device) => messenger.block('eve'),
}
for (const [way, refuse] of Object.entries(refusals)) {
  for (const kind of ['direct', 'group']) {
    t.test(`a ${kind} request that is ${way} leaves no row on any device`, async (t) => {
      const { place, phone, laptop, eve } = await setUp(501)
      const group = kind === 'group' ? await eve.messenger.createGroup('Tea', ['bob']) : undefined
      if (group === undefined) await eve.messenger.send('bob', 'hello')
      await place.clock.pass(hourMs)
      await eve.messenger.setLifetime(group ?? '@bob', weekMs)
      await write(place, eve, group ?? '@bob')
      for (const device of [phone, laptop]) await download(device)
      const filledTables = new Set((await rowsIn(laptop.memory)).map((row) => row.split(' ')[0]))
      t.strictSame([...filledTables], ['endings', 'files', 'history', 'news', 'pieces'])
      await refuse(phone, group ?? '@eve')
      await place.clock.pass(6 * hourMs)
      for (const { memory, events } of [phone, laptop]) {
        t.strictSame(await rowsIn(memory), [])
        t.equal(events.filter(({ kind }) => kind === 'message-removed').length, 1)
      }
      await closeAll([phone, laptop, eve])
    })
  }
}

t.test(
  'a device that learns of a dismissal late keeps only the messages that arrived since',
  async (t) => {
    const { place, phone, laptop, eve } = await setUp(502)
    await eve.messenger.send('bob', 'hello')
    await eve.messenger.setLifetime('@bob', weekMs)
    await write(place, eve, '@bob')
    await download(laptop)
    await phone.messenger.close()
    const before = await rowsIn(laptop.memory)
    await write(place, eve, '@bob')
    await download(laptop)
    const since = (await rowsIn(laptop.memory)).filter((row) => !before.includes(row))
    t.equal(since.length, 6)
    // The phone has not fetched the second message yet.
    const { openMailbox } = phone.begin()
    phone.options = { openMailbox: (options) => openMailbox({ ...options, take: async () => {} }) }
    await phone.open()
    await phone.messenger.dismissRequest('@eve')
    await place.clock.pass(6 * hourMs)
    t.strictSame(await rowsIn(laptop.memory), since)
    await closeAll([phone, laptop, eve])
  },
)

/** Sets up a group of eve and bob, who is the admin. Her message has his reactions, and is the only new one. */
async function withMessage(seed: number) {
  const { place, phone, laptop, eve } = await setUp(seed)
  const all = [phone, laptop, eve]
  const group = await phone.messenger.createGroup('Tea', ['eve'], { hasAdmins: true })
  await place.clock.pass(hourMs)
  await eve.messenger.acceptRequest(group)
  await phone.messenger.setLifetime(group, 24 * hourMs)
  await place.clock.pass(3 * hourMs)
  const before = await Promise.all(all.map(({ memory }) => rowsIn(memory)))
  const key = await write(place, eve, group)
  await phone.messenger.react(key, '🤫')
  await place.clock.pass(3 * hourMs)
  for (const device of all) await download(device)
  const added = () =>
    Promise.all(
      all.map(async ({ memory }, i) => {
        return (await rowsIn(memory)).filter((row) => !before[i]?.includes(row))
      }),
    )
  return { place, phone, eve, all, group, key, added }
}

t.test('an expired message leaves no row', async (t) => {
  const { place, phone, all, key, added } = await withMessage(503)
  await phone.messenger.noteShown([key])
  await place.clock.pass(30 * hourMs)
  t.strictSame(await added(), [[], [], []])
  await closeAll(all)
})

for (const by of ['author', 'admin']) {
  t.test(`a message that its ${by} deletes leaves a tombstone and the request`, async (t) => {
    const { place, phone, eve, all, key, added } = await withMessage(504)
    const deleter = by === 'author' ? eve : phone
    await deleter.messenger.deleteForAll(key)
    await place.clock.pass(6 * hourMs)
    const history = await deleter.memory.all('history')
    const request = `history ${history.find(({ amends }) => amends?.what === 'deletion')?.key}`
    const tombstone = [`endings ${key}`, `history ${key}`]
    const expected = all.map((one) => [...tombstone, ...(one === deleter ? [request] : [])].sort())
    t.strictSame(await added(), expected)
    await closeAll(all)
  })
}

t.test('a reaction that arrived before its message is removed with it', async (t) => {
  const place = createWorld(507)
  const [bob, eve] = [await openUser(place, 'bob'), await openUser(place, 'eve')]
  const id = '01'.repeat(16)
  const reactions = { eve: { emoji: '🤫', atMs: 1 } }
  const early = { key: `amended @eve/eve/${id}`, shelf: 'seen', place: 0, reactions }
  await bob.memory.commit([{ table: 'seen', put: early }])
  const { key } = await eve.messenger.send('bob', 'secret', { id })
  await place.clock.pass(hourMs)
  const [message] = await bob.messenger.history('@eve')
  t.strictSame(message?.reactions, [{ name: 'eve', emoji: '🤫' }])
  await eve.messenger.deleteForAll(key)
  await place.clock.pass(3 * hourMs)
  t.strictSame(await rowsIn(bob.memory), [`history @eve/eve/${id}`])
  await closeAll([bob, eve])
})

t.test('a deleted conversation leaves no row, also of messages that are months old', async (t) => {
  const { place, phone, laptop, eve } = await setUp(505)
  await phone.messenger.send('eve', 'hello')
  await place.clock.pass(hourMs)
  await eve.messenger.acceptRequest('@bob')
  await write(place, eve, '@bob')
  for (const device of [phone, laptop]) await download(device)
  await place.clock.pass(5 * weekMs)
  await eve.messenger.setLifetime('@bob', weekMs)
  const key = await write(place, eve, '@bob')
  await phone.messenger.react(key.replace('@bob', '@eve'), '🤫')
  await place.clock.pass(3 * hourMs)
  await phone.messenger.deleteConversation('@eve')
  await place.clock.pass(6 * hourMs)
  for (const { memory } of [phone, laptop]) t.strictSame(await rowsIn(memory), [])
  await closeAll([phone, laptop, eve])
})

t.test('rows that 0.2.0 left without their message are removed once', async (t) => {
  const { place, eve, all, group, key: expired } = await withMessage(506)
  const deleted = await write(place, eve, group)
  await download(eve)
  const { memory } = eve
  const before = await rowsIn(memory)
  await write(place, eve, group)
  await download(eve)
  const living = (await rowsIn(memory)).filter((row) => !before.includes(row))
  await closeAll(all)
  const row = await memory.get('history', deleted)
  if (row === undefined) throw new Error('No message.')
  await memory.commit([
    { table: 'history', remove: expired },
    { table: 'history', put: { ...row, isDeleted: true } },
  ])
  const history = await memory.all('history')
  const notes = history.filter(({ kind }) => kind === 'note').map(({ key }) => key)
  const staying = before.filter((one) => {
    const [table = '', key = ''] = one.split(' ')
    return notes.includes(key) || (key === deleted && ['history', 'endings'].includes(table))
  })
  const full = {
    ...memory,
    commit: () => Promise.reject(new NothingSavedError('The disk is full.')),
  }
  await removeOrphanedRows(full)
  await removeOrphanedRows(memory)
  t.strictSame(await rowsIn(memory), [...living, ...staying, 'endings orphans removed'].sort())
  await removeOrphanedRows({ ...memory, all: () => Promise.reject(new Error('It reads again.')) })
})
