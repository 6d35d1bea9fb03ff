/** Describes whether the answer to a lookup is known to be up to date. See docs/protocol/checkpoints.md, "Clients". */

/** An answer that omits nothing that the federation had certified by `atMs`. */
export interface ConfirmedFreshness {
  readonly state: 'confirmed'
  /** `checkpoint` if one node has proved the answer, or `quorum` if a quorum of the members was asked. */
  readonly by: 'checkpoint' | 'quorum'
  /** The time of the checkpoint, or at which the quorum was asked, in milliseconds since 1970. */
  readonly atMs: number
}

/** An answer that is authentic, but may omit a later registration or suspension. */
export interface UnconfirmedFreshness {
  readonly state: 'unconfirmed'
  /**
   * `unsupported` if too many members run a version without checkpoints. `clock` if this device's clock is
   * wrong. `outdated` if no node that could be reached has a recent proof.
   */
  readonly cause: 'unsupported' | 'outdated' | 'clock'
  /** The time up to which this answer, or else the client's last answer, was confirmed. Undefined if none ever was. */
  readonly sinceMs: number | undefined
  /** With the cause `clock`, the federation's time minus this device's. It is negative if the device is ahead. */
  readonly clockOffsetMs?: number
}

/** Whether an answer about a name is known to be up to date. */
export type Freshness = ConfirmedFreshness | UnconfirmedFreshness

/** The verified bytes with which a node has proved an answer. Anyone who has the manifests can verify them again. */
export interface LookupProof {
  readonly checkpoint: Uint8Array
  readonly nameProof: Uint8Array
  /** The proof that the checkpoint includes the certificate, if that is of an earlier epoch. */
  readonly inclusion?: Uint8Array
  /** The proof of the newest order about the name, if there is one. */
  readonly order?: Uint8Array
}

/**
 * How many nodes a lookup asks. With `one`, a node proves that its answer is at most ten minutes old, and others are
 * asked only if it cannot. With `quorum`, the lookup asks as many members as it takes to decide a name, so not even the
 * latest registration can be withheld.
 */
export type Assurance = (typeof assurances)[number]
/** The values of the option `assurance` of a lookup. */
export const assurances = ['one', 'quorum'] as const
