/**
 * Conformance tests for all implementations of the message store. The persistent ones must also keep their content
 * secret.
 */
import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import 'fake-indexeddb/auto'
import { systemRandom } from '../../../client/core/ports.js'
import { openPageDatabase } from '../../../client/library/page/database.js'
import { createPageMessageStore } from '../../../client/library/page/message-store.js'
import { createPageVault } from '../../../client/library/page/vault.js'
import { openEnvelope, sealEnvelope } from '../../../client/messaging/envelope/envelope.js'
import type { BareText } from '../../../client/messaging/store/bare-texts.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
} from '../../../client/messaging/store/message-store.js'
import { iteratePartitionDescending } from '../../../client/messaging/store/row-pages.js'
import type { GroupStateRow } from '../../../client/messaging/store/rows/group-rows.js'
import type { HistoryRow, SeenRow } from '../../../client/messaging/store/rows/history-rows.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { readTextPage } from '../../../client/messaging/store/text-pages.js'
import { openAndLockDatabase } from '../../../client/store/database.js'
import { openHome } from '../../../client/store/home.js'
import { createSqliteMessageStore } from '../../../client/store/sqlite-message-store.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { createWorld, Device, federationId, register } from './people.js'

const scryptCost = { costLog2: 4, blockSize: 1, parallelism: 1 }
const device = new Uint8Array(33).fill(2)

function said(key: string, place: number, text = key): HistoryRow {
  return {
    key,
    shelf: '@bob',
    place,
    conversation: '@bob',
    kind: 'text',
    direction: 'out',
    sender: 'alice',
    id: Uint8Array.of(place),
    text,
    sentAtMs: 1,
    arrivedAtMs: 2,
    deliveries: { bob: { state: 'stored' } },
  }
}

