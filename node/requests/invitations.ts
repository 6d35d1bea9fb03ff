/**
 * Handles Vouch, with which a newcomer redeems an invitation, and LeaveInvitations, with which a name uploads codes for
 * its friends. See docs/protocol/names.md, "Codes".
 *
 * Limits: those of node/invitations/invitations.ts. Only names that are a month old may upload codes, and at one node
 * in each month.
 *
 * Refusals: `not-invited`, `busy`. LeaveInvitations also has `no-session`, `not-home`, `not-ready`.
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { RefusedWithReason } from '../../proto/requests/refusal-reasons.js'
import { assertIsCountingNode } from '../invitations/counting-node.js'
import type { Handler, HandlerDeps } from './context.js'
import { requireSession } from './context.js'
import { inviterAgeMs } from './limits.js'

export const answerVouch: Handler<'vouch'> = (deps, { nowMs }, body) => {
  assertCanVouch(deps)
  return { kind: 'vouch', voucher: deps.invitations.vouch(body, nowMs) }
}

export const answerLeaveInvitations: Handler<'leave-invitations'> = (deps, request, { hashes }) => {
  assertCanVouch(deps)
  const { name } = requireSession(deps, request)
  const { names, federation, invitations } = deps
  const newest = names.newest(name)?.certificate.registration
  const isHome = newest?.homeNodes.some((key) => equalBytes(key, federation.nodeKey.publicKey))
  if (isHome !== true)
    throw new RefusedError('not-home', 'You can only create invitations at a home node.')
  if (!deps.ages.isOwnedSince(name, request.nowMs - inviterAgeMs, request.nowMs)) {
    throw new RefusedWithReason('not-invited', { code: 'inviter-too-new' })
  }
  const { members } = federation.current
  assertIsCountingNode(
    { names, members, nodeKey: federation.nodeKey.publicKey },
    name,
    request.nowMs,
  )
  return { kind: 'leave-invitations', left: invitations.leave(name, hashes, request.nowMs) }
}

/**
 * Checks that this node is a member of a federation whose names are by invitation.
 * @throws RefusedError `not-invited`
 */
function assertCanVouch({ federation }: HandlerDeps): void {
  const { members, policy } = federation.current
  const isMember = members.some(({ nodeKey }) => equalBytes(nodeKey, federation.nodeKey.publicKey))
  if (isMember && policy.isByInvitation) return
  throw new RefusedWithReason('not-invited', {
    code: isMember ? 'registration-open' : 'node-not-member',
  })
}
