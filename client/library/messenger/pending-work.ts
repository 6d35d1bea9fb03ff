/**
 * Tracks what a messenger still has to send. Before a command exits, it waits until each item has been tried once, so
 * that its receipts are sent, along with anything that an earlier command could not send.
 */
import { isWithheldAwaitingAcceptance } from '../../messaging/send/receipts.js'
import type { MessageStore, RowChange, Table } from '../../messaging/store/message-store.js'
import type { PendingReceiptRow } from '../../messaging/store/rows/queue-rows.js'
import type { Row } from '../../messaging/store/rows/row.js'
import { pendingWorkDueMsMax, pendingWorkSpreadMsMax } from '../limits.js'

/**
 * The tables whose rows have to be sent: messages and commits in flight, messages that are not encrypted yet
 * (`drafts`), pending group changes (`wishes`), receipts (`owed`), and checks whether a group has moved on without this
 * device (`doubts`).
 */
const outgoingTables = [
  'outbox',
  'drafts',
  'pendings',
  'unproven',
  'wishes',
  'owed',
  'doubts',
] as const
type OutgoingTable = (typeof outgoingTables)[number]

export interface PendingWork {
  /** A wrapper of the message store that observes its changes. The messenger must use it instead of the original. */
  readonly memory: MessageStore
  /** The number of rows that are due and have not been tried since the tracking began. */
  readonly untried: number
  /** Resolves when every due row has been tried, or after `timeoutMs`. */
  settle(timeoutMs: number, signal: AbortSignal): Promise<void>
}

/**
 * Starts tracking the unsent rows of a message store.
 * @param extraReceiptDelayMs How long receipts wait beyond their due time: the messenger's `loginPatienceMs`.
 */
export async function watchPendingWork(
  memory: MessageStore,
  extraReceiptDelayMs = 0,
): Promise<PendingWork> {
  const attempts = new Map<string, number>()
  const untried = new Set<string>()
  const listeners = new Set<() => void>()
  const idOf = (table: Table, key: string) => `${table} ${key}`
  const trackRow = (table: Table, row: Row) => {
    const id = idOf(table, row.key)
    const attemptsNow = attemptCountOf(row)
    const before = attempts.get(id)
    // The messenger resets the count of attempts when it retries postponed work.
    if (before === undefined || attemptsNow < before) attempts.set(id, attemptsNow)
    const extraDelayMs = table === 'owed' ? extraReceiptDelayMs : 0
    if (isDueSoon(row, extraDelayMs) && attemptsNow === attempts.get(id)) untried.add(id)
    else untried.delete(id)
  }
  for (const table of outgoingTables)
    for (const row of await memory.all(table)) trackRow(table, row)
  const trackChange = (change: RowChange) => {
    if (!isOutgoingTable(change.table)) return
    if ('put' in change) trackRow(change.table, change.put)
    else if ('remove' in change) untried.delete(idOf(change.table, change.remove))
  }
  return {
    memory: {
      ...memory,
      async commit(changes) {
        await memory.commit(changes)
        for (const change of changes) trackChange(change)
        if (untried.size === 0) for (const listener of listeners) listener()
      },
    },
    get untried() {
      return untried.size
    },
    settle(timeoutMs, signal) {
      if (untried.size === 0 || signal.aborted) return Promise.resolve()
      return new Promise((resolve) => {
        const end = () => {
          clearTimeout(timer)
          listeners.delete(end)
          signal.removeEventListener('abort', end)
          resolve()
        }
        const timer = setTimeout(end, timeoutMs)
        listeners.add(end)
        signal.addEventListener('abort', end)
      })
    },
  }
}

function isOutgoingTable(table: Table): table is OutgoingTable {
  return outgoingTables.some((one) => one === table)
}

function attemptCountOf(row: Row): number {
  return 'attempts' in row && typeof row.attempts === 'number' ? row.attempts : 0
}

/**
 * Whether a row is about to be sent, and so is worth waiting for. An envelope that a node has stored is not, because
 * only status checks remain.
 */
function isDueSoon(row: Row, extraDelayMs: number): boolean {
  if ('stage' in row && row.stage === 'taken') return false
  // These receipts are sent only once the user accepts their sender, so they are not waited for.
  if ('about' in row && isWithheldAwaitingAcceptance(row as PendingReceiptRow)) return false
  const dueAtMs = 'dueAtMs' in row && typeof row.dueAtMs === 'number' ? row.dueAtMs : 0
  const isSpread = 'lane' in row && attemptCountOf(row) === 0
  return (
    dueAtMs + extraDelayMs <= Date.now() + (isSpread ? pendingWorkSpreadMsMax : pendingWorkDueMsMax)
  )
}
