/** The messages between the main thread and the proof-of-work thread. */
import type { ProofOfWorkInput } from '../../proto/names/proof-of-work.js'

export interface ProofOfWorkRequest {
  readonly job: number
  readonly worked: ProofOfWorkInput
  readonly bits: number
}

export interface ProofOfWorkResult {
  readonly job: number
  readonly counter: number
}
