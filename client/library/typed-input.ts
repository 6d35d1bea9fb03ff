/** Reads links and names that a user has typed or pasted, without asking a node. */
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { groupFingerprintOf } from '../../proto/invites/group-link.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { NameGrammar } from '../../proto/names/names.js'
import type { Client } from '../core/connect.js'
import { parseShowableGroupLink } from '../messaging/content/showable-group-link.js'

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