function conformance(name: string, make: (t: Test) => Promise<MessageStore>): void {
  edges(name, make)
  t.test(`${name}: reads texts page by page, also when rows share a position`, async (t) => {
    const memory = await make(t)
    const rows = Array.from({ length: 450 }, (_, i) => said(`row ${i}`, Math.floor(i / 7)))
    const others = [{ ...said('note', 3), kind: 'note' } as const, said('deleted', 4, '')]
    await memory.commit([...rows, ...others].map((put) => ({ table: 'history', put })))
    const read: BareText[] = []
    for (let before = Number.MAX_SAFE_INTEGER; before > 0;) {
      const page = await readTextPage(memory, '@bob', before)
      read.push(...page.texts)
      before = page.from
    }
    const places = (all: readonly { place?: number }[]) => all.map(({ place }) => place)
    t.strictSame(places(read), places(rows).reverse())
    t.strictSame(read.map(({ text }) => text).sort(), rows.map(({ text }) => text).sort())
    t.strictSame(await readTextPage(memory, '@nobody', 9), { texts: [], from: 0 })
    t.strictSame(await readTextPage(memory, '@bob', 0), { texts: [], from: 0 })
  })

  t.test(`${name}: returns an equal copy of a stored row`, async (t) => {
    const memory = await make(t)
    const state: GroupStateRow = { key: 'g', state: Uint8Array.of(1, 2, 3) }
    await memory.commit([{ table: 'states', put: state }])
    const found = await memory.get('states', 'g')
    t.strictSame(found, state)
    t.equal(found?.state.constructor, Uint8Array)
    state.state[0] = 9
    t.equal((await memory.get('states', 'g'))?.state[0], 1)
    t.strictSame(await memory.all('states'), [{ key: 'g', state: Uint8Array.of(1, 2, 3) }])
    t.equal(await memory.get('groups', 'g'), undefined, 'tables are apart')
    await memory.commit([{ table: 'states', put: { key: 'g', state: new Uint8Array() } }])
    t.strictSame(await memory.all('states'), [{ key: 'g', state: new Uint8Array() }])
  })

  t.test(`${name}: reads a partition by descending position`, async (t) => {
    const memory = await make(t)
    const rows = [5, 1, 9, 7, 3].map((place) => said(`row ${place}`, place))
    await memory.commit(rows.map((put) => ({ table: 'history', put })))
    const other = { ...said('other', 6), shelf: '@carol' }
    await memory.commit([{ table: 'history', put: other }])
    const places = async (before: number, limit: number) =>
      (await memory.page('history', '@bob', before, limit)).map(({ place }) => place)
    t.strictSame(await places(Number.MAX_SAFE_INTEGER, 10), [9, 7, 5, 3, 1])
    t.strictSame(await places(7, 2), [5, 3])
    t.strictSame(await memory.page('history', '@bob', 2, 1), [said('row 1', 1)])
    await memory.commit([{ table: 'history', shelf: '@bob', removeBelow: 5 }])
    t.strictSame(await places(Number.MAX_SAFE_INTEGER, 10), [9, 7, 5])
    t.strictSame(await memory.page('history', '@carol', 100, 10), [other])
  })

  t.test(`${name}: one commit can have 12,000 changes`, async (t) => {
    const memory = await make(t)
    await memory.commit([{ table: 'history', put: said('11999', 1) }])
    await memory.commit(
      Array.from({ length: 12_000 }, (_, i) => ({ table: 'news', remove: `${i}` })).concat({
        table: 'history',
        remove: '11999',
      }),
    )
    t.strictSame(await memory.all('history'), [])
  })

  t.test(`${name}: commits are atomic`, async (t) => {
    const memory = await make(t)
    await memory.commit([{ table: 'history', put: said('kept', 1) }])
    const broken = { ...said('broken', 2), text: () => 'no row' } as unknown as HistoryRow
    const changes = [
      { table: 'history', put: said('new', 3) },
      { table: 'history', remove: 'kept' },
      { table: 'history', put: broken },
    ] as const
    await t.rejects(memory.commit(changes))
    t.strictSame(await memory.all('history'), [said('kept', 1)])
    await memory.commit([
      { table: 'history', put: said('twice', 1) },
      { table: 'history', remove: 'twice' },
      { table: 'history', put: said('twice', 4, 'last') },
      { table: 'history', remove: 'nobody' },
      { table: 'history', shelf: '@bob', removeBelow: 3 },
      { table: 'history', put: said('back', 2) },
    ])
    t.strictSame(await memory.get('history', 'twice'), said('twice', 4, 'last'))
    const rows = await memory.page('history', '@bob', 100, 10)
    t.strictSame(
      rows.map(({ key }) => key),
      ['twice', 'back'],
    )
  })
}

