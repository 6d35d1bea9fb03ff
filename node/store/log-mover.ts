/**
 * A thread that moves a large write-ahead log to its database, as soon as those who read what was there before have left,
 * and then ends. Started by write-ahead-log.ts only. Meanwhile others write and read on.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { workerData } from 'node:worker_threads'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'

const lookMs = 500
/** What the last step may have to move, while whoever writes waits: some milliseconds. */
const leftPagesMax = 1_000
/**
 * A pass puts the database on disk only when nothing was written meanwhile. The first one takes long; of some short ones
 * after it one succeeds, or else the last step would have to do it, while whoever writes waits.
 */
const passes = 5

interface Moved {
  readonly busy: number
  /** Pages in the log, and of these those that are in the database by now. */
  readonly log: number
  readonly checkpointed: number
}

const database = openSqlite(String(workerData), { fileMustExist: true, timeout: 0 })
const move = (how: 'PASSIVE' | 'TRUNCATE'): Moved | undefined =>
  (database.pragma(`wal_checkpoint(${how})`) as Moved[])[0]

while (!isEmptied()) await pause(lookMs)
database.close()

function isEmptied(): boolean {
  let moved: Moved | undefined
  for (let pass = 0; pass < passes; pass++) moved = move('PASSIVE')
  const isNearlyDone = moved !== undefined && moved.log - moved.checkpointed <= leftPagesMax
  return isNearlyDone && move('TRUNCATE')?.busy === 0
}
