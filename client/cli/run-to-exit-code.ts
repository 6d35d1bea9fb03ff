/** Runs a command line, prints any error, and returns the exit code. */

import { OutputError } from '../platform/files/stdout.js'
import { toTerminalSafeJson } from '../rpc/connection/plain-json.js'
import { toReportableFailure } from '../rpc/failures.js'
import { sanitizeLine } from '../tui/text/plain-text.js'
import { isExternalStopReason, type ProgramOptions } from './command-context.js'
import { type ExitCode, exitCodeOf, exitCodes } from './exit-codes.js'
import { runProgram } from './program.js'
import { splitCommandLine } from './send-options.js'
import { addHomeOption, findHomeOption } from './suggested-commands.js'
import type { Terminal } from './terminal.js'

export async function runToExitCode(
  argv: readonly string[],
  options: ProgramOptions,
): Promise<ExitCode> {
  const typed = splitCommandLine(argv).words
  const isJson = typed.includes('--json') || typed.includes('--json=true')
  const home = findHomeOption(typed)
  try {
    const exitCode = await runProgram(argv, { ...options, runCommand: runToExitCode })
    await options.terminal.written()
    return exitCode
  } catch (error) {
    const { reason } = options.signal
    const isStopped = exitCodeOf(error) === exitCodes.interrupted
    // If the command was stopped by something other than the user, report the abort reason instead.
    return printError(
      isStopped && isExternalStopReason(reason) ? reason : error,
      options.terminal,
      {
        isJson,
        home,
      },
    )
  }
}

interface ErrorOutputOptions {
  readonly isJson: boolean
  readonly home: string | undefined
}

function printError(
  error: unknown,
  terminal: Terminal,
  { isJson, home }: ErrorOutputOptions,
): ExitCode {
  // The reader closed the pipe, as `head` does, which needs no error message.
  if (error instanceof OutputError && error.isClosed) return exitCodes.failed
  const show = (lines: readonly string[]) =>
    terminal.feedback.write(`${lines.map(sanitizeLine).join('\n')}\n`)
  const print = (errorData: object) => {
    if (isJson) terminal.write(`${toTerminalSafeJson({ ok: false, error: errorData })}\n`)
  }
  const failure = toReportableFailure(error)
  if (failure === undefined) {
    const trace = error instanceof Error ? (error.stack ?? error.message) : String(error)
    show(['This is a bug in rookery. Please report it.', ...trace.split('\n')])
    print({ code: 'bug', message: String(error) })
    return exitCodes.failed
  }
  const { code, details } = failure
  const message = addHomeOption(failure.message, home)
  show([message])
  print({ code, message, ...details })
  return exitCodeOf(error)
}
