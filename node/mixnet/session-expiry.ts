/**
 * Ends sessions without a Logout: when a newer registration drops the device, and when they expire. See
 * docs/protocol/requests.md, "Sessions".
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { keysAllowedToLogIn } from '../../proto/names/registration.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { NameStore } from '../store/store.js'
import type { ReplyRoutes } from './reply-routes.js'

/** Ends the sessions of devices that a newly certified registration no longer lists. */
export function endUnlistedSessions(
  { registration }: Certificate,
  store: Pick<NameStore, 'certificateAt'>,
  routes: ReplyRoutes,
): void {
  const { name, sequence, action } = registration
  if (action === 'claim') return
  const before = store.certificateAt(name, sequence - 1)?.certificate.registration
  const listed = action === 'retire' ? [] : keysAllowedToLogIn(registration).map(bytesToHex)
  for (const device of before === undefined ? [] : keysAllowedToLogIn(before)) {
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
