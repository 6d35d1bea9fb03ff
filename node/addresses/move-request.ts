/** Handles the operator's request to move the node to another gateway. */
import { isGatewayName } from '../../client/mixnet/open-carrier.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments } from '../operator/server.js'
import { addressKeepDaysMax } from '../settings.js'
import { settlesWithin } from '../shutdown.js'
import type { MoveProgress } from './connect-new-gateway.js'
import { formerAddressStatuses } from './former-address-status.js'
import { dayMs } from './keep-days.js'
import type { MixnetAddresses, MoveOptions } from './mixnet-addresses.js'

/**
 * The interval between progress lines. They are sent even if nothing has changed, because only a failed write reveals
 * that the operator has disconnected.
 */
const progressIntervalMs = 1_000

/**
 * Moves the node. The move is cancelled if the operator disconnects before it ends.
 * @param invite Returns the invite for the node's address at the time of the call.
 * @yields `{ progress }` every second, and finally the result
 */
export async function* handleMoveRequest(
  addresses: MixnetAddresses,
  args: OperatorArguments,
  invite: () => string | undefined,
): AsyncGenerator<object> {
  const options = parseMoveOptions(args)
  const cancellation = new AbortController()
  let progress = (): MoveProgress => ({ doing: 'beginning', reason: undefined })
  const moving = addresses.moveToAnotherGateway(
    options,
    (next) => {
      progress = next
    },
    cancellation.signal,
  )
  try {
    while (!(await settlesWithin(progressIntervalMs, moving))) yield { progress: progress() }
    await moving
    const { address: mixnetAddress, gateway } = addresses.current
    yield {
      mixnetAddress,
      gateway,
      invite: invite(),
      former: formerAddressStatuses(addresses.former).at(-1),
    }
  } finally {
    cancellation.abort(new Error('its operator has left'))
  }
}

/**
 * Validates the arguments of a move request.
 * @throws OperatorError if they are invalid
 */
function parseMoveOptions({ gateway, keepDays }: OperatorArguments): MoveOptions {
  if (typeof gateway !== 'string' || !isGatewayName(gateway)) {
    throw new OperatorError('Missing gateway. Give its key, or best.')
  }
  const isDays = typeof keepDays === 'number' && keepDays >= 1 && keepDays <= addressKeepDaysMax
  if (!isDays)
    throw new OperatorError(`The old address can be kept for 1 to ${addressKeepDaysMax} days.`)
  return { gateway, keepMs: keepDays * dayMs }
}
