/**
 * The errors of `rookery-cluster`, each with a one-sentence message for the operator, and its exit codes, which
 * `--help` lists.
 */

export const exitCodes = {
  done: 0,
  /** A failure of the environment, such as a port in use, an unusable directory, or a node that does not start. */
  failed: 1,
  /** The input is invalid, or conflicts with the existing cluster. Nothing was changed. */
  usage: 2,
  /** No cluster is running in the directory. */
  notRunning: 3,
  /** For `status`: a node is not running or not synced. For `load`: not all names were certified at all nodes. */
  notWell: 4,
} as const

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes]

export class ClusterError extends Error {
  override readonly name = 'ClusterError'
  constructor(
    message: string,
    readonly exitCode: ExitCode = exitCodes.failed,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

export function usageError(message: string): ClusterError {
  return new ClusterError(message, exitCodes.usage)
}
