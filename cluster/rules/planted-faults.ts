/**
 * Faults that the simulator plants to prove that it can find them (docs/protocol/deciding.md and epochs.md say what
 * each rule is for). Production never names one: the parameter that carries it is absent.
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
] as const

export type PlantedFault = (typeof plantedFaults)[number]
