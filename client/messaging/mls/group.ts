/** One device's state of an MLS group: how it is created, described, serialised and wiped. */
import type { ClientState, LeafNode } from 'ts-mls'
import { createGroup as mlsCreateGroup } from 'ts-mls/clientState.js'
import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { expectLength } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupIdBytes, keyPackageLifetimeMsMax } from '../../../proto/limits.js'
import { compressedKey } from './device-signatures.js'
import { type DeviceMlsEngine, nameFromCredential } from './engine.js'
import { decodeState } from './group-decoding.js'
import { encodeState } from './group-encoding.js'
import {
  encodeGroupMetadata,
  type GroupMetadata,
  groupMetadataOf,
  groupMetadataType,
} from './group-metadata.js'
import { generateOwnPackage, lifetimeRoundedToDays, upkeepType } from './key-packages.js'
import { decodeRoles, encodeRoles, type Roles, rolesType } from './roles.js'

/**
 * The secret state of a group. A value is used once: every function that changes it returns the next state, and
 * destroys the keys that the old one must not use again. After a failed transaction, the caller must decode the group
 * again from its saved bytes. Using a spent value is a bug, and throws.
 */
export interface MlsGroupHandle {
  readonly mls: GroupState
}

/** The roles are stored with the MLS state, so that both are rolled back together when a commit is undone. */
export type GroupState = ClientState & { readonly roles?: Roles | undefined }

export interface Member {
  readonly leafIndex: number
  readonly name: string
  /** The device's public key: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
}

export interface GroupDescription extends GroupMetadata {
  /** The id of the group: 32 bytes. */
  readonly groupId: Uint8Array
  /** The epoch, which starts at 0 and rises by one with each commit. */
  readonly epoch: number
  /** One entry for each device, ordered by leaf index. */
  readonly members: readonly Member[]
  /** The leaf index of this device. */
  readonly ownLeaf: number
  /** False once this device has been removed. The other fields then show the last state that it knew. */
  readonly isActive: boolean
  /** The roles. Undefined if the group has no admins, or this device has missed them. */
  readonly roles: Roles | undefined
  /** In a group with admins, the keys of devices whose leaves do not announce that they enforce roles. */
  readonly olderDevices: readonly Uint8Array[]
  /** Undefined unless every leaf has the capability `upkeepType`. */
  readonly upkeep: Upkeep | undefined
  /** In a group with admins, the keys of devices whose leaves lack that capability. */
  readonly devicesWithoutUpkeep: readonly Uint8Array[]
}

export interface Upkeep {
  /** The keys of the devices whose leaves are still those of their key packages. */
  readonly neverUpdated: readonly Uint8Array[]
}

const groupVersion = 1
/**
 * The format of a group with roles: the length of the roles (uint32, big-endian), the roles, and then the state as in
 * version 1.
 */
const withRolesVersion = 2
const spent = new WeakSet<MlsGroupHandle>()

/** Returns the MLS state of a group. Throws if the value is spent. */
export function requireUnspentState(group: MlsGroupHandle): GroupState {
  if (spent.has(group)) throw new Error('This state of a group was used already.')
  return group.mls
}

/**
 * Runs an operation that changes a group, and marks the value as spent so that no key is used twice. The value becomes
 * usable again only if the operation throws, or if `isUnchanged` says that its outcome left the group as it was.
 */
export async function runAndMarkGroupSpent<Outcome>(
  group: MlsGroupHandle,
  run: (state: GroupState) => Promise<Outcome>,
  isUnchanged: (outcome: Outcome) => boolean = () => false,
): Promise<Outcome> {
  const state = requireUnspentState(group)
  spent.add(group)
  try {
    const outcome = await run(state)
    if (isUnchanged(outcome)) spent.delete(group)
    return outcome
  } catch (error) {
    spent.delete(group)
    throw error
  }
}

export interface NewGroup extends GroupMetadata {
  /** The id of the group: 32 random bytes. */
  readonly groupId: Uint8Array
}

/**
 * Creates a group whose only member is this device.
 * @throws RefusedError if the metadata is invalid
 */
