/** The parts of a simulation that record and check what its devices do. */

import type { ContactDecisions, SimulationContext } from './contact-decisions.js'
import type { Device } from './device.js'
import type { LifetimeChecker } from './disappearing-messages.js'
import type { Journal } from './journal.js'
import type { MessageUpdates } from './message-updates.js'
import type { Judge } from './promises/judge.js'
import type { ReleasedAllowances } from './released-promises.js'
import type { DeviceMoment } from './rights.js'

export interface LogOptions {
  /** The first lines of the messages whose every event is logged. */
  readonly follow?: readonly string[]
  readonly journal?: Journal | undefined
  readonly tell: (line: string) => void
}

export interface SimulationState extends SimulationContext {
  readonly options: LogOptions
  readonly judge: Judge | undefined
  readonly allowances: ReleasedAllowances
  readonly decisions: ContactDecisions
  readonly lifetimes: LifetimeChecker
  readonly updates: MessageUpdates
  readonly retired: ReadonlySet<string>
  readonly warnings: Map<string, number>
  readonly today: number
  texts: number
  isHeldToRelease(name: string): boolean
  currentMomentOfDevice(device: Device): DeviceMoment
}
