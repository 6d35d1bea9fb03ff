/** The input and output of a command. */

import type { PassphraseReadings } from '../library/home.js'
import { readTextStream } from '../platform/files/text-file.js'
import type { RpcStreams } from '../rpc/connection/rpc-connection.js'
import type { ChatTtyStreams } from '../tui/terminal/tty.js'
import { createFeedback } from './feedback.js'
import { terminalInputBytesMax } from './limits.js'
import type { OutputWriter } from './output.js'
import { createPassphraseSource } from './passphrase.js'

/** A request for a passphrase: the file to read it from, or the prompt to show. */
export interface PassphraseQuestion {
  /** A file whose first line is the passphrase. Without a file, the user is prompted. */
  readonly file?: string | undefined
  /** The prompt. By default it asks for the passphrase of the home's keys. */
  readonly question?: string | undefined
  /** The prompt for a new passphrase, which must be typed twice. */
  readonly newQuestion?: string | undefined
  readonly isNew: boolean
}

export interface Terminal {
  /**
   * Whether this is the terminal of another process (see `whole-commands/`). It supports no prompts except for a
   * passphrase.
   */
  readonly isLent?: boolean
  /** The working directory, which is the base for relative paths. */
  readonly folder: string
  /** Writes data to stdout. */
  write(text: string): void
  /**
   * Resolves when all output so far has been written. Only then does a message count as shown.
   * @throws OutputError
   */
  written(): Promise<void>
  /** The stream for progress and warnings, which is stderr. */
  readonly feedback: { write(text: string): unknown; readonly isTTY: boolean }
  /**
   * Reads all of stdin. A second call returns the same text.
   * @throws FileError if the input is too long or is not text
   */
  readAll(): Promise<string>
  /**
   * Reads or prompts for a passphrase.
   * @throws HomeError `passphrase`, ClientError `aborted`
   */
  passphrase(question: PassphraseQuestion): Promise<string | PassphraseReadings>
  /** The interactive terminal, or undefined if stdin or stdout is redirected. */
  readonly screen: ChatTtyStreams | undefined
}

/**
 * Returns the terminal of this process.
 * @param output The wrapper of this process's stdout.
 */
export function createProcessTerminal(output: OutputWriter): Terminal {
  const { stdin, stdout, stderr } = process
  let all: Promise<string> | undefined
  return {
    get folder() {
      return process.cwd()
    },
    write: output.write,
    written: output.written,
    feedback: { write: (text) => stderr.write(text), isTTY: stderr.isTTY === true },
    readAll() {
      all ??= readTextStream(stdin, { what: 'The input on stdin', bytesMax: terminalInputBytesMax })
      return all
    },
    passphrase({ isNew, file, question, newQuestion }) {
      const feedback = createFeedback({ stream: stderr, verbose: false })
      const questions = { ...(question && { question }), ...(newQuestion && { newQuestion }) }
      return createPassphraseSource({ ...questions, file, feedback, input: stdin, output: stderr })(
        isNew,
      )
    },
    screen:
      stdin.isTTY && stdout.isTTY
        ? {
            input: stdin,
            output: stdout,
            get colourDepth() {
              return colourDepthOf(stdout)
            },
          }
        : undefined,
  }
}

/**
 * Returns the colour depth. Node.js derives it from NO_COLOR, FORCE_COLOR and TERM; empty variables are treated as
 * unset.
 */
function colourDepthOf(output: NodeJS.WriteStream): number {
  const given = Object.entries(process.env).filter(([, value]) => value !== '')
  return output.getColorDepth(Object.fromEntries(given))
}

/**
 * Returns stdin and stdout as the streams of a JSON-RPC connection. Ending the connection stops reading stdin and
 * leaves stdout open.
 */
export function stdioStreams(): RpcStreams {
  return { input: process.stdin, output: process.stdout, end: () => process.stdin.destroy() }
}
