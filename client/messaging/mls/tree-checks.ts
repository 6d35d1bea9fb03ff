/**
 * Validates a ratchet tree that comes with a Welcome or results from a commit (RFC 9420 sections 7.3, 7.9.2 and
 * 12.4.3.1).
 *
 * ts-mls has such checks, with two faults. It demands that all parents above an unmerged leaf list the same unmerged
 * leaves; valid trees of five or more leaves differ there, and could not be joined. And it looks for duplicate keys
 * only among the existing members, not those that a commit adds. This module still uses its hash and signature
 * functions.
 */
import type { CiphersuiteImpl, GroupContext, LeafNode } from 'ts-mls'
import { verifyLeafNodeSignature } from 'ts-mls/leafNode.js'
import { verifyParentHashes } from 'ts-mls/parentHash.js'
import type { RatchetTree } from 'ts-mls/ratchetTree.js'
import { treeHashRoot } from 'ts-mls/treeHash.js'
import { directPath, isLeaf, leafWidth, toNodeIndex } from 'ts-mls/treemath.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { type DeviceMlsEngine, nameFromCredential } from './engine.js'
import { memberFromLeaf } from './group.js'
import { groupMetadataType } from './group-metadata.js'

/** Whether the caller will check later that the device key (33 bytes) belongs to the name. */
export type IsCheckDeferred = (name: string, deviceKey: Uint8Array) => boolean

/**
 * Validates the structure, hashes, signatures and credentials of the tree in a Welcome.
 * @throws Error that describes the fault, or `CertificationUnknown` if `isCertified` throws
 */
export async function expectValidTree(
  engine: DeviceMlsEngine,
  tree: RatchetTree,
  context: GroupContext,
  isCheckDeferred: IsCheckDeferred = () => false,
): Promise<void> {
  expectSoundTree(tree)
  const { suite } = engine
  if (!equalBytes(await treeHashRoot(tree, suite.hash), context.treeHash)) {
    throw new Error('The tree is not the one of the group.')
  }
  if (!(await verifyParentHashes(tree, suite.hash))) {
    throw new Error('A parent hash of the tree is wrong.')
  }
  for (const [i, node] of tree.entries()) {
    if (node?.nodeType !== 'leaf') continue
    await expectValidLeaf(engine, node.leaf, i / 2, context)
    const { name, deviceKey } = memberFromLeaf(i / 2, node.leaf)
    if (!isCheckDeferred(name, deviceKey)) await expectCertifiedLeaf(engine, node.leaf)
  }
}

/**
 * Checks that a commit has not broken the tree in a way that ts-mls accepts. ts-mls verifies the hashes and signatures
 * of the new nodes, and those of the others still hold. A group that an earlier version had already broken may continue
 * until it is repaired.
 * @param before The tree before the commit.
 * @throws Error that describes the fault and names the members concerned
 */
export function expectStillSound(before: RatchetTree, after: RatchetTree): void {
  try {
    expectSoundTree(after)
  } catch (fault) {
    if (isWellFormedTree(before)) throw fault
  }
}

function isWellFormedTree(tree: RatchetTree): boolean {
  try {
    expectSoundTree(tree)
    return true
  } catch {
    return false
  }
}

/**
 * Runs the checks that need no cryptography: size, structure and unique keys.
 * @throws Error that describes the fault and names the members concerned
 */
function expectSoundTree(tree: RatchetTree): void {
  // A full tree of the next power of two is less than twice as wide; half of its nodes are leaves.
  const isTooLarge = tree.length >= 4 * groupDevicesMax || countLeaves(tree) > groupDevicesMax
  if (isTooLarge) throw new Error('The tree is too large.')
  expectValidTreeLayout(tree)
  expectUniqueKeys(tree)
}

export function countLeaves(tree: RatchetTree): number {
  return tree.filter((node) => node?.nodeType === 'leaf').length
}

/**
 * Checks that leaves and parents are at their proper indices, and that the lists of unmerged leaves are as Add
 * proposals produce them.
 */
