/**
 * Reads from a member's leaf which features its client supports, so that older clients are sent only what they can
 * handle.
 */
import type { LeafNode } from 'ts-mls'
import { hasCapability, type MlsGroupHandle, requireUnspentState } from './group.js'
import {
  albumsAndSyncType,
  decodeKeyPackage,
  fullTextType,
  messageUpdatesType,
  removalType,
  secretOrderType,
  signedRequestType,
  streamsType,
  textStateType,
} from './key-packages.js'

export function lacksSecretOrders({ capabilities }: LeafNode): boolean {
  return !capabilities.extensions.includes(secretOrderType)
}

/** Whether a member's client predates secret commit orders. Returns false if the leaf no longer exists. */
export function isEarlyClient(group: MlsGroupHandle, leafIndex: number): boolean {
  const node = requireUnspentState(group).ratchetTree[leafIndex * 2]
  return node?.nodeType === 'leaf' && lacksSecretOrders(node.leaf)
}

/**
 * Whether a member's client supports message states that a recipient reports, and rejoin requests. Returns false if the
 * leaf no longer exists.
 */
export function supportsMessageStates(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, textStateType)
}

/**
 * Whether a member's leaf announces support for reactions, edits, deletions, lifetimes and attachments. False is not
 * final: the leaf may be older than the client, which then signals its support in another way
 * (`../legacy/update-support.ts`).
 */
export function announcesMessageUpdates(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, messageUpdatesType)
}

/** Whether a member's leaf says that its client accepts the signature in a forwarded join request. */
export function acceptsSignedRequests(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, signedRequestType)
}

/** Whether a member's leaf says that its client understands announced removals, and marks unlisted devices in its commits. */
export function supportsAnnouncedRemovals(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, removalType)
}

/**
 * Whether a member's leaf says that its client accepts `forwarded` and `album` in a message, and the marks and
 * deletions of its user's other devices.
 */
export function supportsAlbumsAndSync(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, albumsAndSyncType)
}

/** Whether a member's leaf says that its client accepts numbered contents, and requests those that it has missed. */
export function supportsStreams(group: MlsGroupHandle, leafIndex: number): boolean {
  return hasCapability(group, leafIndex, streamsType)
}

/** Whether all members accept text with tabs, and with invisible characters other than the joiners. */
export function groupAcceptsFullText(group: MlsGroupHandle): boolean {
  const nodes = requireUnspentState(group).ratchetTree
  return nodes.every((node) => node?.nodeType !== 'leaf' || acceptsFullText(node.leaf))
}

/** Whether all devices that are about to form a new group accept such text, judged by their key packages. */
export function packagesAcceptFullText(keyPackages: readonly Uint8Array[]): boolean {
  return keyPackages.every((bytes) => acceptsFullText(decodeKeyPackage(bytes).leafNode))
}

function acceptsFullText({ capabilities }: LeafNode): boolean {
  return capabilities.extensions.includes(fullTextType)
}
