/**
 * A worker thread that checkpoints a large write-ahead log into its database, as soon as the readers of older snapshots
 * have finished, and then exits. Only write-ahead-log.ts starts it. Other connections can read and write meanwhile.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { workerData } from 'node:worker_threads'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { logMoverLeftPagesMax, logMoverRetryMs } from './limits.js'

/**
 * The number of passive checkpoints per attempt. One syncs the database only if nothing was written meanwhile. The
 * first takes long, and one of the short ones after it should succeed. Otherwise the final checkpoint would have to
 * sync while it blocks writers.
 */
const passes = 5

interface CheckpointResult {
  readonly busy: number
  /** The number of pages in the log, and how many of them have been moved to the database. */
  readonly log: number
  readonly checkpointed: number
}

const database = openSqlite(String(workerData), { fileMustExist: true, timeout: 0 })
const checkpoint = (mode: 'PASSIVE' | 'TRUNCATE'): CheckpointResult | undefined =>
  (database.pragma(`wal_checkpoint(${mode})`) as CheckpointResult[])[0]

while (!tryToEmptyLog()) await pause(logMoverRetryMs)
database.close()

function tryToEmptyLog(): boolean {
  let moved: CheckpointResult | undefined
  for (let pass = 0; pass < passes; pass++) moved = checkpoint('PASSIVE')
  const isNearlyDone = moved !== undefined && moved.log - moved.checkpointed <= logMoverLeftPagesMax
  return isNearlyDone && checkpoint('TRUNCATE')?.busy === 0
}
