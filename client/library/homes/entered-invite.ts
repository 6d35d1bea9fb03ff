import { quoteTruncated } from '../../../proto/basics/truncate.js'
import { RefusedError } from '../../../proto/errors.js'
import { type FederationInvite, parseInvite } from '../../../proto/invites/invite.js'
import { tryParseMixnetAddress } from '../../../proto/invites/mixnet-address.js'

/**
 * Parses an invite that the user has just entered. Unlike for a stored invite, every address in it must be a complete
 * Nym mixnet address.
 * @throws RefusedError `malformed`
 */
export function parseEnteredInvite(text: string): FederationInvite {
  const invite = parseInvite(text)
  const invalidAddress = invite.addresses.find(
    (address) => tryParseMixnetAddress(address) === undefined,
  )
  if (invalidAddress === undefined) return invite
  const errorMessage = `This invite is cut off or damaged: ${quoteTruncated(invalidAddress)} is not a complete mixnet address. Copy the whole invite.`
  throw new RefusedError('malformed', errorMessage)
}
