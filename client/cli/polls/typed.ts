/** Numbers as people type them. */

import { brief } from '../../../proto/basics/brief.js'
import { UsageError } from '../../rpc/failures.js'

/** @param option `--days` @returns undefined: nothing was typed @throws UsageError */
export function typedCount(typed: string | undefined, option: string): number | undefined {
  if (typed === undefined) return undefined
  if (/^\d{1,6}$/.test(typed)) return Number(typed)
  throw new UsageError(`${option} must be a whole number of days, not '${brief(typed)}'.`)
}
