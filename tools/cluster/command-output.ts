/** Runs a command, prints any failure as one line, and sets the process's exit code. */
import process from 'node:process'
import { UsageError } from '../../node/cli/options.js'
import { GenesisFileError } from '../../node/membership/genesis-file.js'
import { MembershipError } from '../../node/membership/members-count.js'
import { SocketPathError } from '../../node/operator/protocol.js'
import { ClusterError, type ExitCode, exitCodes } from './cluster-error.js'

export async function runAndSetExitCode(run: () => Promise<ExitCode>): Promise<void> {
  try {
    process.exitCode = await run()
  } catch (error) {
    // Programming errors are rethrown, so that their stack trace is shown.
    if (!(error instanceof Error) || error instanceof TypeError || error instanceof RangeError) {
      throw error
    }
    printToStderr(`rookery-cluster: ${error.message}`)
    process.exitCode = exitCodeOf(error)
  }
}

/** The usage errors of the node's code, which some commands call. */
const usageErrors = [UsageError, SocketPathError, MembershipError, GenesisFileError]

function exitCodeOf(error: Error): ExitCode {
  if (error instanceof ClusterError) return error.exitCode
  const isUsage = usageErrors.some((kind) => error instanceof kind)
  return isUsage ? exitCodes.usage : exitCodes.failed
}

/** Prints a line for people to stderr. */
export function printToStderr(line: string): void {
  process.stderr.write(`${line}\n`)
}

/** Prints a line of data to stdout. */
export function printToStdout(line: string): void {
  process.stdout.write(`${line}\n`)
}
