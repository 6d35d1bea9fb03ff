/**
 * Runs `rookery` in this process: for tests of what commands do, not of how a process begins and ends. A third of what a
 * short command costs is to load it.
 */
import { readFileSync } from 'node:fs'
import { createFeedback } from '../../client/cli/feedback.js'
import { passphraseSource } from '../../client/cli/passphrase.js'
import { runToExitCode } from '../../client/cli/reporting.js'
import type { Terminal } from '../../client/cli/terminal.js'
import { repositoryFile } from '../support/vectors.js'
import type { Ended } from './rookery.js'

/** A process that has a home open takes commands of its own version only. */
const { version } = JSON.parse(readFileSync(repositoryFile('package.json'), 'utf8'))

export async function rookeryHere(
  words: readonly string[],
  env: Record<string, string> = {},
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
    readAll: async () => '',
    written: async () => {},
    write(text) {
      stdout += text
    },
    passphrase({ file, isNew }) {
      const options = { file, feedback: createFeedback({ stream: feedback, verbose: false }) }
      return passphraseSource({ ...options, input: process.stdin, output: feedback })(isNew)
    },
  }
  const exitCode = await runToExitCode(words, {
    terminal,
    env: { HOME: '/nonexistent', ...env },
    version,
    signal: new AbortController().signal,
  })
  const json = () => JSON.parse(stdout.trim().split('\n').at(-1) ?? '')
  return { exitCode, signal: null, stdout, stderr, json }
}
