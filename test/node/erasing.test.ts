/** The databases of mailboxes, files and push tokens keep no stale copies of deleted rows. */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import { openBlobDatabase } from '../../node/blobs/database.js'
import { countTraces, deleteSome, hashOfSamples } from '../support/deleted-rows.js'

async function withTraces(t: Test) {
  const path = join(t.testdir(), 'shelf.sqlite')
  const database = openBlobDatabase(path)
  const deleted = await database.write(() => deleteSome(database.sql))
  database.sql.pragma('wal_checkpoint(TRUNCATE)')
  t.ok(countTraces(path, deleted) > 0, 'the file has stale copies')
  return { path, database, deleted, kept: hashOfSamples(database.sql) }
}

function sweepTwice(database: { reclaimSpaceOneStep(): boolean }): void {
  for (let sweeps = 0; sweeps < 2;) if (!database.reclaimSpaceOneStep()) sweeps += 1
}

t.test('sweeps erase the copies, and change no row', async (t) => {
  const { path, database, deleted, kept } = await withTraces(t)
  sweepTwice(database)
  t.equal(countTraces(path, deleted), 0)
  t.equal(hashOfSamples(database.sql), kept)
  t.equal(database.sql.pragma('integrity_check', { simple: true }), 'ok')
  database.close()
})

t.test('a pointer map that looks like a b-tree page stays as it is', async (t) => {
  const database = openBlobDatabase(join(t.testdir(), 'shelf.sqlite'))
  const insert = database.sql.prepare('INSERT INTO pieces VALUES (NULL, 1, ?, zeroblob(3000))')
  // The second pointer map is page 822. With this many rows, it reads as an interior page with a gap of 188 bytes.
  await database.write(() => Array.from({ length: 1_800 }, (_, number) => insert.run(number)))
  sweepTwice(database)
  database.sql.pragma('shrink_memory')
  t.equal(database.sql.pragma('integrity_check', { simple: true }), 'ok')
  database.close()
})

t.test('a restarted node erases them, but not while another connection writes', async (t) => {
  const { path, database: before, deleted } = await withTraces(t)
  while (Number(before.sql.pragma('freelist_count', { simple: true })) > 0) {
    before.sql.pragma('incremental_vacuum')
  }
  before.close()
  const traces = countTraces(path, deleted)
  t.ok(traces > 0)
  const database = openBlobDatabase(path)
  const other = new Database(path)
  other.exec('BEGIN IMMEDIATE')
  sweepTwice(database)
  t.equal(countTraces(path, deleted), traces)
  other.close()
  sweepTwice(database)
  t.equal(countTraces(path, deleted), 0)
  database.close()
})
