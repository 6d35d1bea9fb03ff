/** The ledger's record of one message, and of its delivery to each recipient. */
import type { DeliveryState } from '../../client/messaging/store/rows/history-rows.js'
import type { RevocableRight } from './rights.js'

export interface ReportedState {
  readonly state: DeliveryState | 'held'
  readonly reason?: string | undefined
  /** Whether a receipt has arrived. Absent if the sender is held to the promises of 0.3.0. */
  readonly isConfirmed?: boolean | undefined
  /** True if the user sees "not confirmed", for which the released API has only the state `expired`. */
  readonly isShownAsUnconfirmed?: boolean
  readonly atMs: number
}

export interface DeliveryRecord {
  /** The number of times that each device has shown the message, by device id. */
  readonly shown: Map<string, number>
  /** The time of the first check at which a device had shown the message. */
  firstShownAtMs?: number
  told: ReportedState | undefined
  /** Whether the user has sent the message again, and its state has not changed since. */
  isRetried?: boolean
  /** Whether `told` has replaced the report that the recipient has not confirmed the message. The client has then resent it. */
  isResent?: boolean
  isSettled: boolean
  /** Whether a device of the recipient may have been offline, and may still have to show the message. */
  isAwaited: boolean
  /**
   * All devices that were ever cut off from the message by a node outage. They need not show it, provided that the
   * sender sees a truthful delivery state.
   */
  cutOff?: readonly string[]
}

export interface TrackedMessage {
  /** The number of messages that were written before this one. */
  readonly serial?: number
  readonly text: string
  readonly from: string
  /** The id of the sending device. */
  readonly device: string
  readonly conversation: string
  readonly atMs: number
  /** The removals and lost devices that the sending device knew of. Absent if there were none. */
  readonly revoked?: ReadonlySet<RevocableRight>
  readonly fates: ReadonlyMap<string, DeliveryRecord>
}
