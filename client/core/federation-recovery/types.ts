/** Describes a federation recovery and its consequences, in the form that is shown to the user. */

/**
 * A new start of a federation that had lost its quorum. It keeps the federation id and the names, but registrations that
 * were made shortly before may be lost.
 */
export interface FederationRecovery {
  /** The fingerprint of the recovery record, to compare with the one that the operators have published. */
  readonly fingerprint: string
  /** The first epoch after the recovery. */
  readonly epoch: number
  /**
   * `continuation` if a quorum of the former members has signed, and enough of them with their voting keys. Otherwise
   * `successor`: nothing distinguishes the signers from a minority that takes over, and the user chooses to trust them.
   */
  readonly kind: 'continuation' | 'successor'
  /** The members before the recovery, and how each has signed it. Node keys are in hex. */
  readonly formerMembers: readonly {
    readonly nodeKey: string
    /** `node-key` can be done from a backup. `voting-key` also needs the member's own disk. */
    readonly signed: 'voting-key' | 'node-key' | 'no'
  }[]
  /** The members after the recovery. `isNew` is false for a former member. */
  readonly members: readonly { readonly nodeKey: string; readonly isNew: boolean }[]
}

/** The parts of a registration that a user compares in a `NameConflict`. */
export interface ConflictingRegistration {
  readonly sequence: number
  readonly isRetired: boolean
  /** The fingerprint of the owner key. */
  readonly owner: string
  /** The fingerprints of the keys that may log in. */
  readonly devices: readonly string[]
}

/** A name of which the recovered directory contradicts the registration that this home has pinned. */
export interface NameConflict {
  readonly name: string
  /**
   * The directory has no such name (`missing`), another owner key (`other-owner`), an earlier registration
   * (`older`), or one that cannot be shown to follow the pinned one (`different`).
   */
  readonly kind: 'missing' | 'other-owner' | 'older' | 'different'
  /** The registration that this home keeps using. */
  readonly pinned: ConflictingRegistration
  /** The registration in the directory. Undefined if the name is missing. */
  readonly current: ConflictingRegistration | undefined
  /** The fingerprints of the devices that the directory lists and the pinned registration does not. They may have been revoked. */
  readonly extraDevices: readonly string[]
  /** Whether this home has the owner keys with which it can repeat the lost changes. */
  readonly canRepeat: boolean
}

/** An event about a federation recovery. `sentence` is a warning for the user, with the command to run. */
export type FederationRecoveryEvent =
  /** A recovery waits for the user's decision. Emitted once per recovery while the client is open. */
  | {
      readonly kind: 'federation-recovery'
      readonly recovery: FederationRecovery
      readonly sentence: string
    }
  /** A quorum of the recovered federation contradicts a pinned registration, which stays in use. */
  | { readonly kind: 'name-conflict'; readonly conflict: NameConflict; readonly sentence: string }

/** The accepted and pending recoveries of a home's federation, and the name conflicts that they have caused. */
export interface FederationRecoveryStatus {
  /** The recoveries that wait for the user's decision. There is more than one only if operators have signed rival records. */
  readonly pending: readonly FederationRecovery[]
  /** The newest recovery that this home has accepted, or the continuation that its first invite named. */
  readonly accepted: FederationRecovery | undefined
  /**
   * The number of nodes that follow a recovery which only an invite can vouch for. Any node can claim that, so do not
   * show it as a warning.
   */
  readonly nodesNeedingInvite: number
  /** The conflicts that lookups have found since the home was opened, and that are not resolved. */
  readonly conflicts: readonly NameConflict[]
}

/**
 * Why a lookup returns the registration that the client had stored: a federation recovery waits for the user's decision
 * (`recovery-pending`), the recovered directory contradicts it (`conflict`), or no node confirmed or refuted it
 * (`unconfirmed`).
 */
export type PinReason = 'recovery-pending' | 'conflict' | 'unconfirmed'