/** Declares tests for cases in which databases differ: extreme numbers, and rows that lack optional fields. */
function edges(name: string, make: (t: Test) => Promise<MessageStore>): void {
  const max = Number.MAX_SAFE_INTEGER

  t.test(`${name}: accepts any number as the bound of a page or a removal`, async (t) => {
    const memory = await make(t)
    const keysBelow = async (before: number, limit = 10) =>
      (await memory.page('history', '@bob', before, limit)).map(({ key }) => key)
    const removeBelow = (place: number) =>
      memory.commit([{ table: 'history', shelf: '@bob', removeBelow: place }])
    const numbers = [-max, -50_000, -0.5, -0, 0, 0.5, 1, 1.5, max - 1, max, 2 ** 60, 1e300]
    const all = [...numbers, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, Number.NaN]
    for (const number of all) {
      t.strictSame(await keysBelow(number), [], `nothing is below ${number}`)
      await removeBelow(number)
    }
    const places = [0, 1, 2, max - 1]
    const put = places.map((place) => ({ table: 'history', put: said(`${place}`, place) }) as const)
    for (const number of all) {
      await memory.commit(put)
      const below = places.filter((place) => place < number).map(String)
      t.strictSame(await keysBelow(number), below.toReversed(), `below ${number}`)
      await removeBelow(number)
      const left = places.map(String).filter((key) => !below.includes(key))
      t.strictSame(await keysBelow(max), left.toReversed(), `without those below ${number}`)
    }
  })

  t.test(`${name}: a page has at most the requested number of rows`, async (t) => {
    const memory = await make(t)
    await memory.commit([1, 2, 3].map((place) => ({ table: 'history', put: said('x', place) })))
    t.equal((await memory.page('history', '@bob', max, 9)).length, 1, 'one key, one row')
    await memory.commit([1, 2].map((place) => ({ table: 'history', put: said(`${place}`, place) })))
    const { NEGATIVE_INFINITY, NaN: none, POSITIVE_INFINITY } = Number
    const counts = new Map([
      ...([NEGATIVE_INFINITY, -1, -0, 0, 0.9, none].map((limit) => [limit, 0]) as [
        number,
        number,
      ][]),
      ...([2, 2.9].map((limit) => [limit, 2]) as [number, number][]),
      ...([3, max, 1e300, POSITIVE_INFINITY].map((limit) => [limit, 3]) as [number, number][]),
    ])
    for (const [limit, count] of counts) {
      t.equal((await memory.page('history', '@bob', max, limit)).length, count, `${limit}`)
    }
  })

  t.test(`${name}: rejects a position at which the row could not be found again`, async (t) => {
    const memory = await make(t)
    const { NaN: none, POSITIVE_INFINITY } = Number
    for (const place of [-1, 0.5, max, 2 ** 60, none, POSITIVE_INFINITY]) {
      const changes = [said('before', 1), said('x', place)].map((put) => ({
        table: 'history',
        put,
      }))
      await t.rejects(memory.commit(changes as RowChange[]), RangeError, `${place}`)
      t.strictSame(await memory.all('history'), [], 'and changes nothing')
    }
    await memory.commit([{ table: 'history', put: said('minus zero', -0) }])
    t.equal((await memory.page('history', '@bob', 1, 1)).length, 1)
    await memory.commit([])
  })

  t.test(
    `${name}: handles rows without a partition or position, and rows that share a position`,
    async (t) => {
      const memory = await make(t)
      const put = (row: SeenRow): RowChange => ({ table: 'seen', put: row })
      await memory.commit([
        put({ key: 'a' }),
        put({ key: 'b', place: 5 }),
        put({ key: 'c', shelf: 's' }),
      ])
      t.equal((await memory.all('seen')).length, 3)
      t.strictSame(await memory.get('seen', 'b'), { key: 'b', place: 5 })
      t.strictSame(
        await memory.page('seen', 's', 1, 9),
        [{ key: 'c', shelf: 's' }],
        'it stands at 0',
      )
      await memory.commit([{ table: 'seen', shelf: 's', removeBelow: 1 }])
      t.equal((await memory.all('seen')).length, 2)
      const same = ['d', 'e', 'f', 'g', 'h'].map((key) => put({ key, shelf: 's', place: 7 }))
      await memory.commit([...same, put({ key: 'i', shelf: 's', place: 3 })])
      t.strictSame(await memory.page('seen', 's', 8, 3), await memory.page('seen', 's', 8, 3))
      const found: string[] = []
      for await (const { key } of iteratePartitionDescending(memory, 'seen', 's', 2))
        found.push(key)
      t.strictSame([found.slice(0, 5).sort(), found.slice(5)], [['d', 'e', 'f', 'g', 'h'], ['i']])
      await memory.commit([put({ key: 'd', place: 7 })])
      t.equal((await memory.page('seen', 's', 8, 9)).length, 5, 'it has left the shelf')
    },
  )

  t.test(`${name}: applies the changes of a transaction in order`, async (t) => {
    const memory = await make(t)
    const put = (place: number): RowChange => ({ table: 'history', put: said(`${place}`, place) })
    const removeBelow = (place: number): RowChange => ({
      table: 'history',
      shelf: '@bob',
      removeBelow: place,
    })
    await memory.commit([put(1), put(5), removeBelow(6), put(2), removeBelow(-1), put(9)])
    const places = async () =>
      (await memory.page('history', '@bob', max, 9)).map(({ place }) => place)
    t.strictSame(await places(), [9, 2])
    const asked = [memory.commit([put(3), removeBelow(3)]), memory.commit([removeBelow(4), put(1)])]
    await Promise.all(asked)
    t.strictSame(await places(), [9, 1])
  })

  t.test(`${name}: stores texts and ids of any content and length`, async (t) => {
    const memory = await make(t)
    const odd = [
      '',
      ' ',
      '@bob',
      "'; DROP TABLE x; --",
      '\0',
      '\ufeff',
      '👍\u200d',
      '__proto__',
      'z'.repeat(9_999),
    ]
    for (const key of odd) {
      const row = { ...said(key, 1, key.repeat(3)), shelf: key, conversation: key }
      await memory.commit([{ table: 'history', put: row }])
      t.strictSame(await memory.get('history', key), row, `'${key.slice(0, 30)}'`)
      t.strictSame(await memory.page('history', key, 2, 9), [row])
    }
    t.equal((await memory.all('history')).length, odd.length)
    const bytes = Uint8Array.from({ length: 3_000_000 }, (_, i) => i % 251)
    const buffer = Buffer.from([1, 2, 3])
    await memory.commit([
      { table: 'states', put: { key: 'long', state: bytes } },
      { table: 'states', put: { key: 'part', state: bytes.subarray(5, 9) } },
      { table: 'states', put: { key: 'buffer', state: buffer } },
    ])
    t.ok(equalBytes((await memory.get('states', 'long'))?.state ?? buffer, bytes))
    t.strictSame(await memory.get('states', 'part'), {
      key: 'part',
      state: Uint8Array.of(5, 6, 7, 8),
    })
    const found = await memory.get('states', 'buffer')
    t.strictSame([...(found?.state ?? [])], [1, 2, 3])
    const undefinedField = { ...said('u', 1), note: undefined } as unknown as HistoryRow
    await memory.commit([{ table: 'history', put: undefinedField }])
    t.equal((await memory.get('history', 'u'))?.note, undefined)
  })
}

