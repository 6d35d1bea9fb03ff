/** The result of a single check, and the helpers that keep private data out of it. */
import { showDuration } from '../../proto/basics/show-time.js'
import type { CheckCode } from './advice.js'

export const steps = ['clock', 'nym-api', 'gateway', 'bandwidth', 'loop', 'node', 'lookup'] as const

/** The result of one check, without its advice. */
export interface Finding {
  readonly step: (typeof steps)[number]
  readonly status: 'ok' | 'warning' | 'failed' | 'skipped'
  /** Tells several checks of one step apart: the position of a nym-api URL, or the number of a member or mirror. */
  readonly number?: number | undefined
  readonly isMirror?: boolean | undefined
  /** Marks the node whose operator runs the check. */
  readonly isOwnNode?: boolean | undefined
  /** The duration of a check that got its answer, in milliseconds. */
  readonly ms?: number | undefined
  /** Why the status is not `ok`. */
  readonly code?: CheckCode | undefined
  /** Measurements or error codes, in English. */
  readonly detail?: string | undefined
}

export type OnFinding = (finding: Finding) => void

/** Returns a function that gives the whole milliseconds since this call. */
export function startTimer(): () => number {
  const startMs = performance.now()
  return () => Math.round(performance.now() - startMs)
}

/** Returns how far the local clock is ahead of a time that a server stated during the last `windowMs`. */
export function clockAheadMs(statedMs: number, windowMs: number): number {
  const aheadMs = Date.now() - statedMs
  return aheadMs < 0 ? aheadMs : Math.max(0, aheadMs - windowMs)
}

export function describeClockOffset(aheadMs: number, reference: string): string {
  if (Math.abs(aheadMs) < 1_000) return `agrees with ${reference}`
  return `${showDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} ${reference}`
}

/**
 * Keeps only the plain words and small numbers of a message from a gateway or the Nym client, so no keys or addresses. The
 * message ends at the first path or URL, because a path may contain spaces.
 */
export function redact(message: string): string {
  const words = message
    .slice(0, 300)
    .replace(/\S*[/\\].*/s, '…')
    .split(/\s+/)
  const plain = /^["(]?([A-Za-z][a-z']{0,15}|\d{1,3})[").,:;]*$/
  return words.map((word) => (plain.test(word) ? word : '…')).join(' ')
}
