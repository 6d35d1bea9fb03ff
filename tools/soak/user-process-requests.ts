/** The requests that the soak test sends to a process of simulated users, and their responses. */
import type { PersonEnvironment } from '../people/person.js'
import type { PlannedGroup, PlannedUser } from './plan.js'
import type { UserReport } from './verdict.js'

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

export interface UserProcessRequests {
  open: { readonly ask: { readonly homes: readonly UserConfig[] }; readonly answer: null }
  makeGroups: { readonly ask: { readonly groups: readonly PlannedGroup[] }; readonly answer: null }
  /** Counts the planned members of these groups in this process that have not joined them yet. */
  outsiders: {
    readonly ask: { readonly groups: readonly PlannedGroup[] }
    readonly answer: number
  }
  /** Makes the group's creator remove the member, if the creator is in this process. */
  remove: { readonly ask: GroupMemberRemoval; readonly answer: null }
  /** Counts the other members in this process that still list the removed member in the group. */
  unaware: { readonly ask: GroupMemberRemoval; readonly answer: number }
  send: { readonly ask: object; readonly answer: null }
  fetch: { readonly ask: object; readonly answer: null }
  status: { readonly ask: object; readonly answer: UserProcessStatus }
  report: {
    readonly ask: object
    readonly answer: {
      readonly users: readonly UserReport[]
      readonly warnings: readonly string[]
    }
  }
  close: { readonly ask: object; readonly answer: null }
}

export type UserProcessRequestName = keyof UserProcessRequests
