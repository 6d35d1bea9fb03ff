/** Reads invites, links and names that a user has typed or pasted, without asking a node. */
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { groupFingerprintOf } from '../../proto/invites/group-link.js'
import type { FederationInvite } from '../../proto/invites/invite.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { NameGrammar } from '../../proto/names/names.js'
import type { Client } from '../core/connect.js'
import { parseShowableGroupLink } from '../messaging/content/showable-group-link.js'
import { parseEnteredInvite } from './homes/entered-invite.js'
import { readInvite } from './homes/open-in-place.js'

/** Finds an invite in a text, which may have line breaks, quotes or other words around it. @throws ClientError `invalid-input` */
export function extractInviteFromText(text: string): FederationInvite {
  return readInvite(text)
}

/** Reads an invite as `parseInvite` does, and also checks that it has only Nym addresses. @throws ClientError `invalid-input` */
export function parseNewInvite(text: string): FederationInvite {
  return readInvite(text, parseEnteredInvite)
}

/** The content of a group's link, for display before `groups.join`. The author of the link chose it, and nothing has verified it. */
export interface GroupLinkPreview {
  /** The title of the group when the link was made. A long title is cut off. */
  readonly title: string
  /** The members whom `groups.join` asks. */
  readonly names: readonly string[]
  /** The `key` that the request has in `groups.joining`. */
  readonly joiningKey: string
  /** Returns whether the link leads to the group with this `key`. */
  leadsTo(group: string): boolean
}

/** Reads a group's link. @returns undefined if the link is damaged, belongs to another federation, or has a deceptive title */
export function previewGroupLink(
  federationId: Uint8Array,
  link: string,
): GroupLinkPreview | undefined {
  try {
    const { title, names, secret, mark } = parseShowableGroupLink(federationId, link)
    const leadsTo = (group: string): boolean =>
      equalBytes(groupFingerprintOf(secret, hexToBytes(group)), mark)
    return { title, names, joiningKey: bytesToHex(mark), leadsTo }
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

/** Returns the rules that the federation currently has for new names. */
export function currentNameGrammarOf(client: Client): NameGrammar {
  return newestManifestOf(client.manifests).manifest.policy.names
}
