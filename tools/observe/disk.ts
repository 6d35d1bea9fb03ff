/** What is on a node's disk: every table that it has, also those that nobody thought of here. */
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { messageIdBytes, ownerKeyBytes } from '../../proto/limits.js'
import type { Fact } from './joins.js'

type Row = Readonly<Record<string, unknown>>

export interface DiskRecord {
  /** For each row what it ties together. */
  readonly facts: readonly Fact[]
  /** Columns that tell of somebody by name how often something happened, or exactly when. */
  readonly exact: readonly string[]
}

/** @param names that may stand there */
export function readDisk(files: readonly string[], names: ReadonlySet<string>): DiskRecord {
  const facts: Fact[] = []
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
        for (const column of exactIn(name, rows, names)) exact.add(column)
      }
    } finally {
      sql.close()
    }
  }
  return { facts, exact: [...exact].sort() }
}

const ofWaiting = 'says what waits for somebody now, and goes with it'
const isPublic = 'registrations are public'
const ofMonth = 'a name may invite three friends a month'
const ofPoll = 'polls are public, and name their organiser'
const ofRow = 'numbers the rows of all names together'

/** Numbers that may stand beside a name, and why. */
const allowed: Readonly<Record<string, string>> = {
  'certificates.sequence': isPublic,
  'certificates.stored_at_ms': isPublic,
  'messages.message': ofRow,
  'messages.bytes': ofWaiting,
  'messages.stored_at_ms': ofWaiting,
  'messages.expires_at_ms': ofWaiting,
  'messages.waiting': ofWaiting,
  'messages.lead_ms': ofWaiting,
  'mailboxes.messages': ofWaiting,
  'mailboxes.bytes': ofWaiting,
  'queues.queue': ofRow,
  'queues.waiting': ofWaiting,
  'ring_numbers.is_due': ofWaiting,
  'inviters.month': ofMonth,
  'inviters.codes': ofMonth,
  'polls.month': ofPoll,
  'polls.last_day': ofPoll,
  'polls.days_over': ofPoll,
  'outbox.place': ofRow,
  'outbox.bytes': ofWaiting,
  'outbox.sent_at_ms': ofWaiting,
  'outbox.expires_at_ms': ofWaiting,
}

const beginAnywhere = new Set(['queues.last_place', 'key_packages.position'])

/** What counts something, from 1 on. */
const countMax = 1_000_000
/** Milliseconds since 1970 of this century, as far as they matter. */
const [firstTimeMs, lastTimeMs] = [Date.UTC(2020), Date.UTC(2100)]
const hourMs = 3_600_000

/** @returns columns whose numbers tell of a name that stands beside them */
export function exactIn(table: string, rows: readonly Row[], names: ReadonlySet<string>): string[] {
  const named = rows.filter((row) =>
    Object.values(row).some((cell) => typeof cell === 'string' && names.has(cell)),
  )
  return Object.keys(named[0] ?? {}).flatMap((name) => {
    const column = `${table}.${name}`
    if (column in allowed) return []
    const telling = named.filter((row) => isExact(row[name])).length
    // What begins anywhere looks like a time now and then.
    const isByChance = beginAnywhere.has(column) && telling <= named.length / 2
    return telling === 0 || isByChance ? [] : [column]
  })
}

function isExact(cell: unknown): boolean {
  if (typeof cell !== 'number') return false
  const isTime = cell >= firstTimeMs && cell <= lastTimeMs
  return (cell >= 1 && cell <= countMax) || (isTime && cell % hourMs !== 0)
}

/** A row without a name of somebody ties nothing to anybody. */
export function factOfRow(cells: readonly unknown[], names: ReadonlySet<string>): Fact[] {
  const texts = cells.filter((cell) => typeof cell === 'string')
  const [first, ...others] = texts.filter((text) => names.has(text))
  if (first === undefined) return []
  const marks = cells.filter((cell) => cell instanceof Uint8Array).flatMap(markOf)
  if (others.length === 0) return marks.length === 0 ? [] : [{ marks, asked: [first] }]
  // Names in one row belong together, whoever wrote it.
  return [{ marks: [...marks, `holder of ${first}`], own: first, asked: others }]
}

function markOf(bytes: Uint8Array): string[] {
  if (bytes.length === ownerKeyBytes) return [`device ${bytesToHex(bytes)}`]
  return bytes.length === messageIdBytes ? [`message ${bytesToHex(bytes)}`] : []
}
