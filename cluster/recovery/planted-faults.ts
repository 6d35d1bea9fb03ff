/**
 * Deliberate bugs in a recovery, which the simulator enables to prove that it can detect them. Each breaks a rule of
 * docs/protocol/recovery.md. Production code never sets the parameter that enables one.
 */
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
