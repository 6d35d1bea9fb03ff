/**
 * Tests the check of what is stored beside a name on a node's disk. The observer must detect what older versions leaked
 * there.
 */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { openMailboxDatabase } from '../../node/mailboxes/database.js'
import { findRevealingColumns, scanDatabasesForLinkableData } from '../../tools/observe/disk.js'
import { temporaryDirectory } from '../node/support/directory.js'
import { phone, startMs } from '../node/support/mailboxes.js'
import { dayMs } from '../node/support/numbered-messages.js'
import { repositoryFile } from '../support/vectors.js'

const names = new Set(['ada'])

t.test('detects counts and exact times per name in the old tables', (t) => {
  const path = join(temporaryDirectory(t), 'messages.sqlite')
  copyFileSync(fileURLToPath(repositoryFile('test/fixtures/messages-2cf1d87.sqlite')), path)
  const sql = openSqlite(path)
  sql
    .prepare('INSERT INTO key_packages VALUES (?, ?, ?, ?, ?)')
    .run('ada', phone, 8, new Uint8Array(9), startMs + 30 * dayMs + 12_345)
  sql.prepare('UPDATE queues SET seen_at_ms = ?').run(startMs + 12_345)
  sql.close()
  t.strictSame(scanDatabasesForLinkableData([path], names).exact, [
    'key_packages.expires_at_ms',
    'key_packages.position',
    'queues.last_place',
    'queues.seen_at_ms',
  ])
  openMailboxDatabase(path).close()
  t.strictSame(scanDatabasesForLinkableData([path], names).exact, [], 'and not in those of today')
  t.end()
})

t.test('detects a leak in an unexpected column', (t) => {
  const row = (value: number) => findRevealingColumns('chats', [{ name: 'ada', value }], names)
  t.strictSame(row(3), ['chats.value'])
  t.strictSame(row(startMs + 1), ['chats.value'])
  t.strictSame([row(0), row(30 * dayMs * 700), row(2 ** 45)], [[], [], []])
  t.strictSame(
    findRevealingColumns('chats', [{ name: 'carl', value: 3 }], names),
    [],
    'of nobody here',
  )
  t.end()
})