export async function createGroup(
  engine: DeviceMlsEngine,
  { groupId, ...metadata }: NewGroup,
  nowMs: number,
): Promise<MlsGroupHandle> {
  expectLength(groupId, groupIdBytes, 'Group id')
  const extension = {
    extensionType: groupMetadataType,
    extensionData: encodeGroupMetadata(metadata),
  }
  const lifetime = lifetimeRoundedToDays(nowMs, keyPackageLifetimeMsMax)
  const own = await generateOwnPackage(engine, lifetime)
  const { suite, config } = engine
  const { publicPackage, privatePackage } = own
  return {
    mls: await mlsCreateGroup(groupId, publicPackage, privatePackage, [extension], suite, config),
  }
}

export function hasCapability(group: MlsGroupHandle, leafIndex: number, type: number): boolean {
  const node = requireUnspentState(group).ratchetTree[leafIndex * 2]
  return node?.nodeType === 'leaf' && node.leaf.capabilities.extensions.includes(type)
}

/** Whether a leaf is still that of its key package, although its client replaces it soon after joining. */
export function awaitsFirstUpdate(group: MlsGroupHandle, leafIndex: number): boolean {
  const node = requireUnspentState(group).ratchetTree[leafIndex * 2]
  const isOriginal = node?.nodeType === 'leaf' && node.leaf.leafNodeSource === 'key_package'
  return isOriginal && hasCapability(group, leafIndex, upkeepType)
}

export function describeGroup(group: MlsGroupHandle): GroupDescription {
  const state = requireUnspentState(group)
  const members = membersOf(state.ratchetTree)
  const devicesWithout = (type: number): Uint8Array[] =>
    (state.roles ? members : [])
      .filter(({ leafIndex }) => !hasCapability(group, leafIndex, type))
      .map(({ deviceKey }) => deviceKey)
  return {
    ...groupMetadataOf(state.groupContext),
    groupId: state.groupContext.groupId,
    epoch: Number(state.groupContext.epoch),
    members,
    roles: state.roles,
    olderDevices: devicesWithout(rolesType),
    upkeep: upkeepOf(state.ratchetTree),
    devicesWithoutUpkeep: devicesWithout(upkeepType),
    ownLeaf: state.privatePath.leafIndex,
    isActive: state.groupActiveState.kind === 'active',
  }
}

export function upkeepOf(tree: ClientState['ratchetTree']): Upkeep | undefined {
  const leaves = tree.flatMap((node) => (node?.nodeType === 'leaf' ? [node.leaf] : []))
  if (!leaves.every(({ capabilities }) => capabilities.extensions.includes(upkeepType)))
    return undefined
  const original = leaves.filter(({ leafNodeSource }) => leafNodeSource === 'key_package')
  return { neverUpdated: original.map((leaf) => memberFromLeaf(0, leaf).deviceKey) }
}

export function membersOf(tree: ClientState['ratchetTree']): Member[] {
  const members: Member[] = []
  for (const [i, node] of tree.entries()) {
    if (node?.nodeType === 'leaf') members.push(memberFromLeaf(i / 2, node.leaf))
  }
  return members
}

/** Returns the member at a leaf index, or undefined if the leaf is blank or outside the tree. */
export function memberAt(tree: ClientState['ratchetTree'], leafIndex: number): Member | undefined {
  const node = tree[leafIndex * 2]
  return node?.nodeType === 'leaf' ? memberFromLeaf(leafIndex, node.leaf) : undefined
}

/** Returns the members whose leaves no commit has replaced between two states of a group. */
export function unchangedMembers(before: MlsGroupHandle, after: MlsGroupHandle): Member[] {
  const [earlier, later] = [requireUnspentState(before), requireUnspentState(after)]
  return membersOf(later.ratchetTree).filter(({ leafIndex }) => {
    const [a, b] = [earlier.ratchetTree[leafIndex * 2], later.ratchetTree[leafIndex * 2]]
    return (
      a?.nodeType === 'leaf' &&
      b?.nodeType === 'leaf' &&
      equalBytes(a.leaf.hpkePublicKey, b.leaf.hpkePublicKey)
    )
  })
}

