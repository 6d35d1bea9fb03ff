/** The command `new-names`. See docs/abuse.md. */
import type { NewName } from '../store/store.js'
import { askRunningNode, requireInitialisedDataPaths } from './node-directory.js'
import type { CliOptions } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

export async function printNewNames(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const answer = await askRunningNode(requireInitialisedDataPaths(cliOptions), 'new-names')
  const { names } = answer as unknown as { readonly names: readonly NewName[] }
  if (json) terminal.data(JSON.stringify(answer))
  else if (names.length === 0) terminal.notice('No name was registered in the last seven days.')
  else
    for (const { name, sinceMs } of names)
      terminal.data(`${new Date(sinceMs).toISOString()} ${name}`)
  return exitCodes.done
}
