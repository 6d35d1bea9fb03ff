/** Where names are by invitation: a link to a page that knows its federation brings the code. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError, type Invite, parseNewInvite } from '../../library/browser.js'

/** Why a link brings no code. */
export type InvitationFault = 'cut' | 'foreign'

/** @param link the invite of the address that was opened */
export function codeOfLink(
  link: string | undefined,
  { federationId }: Invite,
): { readonly code?: string | undefined; readonly fault?: InvitationFault } {
  if (link === undefined) return {}
  let read: Invite
  try {
    read = parseNewInvite(link)
  } catch (error) {
    if (error instanceof ClientError) return { fault: 'cut' }
    throw error
  }
  return equalBytes(read.federationId, federationId) ? { code: read.code } : { fault: 'foreign' }
}

/**
 * @returns the invite that the page goes by, with the code of the link if that is of the same federation. A link that is
 *   cut off keeps nobody out who has a name already
 */
export function withCodeOf(link: string | undefined, invite: Invite): Invite {
  const { code } = codeOfLink(link, invite)
  return invite.code === undefined && code !== undefined ? { ...invite, code } : invite
}
