/** The context that every command receives: its options, its terminal and the passphrase of the home. */

import { HomeError } from '../library/helpers.js'
import type { TransportFactories } from '../library/home.js'
import type { PassphraseSource } from '../library/index.js'
import { OutputError } from '../platform/files/stdout.js'
import { toTerminalSafeJson } from '../rpc/connection/plain-json.js'
import { sanitizeLine } from '../tui/text/plain-text.js'
import type { ExitCode } from './exit-codes.js'
import { createFeedback, type Feedback } from './feedback.js'
import type { Environment } from './global-options.js'
import type { MixnetOptions } from './mixnet-options.js'
import { addHomeOption } from './suggested-commands.js'
import type { Terminal } from './terminal.js'

export interface GlobalOptions extends MixnetOptions {
  readonly home?: string | undefined
  /** The value of `--home`, if it was given on the command line. Suggested commands must repeat it. */
  readonly typedHome?: string | undefined
  readonly passphraseFile?: string | undefined
  readonly json: boolean
  /** Whether `--yes` was given. Every command that may ask a question has this option. */
  readonly yes?: boolean
  readonly verbose: boolean
  readonly timeoutMs: number
  /** The average delay before receipts are sent. */
  readonly receiptDelayMs?: number
}

/** The environment in which a command runs. */
export interface CommandEnvironment {
  readonly signal: AbortSignal
  readonly terminal: Terminal
  readonly version: string
  /** The folder of the home. It overrides `--home`. */
  readonly home?: string | undefined
  /** Transport factories for an in-process mixnet, which replace the mixnet that the home is configured for. */
  readonly ways?: TransportFactories | undefined
  /** Runs a command line that another process sends to this one. It is passed in because the runner imports every command. */
  readonly runCommand: CommandRunner
}

export interface ProgramOptions extends Omit<CommandEnvironment, 'runCommand'> {
  readonly env: Environment
}

export type CommandRunner = (words: readonly string[], options: ProgramOptions) => Promise<ExitCode>

export interface CommandContext extends CommandEnvironment {
  readonly options: GlobalOptions
  readonly feedback: Feedback
  /** Provides the passphrase of the home's keys. */
  readonly passphrase: PassphraseSource
  /** Prints a result to stdout: `data` as one JSON object with `--json`, and otherwise `lines`. */
  print(data: object, lines: readonly string[]): void
}

export function createCommandContext(
  parsedOptions: GlobalOptions,
  environment: CommandEnvironment,
): CommandContext {
  const { terminal, home = parsedOptions.home } = environment
  const options = { ...parsedOptions, home }
  const { verbose, json, passphraseFile: file } = options
  const plain = createFeedback({ stream: terminal.feedback, verbose })
  const feedback = {
    ...plain,
    show: (line: string) => plain.show(addHomeOption(line, options.typedHome)),
  }
  return {
    ...environment,
    options,
    feedback,
    passphrase(isNew) {
      feedback.done()
      return terminal.passphrase({ file, isNew })
    },
    print(data, lines) {
      feedback.done()
      const text = json ? toTerminalSafeJson(data) : lines.map(sanitizeLine).join('\n')
      terminal.write(`${text}\n`)
    },
  }
}

/** Reads or prompts for the home's existing passphrase. */
export function readHomePassphrase({ passphrase }: CommandContext): ReturnType<PassphraseSource> {
  const isNew = false
  return passphrase(isNew)
}

/**
 * Checks that a long-running command was stopped by the user.
 * @throws HomeError `ended` if the process that has the home open exited instead; OutputError if stdout can no longer
 *   be written
 */
export function assertStoppedByUser({ signal }: Pick<CommandContext, 'signal'>): void {
  if (isExternalStopReason(signal.reason)) throw signal.reason
}

/**
 * Whether an abort reason means that something other than the user stopped the command, so that it must be reported.
 */
export function isExternalStopReason(reason: unknown): reason is HomeError | OutputError {
  return reason instanceof HomeError || reason instanceof OutputError
}
