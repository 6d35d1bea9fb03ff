/**
 * Handles Vouch, with which a newcomer redeems an invitation, and LeaveInvitations, with which a name uploads codes for
 * its friends. See docs/protocol/names.md, "Codes".
 *
 * Limits: those of node/invitations/invitations.ts. Only names that are a month old may upload codes, and at one node
 * in each month.
 *
 * Refusals: `not-invited`, `busy`. LeaveInvitations also has `no-session`, `not-home`, `not-ready`.
 */

import { notInvited } from '../../cluster/rules/vouching.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { describeReason } from '../../proto/reasons.js'
import { expectCountingNode } from '../invitations/counting-node.js'
import type { Handler, HandlerParts } from './context.js'
import { expectSession } from './context.js'

/**
 * The minimum age of a name that invites others. It makes a name that was registered only to invite useless for a
 * month.
 */
const inviterAgeMs = 30 * 86_400_000

export const answerVouch: Handler<'vouch'> = (parts, { nowMs }, body) => {
  expectVouching(parts)
  return { kind: 'vouch', voucher: parts.invitations.vouch(body, nowMs) }
}

export const answerLeaveInvitations: Handler<'leave-invitations'> = (parts, asked, { hashes }) => {
  expectVouching(parts)
  const { name } = expectSession(parts, asked)
  const { names, federation, invitations } = parts
  const newest = names.newest(name)?.certificate.registration
  const isHome = newest?.homeNodes.some((key) => equalBytes(key, federation.nodeKey.publicKey))
  if (isHome !== true)
    throw new RefusedError('not-home', 'You can only create invitations at a home node.')
  if (!parts.ages.isOwnedSince(name, asked.nowMs - inviterAgeMs, asked.nowMs)) {
    throw notInvited(describeReason({ code: 'inviter-too-new' }))
  }
  const { members } = federation.current
  expectCountingNode({ names, members, nodeKey: federation.nodeKey.publicKey }, name, asked.nowMs)
  return { kind: 'leave-invitations', left: invitations.leave(name, hashes, asked.nowMs) }
}

/**
 * Checks that this node is a member of a federation whose names are by invitation.
 * @throws RefusedError `not-invited`
 */
function expectVouching({ federation }: HandlerParts): void {
  const { members, policy } = federation.current
  const isMember = members.some(({ nodeKey }) => equalBytes(nodeKey, federation.nodeKey.publicKey))
  if (isMember && policy.isByInvitation) return
  const why = isMember
    ? describeReason({ code: 'registration-open' })
    : describeReason({ code: 'node-not-member' })
  throw notInvited(why)
}
