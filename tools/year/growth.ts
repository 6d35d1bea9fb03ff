/** How much devices and nodes keep, and how much they do: both must not grow without need. */
import { join } from 'node:path'
import type { Table } from '../../client/messaging/store/message-store.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import type { Device } from './device.js'
import type { TownNode } from './town.js'

/** What is on its way, or waits for an answer: after some quiet days there is little of it. */
const passingTables = [
  ...(['pendings', 'unproven', 'wishes', 'drafts', 'outbox', 'waiting', 'owed', 'doubts'] as const),
] satisfies readonly Table[]
/** One or few for each conversation, contact or home node. */
const lastingTables = [
  ...(['conversations', 'groups', 'states', 'packages', 'contacts', 'homes', 'returns'] as const),
] satisfies readonly Table[]
const growingTables = ['history', 'seen', 'news'] as const

export type Rows = Readonly<Record<string, number>>

export async function rowsOfDevice({ memory }: Device): Promise<Rows> {
  const rows: Record<string, number> = {}
  for (const table of [...passingTables, ...lastingTables, ...growingTables]) {
    rows[table] = (await memory?.all(table))?.length ?? 0
  }
  return rows
}

/** The most that any of them has, by table. */
export function mostOf(all: readonly Rows[]): Rows {
  const most: Record<string, number> = {}
  for (const rows of all) {
    for (const [table, count] of Object.entries(rows)) {
      most[table] = Math.max(most[table] ?? 0, count)
    }
  }
  return most
}

/** Of every table of its databases. */
export function rowsOfNode({ directory }: TownNode): Rows {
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

const passingMax = 20
/** What cannot be read, as of a group whose invitation has expired, waits for two weeks. */
const unreadableMax = 256
/** The newest MLS group of a pair, and those that are still read. */
const statesOfConversationMax = 4

/** The three of now, and some that were left. */
const homesMax = 8
/** Letters, drafts and answers for each text that is on its way to somebody. */
const rowsOfTextMax = 6

/**
 * What a device keeps without need.
 * @param underway texts of its own that are on their way or held; 0 when everybody has been at home for days
 */
export function needlessRows(rows: Rows, underway = 0): string | undefined {
  const mostOfTable = (table: string) => (table === 'waiting' ? unreadableMax : passingMax)
  const passing = passingTables.filter(
    (table) => (rows[table] ?? 0) > mostOfTable(table) + rowsOfTextMax * underway,
  )
  const { states = 0, conversations = 0, homes = 0 } = rows
  const tables = [
    ...passing,
    ...(states > statesOfConversationMax * conversations ? ['states'] : []),
    ...(homes > homesMax ? ['homes'] : []),
  ]
  if (tables.length === 0) return undefined
  return tables.map((table) => `${rows[table]} rows in ${table}`).join(', ')
}

const comparedDays = 10
/** The first days are full of people who come. */
const comparedFromDay = 10
const workGrowthMax = 3

/** Counted, not timed: a busy machine does as much as an idle one. */
export interface Work {
  /** Timers that ran for each open device. */
  readonly timers: number
  /** Transactions of all devices, and the rows that these read and wrote. */
  readonly steps: number
  readonly rows: number
}

/** @returns how often as much there is in the end, by what there is, where that is too much */
export function workGrowth(days: readonly Work[]): ReadonlyMap<string, number> {
  const grown = new Map<string, number>()
  if (days.length < comparedFromDay + 2 * comparedDays) return grown
  const early = days.slice(comparedFromDay, comparedFromDay + comparedDays)
  const late = days.slice(-comparedDays)
  const sum = (some: readonly Work[], of: keyof Work) => some.reduce((so, day) => so + day[of], 0)
  const ratios = {
    'timers of a device on a day': sum(late, 'timers') / sum(early, 'timers'),
    'rows for each transaction':
      sum(late, 'rows') / sum(late, 'steps') / (sum(early, 'rows') / sum(early, 'steps')),
  }
  for (const [what, ratio] of Object.entries(ratios)) {
    if (ratio > workGrowthMax) grown.set(what, ratio)
  }
  return grown
}

export function showRows(rows: Rows): string {
  return Object.entries(rows)
    .filter(([, count]) => count > 0)
    .map(([table, count]) => `${table} ${count}`)
    .join(', ')
}
