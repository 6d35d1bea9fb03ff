import t from 'tap'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { mishaps } from '../support/damage.js'
import { prepareSoleMember } from './support/damaged-node.js'

t.test('a start that fails at one service closes the earlier ones', async (t) => {
  const { start, copy } = await prepareSoleMember(t)
  const paths = copy()
  mishaps.damaged?.(paths.orders)
  await t.rejects(start(paths), { message: /orders\.sqlite is damaged/ })
  // SQLite changes the journal mode only if the database has no other connection.
  const database = openSqlite(paths.invitations)
  t.teardown(() => void database.close())
  t.equal(database.prepare('PRAGMA journal_mode = DELETE').pluck().get(), 'delete')
})
