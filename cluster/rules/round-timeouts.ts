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
