/** The `move` command. It moves the node to another gateway, which gives it a new mixnet address. */
import type { MoveProgress } from '../addresses/connect-new-gateway.js'
import type { FormerAddressStatus } from '../addresses/former-address-status.js'
import { parseGatewayOption } from './mixnet-options.js'
import { askRunningNode, requireInitialisedDataPaths } from './node-directory.js'
import type { CliOptions } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

/** Moves the running node, and returns when its new address works. */
export async function moveNodeToAnotherGateway(
  cliOptions: CliOptions,
  json: boolean,
  terminal: Terminal,
): Promise<ExitCode> {
  const request = { gateway: parseGatewayOption(cliOptions), keepDays: cliOptions.get('keep-days') }
  const moved = await askRunningNode(
    requireInitialisedDataPaths(cliOptions),
    'move',
    request,
    createProgressPrinter(terminal),
  )
  if (json) {
    terminal.data(JSON.stringify(moved))
    return exitCodes.done
  }
  const { invite, former } = moved as { invite: string; former: FormerAddressStatus }
  terminal.data(`Moved. New invite: ${invite}`)
  terminal.notice(
    `The old address works until ${former.servedUntil}. Publish the new invite by then.`,
  )
  return exitCodes.done
}

/** Returns a callback that prints progress when it changes. The node repeats its progress as a keep-alive. */
function createProgressPrinter(terminal: Terminal): (progress: unknown) => void {
  let last = ''
  return (progress) => {
    const { doing, reason } = progress as MoveProgress
    const line = reason === undefined ? doing : `${doing}: ${reason}`
    if (line !== last) terminal.notice(line)
    last = line
  }
}
