/** Measures how many rows devices and nodes store, and how much work they do. Neither may grow without a reason. */
import { join } from 'node:path'
import type { Table } from '../../client/messaging/store/message-store.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { quantile } from '../bench/measure.js'
import type { Device } from './device.js'
import type { SimulatedNode } from './town.js'

/** The tables whose rows are in flight or await a response. They should be almost empty after a few quiet days. */
const transientTables = [
  ...(['pendings', 'unproven', 'wishes', 'drafts', 'outbox', 'waiting', 'owed', 'doubts'] as const),
] satisfies readonly Table[]
/** The tables with one or a few rows per conversation, contact or home node. */
const boundedTables = [
  ...(['conversations', 'groups', 'states', 'packages', 'contacts', 'homes', 'returns'] as const),
] satisfies readonly Table[]
const growingTables = ['history', 'seen', 'news', 'streams'] as const

export type RowCounts = Readonly<Record<string, number>>

export async function countDeviceRows({ memory }: Device): Promise<RowCounts> {
  const rows: Record<string, number> = {}
  for (const table of [...transientTables, ...boundedTables, ...growingTables]) {
    rows[table] = (await memory?.all(table))?.length ?? 0
  }
  // The keys of old epochs share the table of the MLS states.
  const retainedEpochs =
    (await memory?.all('states'))?.filter(({ key }) => key.includes('/retained-epoch/')).length ?? 0
  return { ...rows, states: (rows.states ?? 0) - retainedEpochs, retainedEpochs }
}

/** Counts the envelopes that a device has queued within the last minute, and may not have had the time to send. */
export async function countNewEnvelopes({ memory }: Device): Promise<number> {
  const rows = (await memory?.all('outbox')) ?? []
  return rows.filter(({ madeAtMs }) => Math.abs(Date.now() - madeAtMs) < 60_000).length
}

/** Counts the old epochs whose keys a device keeps, except those that a commit has ended within the last hour. */
export async function countOverdueEpochs({ memory }: Device): Promise<number> {
  const recent =
    (await memory?.all('returns'))?.filter(({ atMs }) => Math.abs(Date.now() - atMs) < 3_600_000) ??
    []
  const kept =
    (await memory?.all('states'))?.filter(({ key }) => key.includes('/retained-epoch/')) ?? []
  return kept.filter(({ key }) => !recent.some((one) => one.key === key)).length
}

/** Returns the highest row count of each table among the given devices or nodes. */
export function maxRowCounts(all: readonly RowCounts[]): RowCounts {
  const most: Record<string, number> = {}
  for (const rows of all) {
    for (const [table, count] of Object.entries(rows)) {
      most[table] = Math.max(most[table] ?? 0, count)
    }
  }
  return most
}

/** Counts the rows in every table of a node's databases of names and messages. */
export function countNodeRows({ directory }: SimulatedNode): RowCounts {
  const rows: Record<string, number> = {}
  for (const file of ['names.sqlite', 'messages.sqlite']) {
    const database = openSqlite(join(directory, file), { readonly: true })
    const tables = database
      .prepare<[], { name: string }>("SELECT name FROM sqlite_master WHERE type = 'table'")
      .all()
    for (const { name } of tables) {
      const count = database.prepare<[], { rows: number }>(`SELECT count(*) AS rows FROM "${name}"`)
      rows[name] = count.get()?.rows ?? 0
    }
    database.close()
  }
  return rows
}

const transientRowsMax = 20
/**
 * The maximum number of rows in the `waiting` table. Messages that cannot be decrypted, such as those of a group whose
 * invitation has expired, stay there for two weeks.
 */
const undecryptableRowsMax = 256
/**
 * The maximum number of MLS states per conversation: the newest MLS group of a direct conversation, and older ones that
 * are still read.
 */
const statesPerConversationMax = 4

/** The maximum number of rows in the `homes` table: the three current home nodes, and a few former ones. */
const homeNodeRowsMax = 8
/**
 * The maximum number of rows per table (envelopes, drafts, receipts) for each message that is in flight to a recipient.
 */
const rowsPerMessageMax = 6

/**
 * Describes the tables in which a device stores more rows than it needs, or returns undefined if there are none.
 * @param inFlight The number of the device's own messages that are in flight or withheld. It is 0 once all users have
 *   been online for several days.
 */
export function describeExcessRows(rows: RowCounts, inFlight = 0): string | undefined {
  const limitOf = (table: string) => (table === 'waiting' ? undecryptableRowsMax : transientRowsMax)
  const overfull = transientTables.filter(
    (table) => (rows[table] ?? 0) > limitOf(table) + rowsPerMessageMax * inFlight,
  )
  const { states = 0, conversations = 0, homes = 0 } = rows
  const tables = [
    ...overfull,
    ...(states > statesPerConversationMax * conversations ? ['states'] : []),
    ...(homes > homeNodeRowsMax ? ['homes'] : []),
  ]
  if (tables.length === 0) return undefined
  return tables.map((table) => `${rows[table]} rows in ${table}`).join(', ')
}

const comparedDays = 10
/** The day on which the baseline period starts. Earlier days are untypical, because users are still joining. */
const comparedFromDay = 10
const workGrowthMax = 3

/** The work done on one day. It is counted rather than timed, so that the load on the machine does not affect it. */
export interface DailyWork {
  /** The number of timers that fired, per open device. */
  readonly timers: number
  /** The number of transactions of all devices. `rows` is the number of rows that they read and wrote. */
  readonly steps: number
  readonly rows: number
}

/**
 * Compares the work of the last days with that of the baseline period.
 * @returns The growth factor of each measure that has grown by more than `workGrowthMax`.
 */
export function findWorkGrowth(days: readonly DailyWork[]): ReadonlyMap<string, number> {
  const grown = new Map<string, number>()
  if (days.length < comparedFromDay + 2 * comparedDays) return grown
  const early = days.slice(comparedFromDay, comparedFromDay + comparedDays)
  const late = days.slice(-comparedDays)
  // The repair of a large gap can take a week, so a long run takes the median of its last twelfth.
  const lateWeeks = days.slice(-Math.max(comparedDays, Math.floor(days.length / 12)))
  const sum = (some: readonly DailyWork[], of: keyof DailyWork) =>
    some.reduce((total, day) => total + day[of], 0)
  const ratios = {
    'timers of a device on a day': sum(late, 'timers') / sum(early, 'timers'),
    'rows for each transaction': medianRowsPerStep(lateWeeks) / medianRowsPerStep(early),
  }
  for (const [what, ratio] of Object.entries(ratios)) {
    if (ratio > workGrowthMax) grown.set(what, ratio)
  }
  return grown
}

/** The repair of one large gap reads many rows. A mean would report that as growth, or hide growth behind it in the baseline. */
function medianRowsPerStep(days: readonly DailyWork[]): number {
  const ratios = days.map(({ rows, steps }) => rows / Math.max(1, steps))
  return quantile(ratios, 0.5)
}

export function formatRowCounts(rows: RowCounts): string {
  return Object.entries(rows)
    .filter(([, count]) => count > 0)
    .map(([table, count]) => `${table} ${count}`)
    .join(', ')
}
