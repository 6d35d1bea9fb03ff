/** What the program of a member knows, by what its leaf says. Earlier ones get what they rely on. */
import type { LeafNode } from 'ts-mls'
import { type Group, liveState } from './group.js'
import {
  decodeKeyPackage,
  reactionType,
  removalType,
  secretOrderType,
  signedRequestType,
  textStateType,
  wholeTextType,
} from './key-packages.js'

export function isOfEarlierVersion({ capabilities }: LeafNode): boolean {
  return !capabilities.extensions.includes(secretOrderType)
}

/** Of a leaf that is there no more nothing is known: false. */
export function hasEarlierVersion(group: Group, leafIndex: number): boolean {
  const node = liveState(group).ratchetTree[leafIndex * 2]
  return node?.nodeType === 'leaf' && isOfEarlierVersion(node.leaf)
}

/**
 * Whether a member's program knows states of texts that their recipient tells, and requests to be added again. Of a leaf
 * that is there no more nothing is known: false.
 */
export function knowsTextStates(group: Group, leafIndex: number): boolean {
  return announces(group, leafIndex, textStateType)
}

/**
 * Whether a member's leaf says that its program knows reactions, edits, deletions, lifetimes and texts with files. False: the leaf may be older than
 * the program, which then says so otherwise (`../contacts/reacting-devices.ts`).
 */
export function announcesReactions(group: Group, leafIndex: number): boolean {
  return announces(group, leafIndex, reactionType)
}

/** Whether a member's leaf says that its client accepts the signature in a forwarded join request. */
export function acceptsSignedRequests(group: Group, leafIndex: number): boolean {
  return announces(group, leafIndex, signedRequestType)
}

/** Whether a member's leaf says that its client understands announced removals, and marks unlisted devices in its commits. */
export function announcesRemovals(group: Group, leafIndex: number): boolean {
  return announces(group, leafIndex, removalType)
}

function announces(group: Group, leafIndex: number, type: number): boolean {
  const node = liveState(group).ratchetTree[leafIndex * 2]
  return node?.nodeType === 'leaf' && node.leaf.capabilities.extensions.includes(type)
}

/** False: a program is in it that refuses texts with tabs, or with invisible characters other than joiners. */
export function takesWholeTexts(group: Group): boolean {
  const nodes = liveState(group).ratchetTree
  return nodes.every((node) => node?.nodeType !== 'leaf' || isOfWholeTexts(node.leaf))
}

/** The same of devices that are to come into a new group. */
export function allTakeWholeTexts(keyPackages: readonly Uint8Array[]): boolean {
  return keyPackages.every((bytes) => isOfWholeTexts(decodeKeyPackage(bytes).leafNode))
}

function isOfWholeTexts({ capabilities }: LeafNode): boolean {
  return capabilities.extensions.includes(wholeTextType)
}
