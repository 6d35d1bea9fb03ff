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

export type PlantedFault = (typeof plantedFaults)[number]
