/** What a member forgets of polls: in which order names and ballots came, who took a ballot, and in the end everything. */
import { dayOf } from '../../proto/basics/days.js'
import { decodePollHead } from '../../proto/polls/poll-file.js'
import type { LateTables } from '../store/late-tables.js'
import { daysOver } from './known-polls.js'

/** So long anybody can count a poll. */
export const keptDays = 60
/** Rows of one step. */
const rowsAtOnce = 1_000
/** To write everything again takes longer with more ballots: no more of the time than one part in so many. */
const restParts = 100

interface OpenRow {
  readonly id: Uint8Array
  readonly head: Uint8Array
  readonly days_over: number
}

export class Ended {
  readonly #tables: LateTables
  /** Changes until everything was last written again; undefined at first, since the last run may have ended by a crash. */
  #changesThen: number | undefined
  #isLogEmpty = false
  #restsUntilMs = Number.NEGATIVE_INFINITY

  constructor(tables: LateTables) {
    this.#tables = tables
  }

  /** A little of it. @param dateMs since 1970 @returns whether there is more to do */
  sweep(dateMs: number): boolean {
    if (!this.#tables.areThere) return false
    if (this.#forgetNames(dateMs) || this.#forgetPolls(dateMs)) return true
    if (performance.now() >= this.#restsUntilMs) this.forgetOrder()
    return false
  }

  forgetOrder(): void {
    const tables = this.#tables
    if (!tables.areThere) return
    const changes = tables.count('SELECT total_changes() AS count')
    if (changes !== this.#changesThen) {
      const startMs = performance.now()
      const isWritten = tables.writeInOrder()
      const endMs = performance.now()
      this.#restsUntilMs = endMs + restParts * (endMs - startMs)
      if (!isWritten) return
      this.#changesThen = changes
      this.#isLogEmpty = false
    }
    // Later, if somebody reads it now.
    if (!this.#isLogEmpty) this.#isLogEmpty = tables.emptyLog()
  }

  /** Who has taken tickets of days that are over. */
  #forgetNames(dateMs: number): boolean {
    const tables = this.#tables
    const rows = tables.all<OpenRow>('SELECT id, head, days_over FROM polls')
    for (const { id, head, days_over: before } of rows) {
      const over = daysOver(decodePollHead(head), dateMs)
      // First: a ticket that is forgotten must not be given again, if the clock is set back.
      if (over > before) tables.run('UPDATE polls SET days_over = ? WHERE id = ?', over, id)
    }
    const removed = tables.run(
      `DELETE FROM tickets WHERE (poll, day, name) IN (
         SELECT poll, day, name FROM tickets JOIN polls ON id = poll AND day < days_over LIMIT ?)`,
      rowsAtOnce,
    )
    return removed === rowsAtOnce
  }

  #forgetPolls(dateMs: number): boolean {
    const tables = this.#tables
    const [ended] = tables.all<{ id: Uint8Array }>(
      'SELECT id FROM polls WHERE last_day + ? < ? LIMIT 1',
      keptDays,
      dayOf(dateMs),
    )
    if (ended === undefined) return false
    const removed = tables.run(
      'DELETE FROM ballots WHERE (poll, id) IN (SELECT poll, id FROM ballots WHERE poll = ? LIMIT ?)',
      ended.id,
      rowsAtOnce,
    )
    // Last: without its poll nobody finds a ballot.
    if (removed < rowsAtOnce) tables.run('DELETE FROM polls WHERE id = ?', ended.id)
    return true
  }
}