function expectValidTreeLayout(tree: RatchetTree): void {
  const width = leafWidth(tree.length)
  for (const [i, node] of tree.entries()) {
    if (node === undefined) continue
    const index = toNodeIndex(i)
    if ((node.nodeType === 'leaf') !== isLeaf(index)) throw new Error('A node is out of its place.')
    if (node.nodeType === 'leaf') continue
    const { unmergedLeaves } = node.parent
    if (unmergedLeaves.some((leaf, at) => at > 0 && leaf <= (unmergedLeaves[at - 1] ?? 0))) {
      throw new Error('Unmerged leaves are out of order.')
    }
    for (const leaf of unmergedLeaves) expectUnmergedAlongPath(tree, leaf, i, width)
  }
}

/** Checks that a leaf which is unmerged at a parent lies below it, and is unmerged at every parent between the two. */
function expectUnmergedAlongPath(
  tree: RatchetTree,
  leaf: number,
  parent: number,
  width: number,
): void {
  const leafNode = toNodeIndex(leaf * 2)
  const path = leaf < width ? directPath(leafNode, width) : []
  const below = path.indexOf(toNodeIndex(parent))
  if (below === -1 || tree[leafNode] === undefined) throw new Error('An unmerged leaf is no leaf.')
  for (const between of path.slice(0, below)) {
    const node = tree[between]
    if (node?.nodeType === 'parent' && !node.parent.unmergedLeaves.includes(leaf)) {
      throw new Error('An unmerged leaf is merged further down.')
    }
  }
}

/**
 * Checks that no encryption or signature key occurs twice.
 * @param added Leaves that are about to be added to the tree.
 * @throws Error that names the two owners of a duplicate key
 */
export function expectUniqueKeys(tree: RatchetTree, added: readonly LeafNode[] = []): void {
  const owners = new Map<string, string>()
  const recordKey = (owner: string, purpose: string, key: Uint8Array) => {
    const id = `${purpose} ${bytesToHex(key)}`
    const other = owners.get(id)
    if (other !== undefined) {
      throw new Error(`A key is there twice: ${owner} has the ${purpose} key of ${other}.`)
    }
    owners.set(id, owner)
  }
  const leaves = tree.flatMap((node) => (node?.nodeType === 'leaf' ? [node.leaf] : []))
  for (const { credential, hpkePublicKey, signaturePublicKey } of [...leaves, ...added]) {
    const owner = `'${nameFromCredential(credential)}'`
    recordKey(owner, 'encryption', hpkePublicKey)
    recordKey(owner, 'signature', signaturePublicKey)
  }
  for (const node of tree) {
    if (node?.nodeType !== 'parent') continue
    recordKey('a branch of the tree', 'encryption', node.parent.hpkePublicKey)
  }
}

async function expectValidLeaf(
  { suite }: DeviceMlsEngine,
  leaf: LeafNode,
  leafIndex: number,
  { groupId }: GroupContext,
): Promise<void> {
  const { capabilities } = leaf
  if (!(await hasValidLeafSignature(leaf, groupId, leafIndex, suite))) {
    throw new Error('A leaf is not signed by its device.')
  }
  const isCapable =
    capabilities.extensions.includes(groupMetadataType) && leaf.extensions.length === 0
  if (!isCapable || !capabilities.credentials.includes('basic')) {
    throw new Error('A leaf cannot do what the group needs.')
  }
}

async function expectCertifiedLeaf({ config }: DeviceMlsEngine, leaf: LeafNode): Promise<void> {
  const { credential, signaturePublicKey } = leaf
  if (!(await config.authService.validateCredential(credential, signaturePublicKey))) {
    throw new Error('A leaf is not of a certified device.')
  }
}

function hasValidLeafSignature(
  leaf: LeafNode,
  groupId: Uint8Array,
  leafIndex: number,
  suite: CiphersuiteImpl,
): Promise<boolean> {
  return verifyLeafNodeSignature(leaf, groupId, leafIndex, suite.signature)
}
