/** The messages between the main thread and a verification worker. */

export type VerificationRequest =
  /** Sets the chain against which all later certificates are verified, as encoded certified manifests. */
  | { readonly kind: 'chain'; readonly manifests: readonly Uint8Array[] }
  /** Asks to verify concatenated, encoded certificates. `lengths` has the length of each. */
  | {
      readonly kind: 'open'
      readonly job: number
      readonly bytes: Uint8Array
      readonly lengths: readonly number[]
    }

export interface VerificationResult {
  readonly job: number
  /** Whether each certificate is valid. */
  readonly holds: readonly boolean[]
}
