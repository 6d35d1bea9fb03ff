/** A simulated user who runs one `rookery` command at a time, inside this process. */
import { type ExitCode, exitCodes } from '../../client/cli/exit-codes.js'
import { runToExitCode } from '../../client/cli/run-to-exit-code.js'
import type { Terminal } from '../../client/cli/terminal.js'
import type { OpenCarrier } from '../../client/core/ports.js'
import type { SimulatedTime } from '../year/simulated-time.js'

export interface CommandUserDeps {
  readonly time: SimulatedTime
  /** The user's data directory. */
  readonly folder: string
  readonly passphrase: string
  readonly openCarrier: OpenCarrier
}

export class CommandUser {
  readonly #deps: CommandUserDeps

  constructor(deps: CommandUserDeps) {
    this.#deps = deps
  }

  /**
   * Runs a command.
   * @throws Error with the command's output if it fails
   */
  async run(...argv: readonly string[]): Promise<void> {
    await this.runExpectingExitCodes([exitCodes.ok], ...argv)
  }

  /**
   * Runs a command, and returns its exit code.
   * @throws Error if the exit code is not among `expected`
   */
  async runExpectingExitCodes(
    expected: readonly ExitCode[],
    ...argv: readonly string[]
  ): Promise<ExitCode> {
    const { time, folder, openCarrier } = this.#deps
    let output = ''
    const terminal = this.#createFakeTerminal((text) => {
      output += text
    })
    const exitCode = await time.outcome(
      runToExitCode(argv, {
        env: { ROOKERY_HOME: folder },
        version: 'observed',
        signal: new AbortController().signal,
        terminal,
        ways: { openCarrier, openSeparateCarrier: openCarrier },
      }),
    )
    if (expected.includes(exitCode)) return exitCode
    throw new Error(`rookery ${argv.join(' ')}: ${exitCode} ${output}`)
  }

  #createFakeTerminal(onOutput: (text: string) => void): Terminal {
    return {
      folder: this.#deps.folder,
      write: onOutput,
      written: async () => {},
      feedback: { write: onOutput, isTTY: false },
      readAll: async () => '',
      passphrase: async () => this.#deps.passphrase,
      screen: undefined,
    }
  }
}
