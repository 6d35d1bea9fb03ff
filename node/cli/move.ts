/** The `move` command. It moves the node to another gateway, which gives it a new mixnet address. */
import type { MoveProgress } from '../addresses/another-gateway.js'
import type { FormerAddressStatus } from '../addresses/former-status.js'
import { gatewayOf } from './mixnet.js'
import { askRunning, initialisedPaths } from './node-directory.js'
import type { Chosen } from './options.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

/** Moves the running node, and returns when its new address works. */
export async function move(chosen: Chosen, json: boolean, terminal: Terminal): Promise<ExitCode> {
  const wish = { gateway: gatewayOf(chosen), keepDays: chosen.get('keep-days') }
  const moved = await askRunning(initialisedPaths(chosen), 'move', wish, showProgress(terminal))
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
function showProgress(terminal: Terminal): (progress: unknown) => void {
  let last = ''
  return (progress) => {
    const { doing, reason } = progress as MoveProgress
    const line = reason === undefined ? doing : `${doing}: ${reason}`
    if (line !== last) terminal.notice(line)
    last = line
  }
}