conformance('forgetful', async () => createInMemoryMessageStore())
conformance('page', async (t) => {
  const database = await openPageDatabase(indexedDB, t.name)
  t.teardown(() => database.close())
  // Add a row of another account to the same database. It must stay invisible.
  const vault = createPageVault(new Uint8Array(32).fill(7))
  await createPageMessageStore(database, vault, 'other').commit([
    { table: 'history', put: said('x', 1) },
  ])
  return createPageMessageStore(database, vault, 'alice')
})
conformance('home', async (t) => {
  const folder = t.testdir()
  chmodSync(folder, 0o700)
  const home = openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost })
  t.teardown(() => home.close())
  return home.messages('alice', device)
})

t.test(
  'a data directory keeps messages across a restart, encrypted and separate for each name',
  async (t) => {
    const folder = t.testdir()
    chmodSync(folder, 0o700)
    const openWith = (passphrase = 'horse') =>
      openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost })
    const first = openWith()
    const memory = await first.messages('alice', device)
    await memory.commit([{ table: 'history', put: said('secret key', 1, 'a secret text') }])
    first.close()
    const bytes = readFileSync(join(folder, 'rookery.db')).toString('latin1')
    for (const word of ['secret', 'bob', '@bob', 'history']) t.notMatch(bytes, word, word)

    const again = openWith()
    t.strictSame(await (await again.messages('alice', device)).get('history', 'secret key'), {
      ...said('secret key', 1, 'a secret text'),
    })
    t.strictSame(await (await again.messages('amy', device)).all('history'), [])
    again.close()
    const stranger = openWith('donkey')
    await t.rejects(stranger.messages('alice', device), { code: 'passphrase' })
    stranger.close()

    const database = new Database(join(folder, 'rookery.db'))
    database.exec('UPDATE message_rows SET sealed = zeroblob(60)')
    database.close()
    const damaged = openWith()
    const broken = await damaged.messages('alice', device)
    await t.rejects(broken.get('history', 'secret key'), { code: 'damaged' })
    damaged.close()
  },
)

