import type { Terminal } from '../../client/cli/terminal.js'

/** A terminal without input or output, for running the `rookery` command line in the process of a test. */
export const silentTerminal: Terminal = {
  folder: '.',
  write: () => {},
  written: async () => {},
  feedback: { write: () => {}, isTTY: false },
  readAll: async () => '',
  passphrase: async () => '',
  screen: undefined,
}
