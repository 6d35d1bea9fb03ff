/**
 * Joins a group from a Welcome, following RFC 9420 section 12.4.3.1 step by step with the primitives of ts-mls. The
 * join function of ts-mls itself refuses some valid trees (see tree-checks.ts), and does not report who signed the
 * Welcome.
 */

import { p256 } from '@noble/curves/nist.js'
import type {
  ClientState,
  GroupContext,
  GroupInfo,
  KeyPackage,
  PrivateKeyPackage,
  PrivateKeyPath,
  Welcome,
} from 'ts-mls'
import {
  ratchetTreeFromExtension,
  verifyGroupInfoConfirmationTag,
  verifyGroupInfoSignature,
} from 'ts-mls/groupInfo.js'
import { makeKeyPackageRef } from 'ts-mls/keyPackage.js'
import { deriveKeySchedule } from 'ts-mls/keySchedule.js'
import { decodeMlsMessage } from 'ts-mls/message.js'
import { pathToRoot } from 'ts-mls/pathSecrets.js'
import { mergePrivateKeyPaths, toPrivateKeyPath } from 'ts-mls/privateKeyPath.js'
import { findLeafIndex, type RatchetTree } from 'ts-mls/ratchetTree.js'
import { createSecretTree } from 'ts-mls/secretTree.js'
import { leafWidth, toLeafIndex } from 'ts-mls/treemath.js'
import { firstCommonAncestor } from 'ts-mls/updatePath.js'
import { decryptGroupInfo, decryptGroupSecrets } from 'ts-mls/welcome.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupIdBytes } from '../../../proto/limits.js'
import { CertificationUnknown, type DeviceMlsEngine, isOwnLeaf, suiteName } from './engine.js'
import { type Member, type MlsGroupHandle, memberAt } from './group.js'
import { type InviterStatements, statementsIn } from './group-info.js'
import { groupMetadataOf } from './group-metadata.js'
import { decodeKeyPackage, decodePrivateKeyPackage, type OwnKeyPackage } from './key-packages.js'
import { rolesIn } from './roles.js'
import { expectValidTree, type IsCheckDeferred } from './tree-checks.js'

export interface JoinResult extends InviterStatements {
  readonly group: MlsGroupHandle
  /** The member who added this device, and signed the Welcome. */
  readonly inviter: Member
}

/**
 * Joins a group from a Welcome. It checks each member with `isCertified`, except those that the caller will check
 * later. The caller must also check, with `describeGroup` and `inviter`, that this device is not already in a group
 * with that id, and that the user wants to join.
 * @param welcome The Welcome, as an MLS message.
 * @param own Our key package that `readMessageHeader(welcome)` refers to.
 * @throws RefusedError `malformed` if anything is invalid, and any error of `isCertified`
 */
export async function joinGroup(
  engine: DeviceMlsEngine,
  welcome: Uint8Array,
  own: Pick<OwnKeyPackage, 'package' | 'secrets'>,
  isCheckDeferred?: IsCheckDeferred,
): Promise<JoinResult> {
  const message = decodeWelcome(welcome)
  const keyPackage = decodeKeyPackage(own.package)
  if (!isOwnLeaf(engine, keyPackage.leafNode.signaturePublicKey)) {
    throw new RefusedError('malformed', 'A key package belongs to another device.')
  }
  try {
    const secrets = decodePrivateKeyPackage(own.secrets)
    return await joinFromDecodedWelcome(engine, message, keyPackage, secrets, isCheckDeferred)
  } catch (error) {
    if (error instanceof CertificationUnknown) throw error.cause
    if (error instanceof RefusedError) throw error
    throw new RefusedError('malformed', `A Welcome cannot be used: ${String(error)}`)
  }
}

