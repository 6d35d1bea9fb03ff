/**
 * Extracts the invitation code from a link, for a page that already knows its federation and where names need an
 * invitation.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { type FederationInvite, parseEnteredInvite, RefusedError } from '../../library/browser.js'

/** The reason why a link provides no code: it is truncated (`cut`) or belongs to another federation (`foreign`). */
export type InvitationFault = 'cut' | 'foreign'

/**
 * Returns the invitation code, recovery and manifest that a link names, or the reason why the link is unusable.
 * @param link The invite in the URL that the user opened.
 */
export function parseInvitationCodeOrFault(
  link: string | undefined,
  { federationId }: FederationInvite,
): Pick<FederationInvite, 'code' | 'recoveryId' | 'manifest'> & {
  readonly fault?: InvitationFault
} {
  if (link === undefined) return {}
  let parsed: FederationInvite
  try {
    parsed = parseEnteredInvite(link)
  } catch (error) {
    if (error instanceof RefusedError) return { fault: 'cut' }
    throw error
  }
  return equalBytes(parsed.federationId, federationId)
    ? {
        code: parsed.code,
        ...(parsed.recoveryId && { recoveryId: parsed.recoveryId }),
        ...(parsed.manifest && { manifest: parsed.manifest }),
      }
    : { fault: 'foreign' }
}

/**
 * Returns `invite` with the link's invitation code and newer manifest added, if the link is for the same federation. A
 * truncated link is ignored, so that it does not lock out a user who already has a name.
 */
export function withInvitationCode(
  link: string | undefined,
  invite: FederationInvite,
): FederationInvite {
  const { code, recoveryId, manifest } = parseInvitationCodeOrFault(link, invite)
  const isNewer =
    recoveryId?.join() === invite.recoveryId?.join() &&
    (manifest?.epoch ?? 0) > (invite.manifest?.epoch ?? 0)
  return {
    ...invite,
    ...(invite.code === undefined && code !== undefined && { code }),
    ...(isNewer && { manifest }),
  }
}
