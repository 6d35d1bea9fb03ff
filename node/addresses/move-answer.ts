/** Handles the operator's request to move the node to another gateway. */
import { isGatewayName } from '../../client/mixnet/open-carrier.js'
import { OperatorError } from '../operator/protocol.js'
import type { Given } from '../operator/server.js'
import { within } from '../shutdown.js'
import type { MoveProgress } from './another-gateway.js'
import { formerStatuses } from './former-status.js'
import { dayMs, keepDaysMax } from './keep-days.js'
import type { MixnetAddresses, MoveWish } from './mixnet-addresses.js'

/**
 * The interval between progress lines. They are sent even if nothing has changed, because only a failed write reveals
 * that the operator has disconnected.
 */
const tellMs = 1_000

/**
 * Moves the node. The move is cancelled if the operator disconnects before it ends.
 * @param invite Returns the invite for the node's address at the time of the call.
 * @yields `{ progress }` every second, and finally the result
 */
export async function* answerMove(
  addresses: MixnetAddresses,
  given: Given,
  invite: () => string | undefined,
): AsyncGenerator<object> {
  const wish = moveWish(given)
  const leaving = new AbortController()
  let progress = (): MoveProgress => ({ doing: 'beginning', reason: undefined })
  const moving = addresses.move(
    wish,
    (next) => {
      progress = next
    },
    leaving.signal,
  )
  try {
    while (!(await within(tellMs, moving))) yield { progress: progress() }
    await moving
    const { address: mixnetAddress, gateway } = addresses.current
    yield {
      mixnetAddress,
      gateway,
      invite: invite(),
      former: formerStatuses(addresses.former).at(-1),
    }
  } finally {
    leaving.abort(new Error('its operator has left'))
  }
}

/**
 * Validates the arguments of a move request.
 * @throws OperatorError if they are invalid
 */
function moveWish({ gateway, keepDays }: Given): MoveWish {
  if (typeof gateway !== 'string' || !isGatewayName(gateway)) {
    throw new OperatorError('Missing gateway. Give its key, or best.')
  }
  const isDays = typeof keepDays === 'number' && keepDays >= 1 && keepDays <= keepDaysMax
  if (!isDays) throw new OperatorError(`The old address can be kept for 1 to ${keepDaysMax} days.`)
  return { gateway, keepMs: keepDays * dayMs }
}
