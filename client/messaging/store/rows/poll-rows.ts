import type { BallotReceipt } from '../../../core/polls/cast-ballot.js'
import type { TicketRequest } from '../../../core/polls/obtain-ticket.js'
import type { Row } from './row.js'

/**
 * A poll that was opened on this device, with our ballot's key and blinding secret, which no one else may have. Backups
 * omit the row, since a ballot that two devices cast counts for neither. The key is the hash of the poll file (hex).
 */
export interface PollRow extends Row {
  readonly file: Uint8Array
  /** When the poll was first opened, and when it ends, by the nodes' clocks. */
  readonly openedAtMs: number
  readonly endsAtMs: number
  /** The state of obtaining our ticket. Absent if the federation's members have not been asked yet. */
  readonly draw?: TicketRequest
  /** When a quorum had signed the ticket. */
  readonly drawnAtMs?: number
  /** An English sentence that says why this device requests no ticket. */
  readonly obstacle?: string
  readonly vote?: VoteRow
}

export interface VoteRow {
  /** The index of the chosen option, from 0. */
  readonly choice: number
  readonly leavesAtMs: number
  /** True if the user chose to send the ballot at once, instead of at a random time. */
  readonly isNow?: boolean
  /** How often the ballot's sending time has passed while the program was not running. */
  readonly missed?: number
  /** How often the remaining members were asked after a quorum already had the ballot. */
  readonly further?: number
  /** The encoded ballot, once it was ready to be sent. Every attempt sends these same bytes. */
  readonly ballot?: Uint8Array
  readonly receipts: readonly BallotReceipt[]
}

/**
 * A poll whose creation was interrupted. Members count the polls that we create, and accept this same one again. The
 * key is the kind of poll.
 */
export interface PollDraftRow extends Row {
  readonly head: Uint8Array
  readonly signature: Uint8Array
  /** The poll file, once the members have given their keys. */
  readonly file?: Uint8Array
}

/**
 * Our pass for one day and one service, or the state of obtaining it. The key is the hash of the service's poll file
 * (hex), and the day.
 */
export interface PassRow extends Row {
  readonly endsAtMs: number
  readonly draw: TicketRequest
  /** The pass, once a quorum has signed it. */
  readonly pass?: string
}
