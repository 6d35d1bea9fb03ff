/** The interface between a command and its process. Data goes to stdout, and notices for people go to stderr. */
export interface Terminal {
  /** Writes one line of data to stdout. */
  data(line: string): void
  /** Writes one line for people to stderr. */
  notice(line: string): void
  /** The terminal's width in characters. Undefined if the output does not go to a terminal. */
  readonly width?: number | undefined
  readonly environment: Readonly<Record<string, string | undefined>>
  /**
   * Resolves with the name of the first stop signal. After this call, neither that signal nor a closed stdout ends the
   * process. It is for commands that must clean up. All other commands end immediately on a signal, as usual.
   */
  stopRequested(): Promise<string>
  /** Exits the process without waiting for pending work. As in a crash, no durable data is harmed. */
  abandon(code: ExitCode): never
}

/** The exit codes: success, a failure of this node, invalid input, and no node running in the data directory. */
export const exitCodes = { done: 0, failed: 1, usage: 2, notRunning: 3 } as const
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]
