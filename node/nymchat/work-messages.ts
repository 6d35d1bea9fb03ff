/** The messages between the main thread and the proof-of-work thread. */
import type { Worked } from '../../proto/names/proof-of-work.js'

export interface ToWork {
  readonly job: number
  readonly worked: Worked
  readonly bits: number
}

export interface FromWork {
  readonly job: number
  readonly counter: number
}
