/** Where names are by invitation: a link to a page that knows its federation brings the code. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { refusedBy } from '../../../proto/errors.js'
import type { Invite } from '../../../proto/invites/invite.js'
import { givenInvite } from '../../library/homes/given-invite.js'

/** Why an invitation gives no name. */
export type InvitationFault = 'cut' | 'foreign' | 'used' | 'busy' | 'invalid' | 'away'

/** @param link the invite of the address that was opened */
export function codeOfLink(
  link: string | undefined,
  { federationId }: Invite,
): { readonly code?: string | undefined; readonly fault?: InvitationFault } {
  if (link === undefined) return {}
  let read: Invite | undefined
  refusedBy(() => {
    read = givenInvite(link)
  })
  if (read === undefined) return { fault: 'cut' }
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

/** Nodes have one code for all of these. */
const faultsBySentence: readonly (readonly [RegExp, InvitationFault])[] = [
  [/already used|too many names/, 'used'],
  [/being used right now/, 'busy'],
  [/is not valid|was cancelled/, 'invalid'],
  [/cannot be reached/, 'away'],
  [/does not belong/, 'foreign'],
]

/** @param message of a refusal `not-invited` */
export function invitationFaultOf(message: string): InvitationFault | undefined {
  return faultsBySentence.find(([pattern]) => pattern.test(message))?.[1]
}
