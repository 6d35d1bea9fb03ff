/** Tracks the current day, so that dates stay correct when the page is open past midnight. */
import { type ReadonlySignal, signal } from '@preact/signals'

/** A time within the day that the page treats as today. */
const currentDay = signal(Date.now())
export const today: ReadonlySignal<number> = currentDay

/**
 * The interval for polling the clock. A single timer until midnight would be late after the computer has slept, and
 * wrong after a change of time zone.
 */
const pollIntervalMs = 30_000

/**
 * Updates `today` if the day has changed.
 * @param nowMs The current time, which tests can set.
 */
export function refreshTodaySignal(nowMs = Date.now()): void {
  if (!isSameDay(currentDay.peek(), nowMs)) currentDay.value = nowMs
}

export function keepTodaySignalCurrent(): void {
  setInterval(() => refreshTodaySignal(), pollIntervalMs)
  document.addEventListener('visibilitychange', () => refreshTodaySignal())
}

export function isSameDay(a: number, b: number): boolean {
  return new Date(a).toDateString() === new Date(b).toDateString()
}
