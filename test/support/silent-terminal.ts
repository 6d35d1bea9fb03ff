import type { Terminal } from '../../client/cli/terminal.js'

/** For the command line of `rookery` in the process of a test: nobody reads or types there. */
export const silentTerminal: Terminal = {
  folder: '.',
  write: () => {},
  written: async () => {},
  feedback: { write: () => {}, isTTY: false },
  readAll: async () => '',
  passphrase: async () => '',
  screen: undefined,
}
