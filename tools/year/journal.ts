/**
 * Implements `--journal`: logs the rows that each device saves about its groups and envelopes, so that a fault on day
 * 200 can be diagnosed without a second run.
 */
import { openSync, writeSync } from 'node:fs'
import type { RowChange, Table } from '../../client/messaging/store/message-store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatDayAndTime } from './follow-messages.js'

export type Journal = (elapsedMs: number, device: string, changes: readonly RowChange[]) => void

const omittedTables: readonly Table[] = ['states', 'packages', 'seen', 'news', 'pieces', 'homes']
const charactersMax = 40

/**
 * A JSON replacer that shortens keys and ids to their first eight hex digits, which are enough to search for, and
 * truncates long strings.
 */
function shorteningJsonReplacer(_: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return bytesToHex(value.subarray(0, 4))
  if (typeof value !== 'string') return value
  return value.replaceAll(/([0-9a-f]{8})[0-9a-f]{24,}/g, '$1').slice(0, charactersMax)
}

/** Opens a journal file that gets one line for each row that is written or removed. */
export function openRowChangeJournal(path: string): Journal {
  const file = openSync(path, 'w')
  return (elapsedMs, device, changes) => {
    const prefix = `${formatDayAndTime(elapsedMs)} ${device}`
    const lines = changes
      .filter(({ table }) => !omittedTables.includes(table))
      .map(
        ({ table, ...change }) =>
          `${prefix} ${table} ${JSON.stringify(change, shorteningJsonReplacer)}\n`,
      )
    writeSync(file, lines.join(''))
  }
}