async function joinFromDecodedWelcome(
  engine: DeviceMlsEngine,
  welcome: Welcome,
  keyPackage: KeyPackage,
  secrets: PrivateKeyPackage,
  isCheckDeferred: IsCheckDeferred | undefined,
): Promise<JoinResult> {
  const { suite, config } = engine
  const ref = await makeKeyPackageRef(keyPackage, suite.hash)
  const initKey = await suite.hpke.importPrivateKey(secrets.initPrivateKey)
  const groupSecrets = await decryptGroupSecrets(initKey, ref, welcome, suite.hpke)
  if (groupSecrets === undefined || groupSecrets.psks.length > 0) {
    throw new Error('Its secrets are of another form.')
  }
  const { joinerSecret, pathSecret } = groupSecrets
  const noPsk = new Uint8Array(suite.kdf.size)
  const groupInfo = await decryptGroupInfo(welcome, joinerSecret, noPsk, suite)
  const tree = groupInfo && ratchetTreeFromExtension(groupInfo)
  if (groupInfo === undefined || tree === undefined)
    throw new Error('It has no group info or tree.')
  const { groupContext, confirmationTag } = groupInfo
  expectOurContext(groupContext)
  await expectValidTree(engine, tree, groupContext, isCheckDeferred)
  const inviter = await verifyGroupInfoSigner(engine, groupInfo, tree)
  const privatePath = await derivePrivatePathKeys(
    engine,
    tree,
    inviter,
    keyPackage,
    secrets,
    pathSecret,
  )
  const [keySchedule, encryptionSecret] = await deriveKeySchedule(
    joinerSecret,
    noPsk,
    groupContext,
    suite.kdf,
  )
  if (!(await verifyGroupInfoConfirmationTag(groupInfo, joinerSecret, noPsk, suite))) {
    throw new Error('Its confirmation tag is wrong.')
  }
  const secretTree = await createSecretTree(leafWidth(tree.length), encryptionSecret, suite.kdf)
  for (const secret of [joinerSecret, encryptionSecret, secrets.initPrivateKey]) secret.fill(0)
  const mls: ClientState = {
    groupContext,
    ratchetTree: tree,
    privatePath,
    signaturePrivateKey: new Uint8Array(),
    confirmationTag,
    unappliedProposals: {},
    keySchedule,
    secretTree,
    historicalReceiverData: new Map(),
    groupActiveState: { kind: 'active' },
    clientConfig: config,
  }
  const roles = rolesIn(groupInfo.extensions)
  return {
    group: { mls: roles ? { ...mls, roles } : mls },
    inviter,
    ...statementsIn(groupInfo.extensions, Number(groupContext.epoch)),
  }
}

function expectOurContext(context: GroupContext): void {
  groupMetadataOf(context)
  const { version, cipherSuite, groupId } = context
  if (version !== 'mls10' || cipherSuite !== suiteName || groupId.length !== groupIdBytes) {
    throw new Error('It is to a group of another kind.')
  }
}

async function verifyGroupInfoSigner(
  engine: DeviceMlsEngine,
  groupInfo: GroupInfo,
  tree: RatchetTree,
): Promise<Member> {
  const node = tree[groupInfo.signer * 2]
  const signer = memberAt(tree, groupInfo.signer)
  if (signer === undefined || node?.nodeType !== 'leaf') throw new Error('Nobody signed it.')
  const key = node.leaf.signaturePublicKey
  if (!(await verifyGroupInfoSignature(groupInfo, key, engine.suite.signature))) {
    throw new Error('Its signature is wrong.')
  }
  return signer
}

/** Derives the private keys of our leaf, and of those of its ancestors that the inviter's commit has renewed. */
async function derivePrivatePathKeys(
  { suite }: DeviceMlsEngine,
  tree: RatchetTree,
  inviter: Member,
  keyPackage: KeyPackage,
  { hpkePrivateKey }: PrivateKeyPackage,
  pathSecret: Uint8Array | undefined,
): Promise<PrivateKeyPath> {
  const leafIndex = findLeafIndex(tree, keyPackage.leafNode)
  if (leafIndex === undefined) throw new Error('This device is not in the group.')
  const own = { leafIndex, privateKeys: { [leafIndex * 2]: hpkePrivateKey } }
  let path: PrivateKeyPath = own
  if (pathSecret !== undefined) {
    const ancestor = firstCommonAncestor(tree, leafIndex, toLeafIndex(inviter.leafIndex))
    const secrets = await pathToRoot(tree, ancestor, pathSecret, suite.kdf)
    path = mergePrivateKeyPaths(await toPrivateKeyPath(secrets, leafIndex, suite), own)
  }
  for (const [i, privateKey] of Object.entries(path.privateKeys)) {
    const node = tree[Number(i)]
    if (node === undefined) continue
    const { hpkePublicKey } = node.nodeType === 'leaf' ? node.leaf : node.parent
    if (!equalBytes(p256.getPublicKey(privateKey, false), hpkePublicKey)) {
      throw new Error('A secret is not of the key in the tree.')
    }
  }
  return path
}

/**
 * Decodes a Welcome.
 * @throws RefusedError `malformed` unless it is one of our cipher suite
 */
function decodeWelcome(bytes: Uint8Array): Welcome {
  let decoded: ReturnType<typeof decodeMlsMessage>
  try {
    decoded = decodeMlsMessage(bytes, 0)
  } catch {
    decoded = undefined
  }
  const [message, length] = decoded ?? []
  if (message?.wireformat === 'mls_welcome' && length === bytes.length) {
    if (message.welcome.cipherSuite === suiteName) return message.welcome
  }
  throw new RefusedError('malformed', 'Not a Welcome of our cipher suite.')
}
