/**
 * RingKey, LeavePushAddress and LeaveRingNumber: how sleeping pages are woken. docs/protocol/messages.md, "Rings"
 *
 * Limits: push/settings.ts.
 * Refusals: RingKey none; LeavePushAddress `not-home` (this node rings nobody), `malformed`, `busy`; LeaveRingNumber
 * `no-session`, `not-home`, `malformed` (a home node does not ring itself), `busy`.
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { notHome } from '../mailboxes/home-node.js'
import { expectSession, type Handler } from './context.js'

export const answerRingKey: Handler<'ring-key'> = ({ rings }) => ({
  kind: 'ring-key',
  key: rings.publicKey,
})

/** Whoever knows the secret may change what is kept under it: this node does not learn who that is. */
export const answerLeavePushAddress: Handler<'leave-push-address'> = async (
  { rings },
  _asked,
  { secret, address },
) => ({ kind: 'leave-push-address', untilMs: await rings.keepAddress(secret, address) })

export const answerLeaveRingNumber: Handler<'leave-ring-number'> = async (
  parts,
  asked,
  { place },
) => {
  const { name, device } = expectSession(parts, asked)
  const { federation, messages, rings } = parts
  if (place !== undefined) {
    const { home } = messages
    if (!home.isHomeOf(home.registration(name))) {
      throw notHome('Only home nodes can notify devices.')
    }
    if (equalBytes(place.node, federation.nodeKey.publicKey)) {
      const sentence = 'A home node of this name cannot keep its push address. Use another node.'
      throw new RefusedError('malformed', sentence)
    }
  }
  await rings.keepNumber({ name, device }, place)
  return { kind: 'leave-ring-number' }
}
