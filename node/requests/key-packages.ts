/**
 * Handles PublishKeyPackages and TakeKeyPackage. Others need a device's key package to add it to a conversation. See
 * docs/protocol/messages.md, "Key packages".
 *
 * Limits: `mailboxes.keyPackagesPerDevice` are stored. One sender may take `mailboxes.packagesPerMinute`, and
 * `mailboxes.namePackagesPerHour` are handed out for one name.
 *
 * Refusals:
 * - Both: `not-ready`, `not-home`, `busy`.
 * - PublishKeyPackages: also `no-session`, `mailbox-full`.
 * - TakeKeyPackage: also `rate-limited`, `unknown-name`, `unknown-device`, and `not-owner` for a suspended name.
 */
import { RefusedError } from '../../proto/errors.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { notHomeError } from '../mailboxes/home-node.js'
import { includesDevice } from '../mailboxes/key-packages.js'
import { enforceRateLimit } from '../messages/message-rates.js'
import { type Handler, requireSession } from './context.js'

const notHomeReason = 'The key packages of this name are at its home nodes.'

export const answerPublishKeyPackages: Handler<'publish-key-packages'> = async (
  deps,
  request,
  body,
) => {
  const { name, device } = requireSession(deps, request)
  const { home, mailboxes, date } = deps.messages
  if (!home.isHomeOf(home.registration(name))) throw notHomeError(notHomeReason)
  const available = await mailboxes.storeKeyPackages(name, device, body, date())
  return { kind: 'publish-key-packages', available }
}

/**
 * Hands out key packages. After too many requests for a name, it hands out only last-resort ones, so that an attacker
 * cannot use up the others.
 */
export const answerTakeKeyPackage: Handler<'take-key-package'> = async (
  deps,
  request,
  { name, device },
) => {
  const { home, mailboxes, rates, date } = deps.messages
  const { senderTag, nowMs } = request
  enforceRateLimit(rates.packagesOfSender, senderTag, nowMs, 'Too many requests for key packages.')
  deps.orders.assertNotSuspended(name)
  const registration = home.registration(name)
  if (!home.isHomeOf(registration)) throw notHomeError(notHomeReason)
  const listed = keysAllowedToLogIn(registration)
  if (device !== undefined && !includesDevice(listed, device)) {
    throw new RefusedError('unknown-device', 'This device is not added to the name.')
  }
  const waitMs = rates.packagesOfName.take(name, nowMs)
  const devices = device === undefined ? listed : [device]
  // After a long downtime, this node may distrust its clock. Use the later time: the last-resort package is always
  // valid.
  const latestMs = Math.max(date(), nowMs)
  const packages = await mailboxes.consumeKeyPackages(name, devices, latestMs, waitMs > 0)
  if (packages.length === 0 && waitMs > 0) {
    throw new RefusedError(
      'rate-limited',
      'Too many requests for key packages of this name.',
      waitMs,
    )
  }
  return { kind: 'take-key-package', packages }
}
