/**
 * Provides two times: the steady time (`now`), by which stored messages expire, and the calendar time (`date`).
 *
 * Steady time never jumps, so a wrongly set system clock does not make messages expire. It stands still while the node
 * is off or the machine sleeps for more than a day, because no client could fetch anything then. It may therefore fall
 * behind calendar time, which is what clients and other nodes are given. The difference is called the lead.
 */
import { withStoreFault } from '../store/fault.js'
import type { MailboxDatabase } from './database.js'
import {
  clockSaveIntervalMs,
  clockToleranceMs,
  trustAheadAfterMs,
  trustBehindAfterMs,
} from './settings.js'

export interface ClockDoubt {
  /** How far the system clock is ahead of the counted time. Negative if it is behind. */
  readonly aheadMs: number
  /** The time left until the system clock is trusted, if the difference persists. */
  readonly believedInMs: number
}

/** Estimates of how far calendar time is ahead of steady time. */
export interface DateLead {
  /** The lead according to the system clock, whether that is right or wrong. */
  readonly byClockMs: number
  /** The lead according to the system clock or the counted time, whichever is later. */
  readonly atMostMs: number
  /**
   * The larger of `atMostMs` and the highest lead ever trusted. Downtime only increases the lead, so a clock that shows
   * less is wrong.
   */
  readonly highestMs: number
}

export interface SteadyClock {
  /** Returns the steady time in milliseconds. It equals Unix time on a node that was never off for more than a day. */
  now(): number
  /**
   * Returns the calendar time in milliseconds since 1970: the system clock, or the counted time while that is
   * distrusted.
   */
  date(): number
  lead(): DateLead
  /** Returns why the system clock is distrusted, or undefined while it is trusted. */
  doubt(): ClockDoubt | undefined
  /** Trusts the system clock at once. Call this when other nodes confirm that it is right. */
  trustSystemClock(): void
  /**
   * Saves the current time for the next start, at most once an hour.
   * @throws StoreFault
   */
  saveIfDue(): Promise<void>
}

export interface SteadyClockDeps {
  readonly database: Pick<MailboxDatabase, 'sql' | 'write'>
  /** Returns the system clock's time, in milliseconds since 1970. */
  readonly wallMs: () => number
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
}

interface SavedClock {
  /** The steady time at which this state was saved. */
  readonly atMs: number
  /** How far calendar time was ahead of `atMs`. */
  readonly leadMs: number
  readonly highestMs: number
  /** How long the system clock had been distrusted at that time. */
  readonly doubtedMs: number
}

interface ClockReading {
  readonly wall: number
  readonly date: number
  readonly doubt?: ClockDoubt
}

/**
 * Creates the clock, and resumes from the state that was last saved.
 * @throws StoreFault
 */
export function openSteadyClock({ database, wallMs, elapsedMs }: SteadyClockDeps): SteadyClock {
  const { sql } = database
  const save = sql.prepare<number[]>(
    `INSERT OR REPLACE INTO clock_mark (one, at_ms, lead_ms, highest_lead_ms, doubted_ms)
     VALUES (1, ?, ?, ?, ?)`,
  )
  const saved = withStoreFault('The mailboxes cannot be read', () =>
    sql
      .prepare<[], SavedClock>(
        `SELECT at_ms AS atMs, lead_ms AS leadMs, highest_lead_ms AS highestMs, doubted_ms AS doubtedMs
         FROM clock_mark`,
      )
      .get(),
  )
  /** How far calendar time is ahead of steady time. */
  let leadMs = saved?.leadMs ?? 0
  let highestMs = saved?.highestMs ?? 0
  /** The last trusted calendar time, from which the time is counted on with the monotonic clock. */
  let base = { dateMs: saved ? saved.atMs + leadMs : wallMs(), elapsedMs: elapsedMs() }
  /** The monotonic time since which the system clock is distrusted. A distrust saved before a restart continues. */
  let doubtedFromMs = saved === undefined ? undefined : base.elapsedMs - saved.doubtedMs
  let savedAtMs: number | undefined

  const countedMs = () => Math.floor(base.dateMs + elapsedMs() - base.elapsedMs)

  function readClock(): ClockReading {
    const wall = wallMs()
    const counted = countedMs()
    const aheadMs = wall - counted
    if (Math.abs(aheadMs) <= clockToleranceMs) {
      doubtedFromMs = undefined
      return { wall, date: wall }
    }
    doubtedFromMs ??= elapsedMs()
    const trustAfterMs = aheadMs > 0 ? trustAheadAfterMs : trustBehindAfterMs
    const believedInMs = trustAfterMs - (elapsedMs() - doubtedFromMs)
    if (believedInMs > 0) return { wall, date: counted, doubt: { aheadMs, believedInMs } }
    trustSystemClock()
    return { wall, date: wall }
  }

  /** Moves calendar time to the system clock's time, and adjusts the lead so that steady time does not jump. */
  function trustSystemClock(): void {
    const wall = wallMs()
    leadMs += wall - countedMs()
    highestMs = Math.max(highestMs, leadMs)
    base = { dateMs: wall, elapsedMs: elapsedMs() }
    doubtedFromMs = undefined
  }

  return {
    now: () => readClock().date - leadMs,
    date: () => readClock().date,
    lead() {
      const { wall, date } = readClock()
      const nowMs = date - leadMs
      const atMostMs = Math.max(wall, date) - nowMs
      return { byClockMs: wall - nowMs, atMostMs, highestMs: Math.max(atMostMs, highestMs) }
    },
    doubt: () => readClock().doubt,
    trustSystemClock() {
      if (readClock().doubt !== undefined) trustSystemClock()
    },
    async saveIfDue() {
      const atElapsedMs = elapsedMs()
      if (savedAtMs !== undefined && atElapsedMs - savedAtMs < clockSaveIntervalMs) return
      savedAtMs = atElapsedMs
      const { date } = readClock()
      // Count on from here, as after a restart. Otherwise the small hourly drift of the clock would add up to a
      // distrust.
      base = { dateMs: date, elapsedMs: atElapsedMs }
      const doubtedMs = doubtedFromMs === undefined ? 0 : atElapsedMs - doubtedFromMs
      const values = [date - leadMs, leadMs, highestMs, doubtedMs].map(Math.floor)
      await database.write(() => save.run(...values))
    },
  }
}
