/**
 * Erases what a member must not retain about polls: the order in which names and ballots arrived, which names obtained
 * a ticket, and finally the whole poll.
 */
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { decodePollHead } from '../../proto/polls/poll-file.js'
import type { LazyDatabase } from '../store/lazy-database.js'
import { countKeysOfElapsedDays } from './known-polls.js'
import { pollRetentionDays } from './limits.js'

/** The most rows deleted in one step. */
const rowsPerStep = 1_000
/**
 * The pause after a rewrite of the database, as a multiple of its duration. Rewrites get slower with more ballots, and
 * this keeps them to about 1% of the time.
 */
const pauseFactor = 100

interface OpenRow {
  readonly id: Uint8Array
  readonly head: Uint8Array
  readonly days_over: number
}

export class PollSweeper {
  readonly #tables: LazyDatabase
  /**
   * SQLite's change count at the last rewrite. Undefined at first, which forces a rewrite: the last run may have
   * crashed.
   */
  #changesAtLastRewrite: number | undefined
  #isLogEmpty = false
  #nextRewriteMs = Number.NEGATIVE_INFINITY

  constructor(tables: LazyDatabase) {
    this.#tables = tables
  }

  /**
   * Does one small step of erasing.
   * @param dateMs The time in milliseconds since 1970.
   * @returns Whether there is more to do.
   */
  eraseOneStep(dateMs: number): boolean {
    if (!this.#tables.exists) return false
    if (this.#deletePastTickets(dateMs) || this.#deleteExpiredPolls(dateMs)) return true
    if (performance.now() >= this.#nextRewriteMs) this.eraseArrivalOrder()
    return false
  }

  eraseArrivalOrder(): void {
    const tables = this.#tables
    if (!tables.exists) return
    const changes = tables.queryCount('SELECT total_changes() AS count')
    if (changes !== this.#changesAtLastRewrite) {
      const startMs = performance.now()
      const isWritten = tables.rewriteInKeyOrder()
      const endMs = performance.now()
      this.#nextRewriteMs = endMs + pauseFactor * (endMs - startMs)
      if (!isWritten) return
      this.#changesAtLastRewrite = changes
      this.#isLogEmpty = false
    }
    // If another connection is reading the log, this fails, and the next call tries again.
    if (!this.#isLogEmpty) this.#isLogEmpty = tables.tryEmptyWriteAheadLog()
  }

  /** Deletes the records of which names obtained tickets for past days. Returns whether there may be more. */
  #deletePastTickets(dateMs: number): boolean {
    const tables = this.#tables
    const rows = tables.all<OpenRow>('SELECT id, head, days_over FROM polls')
    for (const { id, head, days_over: before } of rows) {
      const over = countKeysOfElapsedDays(decodePollHead(head), dateMs)
      // Mark the days as over first. Otherwise a deleted ticket could be issued again if the clock is set back.
      if (over > before)
        tables.runAndCountChanges('UPDATE polls SET days_over = ? WHERE id = ?', over, id)
    }
    const removed = tables.runAndCountChanges(
      `DELETE FROM tickets WHERE (poll, day, name) IN (
         SELECT poll, day, name FROM tickets JOIN polls ON id = poll AND day < days_over LIMIT ?)`,
      rowsPerStep,
    )
    return removed === rowsPerStep
  }

  #deleteExpiredPolls(dateMs: number): boolean {
    const tables = this.#tables
    const [ended] = tables.all<{ id: Uint8Array }>(
      'SELECT id FROM polls WHERE last_day + ? < ? LIMIT 1',
      pollRetentionDays,
      utcDayNumberOf(dateMs),
    )
    if (ended === undefined) return false
    const removed = tables.runAndCountChanges(
      'DELETE FROM ballots WHERE (poll, id) IN (SELECT poll, id FROM ballots WHERE poll = ? LIMIT ?)',
      ended.id,
      rowsPerStep,
    )
    // Delete the poll last, because its ballots could not be found without it.
    if (removed < rowsPerStep) tables.runAndCountChanges('DELETE FROM polls WHERE id = ?', ended.id)
    return true
  }
}
