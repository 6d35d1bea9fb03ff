/**
 * The deliberate bugs that the simulator plants to prove that it can detect them. Most are in `patches.ts`, and the
 * others in simulated actors. Polls and checkpoints list theirs in their own folders.
 */

/** These bugs break a rule of docs/protocol/deciding.md or epochs.md. */
export const plantedFaults = [
  'vote-before-durable',
  'quorum-too-small',
  'no-lock-rule',
  'round-zero-ignores-lock',
  'late-quorum-precommits',
  'epochs-added-up',
  'votes-after-close',
  'settles-with-too-few',
  'closes-without-locks',
  'closes-with-late-locks',
  'keeps-closed-key',
  'unsettled-absence',
  'anyone-claims-back',
  'resends-own-latest-only',
  'nobody-asks-for-vouchers',
  'number-gives-two-names',
  'vouchers-are-counted',
  'number-stays-good',
  'vouchers-never-expire',
  'former-members-vouch',
  'unchecked-prevotes',
  'prevotes-unapproved-manifests',
] as const

/** These bugs break a rule of docs/protocol/old-keys.md. They show only in worlds with a thief of old keys. */
export const oldKeyFaults = [
  'skips-succession',
  'trusts-old-certificates',
  'trusts-one-close',
  'trusts-checkpoint-ranges',
  'handover-never-ends',
  'handover-without-quorum',
  'handover-with-strangers',
  'reopens-sealed-epochs',
  'seals-with-missing-names',
  'hides-seal-after-restart',
  'discards-early',
  'keeps-forgeries',
  'keeps-old-locks',
] as const

export type PlantedFault = (typeof plantedFaults)[number] | (typeof oldKeyFaults)[number]

/** These bugs break a rule of docs/protocol/orders.md. */
export const orderFaults = [
  'orders-in-arrival-order',
  'orders-by-node-keys',
  'suspension-blocks-updates',
  'far-future-orders',
  'orders-ranked-by-time',
  'old-orders-from-strangers',
] as const

/** These bugs break a rule of docs/protocol/old-keys.md. They show only in worlds that also have checkpoints. */
export const oldOrderFaults = [
  'old-orders-after-checkpoint',
  'keeps-forged-orders',
  'seals-without-orders',
] as const

export type OrderFault = (typeof orderFaults)[number] | (typeof oldOrderFaults)[number]

/** These bugs break a rule of docs/protocol/recovery.md. */
export const recoveryFaults = [
  'recovery-drops-locks',
  'recovery-takes-lowest-lock',
  'recovery-skips-coverage',
  'recovery-keeps-voting',
  'recovery-counts-node-keys',
  'recovery-keeps-old-epochs',
  'recovery-reuses-keys',
] as const

export type RecoveryFault = (typeof recoveryFaults)[number]

export function isRecoveryFault(fault: string | undefined): fault is RecoveryFault {
  return recoveryFaults.some((one) => one === fault)
}
