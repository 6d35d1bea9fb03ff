/**
 * Ends sessions without a Logout: when a newer registration drops the device, when they expire, and when the node
 * stops. See docs/protocol/requests.md, "Sessions".
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { NameStore } from '../store/store.js'
import { stopNoticesMax } from './limits.js'
import type { ReplyRoutes } from './reply-routes.js'

/**
 * Pushes a newly certified change of a name to the devices that were logged in as it, so that they can warn their user,
 * and ends the sessions of those that it no longer lists.
 */
export function announceChangeAndEndUnlistedSessions(
  certificate: Certificate,
  store: Pick<NameStore, 'certificateAt'>,
  {
    routes,
    push,
  }: { routes: ReplyRoutes; push: (senderTag: SenderTag, body: ResponseBody) => void },
  nowMs: number,
): void {
  const { registration } = certificate
  const { name, sequence, action } = registration
  if (action === 'claim') return
  const before = store.certificateAt(name, sequence - 1)?.certificate.registration
  const listed = action === 'retire' ? [] : keysAllowedToLogIn(registration).map(bytesToHex)
  for (const device of before === undefined ? [] : keysAllowedToLogIn(before)) {
    const senderTag = routes.tagOf(name, device, nowMs)
    if (senderTag !== undefined) push(senderTag, { kind: 'decided', certificate })
    if (!listed.includes(bytesToHex(device))) routes.endDeviceSession(name, device)
  }
}

/** Removes expired sessions, and pushes `expiring` to the devices whose sessions end soon. */
export function pruneSessionsAndWarnExpiring(
  routes: ReplyRoutes,
  push: (senderTag: SenderTag, body: ResponseBody) => void,
  nowMs: number,
): void {
  for (const { senderTag, sessionSeconds } of routes.pruneAndListExpiringSessions(nowMs).expiring) {
    push(senderTag, { kind: 'expiring', sessionSeconds })
  }
}

/**
 * Tells devices that their sessions end because this node stops. Each answers with a ping, which waits at our gateway.
 * The restarted node's answer makes the device log in again, up to a minute before its regular ping would.
 */
export function announceStop(
  routes: ReplyRoutes,
  push: (senderTag: SenderTag, body: ResponseBody) => void,
  nowMs: number,
): void {
  for (const senderTag of routes.reachableTags(nowMs).slice(0, stopNoticesMax))
    push(senderTag, { kind: 'expiring', sessionSeconds: 1 })
}