t.test('a full disk reports that nothing was saved, and later commits succeed', async (t) => {
  const database = openAndLockDatabase(join(t.testdir(), 'rookery.db'))
  t.teardown(() => database.close())
  const memory = createSqliteMessageStore(
    database,
    createPageVault(new Uint8Array(32).fill(7)),
    'alice',
  )
  await memory.commit([{ table: 'history', put: said('kept', 1) }])
  const pages = database.pragma('max_page_count', { simple: true })
  database.pragma('max_page_count = 1')
  const changes: RowChange[] = [
    { table: 'history', remove: 'kept' },
    { table: 'history', put: said('long', 2, 'long '.repeat(50_000)) },
  ]
  await t.rejects(memory.commit(changes), NothingSavedError)
  t.strictSame(await memory.all('history'), [said('kept', 1)])
  database.pragma(`max_page_count = ${pages}`)
  await memory.commit(changes)
  t.equal((await memory.all('history')).length, 1)
  t.equal(await memory.get('history', 'kept'), undefined)
})

t.test(
  'a conversation between two data directories continues after both are reopened',
  async (t) => {
    const place = createWorld(81)
    const homes = new Map<string, ReturnType<typeof openHome>>()
    const openAt = async (name: string, folder: string) => {
      const home = openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost })
      homes.set(name, home)
      return home
    }
    const people = [new Device(place, 'alice'), new Device(place, 'bob')] as const
    const root = t.testdir({ alice: {}, bob: {} })
    const begin = async () => {
      for (const each of people) {
        const folder = join(root, each.name)
        chmodSync(folder, 0o700)
        const home = await openAt(each.name, folder)
        each.memory = await home.messages(each.name, each.signer.publicKey)
        await each.open()
      }
    }
    const end = async () => {
      for (const each of people) {
        await each.messenger.close()
        homes.get(each.name)?.close()
      }
    }
    for (const each of people) register(place, each.name, [each], 1)
    const [alice, bob] = people
    await begin()
    await alice.messenger.send('bob', 'one')
    await place.clock.until(async () => (await bob.texts('@alice')).length === 1, 'one')
    await end()
    await begin()
    t.strictSame(await bob.texts('@alice'), ['one'])
    await bob.messenger.send('alice', 'two')
    await alice.messenger.send('bob', 'three')
    await place.clock.until(async () => {
      const messages = await alice.messenger.history('@bob')
      return messages.filter(({ state }) => state === 'delivered').length === 2
    }, 'delivered')
    await place.clock.until(async () => (await alice.texts('@bob')).includes('two'), 'two')
    t.strictSame([...alice.warnings(), ...bob.warnings()], [])
    await end()
  },
)

t.test('a device key in a data directory opens envelopes that are sealed for it', async (t) => {
  const folder = t.testdir()
  chmodSync(folder, 0o700)
  const home = openHome({ folder, create: true, passphrase: async () => 'horse', scryptCost })
  t.teardown(() => home.close())
  const signer = await home.keys.create({ purpose: 'device', name: 'alice' })
  const opener = await home.keys.opener(signer.publicKey)
  const inner = Uint8Array.of(1, 2, 3)
  const sealing = { federationId, name: 'alice', deviceKeys: [signer.publicKey], inner }
  const envelope = await sealEnvelope({ ...sealing, random: systemRandom })
  t.strictSame(await openEnvelope(envelope, sealing, opener ? [opener] : []), inner)
  t.equal(await home.keys.opener(device), undefined)
})
