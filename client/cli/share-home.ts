/** Lets other `rookery` commands and other programs use the home that this process keeps open. */
import { type HomeServer, startHomeServer } from '../rpc/server/home-server.js'
import type { SharedHome } from '../rpc/server/rpc-service.js'
import type { CommandContext } from './command-context.js'
import { createLegacyCommandServer } from './whole-commands/legacy-command-server.js'

export function serveHomeToOtherProcesses(
  running: CommandContext,
  shared: SharedHome,
): Promise<HomeServer> {
  const { version, ways, runCommand, feedback } = running
  const home = shared.opened.home.folder
  return startHomeServer(
    shared,
    createLegacyCommandServer(runCommand, { version, ways, home }),
    feedback,
  )
}
