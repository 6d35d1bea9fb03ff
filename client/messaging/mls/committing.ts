/** Creates commits, which change the members of a group or renew this device's keys. */

import type { ClientState, CreateCommitResult, KeyPackage, Proposal } from 'ts-mls'
import { createCommit } from 'ts-mls/createCommit.js'
import { encodeMlsMessage } from 'ts-mls/message.js'
import { consumeRatchet } from 'ts-mls/secretTree.js'
import { leafToNodeIndex, toLeafIndex } from 'ts-mls/treemath.js'
import { catchRefusal, RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { describeReason } from '../../../proto/reasons.js'
import { expectAddProposalsValid } from './check-additions.js'
import { encodeCommitData } from './commit-data.js'
import { CertificationUnknown, type DeviceMlsEngine } from './engine.js'
import {
  decodeGroup,
  encodeGroup,
  type GroupState,
  type MlsGroupHandle,
  memberFromLeaf,
  membersOf,
  requireUnspentState,
  runAndMarkGroupSpent,
} from './group.js'
import { type InviterStatements, statementExtensionsOf } from './group-info.js'
import { capabilities, decodeKeyPackage } from './key-packages.js'
import { rolesAfterCommit } from './role-transition.js'
import { type CommitSummary, encodeRoles, type RoleClaim, rolesType } from './roles.js'
import { isMovable, withMovedSequencer } from './sequencer-move.js'
import { countLeaves, expectStillSound, expectUniqueKeys } from './tree-checks.js'

const beyond64Bits = 1n << 64n

/** The change that a commit makes. If it adds and removes no one, the commit only renews this device's keys. */
export interface MembershipChange extends InviterStatements {
  /** The key packages of the devices to add, already verified by `openKeyPackage`. */
  readonly add?: readonly Uint8Array[]
  /**
   * The leaf indices to remove. They must not include this device's own leaf, which MLS lets only other members remove.
   */
  readonly remove?: readonly number[]
  /** The roles after the commit. The caller checks that this device may make it. */
  readonly claim?: RoleClaim | undefined
  /**
   * The leaves in `remove` that are removed only because their names no longer list them. The commit carries them as
   * authenticated data.
   */
  readonly unlisted?: readonly number[]
  /** The members that have no device in the group. The commit states them only if the group is movable. */
  readonly awaited?: readonly string[]
  /** The names without a device that are no members any more. The same condition applies. */
  readonly ended?: readonly string[]
  /** Our home node that orders the commits from now on. The group must be movable, and the commit otherwise empty. */
  readonly sequencer?: Uint8Array
  /** The present time. The commit states it only if the group is movable. */
  readonly madeAtMs?: number
}

export interface CommitResult {
  /** The commit, as an MLS message for the sequencer and the members. */
  readonly commit: Uint8Array
  /** The Welcome for all added devices, as an MLS message. Undefined if none was added. */
  readonly welcome: Uint8Array | undefined
  /**
   * The group before the commit, which continues if another commit wins. It replaces the state that was passed in,
   * since the key that encrypted this commit must not encrypt another one.
   */
  readonly current: MlsGroupHandle
  /** The group after the commit, for use once the sequencer has accepted it. */
  readonly next: MlsGroupHandle
}

/**
 * Creates a commit without applying it. The caller saves `current` and `next`, and then sends the commit.
 * - If the sequencer accepts it, continue with `next`, and call `wipeGroupSecrets(current)`.
 * - If another commit wins, call `wipeGroupSecrets(next)`, let `current` receive the winner, and make the change again from
 *   there.
 *
 * A commit that only adds members does not renew this device's keys (RFC 9420 section 12.4).
 * @throws RefusedError if the change is impossible (an uncertified key package, a duplicate member, a blank leaf), and
 *   any error of `isCertified`. The state that was passed in is then still usable.
 */
export function createPendingMlsCommit(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
  change: MembershipChange,
): Promise<CommitResult> {
  return runAndMarkGroupSpent(group, (state) => createCommitFromState(engine, state, change))
}

async function createCommitFromState(
  engine: DeviceMlsEngine,
  state: GroupState,
  change: MembershipChange,
): Promise<CommitResult> {
  expectNewKeys(state, change)
  const context = { state: withCurrentCapabilities(state, change), cipherSuite: engine.suite }
  const extraProposals = proposalsOf(change)
  const stated = isMovable(state) ? change : { ...change, madeAtMs: 0, awaited: [], ended: [] }
  const roles = rolesAfterCommit(
    state,
    commitSummaryOf(state, change),
    stated.unlisted,
    stated.awaited,
  )
  const options = {
    extraProposals,
    ratchetTreeExtension: true,
    authenticatedData: encodeCommitData(stated),
    groupInfoExtensions: [
      ...(roles ? [{ extensionType: rolesType, extensionData: encodeRoles(roles) }] : []),
      ...statementExtensionsOf(change, Number(state.groupContext.epoch)),
    ],
  }
  let result: CreateCommitResult
  try {
    await expectAddProposalsValid(engine.suite, state, extraProposals, state.privatePath.leafIndex)
    result = await createCommit(context, options)
  } catch (error) {
    if (error instanceof CertificationUnknown) throw error.cause
    throw new RefusedError('malformed', `Could not change the group: ${String(error)}`)
  }
  const { welcome } = result
  const newState = change.sequencer
    ? withMovedSequencer(result.newState, state.privatePath.leafIndex, change.sequencer)
    : result.newState
  if (countLeaves(newState.ratchetTree) > groupDevicesMax) {
    throw new RefusedError(
      'oversized',
      describeReason({ code: 'group-too-large', limit: String(groupDevicesMax) }),
    )
  }
  expectStillSound(state.ratchetTree, newState.ratchetTree)
  // `next` is a deep copy, so that either state can be wiped while the other stays in use.
  const next = decodeGroup(engine, encodeGroup({ mls: { ...newState, roles } }))
  const leaf = leafToNodeIndex(toLeafIndex(state.privatePath.leafIndex))
  const used = await consumeRatchet(state.secretTree, leaf, 'commit', engine.suite)
  for (const secret of used.consumed) secret.fill(0)
  return {
    commit: encodeMlsMessage(result.commit),
    welcome: welcome && encodeMlsMessage({ version: 'mls10', wireformat: 'mls_welcome', welcome }),
    current: { mls: { ...state, secretTree: used.newTree } },
    next,
  }
}

/** Describes our commit as its receivers will see it. */
function commitSummaryOf(
  state: GroupState,
  { add = [], remove = [], claim }: MembershipChange,
): CommitSummary {
  const members = membersOf(state.ratchetTree)
  const own = members.find(({ leafIndex }) => leafIndex === state.privatePath.leafIndex)
  return {
    sender: own?.name ?? '',
    added: add.map((bytes) => memberFromLeaf(0, decodeKeyPackage(bytes).leafNode)),
    removed: members.filter(({ leafIndex }) => remove.includes(leafIndex)),
    claim,
  }
}

/**
 * Returns the state to commit from. If the commit replaces our leaf, the new leaf announces this client's current
 * capabilities, not those it had when it joined. A commit that only adds members leaves our leaf unchanged.
 */
function withCurrentCapabilities(
  state: ClientState,
  { add = [], remove = [] }: MembershipChange,
): ClientState {
  const at = state.privatePath.leafIndex * 2
  const own = state.ratchetTree[at]
  if (own?.nodeType !== 'leaf' || (add.length > 0 && remove.length === 0)) return state
  const leaf = { ...own.leaf, capabilities }
  return { ...state, ratchetTree: state.ratchetTree.with(at, { nodeType: 'leaf', leaf }) }
}

/**
 * Returns an error message if a key package repeats a key that is already in the tree, and otherwise undefined. An
 * attacker could copy a member's key into a package, and the whole commit would then fail, so that no one could be
 * added.
 * @param remove The leaf indices that the same change removes.
 */
export function describeDuplicateKey(
  group: MlsGroupHandle,
  keyPackage: Uint8Array,
  remove: readonly number[],
): string | undefined {
  const tree = withoutLeaves(requireUnspentState(group).ratchetTree, remove)
  return catchRefusal(() => expectNewKeysOf(tree, [keyPackage]))?.message
}

/**
 * Checks that no added key package repeats a key in the tree.
 * @throws RefusedError that names the owner of the key
 */
function expectNewKeys(
  { ratchetTree }: ClientState,
  { add = [], remove = [] }: MembershipChange,
): void {
  expectNewKeysOf(withoutLeaves(ratchetTree, remove), add)
}

function withoutLeaves(tree: ClientState['ratchetTree'], remove: readonly number[]) {
  const gone = remove.map((leafIndex) => leafIndex * 2)
  return tree.map((node, i) => (gone.includes(i) ? undefined : node))
}

function expectNewKeysOf(tree: ClientState['ratchetTree'], add: readonly Uint8Array[]): void {
  if (add.length === 0) return
  const leaves = add.map((bytes) => decodeKeyPackage(bytes).leafNode)
  try {
    expectUniqueKeys(tree, leaves)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    throw new RefusedError('malformed', `Could not add a member. ${reason}`)
  }
}

function proposalsOf({ add = [], remove = [] }: MembershipChange): Proposal[] {
  return [
    ...remove.map((removed): Proposal => ({ proposalType: 'remove', remove: { removed } })),
    ...add.map((bytes): Proposal => {
      return {
        proposalType: 'add',
        add: { keyPackage: withUnboundedLifetime(decodeKeyPackage(bytes)) },
      }
    }),
  ]
}

/**
 * Returns a key package that passes the lifetime check of ts-mls at any time.
 *
 * `openKeyPackage` has already checked the lifetime by the nodes' clocks. ts-mls checks it again by this computer's
 * clock, and would refuse an expired last-resort package. Both bounds are encoded in 64 bits, so moving them by 2^64
 * affects the comparison but not the encoded package.
 */
function withUnboundedLifetime(keyPackage: KeyPackage): KeyPackage {
  const { leafNode } = keyPackage
  const { notBefore, notAfter } = leafNode.lifetime
  const lifetime = { notBefore: notBefore - beyond64Bits, notAfter: notAfter + beyond64Bits }
  return { ...keyPackage, leafNode: { ...leafNode, lifetime } }
}
