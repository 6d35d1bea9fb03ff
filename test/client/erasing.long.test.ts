/** A deleted row leaves no trace in the database of a data directory, or in its journal. */
import { randomBytes } from 'node:crypto'
import { cpSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import {
  type HomeDatabase,
  openAndLockDatabase,
  scrubUntilClosed,
} from '../../client/store/database.js'
import { openHome } from '../../client/store/home.js'
import { countTraces, deleteSome, hashOfSamples } from '../support/deleted-rows.js'
import { until } from '../support/until.js'

const name = 'rookery.db'

/**
 * Stores a row that spans several pages.
 * @returns Samples from all parts of its content.
 */
function insertRow(database: HomeDatabase): Buffer[] {
  const sealed = randomBytes(15_000)
  database.prepare("INSERT INTO message_rows VALUES (x'01', x'02', NULL, NULL, ?)").run(sealed)
  return Array.from({ length: 30 }, (_, i) => sealed.subarray(500 * i, 500 * i + 32))
}

function filesWith(folder: string, samples: readonly Buffer[]): string[] {
  return readdirSync(folder).filter((file) => {
    const content = readFileSync(join(folder, file))
    return samples.some((sample) => content.includes(sample))
  })
}

/** Opens a database with the settings of 0.2.0. */
function openAsReleased(path: string): HomeDatabase {
  openAndLockDatabase(path).close()
  const database = new Database(path)
  database.pragma('locking_mode = EXCLUSIVE')
  database.pragma('journal_mode = DELETE')
  database.pragma('secure_delete = ON')
  return database
}

t.test('a deleted row is in no file, even while the database is still open', (t) => {
  const folder = t.testdir()
  const database = openAndLockDatabase(join(folder, name))
  const samples = insertRow(database)
  t.strictSame(filesWith(folder, samples), [name])
  database.exec('DELETE FROM message_rows')
  t.strictSame(filesWith(folder, samples), [])
  t.throws(() => openAndLockDatabase(join(folder, name)), { code: 'locked' })
  database.close()
  t.strictSame(readdirSync(folder), [name])
  t.end()
})

t.test('opening empties the journal that a killed 0.2.0 left behind', (t) => {
  const folder = t.testdir({ running: {} })
  const [running, killed] = [join(folder, 'running'), join(folder, 'killed')]
  const released = openAsReleased(join(running, name))
  const samples = insertRow(released)
  released.exec('DELETE FROM message_rows')
  cpSync(running, killed, { recursive: true })
  released.close()
  t.strictSame(filesWith(killed, samples), [`${name}-journal`])
  const database = openAndLockDatabase(join(killed, name))
  t.strictSame(filesWith(killed, samples), [])
  database.close()
  t.end()
})

t.test('the journal of an unfinished transaction is rolled back before it is emptied', (t) => {
  const folder = t.testdir({ running: {} })
  const [running, killed] = [join(folder, 'running'), join(folder, 'killed')]
  const released = openAsReleased(join(running, name))
  insertRow(released)
  const rowsOf = (database: HomeDatabase) => database.prepare('SELECT * FROM message_rows').all()
  const before = rowsOf(released)
  // A small cache makes SQLite write to the database before the commit.
  released.pragma('cache_size = 1')
  released.exec('BEGIN; UPDATE message_rows SET sealed = zeroblob(1000000)')
  cpSync(running, killed, { recursive: true })
  released.close()
  t.ok(statSync(join(killed, name)).size > 500_000, 'the database is half written')
  const database = openAndLockDatabase(join(killed, name))
  t.strictSame(rowsOf(database), before)
  t.equal(statSync(join(killed, `${name}-journal`), { throwIfNoEntry: false })?.size ?? 0, 0)
  database.close()
  t.end()
})

/** Leaves stale copies of deleted rows in a new database. */
function withTraces(t: Test) {
  const folder = join(t.testdir(), 'home')
  openHome({ folder, create: true, passphrase: async () => 'unused' }).close()
  const path = join(folder, name)
  const database = openAndLockDatabase(path)
  const deleted = deleteSome(database)
  t.ok(countTraces(path, deleted) > 0, 'the file has stale copies')
  return { folder, path, database, deleted, kept: hashOfSamples(database) }
}

t.test('stale copies of deleted rows are erased while the database is open', async (t) => {
  const { path, database, deleted, kept } = withTraces(t)
  const close = scrubUntilClosed(database)
  await until(() => countTraces(path, deleted) === 0)
  // This rewrites every page in place, from SQLite's cache if the page is still there.
  database.exec('UPDATE samples SET flag = 3')
  t.equal(countTraces(path, deleted), 0, 'the cache does not bring them back')
  t.equal(hashOfSamples(database), kept)
  t.equal(database.pragma('integrity_check', { simple: true }), 'ok')
  const later = deleteSome(database)
  t.ok(countTraces(path, later) > 0)
  close()
  close()
  t.equal(countTraces(path, later), 0, 'closing erases what the timer has not reached')
})

t.test('the next command erases the copies that a killed or older program left', (t) => {
  const { folder, path, database, deleted, kept } = withTraces(t)
  database.close()
  openHome({ folder, create: false, passphrase: async () => 'unused' }).close()
  t.equal(countTraces(path, deleted), 0)
  t.strictSame(readdirSync(folder), [name])
  const reopened = openAndLockDatabase(path)
  t.equal(hashOfSamples(reopened), kept)
  reopened.close()
  t.end()
})
