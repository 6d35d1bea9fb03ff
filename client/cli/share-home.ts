/** Lets other `rookery` commands and other programs use the home that this process keeps open. */
import { type Sharing, startHomeServer } from '../rpc/server/home-server.js'
import type { SharedHome } from '../rpc/server/program-service.js'
import type { Running } from './running.js'
import { createWholeCommands } from './whole-commands/run-here.js'

export function shareHome(running: Running, shared: SharedHome): Promise<Sharing> {
  const { version, ways, runCommand, feedback } = running
  const home = shared.opened.home.folder
  return startHomeServer(shared, createWholeCommands(runCommand, { version, ways, home }), feedback)
}
