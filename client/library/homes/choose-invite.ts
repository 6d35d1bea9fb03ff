/** Chooses between the invite that the user has given and the one that a home has stored. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { type FederationInvite, formatInvite, parseInvite } from '../../../proto/invites/invite.js'
import type { HomeStorage } from './storage-location.js'

/** Returns the id of the home's federation (32 bytes), or undefined if the home has not joined one yet. */
export function federationIdOf({ setting }: Pick<HomeStorage, 'setting'>): Uint8Array | undefined {
  const invite = setting('invite')
  return invite === undefined ? undefined : parseInvite(invite).federationId
}

/** Creates the errors for a home without a usable invite, so that each caller can word them. */
export interface InviteErrors {
  /** Creates the error for the case that no invite is stored and none was given. */
  readonly missing: () => Error
  /**
   * Creates the error for an invite of another federation.
   * @param known The id of the home's federation, in hex.
   */
  readonly otherFederation: (known: string) => Error
}

/**
 * Returns the given invite, or else the stored one, in the format that every version can read. A home belongs to one
 * federation permanently, because its keys and names mean nothing in another.
 * @throws An error from `errors`; RefusedError `malformed` if the stored invite is damaged
 */
export function givenOrStoredInvite(
  stored: string | undefined,
  given: FederationInvite | undefined,
  errors: InviteErrors,
): string {
  if (given === undefined) {
    if (stored !== undefined) return stored
    throw errors.missing()
  }
  const known = stored === undefined ? undefined : parseInvite(stored).federationId
  if (known === undefined || equalBytes(known, given.federationId)) return formatInvite(given)
  throw errors.otherFederation(bytesToHex(known))
}
