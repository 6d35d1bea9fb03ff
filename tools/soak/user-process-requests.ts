/** The data that the soak test exchanges with a process of simulated users. */
import type { PersonEnvironment } from '../people/person.js'
import type { PlannedGroup, PlannedUser } from './plan.js'

/** The configuration of one simulated user. */
export interface UserConfig {
  readonly user: PlannedUser
  readonly folder: string
  readonly gateway: number
  /** The keys of the user's home nodes, in hexadecimal. */
  readonly homeNodes: readonly string[]
  readonly surroundings: PersonEnvironment
  readonly isCareless: boolean
  /**
   * Whether the user also reacts to some messages, and sends and downloads pictures. An earlier process may have
   * started that work.
   */
  readonly isLively: boolean
  /** The URL of the chat page, if the user uses it. Undefined if the user runs the library. */
  readonly page?: string | undefined
}

export interface UserProcessStatus {
  readonly live: number
  readonly sent: number
  readonly delivered: number
  readonly received: number
  readonly warnings: number
  readonly rssBytes: number
}

/** The removal of a member from a group. */
export interface GroupMemberRemoval {
  readonly group: PlannedGroup
  readonly name: string
}
