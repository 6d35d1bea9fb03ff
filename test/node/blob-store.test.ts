/** Tests the blob store: which files it keeps, for how long, and its quotas. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { createOwnerKeyDeriver } from '../../node/blobs/blob-keys.js'
import { chunkOverheadBytes, type NewChunk, openBlobStore } from '../../node/blobs/blob-store.js'
import { openBlobDatabase } from '../../node/blobs/database.js'
import { type BlobStoreSettings, defaultBlobStoreSettings } from '../../node/blobs/settings.js'
import { fileBytesMax } from '../../proto/limits.js'
import { labelBytes } from '../support/federation.js'
import { matches } from '../support/matches.js'
import { type CleanUp, temporaryDirectory } from './support/directory.js'
import { codeOf, retentionMs, startMs } from './support/mailboxes.js'

const hourMs = 3_600_000
const seed = labelBytes('seed')
const fileId = labelBytes('file')
const bytesOf = (length: number, byte = 1) => new Uint8Array(length).fill(byte)

function openTestShelf(
  t: CleanUp,
  settings: Partial<BlobStoreSettings> = {},
  path = join(temporaryDirectory(t), 'shelf.sqlite'),
) {
  const parts = {
    settings: { ...defaultBlobStoreSettings, ...settings },
    ownerKey: createOwnerKeyDeriver(seed),
  }
  const database = openBlobDatabase(path)
  const shelf = openBlobStore({ database, ...parts })
  t.teardown(() => database.close())
  return {
    path,
    shelf,
    database,
    put: (changes: Partial<NewChunk> = {}, nowMs = startMs) => {
      const one = { name: 'ada', fileId, number: 0, pieces: 1, piece: bytesOf(1_000) }
      return shelf.storeChunkAndGetExpiryMs(
        { ...one, isByStranger: false, ...changes },
        nowMs,
        retentionMs,
      )
    },
    async sweepAll(nowMs: number): Promise<number> {
      for (let steps = 1; ; steps++) if (!(await shelf.sweepOneStep(nowMs))) return steps
    },
    rows: (table: string) =>
      database.sql.prepare<[], number>(`SELECT count(*) FROM ${table}`).pluck().get(),
  }
}

t.test('stores chunks in any order, once each, and serves them by file id', async (t) => {
  const { shelf, put } = openTestShelf(t)
  t.equal(shelf.storedFileState(fileId, startMs), undefined)
  const last = bytesOf(300, 9)
  const untilMs = await put({ number: 2, pieces: 3, piece: last })
  t.ok(untilMs >= startMs + retentionMs && untilMs < startMs + retentionMs + hourMs)
  t.strictSame(shelf.storedFileState(fileId, startMs), { isThere: [false, false, true], untilMs })
  t.equal(shelf.readChunk(fileId, 0, startMs), undefined, 'not there yet')
  t.equal(
    await put({ number: 0, pieces: 3 }, startMs + 5 * hourMs),
    untilMs,
    'the first one counts',
  )
  t.strictSame([...(shelf.readChunk(fileId, 2, startMs) ?? [])], [...last])
  t.throws(() => shelf.readChunk(fileId, 3, startMs), { code: 'malformed' })
  t.throws(() => shelf.readChunk(labelBytes('other'), 0, startMs), { code: 'stale' })
  matches(t, shelf.counts(), { files: 1, bytes: 1_300 })
})

t.test('keeps the first chunk stored under an index, and refuses conflicting ones', async (t) => {
  const { shelf, put } = openTestShelf(t)
  const untilMs = await put()
  t.equal(await put(), untilMs, 'the same again')
  t.equal(await codeOf(put({ piece: bytesOf(1_000, 2) })), 'malformed', 'another piece')
  t.equal(await codeOf(put({ pieces: 2, number: 1 })), 'malformed', 'a longer file')
  t.equal(await codeOf(put({ name: 'bob' })), 'malformed', 'for another name')
  const one = { name: 'ada', fileId, number: 0, pieces: 1, isByStranger: false }
  t.equal(shelf.expiryMsIfAlreadyStored({ ...one, piece: bytesOf(1_000) }, startMs), untilMs)
  t.throws(() => shelf.expiryMsIfAlreadyStored({ ...one, piece: bytesOf(1) }, startMs), {
    code: 'malformed',
  })
  t.strictSame([...(shelf.readChunk(fileId, 0, startMs) ?? [])], [...bytesOf(1_000)])
  matches(t, shelf.counts(), { files: 1, bytes: 1_000 })
})

t.test('limits a file to exactly 12 MiB', async (t) => {
  const { shelf, put } = openTestShelf(t)
  const pieces = Math.ceil(fileBytesMax / 65_000)
  const rest = fileBytesMax - (pieces - 1) * 65_000
  for (let number = 0; number < pieces - 1; number++) {
    await put({ number, pieces, piece: bytesOf(65_000) })
  }
  const last = { number: pieces - 1, pieces }
  t.equal(await codeOf(put({ ...last, piece: bytesOf(rest + 1) })), 'oversized')
  await put({ ...last, piece: bytesOf(rest) })
  t.equal(shelf.counts().bytes, fileBytesMax)
})

t.test("a name's full quota does not affect others, and is freed when files expire", async (t) => {
  const bytesPerName = 2 * (1_000 + chunkOverheadBytes)
  const { shelf, put, sweepAll, rows } = openTestShelf(t, { bytesPerName })
  const untilMs = await put()
  const [second, third] = [labelBytes('second'), labelBytes('third')]
  t.equal(await codeOf(put({ fileId: second, piece: bytesOf(1_001) })), 'mailbox-full')
  await put({ fileId: second })
  t.equal(await codeOf(put({ fileId: third, piece: bytesOf(1) })), 'mailbox-full')
  await put({ fileId: third, name: 'bob' })
  t.equal(shelf.counts().files, 3)

  t.ok(shelf.storedFileState(fileId, untilMs - 1))
  t.equal(shelf.storedFileState(fileId, untilMs), undefined, 'gone, even before it is removed')
  t.throws(() => shelf.readChunk(fileId, 0, untilMs), { code: 'stale' })
  t.equal(await codeOf(put({}, untilMs)), 'busy', 'the same id, before it is removed')
  await sweepAll(untilMs - 1)
  t.equal(shelf.counts().files, 3)
  await sweepAll(untilMs)
  matches(t, shelf.counts(), { files: 0, bytes: 0 })
  t.strictSame([rows('files'), rows('pieces'), rows('owners')], [0, 0, 0])
  t.ok(await put({}, untilMs))
})

t.test('strangers share half of the quota, until their files expire', async (t) => {
  const settings = { bytesPerName: 4 * (1_000 + chunkOverheadBytes) }
  const first = openTestShelf(t, settings)
  const stranger = (label: string) => ({ fileId: labelBytes(label), isByStranger: true })
  const untilMs = await first.put({ ...stranger('one'), pieces: 2 })
  await first.put(stranger('two'))
  await first.database.close()
  const { shelf, put, sweepAll, rows } = openTestShelf(t, settings, first.path)
  t.equal(await codeOf(put({ ...stranger('three'), piece: bytesOf(1) })), 'mailbox-full')
  const second = { fileId: labelBytes('one'), number: 1, pieces: 2 }
  t.equal(await codeOf(put(second)), 'mailbox-full', 'the first piece decides for the file')
  await put({ ...stranger('three'), name: 'bob' })
  for (const number of [0, 1]) await put({ number, pieces: 2 })
  t.equal(await codeOf(put({ fileId: labelBytes('more'), piece: bytesOf(1) })), 'mailbox-full')
  t.equal(shelf.isFullOfContacts('ada'), false)
  await sweepAll(untilMs)
  t.equal(rows('owners'), 0)
  for (const number of [0, 1, 2, 3]) await put({ number, pieces: 4 }, untilMs)
  t.equal(shelf.isFullOfContacts('ada'), true, 'contacts may use all of it')
  t.equal(await codeOf(put(stranger('four'), untilMs)), 'mailbox-full')
})

t.test(
  'accepts a new file only if all of its chunks fit, so that no upload fails halfway',
  async (t) => {
    const { put, shelf } = openTestShelf(t, { bytesPerName: 4 * (1_000 + chunkOverheadBytes) })
    t.equal(await codeOf(put({ pieces: 5 })), 'mailbox-full')
    t.equal(shelf.counts().files, 0)
    for (let number = 0; number < 4; number++) await put({ number, pieces: 4 })
  },
)

t.test('reserves the last quarter of the store for names that use little', async (t) => {
  const ofOne = 1_000 + chunkOverheadBytes
  const bytesMax = 4_096 * ofOne
  const { put, shelf } = openTestShelf(t, { bytesMax, bytesPerName: bytesMax })
  // Uses files with many chunks, because the check for space applies to each file as a whole.
  const files = Array.from({ length: 3 }, (_, i) => labelBytes(`file ${i}`))
  for (const one of files) {
    const all = Array.from({ length: 1_024 }, (_, number) =>
      put({ fileId: one, number, pieces: 1_024 }),
    )
    await Promise.all(all)
  }
  t.equal(shelf.counts().percentFull, 75)
  t.equal(await codeOf(put({ fileId: labelBytes('more') })), 'mailbox-full', 'ada has much')
  const byStranger = put({ fileId: labelBytes('more'), name: 'bob', isByStranger: true })
  t.equal(await codeOf(byStranger), 'mailbox-full', 'strangers get half of that little')
  await put({ fileId: labelBytes('more'), name: 'bob' })
  const again = put({ fileId: labelBytes('again'), name: 'bob', piece: bytesOf(1) })
  t.equal(await codeOf(again), 'mailbox-full', 'and now bob has more than little')
  const others = Array.from({ length: 1_023 }, (_, i) =>
    put({ fileId: labelBytes(`of ${i}`), name: `name-${i}` }),
  )
  await Promise.all(others)
  t.equal(shelf.counts().percentFull, 100)
  const beyond = put({ fileId: labelBytes('beyond'), name: 'dora', piece: bytesOf(1) })
  t.equal(await codeOf(beyond), 'mailbox-full', 'then it is full for everybody')
})

t.test('confirmed chunks survive a kill in the middle of an upload', async (t) => {
  const { path, put, shelf } = openTestShelf(t)
  const untilMs = await put({ number: 0, pieces: 3 })
  await put({ number: 2, pieces: 3, piece: bytesOf(40_000, 3) })
  // Copies the files as a process that never closed its database would leave them.
  const left = join(temporaryDirectory(t), 'shelf.sqlite')
  for (const end of ['', '-wal']) copyFileSync(`${path}${end}`, `${left}${end}`)
  const after = openTestShelf(t, {}, left)
  t.equal(after.database.sql.pragma('integrity_check', { simple: true }), 'ok')
  t.strictSame(after.shelf.storedFileState(fileId, startMs), {
    isThere: [true, false, true],
    untilMs,
  })
  t.strictSame(after.shelf.counts(), shelf.counts(), 'and counted')
  t.equal(await after.put({ number: 1, pieces: 3 }), untilMs, 'the sender goes on')
  t.equal(await codeOf(after.put({ name: 'bob', pieces: 3 })), 'malformed', 'its name is known')
})

t.test('a large file is removed in steps', async (t) => {
  const { put, sweepAll, shelf, database } = openTestShelf(t)
  const pieces = 100
  for (let number = 0; number < pieces; number++) await put({ number, pieces })
  t.ok((await sweepAll(startMs + 2 * retentionMs)) >= 4)
  t.equal(shelf.counts().files, 0)
  t.ok(Number(database.sql.pragma('page_count', { simple: true })) < 100, 'the disk has it back')
})

t.test('the disk reveals neither names nor file ids', async (t) => {
  const { path, put } = openTestShelf(t)
  const name = 'somebody-with-a-long-name'
  await put({ name, piece: Buffer.from('a piece as it was encrypted') })
  const disk = Buffer.concat([readFileSync(path), readFileSync(`${path}-wal`)])
  t.ok(disk.includes('a piece as it was encrypted'), 'it is looked for in the right place')
  t.notOk(disk.includes(name))
  t.notOk(disk.includes(Buffer.from(fileId)))
  t.notSame(
    createOwnerKeyDeriver(labelBytes('other seed'))(name),
    createOwnerKeyDeriver(seed)(name),
  )
})
