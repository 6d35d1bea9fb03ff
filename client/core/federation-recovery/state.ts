/**
 * Holds an open client's in-memory state of federation recoveries. Only the decisions are stored: an accepted recovery
 * as part of the chain, and an accepted change of a name as its certificate. The other files of this folder are loaded
 * when a recovery is met.
 */
import type { ManifestChain } from '../../../proto/members/manifest.js'
import type { Presence } from '../../../proto/members/presence.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { FederationRecoveryEvent, NameConflict } from './types.js'

/**
 * How a node's chain differs from ours: it has a recovery that the user may accept (`continuation`, `successor`) or that
 * needs an invite (`needs-invite`), or it lacks one that we have accepted (`behind`).
 */
export type Divergence = 'continuation' | 'successor' | 'needs-invite' | 'behind'

/** A conflict that a quorum of the recovered federation has confirmed. */
export interface ConfirmedConflict {
  readonly summary: NameConflict
  readonly pinned: Certificate
  /** Undefined if the directory lacks the name. */
  readonly current: Verified<Certificate> | undefined
  /** When the quorum answered, by the monotonic clock. */
  readonly atMs: number
}

export interface RecoveryState {
  /** The id of the record that the user's invite names. */
  invitedId: Uint8Array | undefined
  /** The nodes whose chain differs from ours, by address. */
  readonly divergent: Map<string, Divergence>
  /** The verified chains that the user may accept, by the fingerprint of their newest recovery. */
  readonly offers: Map<string, ManifestChain>
  /** The chain of an offer that a quorum has signed. Anyone can make the other offers, so they must have no effect. */
  continuation?: ManifestChain | undefined
  /** The presences that only an unaccepted recovery vouches for, by address. They are stored if it is accepted. */
  readonly unvouched: Map<string, Presence>
  readonly conflicts: Map<string, ConfirmedConflict>
  /** Listeners that were added after the client was opened. */
  readonly listeners: Set<(event: FederationRecoveryEvent) => void>
}

export function createRecoveryState(invitedId?: Uint8Array): RecoveryState {
  return {
    invitedId,
    divergent: new Map(),
    offers: new Map(),
    unvouched: new Map(),
    conflicts: new Map(),
    listeners: new Set(),
  }
}