/** Caches the name and key of each leaf. Leaves are immutable, and every message needs all of them. */
const leafCache = new WeakMap<LeafNode, Omit<Member, 'leafIndex'>>()

/**
 * Returns the member that a leaf describes.
 * @throws Error if the leaf has no valid name or device key
 */
export function memberFromLeaf(leafIndex: number, leaf: LeafNode): Member {
  const known = leafCache.get(leaf)
  if (known !== undefined) return { leafIndex, ...known }
  const name = nameFromCredential(leaf.credential)
  const deviceKey = compressedKey(leaf.signaturePublicKey)
  if (name === undefined || deviceKey === undefined) throw new Error('A leaf is of nobody.')
  leafCache.set(leaf, { name, deviceKey })
  return { leafIndex, name, deviceKey }
}

/**
 * Serialises a group. The bytes are secret, since they allow decrypting the group's messages. They do not contain the
 * device's private key.
 */
export function encodeGroup(group: MlsGroupHandle): Uint8Array {
  const state = requireUnspentState(group)
  if (state.roles === undefined) return concatBytes(Uint8Array.of(groupVersion), encodeState(state))
  const roles = encodeRoles(state.roles)
  const header = Uint8Array.of(withRolesVersion, 0, 0, 0, 0)
  new DataView(header.buffer).setUint32(1, roles.length)
  return concatBytes(header, roles, encodeState(state))
}

/**
 * Restores a group from its saved bytes.
 * @throws RefusedError `malformed` or `unsupported-version` if `encodeGroup` did not produce them
 */
export function decodeGroup(engine: DeviceMlsEngine, bytes: Uint8Array): MlsGroupHandle {
  const hasRoles = bytes[0] === withRolesVersion && bytes.length >= 5
  if (bytes[0] !== groupVersion && !hasRoles) {
    throw new RefusedError('unsupported-version', 'A saved group is of another version.')
  }
  const start = hasRoles ? 5 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(1) : 1
  const roles = hasRoles ? decodeRoles(bytes.subarray(5, start)) : undefined
  // The decoder returns views of its input, and keys are overwritten after use. A copy keeps the caller's bytes intact.
  const copy = Uint8Array.from(bytes.subarray(start))
  let decoded: ReturnType<typeof decodeState>
  try {
    decoded = decodeState(copy, 0)
  } catch {
    // The decoder throws if a length field points beyond the end.
    decoded = undefined
  }
  const [state, length] = decoded ?? []
  if (state === undefined || length !== copy.length) {
    throw new RefusedError('malformed', 'A saved group is damaged.')
  }
  return { mls: { ...state, clientConfig: engine.config, ...(roles && { roles }) } }
}

/**
 * Returns a fresh `Group` value that shares this one's state. The caller must be sure that the original is never used
 * again.
 */
export function newHandleSharingState(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
): MlsGroupHandle {
  return { mls: { ...requireUnspentState(group), clientConfig: engine.config } }
}

/**
 * Overwrites the secrets of a state that is no longer needed: that of a commit which lost, or the one that a commit has
 * replaced.
 */
export function wipeGroupSecrets(group: MlsGroupHandle): void {
  const { keySchedule, secretTree, privatePath, historicalReceiverData } =
    requireUnspentState(group)
  spent.add(group)
  for (const secret of Object.values(keySchedule)) if (secret instanceof Uint8Array) secret.fill(0)
  for (const key of Object.values(privatePath.privateKeys)) key.fill(0)
  wipeSecretTree(secretTree)
  for (const {
    secretTree: old,
    senderDataSecret,
    resumptionPsk,
  } of historicalReceiverData.values()) {
    wipeSecretTree(old)
    senderDataSecret.fill(0)
    resumptionPsk.fill(0)
  }
}

export function wipeSecretTree(tree: ClientState['secretTree']): void {
  for (const { application, handshake } of tree) {
    for (const ratchet of [application, handshake]) {
      ratchet.secret.fill(0)
      for (const secret of Object.values(ratchet.unusedGenerations)) secret.fill(0)
    }
  }
}
