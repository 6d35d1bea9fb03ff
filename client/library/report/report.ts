/** The types of a problem report. rookery.ts documents the method `report`. */

/** A home node in a problem report, identified only by its index among the members of the federation. */
export interface ReportedHomeNode {
  /** The node's index among the members. Undefined if it is no longer a member, or the Rookery is offline. */
  readonly member: number | undefined
  /** Whether the node answered a ping. Undefined if the Rookery is offline. */
  readonly answers: boolean | undefined
  /** The node's state for the active name, as in `Rookery.homes`. Undefined before the login. */
  readonly state: string | undefined
}

/** An error in a problem report. The error message is left out, because it may contain private data. */
export interface ReportedProblem {
  /** The call, or the kind of event, in which the error occurred. */
  readonly during: string
  /** The code of the error, followed by the codes of its causes. */
  readonly codes: readonly string[]
  /** The source locations in Rookery's code, innermost first. */
  readonly places: readonly string[]
  readonly times: number
  /** The number of hours since the last occurrence. */
  readonly hoursAgo: number
}

/**
 * The state and recent errors of a Rookery, for troubleshooting. It contains no names, keys, message texts or
 * addresses, and its counts and times are rounded.
 */
export interface ProblemReport {
  /** The whole report as English text. Show it to the user before it is sent. */
  readonly text: string
  /** The version of Rookery. */
  readonly version: string
  /** The version of Node.js or the browser, and the operating system. */
  readonly platform: string
  /** The kind of mixnet: `nym`, `local` or `nym-client`. */
  readonly mixnet: string | undefined
  /**
   * The state of the connection to the mixnet gateway: `connected`, `reconnecting` or `failed`; or `offline` if the
   * Rookery was opened without connecting.
   */
  readonly connection: string
  readonly homes: readonly ReportedHomeNode[]
  /** The number of the user's names in this home. */
  readonly names: number
  /** The approximate number of conversations. Undefined if the messenger is not open. */
  readonly conversations: number | undefined
  /** The approximate size of the home. Undefined if it is not known. */
  readonly storedBytes: number | undefined
  /**
   * The number of unsent messages, receipts and group changes, and of running file transfers. Undefined if the
   * messenger is not open.
   */
  readonly waiting: { readonly unsent: number; readonly files: number } | undefined
  /** The recent errors, newest first. */
  readonly problems: readonly ReportedProblem[]
}
