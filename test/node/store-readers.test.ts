/** Tests a node's databases while another process reads them, such as a backup or an operator with `sqlite3`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import Database from 'better-sqlite3'
import t, { type Test } from 'tap'
import { openNameStore } from '../../node/store/store.js'
import { until } from '../support/until.js'
import { temporaryDirectory } from './support/directory.js'
import { deviceKey, messageTo, openTestMailboxes } from './support/mailboxes.js'

const program = fileURLToPath(new URL('support/reading-process.js', import.meta.url))

/**
 * Starts a process that holds a read transaction open.
 * @returns A function that ends the process.
 */
async function startReader(t: Test, path: string): Promise<() => Promise<unknown>> {
  const reader = spawn(process.execPath, [program, path], { stdio: ['pipe', 'pipe', 'inherit'] })
  t.teardown(() => reader.kill('SIGKILL'))
  await once(reader.stdout, 'data')
  return () => {
    const ended = once(reader, 'close')
    reader.stdin.end()
    return ended
  }
}

/** Writes this many MiB to the database. */
function fill(path: string, mebibytes: number): void {
  const writer = new Database(path)
  writer.exec('CREATE TABLE much (bytes BLOB)')
  const add = writer.prepare('INSERT INTO much VALUES (zeroblob(1048576))')
  for (let i = 0; i < mebibytes; i++) add.run()
  writer.close()
}

const logBytes = (path: string) => statSync(`${path}-wal`).size

t.test(
  'a mailbox sweep does not wait for a reader, and empties the log after it has left',
  async (t) => {
    const path = join(temporaryDirectory(t), 'messages.sqlite')
    const { database, mailboxes, store, sweepAll } = openTestMailboxes(t, { path })
    await sweepAll()
    t.equal(logBytes(path), 0)
    const message = messageTo('ada')
    await store(message)
    const leave = await startReader(t, path)
    // With this timeout, any wait for the reader would hang the test.
    database.sql.pragma('busy_timeout = 2000000000')
    await mailboxes.acknowledge('ada', deviceKey(1), [message.messageId])
    await sweepAll()
    t.ok(logBytes(path) > 0, 'the reader still needs it')
    await leave()
    await sweepAll()
    t.equal(logBytes(path), 0, 'and what was deleted is gone')
    t.equal(database.sql.pragma('busy_timeout', { simple: true }), 2_000_000_000)
  },
)

t.test('a large write-ahead log is checkpointed in the background', async (t) => {
  const path = join(temporaryDirectory(t), 'names.sqlite')
  const store = openNameStore(path)
  t.teardown(() => store.close())
  const leave = await startReader(t, path)
  fill(path, 40)
  store.shrinkWriteAheadLog()
  t.ok(logBytes(path) > 40 * 2 ** 20)
  await leave()
  // The log must empty without another call or commit.
  await until(() => logBytes(path) === 0, 'the log is empty')
  t.strictSame(store.counts(), { names: 0, certificates: 0 })
})

t.test('the write-ahead log of the name store shrinks after its reader has left', async (t) => {
  const path = join(temporaryDirectory(t), 'names.sqlite')
  const store = openNameStore(path)
  t.teardown(() => store.close())
  const leave = await startReader(t, path)
  fill(path, 20)
  store.shrinkWriteAheadLog()
  t.ok(logBytes(path) > 20 * 2 ** 20)
  await leave()
  store.shrinkWriteAheadLog()
  t.equal(logBytes(path), 0)
})
