import type { Clock, NodeCounters } from '../network/counters.js'
import type { Router } from '../network/router.js'
import type { SigningKeyPair } from '../protocol/signing-keys.js'
import type { ActiveClients } from './active-clients.js'
import type { BandwidthMeter } from './bandwidth.js'
import type { ConnectionLimits } from './connection.js'
import type { GatewayStore } from './gateway-store.js'

export interface SessionLimits extends ConnectionLimits {
  /**
   * The most packets of one client that may be in transit, including the acks inside them. Beyond that, its socket is
   * not read.
   */
  readonly underwayPacketsMax: number
  readonly underwayBytesMax: number
  /** The number of errors after which a connection that has not logged in is closed. */
  readonly failuresMax: number
  /** The number of errors after which a logged-in client's connection is closed. */
  readonly clientFailuresMax: number
  /** How long a connection may stay silent before it has logged in. */
  readonly strangerMsMax: number
  /** How long a client may take to send its second handshake message. */
  readonly handshakeMsMax: number
}

/** The parts of a gateway that a client session depends on. */
export interface SessionDeps {
  readonly identity: SigningKeyPair
  readonly store: GatewayStore
  readonly clients: ActiveClients
  readonly bandwidth: BandwidthMeter
  readonly router: Router
  /** While the link to the mixes is blocked, packets from clients are answered as usual, and then lost. */
  readonly mixLink: { readonly isBlocked: boolean }
  readonly counters: NodeCounters
  /** The gateway's own clock, which a fault may have set wrong. */
  readonly clock: Clock
  readonly limits: SessionLimits
}
