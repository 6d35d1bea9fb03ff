/** Running totals of the waiting messages, per name and for the whole node. They change only inside a transaction. */
import type Database from 'better-sqlite3'

export interface NameTotals {
  /** The number of waiting messages. A message counts once, however many devices wait for it. */
  readonly messages: number
  readonly bytes: number
}

/** The totals of one name, including how much of them comes from strangers (contact-tokens.ts). */
export interface MailboxTotals extends NameTotals {
  readonly strangerMessages: number
  readonly strangerBytes: number
}

export interface NodeTotals extends NameTotals {
  /** The number of names that have messages waiting. */
  readonly names: number
}

/**
 * The overhead of a message in tables and indexes, beyond its envelope. For short messages, this is most of the size.
 */
export const messageOverheadBytes = 512

export interface MailboxTotalsStore {
  readonly all: NodeTotals
  /** The approximate disk space that all waiting messages use. */
  readonly bytesTaken: number
  of(name: string): MailboxTotals
  /** Returns up to `namesMax` names that have messages waiting, in sorted order, starting behind `after`. */
  namesAfter(after: string, namesMax: number): readonly string[]
  /** Adds `change`, which may be negative, to a name's totals, and returns the new totals. */
  add(name: string, change: MailboxTotals): MailboxTotals
}

export const noTotals: MailboxTotals = {
  messages: 0,
  bytes: 0,
  strangerMessages: 0,
  strangerBytes: 0,
}

/** Returns the totals of a single message. */
export function totalsOfMessage(bytes: number, isByStranger: boolean): MailboxTotals {
  const stranger = isByStranger ? 1 : 0
  return { messages: 1, bytes, strangerMessages: stranger, strangerBytes: stranger * bytes }
}

export function subtractTotals(all: MailboxTotals, one: MailboxTotals): MailboxTotals {
  return {
    messages: all.messages - one.messages,
    bytes: all.bytes - one.bytes,
    strangerMessages: all.strangerMessages - one.strangerMessages,
    strangerBytes: all.strangerBytes - one.strangerBytes,
  }
}

export function openMailboxTotalsStore(sql: Database.Database): MailboxTotalsStore {
  const columns = `messages, bytes, stranger_messages AS strangerMessages,
    stranger_bytes AS strangerBytes`
  const select = sql.prepare<[string], MailboxTotals>(
    `SELECT ${columns} FROM mailboxes WHERE name = ?`,
  )
  const namesAfter = sql
    .prepare<[string, number], string>(
      'SELECT name FROM mailboxes WHERE name > ? ORDER BY name LIMIT ?',
    )
    .pluck()
  const change = sql.prepare<[string, number, number, number, number], MailboxTotals>(
    `INSERT INTO mailboxes (name, messages, bytes, stranger_messages, stranger_bytes)
       VALUES (?, ?, ?, ?, ?)
     ON CONFLICT (name) DO UPDATE SET
       messages = messages + excluded.messages, bytes = bytes + excluded.bytes,
       stranger_messages = stranger_messages + excluded.stranger_messages,
       stranger_bytes = stranger_bytes + excluded.stranger_bytes
     RETURNING ${columns}`,
  )
  const remove = sql.prepare<[string]>('DELETE FROM mailboxes WHERE name = ?')
  const all = sql
    .prepare<[], NodeTotals>(
      `SELECT count(*) AS names, coalesce(sum(messages), 0) AS messages,
         coalesce(sum(bytes), 0) AS bytes
       FROM mailboxes`,
    )
    .get() as { -readonly [Key in keyof NodeTotals]: number }

  return {
    all,
    get bytesTaken() {
      return all.bytes + all.messages * messageOverheadBytes
    },
    of: (name) => select.get(name) ?? noTotals,
    namesAfter: (after, namesMax) => namesAfter.all(after, namesMax),
    add(name, { messages, bytes, strangerMessages, strangerBytes }) {
      const updated = change.get(name, messages, bytes, strangerMessages, strangerBytes) ?? noTotals
      const before = updated.messages - messages
      all.names += Number(updated.messages > 0) - Number(before > 0)
      all.messages += messages
      all.bytes += bytes
      if (updated.messages === 0) remove.run(name)
      return updated
    },
  }
}
