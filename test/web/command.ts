/** Runs the `rookery` command line inside the test's process, because starting a new process takes a second. */
import { runToExitCode } from '../../client/cli/run-to-exit-code.js'
import type { Terminal } from '../../client/cli/terminal.js'
import { silentTerminal } from '../support/silent-terminal.js'

type Variables = Readonly<Record<string, string>>

/** Starts a command. It has no data directory unless the arguments or variables name one. */
export function begin(words: readonly string[], variables: Variables = {}) {
  const said = { stdout: '', stderr: '' }
  const stopped = new AbortController()
  let onPrinted = () => {}
  const printed = new Promise<void>((resolve) => {
    onPrinted = resolve
  })
  const terminal: Terminal = {
    ...silentTerminal,
    write(text) {
      said.stdout += text
      onPrinted()
    },
    feedback: {
      write(text) {
        said.stderr += text
      },
      isTTY: false,
    },
  }
  const env = { ROOKERY_HOME: '/nonexistent', ...variables }
  const { signal } = stopped
  const ended = runToExitCode(words, { signal, terminal, version: 'this one', env })
  return { said, printed, ended, stop: () => stopped.abort() }
}

export async function run(words: readonly string[], variables?: Variables) {
  const { said, ended } = begin(words, variables)
  return { exitCode: await ended, ...said }
}
