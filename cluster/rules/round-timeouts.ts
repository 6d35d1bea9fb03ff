/** How long a member waits in each step of a voting round. */
export interface RoundTimeouts {
  readonly firstMs: number
  /** The time that is added to the timeout with each round. */
  readonly growthMs: number
}

/**
 * The default timeouts, which allow for several gossip hops and a disk write. An uncontested registration never waits
 * for one.
 */
export const defaultTimeouts: RoundTimeouts = { firstMs: 2_000, growthMs: 1_000 }

/**
 * The round after which the timeouts of the next manifest's slot stop growing. That slot can go through rounds for weeks
 * while it waits for an operator, and each round would then take so long that the approved change would wait for hours.
 */
export const manifestTimeoutRoundsMax = 10
