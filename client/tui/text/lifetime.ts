/** Parses and formats the lifetime of disappearing messages. */

import { toLargestWholeUnit } from '../../../proto/basics/show-time.js'
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { UsageError } from '../../rpc/failures.js'

const hourMs = 3_600_000
const unitsMs: Readonly<Record<string, number>> = {
  m: hourMs / 60,
  h: hourMs,
  d: 24 * hourMs,
  w: 7 * 24 * hourMs,
}

/**
 * Parses a lifetime such as `1d`.
 * @returns The milliseconds, or 0 for `off`.
 * @throws UsageError
 */
export function parseLifetimeMs(typed: string): number {
  if (typed.toLowerCase() === 'off') return 0
  const [, count = '', unit = ''] = /^(\d{1,6}) *([mhdw])$/i.exec(typed.trim()) ?? []
  const unitMs = unitsMs[unit.toLowerCase()]
  if (unitMs !== undefined && Number(count) > 0) return Number(count) * unitMs
  throw new UsageError(
    `'${truncateMiddle(typed)}' is not a valid time. Use off, 1h, 1d, 1w or 4w, for example.`,
  )
}

/** Formats a lifetime, such as `4 weeks`. */
export function formatLifetime(lifetimeMs: number): string {
  const { count, unit } = toLargestWholeUnit(lifetimeMs)
  return `${count} ${unit}${count === 1 ? '' : 's'}`
}
