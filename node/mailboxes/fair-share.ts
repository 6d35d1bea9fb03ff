/**
 * The rule for a quota that many names share. The first three quarters are first come, first served; the last quarter
 * is reserved for names that use little. Names are cheap to create, and an attacker who fills the quota through many
 * names must not lock out all others.
 */

/**
 * The fraction of the quota up to which a name may use the reserved quarter. Filling that quarter takes 1,024 names.
 */
const smallShare = 1 / 4_096

export interface QuotaRequest {
  /** The whole quota, and how much of it is in use. */
  readonly max: number
  readonly taken: number
  /** The amount that this name uses already. */
  readonly own: number
  /** The amount that this name wants to add. */
  readonly more: number
  /** The fraction of its small share that the name may use for this request. The default is 1. */
  readonly part?: number
}

export function isWithinFairShare({ max, taken, own, more, part = 1 }: QuotaRequest): boolean {
  return taken + more <= (max * 3) / 4 || own + more <= max * smallShare * part
}
