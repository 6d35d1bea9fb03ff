/**
 * Runs `rookery` in this process, for tests of what commands do rather than of how a process starts and exits. Loading
 * the program takes a third of the time of a short command.
 */
import { readFileSync } from 'node:fs'
import { createFeedback } from '../../client/cli/feedback.js'
import { createPassphraseSource } from '../../client/cli/passphrase.js'
import { runToExitCode } from '../../client/cli/run-to-exit-code.js'
import type { Terminal } from '../../client/cli/terminal.js'
import type { TransportFactories } from '../../client/library/homes/mixnet.js'
import { repositoryFile } from '../support/vectors.js'
import type { Ended } from './rookery.js'

/** The package version. A process that has a data directory open accepts only commands of its own version. */
const { version } = JSON.parse(readFileSync(repositoryFile('package.json'), 'utf8'))

interface Extras {
  /** Replaces the mixnet that is configured in the data directory. */
  readonly ways?: TransportFactories
  readonly stdin?: string
  /** A signal whose abort has the effect of Ctrl-C. */
  readonly signal?: AbortSignal
  /** Called with the whole of stdout whenever it grows. */
  readonly onStdout?: (stdout: string) => void
}

export async function rookeryInProcess(
  words: readonly string[],
  env: Record<string, string> = {},
  { ways, stdin = '', signal = new AbortController().signal, onStdout }: Extras = {},
): Promise<Ended> {
  let stdout = ''
  let stderr = ''
  const feedback = {
    isTTY: false,
    write(text: string) {
      stderr += text
    },
  }
  const terminal: Terminal = {
    folder: process.cwd(),
    feedback,
    screen: undefined,
    readAll: async () => stdin,
    written: async () => {},
    write(text) {
      stdout += text
      onStdout?.(stdout)
    },
    passphrase({ file, isNew }) {
      const options = { file, feedback: createFeedback({ stream: feedback, verbose: false }) }
      return createPassphraseSource({ ...options, input: process.stdin, output: feedback })(isNew)
    },
  }
  const exitCode = await runToExitCode(words, {
    terminal,
    env: { HOME: '/nonexistent', ...env },
    version,
    signal,
    ways,
  })
  const json = () => JSON.parse(stdout.trim().split('\n').at(-1) ?? '')
  return { exitCode, signal: null, stdout, stderr, json }
}

/**
 * Runs a command with `--help`, as on a screen of 80 columns. yargs prints help with `console.log`, so that is captured
 * meanwhile.
 */
export async function helpOf(words: readonly string[]): Promise<Ended> {
  const { log } = console
  const { columns } = process.stdout
  let printed = ''
  console.log = (text: string) => {
    printed += `${text}\n`
  }
  process.stdout.columns = 80
  try {
    const ended = await rookeryInProcess([...words, '--help'])
    return { ...ended, stdout: ended.stdout + printed }
  } finally {
    console.log = log
    process.stdout.columns = columns
  }
}
