/** Parses the invites that programs pass to the library. */
import { type FederationInvite, parseInvite } from '../../../proto/invites/invite.js'
import { asInvalidInput } from '../../core/errors.js'

/**
 * Parses an invite, and reports a malformed one as a ClientError.
 * @param parse The parser. Pass `parseEnteredInvite` for an invite that the user has just entered.
 * @throws ClientError `invalid-input`
 */
export function readInvite(
  text: string,
  parse: (text: string) => FederationInvite = parseInvite,
): FederationInvite {
  return asInvalidInput(() => parse(text))
}
