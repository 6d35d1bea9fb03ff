/**
 * Reports what enters and leaves the mailboxes of the nodes. Temporary SQL triggers observe each node's own database
 * connection, so the reports do not depend on what a node or a client claims.
 */
import { basename, dirname } from 'node:path'
import Database from 'better-sqlite3'
import { FinishedMessages } from '../../../node/mailboxes/finished-messages.js'
import { MessageStorage } from '../../../node/mailboxes/store-message.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'

export interface QueueChange {
  /** The data directory of the node. */
  readonly node: string
  /** The id of the envelope and the key of the device, both in hex. */
  readonly envelope: string
  readonly deviceKey: string
  readonly change: 'added' | 'removed' | 'evicted'
  /** The time at which the envelope expires, in ms since 1970. */
  readonly expiresAtMs: number
}

export interface MailboxWatch {
  onQueueChange: (change: QueueChange) => void
  /** Called when a node refuses the envelope with that id (hex) because the name's mailbox is full. */
  onFull: (name: string, envelope: string) => void
}

/** Watches all nodes that start later in this process. The caller sets the listeners of the result. */
export function watchMailboxes(): MailboxWatch {
  const watch: MailboxWatch = { onQueueChange: () => {}, onFull: () => {} }
  let isEvicting = false
  const report = (one: QueueChange): void =>
    watch.onQueueChange(isEvicting ? { ...one, change: 'evicted' } : one)
  const { evictFromAllQueues } = FinishedMessages.prototype
  FinishedMessages.prototype.evictFromAllQueues = function (row) {
    isEvicting = true
    try {
      evictFromAllQueues.call(this, row)
    } finally {
      isEvicting = false
    }
  }
  const { prepare } = Database.prototype
  Object.assign(Database.prototype, {
    prepare(this: Database.Database, sql: string): unknown {
      // A node prepares this statement once, after it has created its tables.
      if (sql.startsWith('INSERT INTO waiting ') && basename(this.name) === 'messages.sqlite')
        addTriggers(this, report)
      return prepare.call(this, sql)
    },
  })
  const { store } = MessageStorage.prototype
  MessageStorage.prototype.store = function (message, options) {
    try {
      return store.call(this, message, options)
    } catch (error) {
      if (error instanceof RefusedError && error.code === 'mailbox-full')
        watch.onFull(message.recipient, bytesToHex(message.messageId))
      throw error
    }
  }
  return watch
}

function addTriggers(database: Database.Database, report: MailboxWatch['onQueueChange']): void {
  const node = dirname(database.name)
  database.function('report_change', (change, envelope, deviceKey, expiresAtMs) =>
    report({ node, change, envelope, deviceKey, expiresAtMs }),
  )
  for (const [change, when, row] of [
    ['added', 'AFTER INSERT', 'NEW'],
    ['removed', 'BEFORE DELETE', 'OLD'],
  ]) {
    database.exec(`CREATE TEMP TRIGGER report_${change} ${when} ON main.waiting BEGIN
      SELECT report_change('${change}', lower(hex(message_id)), lower(hex(device)), expires_at_ms)
      FROM messages, queues WHERE message = ${row}.message AND queue = ${row}.queue;
    END`)
  }
}
