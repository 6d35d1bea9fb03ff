/**
 * Deliberate bugs that the simulator enables to prove that it can detect them. Each breaks a rule that
 * docs/protocol/deciding.md or epochs.md explains. Production code never sets the parameter that enables one.
 */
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
