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

/** The percentage of a quota from which the operator is warned, and suspended names lose their data. */
export const almostFullPercent = 70

/**
 * A name's right to the last eighth of a quota, which is closed to `new` names. The oldest few of those that are not
 * yet `established` are `early`, so that a flood does not lock out the users of a young community.
 */
export type Seniority = 'established' | 'early' | 'new'
export type SeniorityOf = (name: string) => Seniority

/** Returns whether a quota with `used` bytes in it is still open to all names. */
export function isOpenToNewNames(used: number, max: number): boolean {
  return used <= (max * 7) / 8
}
