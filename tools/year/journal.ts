/**
 * Implements `--journal`: logs the rows that each device saves about its groups and envelopes, so that a fault on day
 * 200 can be diagnosed without a second run.
 */
import { openSync, writeSync } from 'node:fs'
import type { Change, Table } from '../../client/messaging/store/message-store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { momentOf } from './follower.js'

export type Journal = (elapsedMs: number, device: string, changes: readonly Change[]) => void

const silentTables: readonly Table[] = ['states', 'packages', 'seen', 'news', 'pieces', 'homes']
const charactersMax = 40

/**
 * A JSON replacer that shortens keys and ids to their first eight hex digits, which are enough to search for, and
 * truncates long strings.
 */
function shortened(_: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return bytesToHex(value.subarray(0, 4))
  if (typeof value !== 'string') return value
  return value.replaceAll(/([0-9a-f]{8})[0-9a-f]{24,}/g, '$1').slice(0, charactersMax)
}

/** Opens a journal file that gets one line for each row that is written or removed. */
export function openJournal(path: string): Journal {
  const file = openSync(path, 'w')
  return (elapsedMs, device, changes) => {
    const begin = `${momentOf(elapsedMs)} ${device}`
    const lines = changes
      .filter(({ table }) => !silentTables.includes(table))
      .map(({ table, ...change }) => `${begin} ${table} ${JSON.stringify(change, shortened)}\n`)
    writeSync(file, lines.join(''))
  }
}
