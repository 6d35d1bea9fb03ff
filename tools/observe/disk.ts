/**
 * Scans a node's databases for data about users. It reads every table, including those that this file does not know.
 */
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { messageIdBytes, ownerKeyBytes } from '../../proto/limits.js'
import type { ObservedUserAction } from './link-names.js'

type Row = Readonly<Record<string, unknown>>

export interface DiskFindings {
  /** The names and identifiers that each row links together. */
  readonly facts: readonly ObservedUserAction[]
  /** The columns that reveal an activity count or an exact time for a named user. */
  readonly exact: readonly string[]
}

/**
 * Scans all tables of a node's databases.
 * @param names The usernames to look for.
 */
export function scanDatabasesForLinkableData(
  files: readonly string[],
  names: ReadonlySet<string>,
): DiskFindings {
  const facts: ObservedUserAction[] = []
  const exact = new Set<string>()
  for (const file of files) {
    const sql = openSqlite(file, { readonly: true })
    try {
      const tables = sql
        .prepare<[], { name: string }>("SELECT name FROM sqlite_master WHERE type = 'table'")
        .all()
      for (const { name } of tables) {
        const rows = sql.prepare<[], Row>(`SELECT * FROM "${name}"`).all()
        facts.push(...rows.flatMap((row) => factOfRow(Object.values(row), names)))
        for (const column of findRevealingColumns(name, rows, names)) exact.add(column)
      }
    } finally {
      sql.close()
    }
  }
  return { facts, exact: [...exact].sort() }
}

const pendingReason = 'says what waits for somebody now, and goes with it'
const publicReason = 'registrations are public'
const inviteQuotaReason = 'a name may invite three friends a month'
const pollReason = 'polls are public, and name their organiser'
const floodReason = 'rises only when a flood has made the name replace its token'
const rowNumberReason = 'numbers the rows of all names together'

/** The numeric columns that are allowed in a row with a username, each with its justification. */
const allowedColumns: Readonly<Record<string, string>> = {
  'certificates.sequence': publicReason,
  'certificates.stored_at_ms': publicReason,
  'messages.message': rowNumberReason,
  'messages.bytes': pendingReason,
  'messages.stored_at_ms': pendingReason,
  'messages.expires_at_ms': pendingReason,
  'messages.waiting': pendingReason,
  'messages.lead_ms': pendingReason,
  'mailboxes.messages': pendingReason,
  'mailboxes.bytes': pendingReason,
  'queues.queue': rowNumberReason,
  'queues.waiting': pendingReason,
  'ring_numbers.is_due': pendingReason,
  'contact_words.number': floodReason,
  'contact_words.number_before': floodReason,
  'inviters.month': inviteQuotaReason,
  'inviters.codes': inviteQuotaReason,
  'polls.month': pollReason,
  'polls.last_day': pollReason,
  'polls.days_over': pollReason,
  'outbox.place': rowNumberReason,
  'outbox.bytes': pendingReason,
  'outbox.sent_at_ms': pendingReason,
  'outbox.expires_at_ms': pendingReason,
}

const randomStartColumns = new Set(['queues.last_place', 'key_packages.position'])

/** Numbers from 1 up to this are considered counters. */
const countMax = 1_000_000
/** Numbers in this range, 2020 to 2100 in Unix milliseconds, are considered timestamps. */
const [firstTimeMs, lastTimeMs] = [Date.UTC(2020), Date.UTC(2100)]
const hourMs = 3_600_000

/**
 * Returns the columns of a table that hold a counter or an exact time in a row with a username, unless they are
 * allowed.
 */
export function findRevealingColumns(
  table: string,
  rows: readonly Row[],
  names: ReadonlySet<string>,
): string[] {
  const named = rows.filter((row) =>
    Object.values(row).some((cell) => typeof cell === 'string' && names.has(cell)),
  )
  return Object.keys(named[0] ?? {}).flatMap((name) => {
    const column = `${table}.${name}`
    if (column in allowedColumns) return []
    const revealingCount = named.filter((row) => isCounterOrExactTime(row[name])).length
    // A counter that starts at a random value sometimes looks like a timestamp.
    const isByChance = randomStartColumns.has(column) && revealingCount <= named.length / 2
    return revealingCount === 0 || isByChance ? [] : [column]
  })
}

function isCounterOrExactTime(cell: unknown): boolean {
  if (typeof cell !== 'number') return false
  const isTime = cell >= firstTimeMs && cell <= lastTimeMs
  return (cell >= 1 && cell <= countMax) || (isTime && cell % hourMs !== 0)
}

/** Returns the links that a row establishes. A row without a username links nothing to a user. */
export function factOfRow(
  cells: readonly unknown[],
  names: ReadonlySet<string>,
): ObservedUserAction[] {
  const texts = cells.filter((cell) => typeof cell === 'string')
  const [first, ...others] = texts.filter((text) => names.has(text))
  if (first === undefined) return []
  const marks = cells.filter((cell) => cell instanceof Uint8Array).flatMap(guessIdentifiersByLength)
  if (others.length === 0) return marks.length === 0 ? [] : [{ marks, asked: [first] }]
  // Names in the same row are linked, no matter who caused the row to be written.
  return [{ marks: [...marks, `holder of ${first}`], own: first, asked: others }]
}

function guessIdentifiersByLength(bytes: Uint8Array): string[] {
  if (bytes.length === ownerKeyBytes) return [`device ${bytesToHex(bytes)}`]
  return bytes.length === messageIdBytes ? [`message ${bytesToHex(bytes)}`] : []
}
