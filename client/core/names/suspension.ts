import type { SuspensionReason } from '../../../proto/orders/entry.js'

export type { SuspensionReason }

/** The suspension of a name, which a quorum of the federation's operators has signed. It changes no key. */
export interface Suspension {
  readonly reason: SuspensionReason
  /** The time of the operators' order, in milliseconds since 1970. */
  readonly sinceMs: number
}
