/** The refusal of requests by or for a suspended name. See docs/protocol/orders.md, "Refusals". */
import type { RefusedError } from '../errors.js'
import { RefusedWithReason } from '../requests/refusal-reasons.js'
import type { SuspensionReason } from './entry.js'

/**
 * Older clients refuse unknown codes, so a suspension has no code of its own. Otherwise nodes send this one only in
 * answer to Register. A refusal proves nothing: a client that gets it looks the name up.
 */
export const suspendedRefusalCode = 'not-owner'

export function suspendedError(name: string, reason: SuspensionReason): RefusedError {
  return new RefusedWithReason(
    suspendedRefusalCode,
    { code: 'suspension-claimed' },
    `The operators of this federation have suspended '${name}' (reason: ${reason}).`,
  )
}
