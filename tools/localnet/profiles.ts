/** Profiles for the delay and loss of a network's links. They exclude the delays that senders ask of the mixes. */
import type { SessionLimits } from './gateway/session-deps.js'

export interface NetworkConditions {
  /** The mean delay of a link between two nodes. */
  readonly linkMs: number
  /** The round trip between a client and its gateway or nym-api. */
  readonly accessMs: number
  /** The default of the option `loss`. */
  readonly loss: number
  readonly limits: Partial<SessionLimits>
}

export const instantProfile: NetworkConditions = { linkMs: 0, accessMs: 0, loss: 0, limits: {} }

/**
 * A model of the public Nym network. One way has two access links (50 ms together), four links between nodes (140 ms) and
 * three mixes (45 ms with Nym's default), so a round trip takes 470 ms. Three of the links lose packets, 1.5 % in total.
 */
export const publicProfile: NetworkConditions = {
  linkMs: 35,
  accessMs: 50,
  loss: 0.005,
  // Packets stay in the network four times as long, which must not throttle a busy client.
  limits: { underwayPacketsMax: 1_024, underwayBytesMax: 16 * 2 ** 20 },
}

/** TCP, TLS and the first HTTP request take one round trip each. */
export const openingRoundTrips = 3
