/**
 * Handles Login, Logout and Ping, which manage the sessions of devices. See docs/protocol/requests.md, "Sessions".
 *
 * Limits: at most `routesMax` sessions, each lasting `sessionSeconds`.
 *
 * Refusals:
 * - Login and Logout: `bad-challenge`, `unknown-name`, `unknown-device`, `bad-signature`.
 * - Login: also `busy`, and `not-owner` for a suspended name.
 * - Logout: also `no-session`.
 * - Ping: none.
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { replyBlocksKept } from '../../proto/limits.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import { type DeviceProof, sessionSigningBytes } from '../../proto/requests/requests.js'
import { exchangeContactTokens } from './contact-tokens.js'
import { type Handler, type HandlerDeps, type RequestContext, requireNameInUse } from './context.js'

export const answerLogin: Handler<'login'> = async (deps, request, body) => {
  const stamp = authenticateDevice(deps, request, 'login', body)
  const { name, device } = body
  const { routes, settings, takenChallenges } = deps
  deps.orders.assertNotSuspended(name)
  if (!routes.login(request.senderTag, name, device, replyBlocksKept, request.nowMs)) {
    throw new RefusedError(
      'busy',
      'This node has reached its limit of sessions. Try again later.',
      60_000,
    )
  }
  takenChallenges.take(name, device, stamp, request.nowMs)
  const { mailboxes, now } = deps.messages
  await mailboxes.recordDeviceActive(name, device, now())
  const waiting = mailboxes.countWaitingMessages(name, device)
  const answer = {
    kind: 'login',
    waiting,
    sessionSeconds: settings.sessionSeconds,
    ...(body.wantsPosition && { lastPosition: mailboxes.lastPositionOf(name, device) }),
  } as const
  if (body.contactTokens === undefined) return answer
  try {
    return {
      ...answer,
      contactTokens: await exchangeContactTokens(deps, request, body.contactTokens),
    }
  } catch (error) {
    // The login stands. The client learns the reason when it sends the tokens in a request of their own.
    if (error instanceof RefusedError) return answer
    throw error
  }
}

/** Ends a device's session. The device's signature proves the right to do so, whichever sender tag has the session. */
export const answerLogout: Handler<'logout'> = (deps, request, body) => {
  const stamp = authenticateDevice(deps, request, 'logout', body)
  const { name, device } = body
  deps.takenChallenges.take(name, device, stamp, request.nowMs)
  if (!deps.routes.endDeviceSession(name, device)) {
    throw new RefusedError('no-session', 'This device is not logged in.')
  }
  return { kind: 'logout' }
}

export const answerPing: Handler<'ping'> = ({ routes }, { senderTag, nowMs }) => ({
  kind: 'ping',
  timeMs: nowMs,
  sessionSeconds: routes.session(senderTag, nowMs)?.sessionSeconds ?? 0,
})

/**
 * Checks that a device in the name's newest registration has signed a fresh challenge.
 * @returns The challenge's stamp.
 * @throws RefusedError `bad-challenge`, `invalid-name`, `unknown-name`, `unknown-device`, `bad-signature`
 */
function authenticateDevice(
  deps: HandlerDeps,
  { senderTag, nowMs }: RequestContext,
  purpose: 'login' | 'logout',
  proof: DeviceProof,
): number {
  const { federation, signatures, takenChallenges } = deps
  const stamp = deps.challenges.open(proof.challenge, senderTag, purpose, nowMs)
  const { registration } = requireNameInUse(deps, proof.name)
  if (!keysAllowedToLogIn(registration).some((key) => equalBytes(key, proof.device))) {
    throw new RefusedError('unknown-device', 'This device is not added to the name.')
  }
  takenChallenges.assertNewer(proof.name, proof.device, stamp)
  const nodeKey = federation.nodeKey.publicKey
  const message = sessionSigningBytes(purpose, federation.id, nodeKey, proof)
  if (!signatures.verifyP256(proof.device, message, proof.signature)) {
    throw new RefusedError('bad-signature', "The challenge is not signed by the device's key.")
  }
  return stamp
}
