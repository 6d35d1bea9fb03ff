/** Runs a command line, prints any error, and returns the exit code. */

import { OutputError } from '../platform/files/stdout.js'
import { plainJson } from '../rpc/connection/plain-json.js'
import { failureOf } from '../rpc/failures.js'
import { plainLine } from '../tui/text/plain-text.js'
import { type ExitCode, exitCodeOf, exitCodes } from './exit-codes.js'
import { forHome, homeTyped } from './next-steps.js'
import { runProgram } from './program.js'
import { isReasonToTell, type ProgramOptions } from './running.js'
import { spoken } from './send-options.js'
import type { Terminal } from './terminal.js'

export async function runToExitCode(
  words: readonly string[],
  options: ProgramOptions,
): Promise<ExitCode> {
  const typed = spoken(words).words
  const isJson = typed.includes('--json') || typed.includes('--json=true')
  const home = homeTyped(typed)
  try {
    const exitCode = await runProgram(words, { ...options, runCommand: runToExitCode })
    await options.terminal.written()
    return exitCode
  } catch (error) {
    const { reason } = options.signal
    const isStopped = exitCodeOf(error) === exitCodes.interrupted
    // If the command was stopped by something other than the user, report the abort reason instead.
    return report(isStopped && isReasonToTell(reason) ? reason : error, options.terminal, {
      isJson,
      home,
    })
  }
}

interface Typed {
  readonly isJson: boolean
  readonly home: string | undefined
}

function report(error: unknown, terminal: Terminal, { isJson, home }: Typed): ExitCode {
  // The reader closed the pipe, as `head` does, which needs no error message.
  if (error instanceof OutputError && error.isClosed) return exitCodes.failed
  const show = (lines: readonly string[]) =>
    terminal.feedback.write(`${lines.map(plainLine).join('\n')}\n`)
  const print = (told: object) => {
    if (isJson) terminal.write(`${plainJson({ ok: false, error: told })}\n`)
  }
  const failure = failureOf(error)
  if (failure === undefined) {
    const trace = error instanceof Error ? (error.stack ?? error.message) : String(error)
    show(['This is a bug in rookery. Please report it.', ...trace.split('\n')])
    print({ code: 'bug', message: String(error) })
    return exitCodes.failed
  }
  const { code, details } = failure
  const message = forHome(failure.message, home)
  show([message])
  print({ code, message, ...details })
  return exitCodeOf(error)
}
