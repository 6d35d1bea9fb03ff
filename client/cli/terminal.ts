/** Where a command reads and writes. */

import type { Passphrase } from '../library/home.js'
import { readTextStream } from '../platform/files/text-file.js'
import type { RpcStreams } from '../rpc/connection/rpc-connection.js'
import type { Screen } from '../tui/terminal/tty.js'
import { createFeedback } from './feedback.js'
import type { Output } from './output.js'
import { passphraseSource } from './passphrase.js'

/** What is asked for a passphrase, and of whom. */
export interface PassphraseQuestion {
  /** Its first line is the answer; a person is asked when there is none. */
  readonly file?: string | undefined
  /** Of the home's keys when absent. */
  readonly question?: string | undefined
  /** The same where it is a new one, and asked twice. */
  readonly newQuestion?: string | undefined
  readonly isNew: boolean
}

export interface Terminal {
  /** It is that of another process (`whole-commands/`): nobody can be asked there, but for a passphrase. */
  readonly isLent?: boolean
  /** Where paths begin that are not whole. */
  readonly folder: string
  /** Data: stdout. */
  write(text: string): void
  /** Resolves when all of it was written: a message counts as shown from then on. @throws OutputError */
  written(): Promise<void>
  /** What a person reads meanwhile: stderr. */
  readonly feedback: { write(text: string): unknown; readonly isTTY: boolean }
  /** All of stdin; once more gives the same. @throws FileError for what is too long, or no text */
  readAll(): Promise<string>
  /** @throws HomeError `passphrase`, ClientError `aborted` */
  passphrase(question: PassphraseQuestion): Promise<string | Passphrase>
  /** Undefined: somebody else than a person at a terminal reads or writes. */
  readonly screen: Screen | undefined
}

/** More than any text that can be sent. */
const inputBytesMax = 1_048_576

/** @param output of this process */
export function ownTerminal(output: Output): Terminal {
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
      all ??= readTextStream(stdin, { what: 'The input on stdin', bytesMax: inputBytesMax })
      return all
    },
    passphrase({ isNew, file, question, newQuestion }) {
      const feedback = createFeedback({ stream: stderr, verbose: false })
      const questions = { ...(question && { question }), ...(newQuestion && { newQuestion }) }
      return passphraseSource({ ...questions, file, feedback, input: stdin, output: stderr })(isNew)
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

/** Node.js looks at NO_COLOR, FORCE_COLOR and TERM; one that is empty is none. */
function colourDepthOf(output: NodeJS.WriteStream): number {
  const given = Object.entries(process.env).filter(([, value]) => value !== '')
  return output.getColorDepth(Object.fromEntries(given))
}

/** Of this process, for a program that speaks at both ends. Nobody closes them. */
export function ownStreams(): RpcStreams {
  return { input: process.stdin, output: process.stdout, end: () => process.stdin.destroy() }
}
