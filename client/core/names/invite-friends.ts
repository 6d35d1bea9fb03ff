/**
 * Creates invite links for friends. If the federation requires invitations, each link has a code, which the node learns
 * only when a friend presents it. See docs/protocol/names.md, "Codes".
 */

import {
  formatInvitationCode,
  hashInvitationSecret,
} from '../../../proto/invites/invitation-code.js'
import { formatInvite, withInvitationCode } from '../../../proto/invites/invite.js'
import { manifestPinOf } from '../../../proto/invites/manifest-pin.js'
import { invitationSecretBytes } from '../../../proto/limits.js'
import { newestRecoveryOf } from '../../../proto/members/recovery.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { codeInviteAddressesMax } from '../limits.js'
import { selectInviteAddresses } from '../nodes/invite-addresses.js'
import { isUnreachableError } from '../requests/failures.js'
import { loginAsOwnDevice } from '../requests/sessions.js'
import { lookup } from './lookup.js'

/** The answer to a request for invitations that a user can give to friends. */
export interface FriendInvites {
  /** The invite links. Each admits one friend, or any number if registration is open. */
  readonly links: readonly string[]
  /** The number of further invitations that this name may give out this month. Undefined if registration is open. */
  readonly left: number | undefined
}

/**
 * Creates invite links on behalf of one of our names.
 * @param count The number of links. With 0, only the remaining quota is queried.
 * @throws ClientError `not-invited` if the quota is used up, `unknown-name`, `not-owner`, `no-mailbox`, and the errors
 *   of node requests
 */
export async function createFriendInviteLinks(
  context: Context,
  name: string,
  count: number,
  deadline: Deadline,
): Promise<FriendInvites> {
  const { federation, random } = context
  const found = await lookup(context, name, deadline)
  if (found.status !== 'held')
    throw new ClientError('unknown-name', { code: 'name-not-registered', name })
  const { policy } = federation.newest
  const ids = {
    federationId: federation.id,
    recoveryId: newestRecoveryOf(federation.chain)?.recovery.id,
    manifest: manifestPinOf(federation.newest),
  }
  const current = selectInviteAddresses(federation.knownNodes, federation.newest)
  if (!policy.isByInvitation) {
    const invite = formatInvite({ ...ids, addresses: current })
    return { links: Array.from({ length: count }, () => invite), left: undefined }
  }
  const secrets = Array.from({ length: count }, () => random(invitationSecretBytes))
  const hashes = secrets.map(hashInvitationSecret)
  let unreachableError: ClientError | undefined
  for (const nodeKey of found.certificate.registration.homeNodes) {
    try {
      return await federation.withMemberNode({ nodeKey }, deadline, async (node, nodeDeadline) => {
        await loginAsOwnDevice(context, node, name, nodeDeadline)
        const request = { kind: 'leave-invitations', hashes } as const
        const { left } = (await federation.ask(node.address, request, nodeDeadline)).body
        // The node that vouches for the codes comes first. Another member can tell its new address if it moves.
        const preferred = new Set([node.address, ...current])
        const addresses = [...preferred].slice(0, codeInviteAddressesMax)
        const invite = formatInvite({ ...ids, addresses })
        const codes = secrets.map((secret) => formatInvitationCode(secret, nodeKey))
        return { links: codes.map((code) => withInvitationCode(invite, code)), left }
      })
    } catch (error) {
      if (!isUnreachableError(error)) throw toInvitationError(error)
      unreachableError = error
    }
  }
  throw (
    unreachableError ??
    new ClientError('no-mailbox', `'${name}' has no home node, which is needed to invite friends.`)
  )
}

function toInvitationError(error: unknown): unknown {
  if (!(error instanceof ClientError) || error.details.refusal?.code !== 'not-invited') return error
  return new ClientError('not-invited', error.translatable ?? error.message, error.details)
}
