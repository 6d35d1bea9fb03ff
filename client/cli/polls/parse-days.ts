/** Numbers as people type them. */

import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { UsageError } from '../../rpc/failures.js'

/**
 * Parses a number of days.
 * @param option The option's name for the error message, such as `--days`.
 * @returns Undefined if the option was not given.
 * @throws UsageError
 */
export function parseDayCount(typed: string | undefined, option: string): number | undefined {
  if (typed === undefined) return undefined
  if (/^\d{1,6}$/.test(typed)) return Number(typed)
  throw new UsageError(`${option} must be a whole number of days, not '${truncateMiddle(typed)}'.`)
}
