/** A simulated user who runs one `rookery` command at a time, inside this process. */
import { type ExitCode, exitCodes } from '../../client/cli/exit-codes.js'
import { runToExitCode } from '../../client/cli/reporting.js'
import type { Terminal } from '../../client/cli/terminal.js'
import type { OpenCarrier } from '../../client/core/ports.js'
import type { SimulatedTime } from '../year/simulated-time.js'

export interface CommandUserParts {
  readonly time: SimulatedTime
  /** The user's data directory. */
  readonly folder: string
  readonly passphrase: string
  readonly openCarrier: OpenCarrier
}

export class CommandUser {
  readonly #parts: CommandUserParts

  constructor(parts: CommandUserParts) {
    this.#parts = parts
  }

  /**
   * Runs a command.
   * @throws Error with the command's output if it fails
   */
  async run(...words: readonly string[]): Promise<void> {
    await this.expect([exitCodes.ok], ...words)
  }

  /**
   * Runs a command, and returns its exit code.
   * @throws Error if the exit code is not among `expected`
   */
  async expect(expected: readonly ExitCode[], ...words: readonly string[]): Promise<ExitCode> {
    const { time, folder, openCarrier } = this.#parts
    let said = ''
    const terminal = this.#terminal((text) => {
      said += text
    })
    const exitCode = await time.outcome(
      runToExitCode(words, {
        env: { ROOKERY_HOME: folder },
        version: 'observed',
        signal: new AbortController().signal,
        terminal,
        ways: { openCarrier, openSeparateCarrier: openCarrier },
      }),
    )
    if (expected.includes(exitCode)) return exitCode
    throw new Error(`rookery ${words.join(' ')}: ${exitCode} ${said}`)
  }

  #terminal(take: (text: string) => void): Terminal {
    return {
      folder: this.#parts.folder,
      write: take,
      written: async () => {},
      feedback: { write: take, isTTY: false },
      readAll: async () => '',
      passphrase: async () => this.#parts.passphrase,
      screen: undefined,
    }
  }
}
