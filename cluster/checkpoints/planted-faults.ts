/**
 * Deliberate bugs that the simulator enables to prove that it can detect them. Each breaks a rule of
 * docs/protocol/checkpoints.md. Production code never sets the parameter that enables one.
 */
export type CheckpointServiceFault = 'signs-early' | 'keeps-future-checkpoint' | 'one-proposer'
