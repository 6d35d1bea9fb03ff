/** Parses the invites that programs pass to the library. */
import { RefusedError } from '../../../proto/errors.js'
import { type FederationInvite, parseInvite } from '../../../proto/invites/invite.js'
import { ClientError } from '../../core/errors.js'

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

export function asInvalidInput<T>(parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (error instanceof RefusedError) throw new ClientError('invalid-input', error.message)
    throw error
  }
}
