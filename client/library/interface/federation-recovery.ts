/** The part of the library's interface that concerns a federation which was recovered after it lost its quorum. */
import type { CallOptions } from '../../core/connect.js'
import type { FederationRecoveryStatus } from '../../core/federation-recovery/types.js'
import type { WordsOptions } from './paper-keys.js'

export type * from '../../core/federation-recovery/types.js'

/** Options of `federationRecovery.check`. */
export interface RecoveryCheckOptions extends CallOptions {
  /** A new invite from the operators. The recovery that it names becomes `pending`, whoever has signed it. */
  readonly invite?: string
  /** A further name to compare with the recovered directory. */
  readonly name?: string
}

/**
 * Lets the user decide about a recovery of the federation. It has nothing to do with the recovery phrase of a name. The
 * decisions apply to the whole home, and each device makes its own.
 *
 * The events `federation-recovery` and `name-conflict` announce that a decision is due. Until then, conversations with
 * known names continue, and other calls fail with the ClientError `federation-recovery`.
 */
export interface FederationRecoveries {
  /**
   * Returns what this Rookery has learned since it was opened. It sends no request.
   * @throws ClientError `unreachable` if the Rookery was opened offline
   */
  status(): Promise<FederationRecoveryStatus>
  /**
   * Asks the nodes for recoveries. After an accepted one, it also compares the user's names with the recovered
   * directory, and the contacts if the messenger is open. A name that agreed once costs no further request.
   * @throws ClientError `invalid-input` (the invite), `no-quorum`, `timeout`, `unreachable`
   */
  check(options?: RecoveryCheckOptions): Promise<FederationRecoveryStatus>
  /**
   * Accepts a pending recovery for good. First show the user its fingerprint, who has signed and the new members, and
   * say that recent changes may be lost. The result has the conflicts that could be found at once.
   * @throws ClientError `invalid-input` if no pending recovery has this fingerprint
   */
  accept(fingerprint: string, options?: CallOptions): Promise<FederationRecoveryStatus>
  /**
   * Resolves a conflict in favour of the recovered directory. That can bring back a revoked device. Another owner key of
   * a contact also needs `contacts.accept`.
   * @throws ClientError `invalid-input` if `status` has no conflict of this name
   */
  acceptName(name: string): Promise<FederationRecoveryStatus>
  /**
   * Resolves a conflict of one of the user's names in favour of the pin: registers its owner key, devices and home nodes
   * again. Contacts then need no decision.
   * @throws ClientError `invalid-input` (nothing was lost), `not-owner` (see `canRepeat`; paper keys need `words`), `not-invited`, `taken`,
   *   `no-quorum`, `pending`, `timeout`
   */
  repeatChanges(
    name: string,
    options?: CallOptions & WordsOptions & { readonly invitation?: string },
  ): Promise<FederationRecoveryStatus>
}
