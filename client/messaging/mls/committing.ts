/** Changes of a group: who is in it, and fresh keys. */

import type { ClientState, CreateCommitResult, KeyPackage, Proposal } from 'ts-mls'
import { createCommit } from 'ts-mls/createCommit.js'
import { encodeMlsMessage } from 'ts-mls/message.js'
import { consumeRatchet } from 'ts-mls/secretTree.js'
import { leafToNodeIndex, toLeafIndex } from 'ts-mls/treemath.js'
import { RefusedError, refusedBy } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { describeReason } from '../../../proto/reasons.js'
import { expectAddable } from './additions.js'
import { encodeCommitData } from './commit-data.js'
import { CertificationUnknown, type Engine } from './engine.js'
import {
  decodeGroup,
  encodeGroup,
  type Group,
  type GroupState,
  liveState,
  memberOf,
  membersOf,
  using,
} from './group.js'
import { capabilities, decodeKeyPackage } from './key-packages.js'
import { rolesAfter } from './role-transition.js'
import { type CommitSummary, encodeRoles, type RoleClaim, rolesType } from './roles.js'
import { expectStillSound, expectUniqueKeys, leavesOf } from './tree-checks.js'

const beyond64Bits = 1n << 64n

/** Nothing to add and nobody to remove: a commit that only renews this device's keys. */
export interface Change {
  /** Key packages, opened before. */
  readonly add?: readonly Uint8Array[]
  /** Leaf indices; not this device's own, which MLS lets only others remove. */
  readonly remove?: readonly number[]
  /** The roles after the commit. The caller checks that this device may make it. */
  readonly claim?: RoleClaim | undefined
  /** Those of `remove` that go only because their names no longer list them. The commit carries them as authenticated data. */
  readonly unlisted?: readonly number[]
}

export interface Committed {
  /** An MLS message for the sequencer and the members. */
  readonly commit: Uint8Array
  /** An MLS message for all that were added; undefined when none was. */
  readonly welcome: Uint8Array | undefined
  /**
   * The group before the commit, which goes on if another commit wins. It replaces the state that was given,
   * since the key that encrypted this commit must not encrypt another one.
   */
  readonly current: Group
  /** The group after the commit, once the sequencer has taken it. */
  readonly next: Group
}

/**
 * Nothing has happened to the group yet: save `current` and `next`, then send. When the sequencer took the
 * commit, go on with `next` and `forget(current)`; when another one won, `forget(next)`, let `current` receive the
 * winner, and make the change anew from there.
 *
 * A commit that only adds carries no fresh keys of this device (RFC 9420 section 12.4).
 * @throws RefusedError when the change is not possible (a package that is not certified, a member twice, an
 *   empty leaf), and what `isCertified` throws; the state that was given can then still be used
 */
export function commit(engine: Engine, group: Group, change: Change): Promise<Committed> {
  return using(group, (state) => commitFrom(engine, state, change))
}

async function commitFrom(engine: Engine, state: GroupState, change: Change): Promise<Committed> {
  expectNewKeys(state, change)
  const context = { state: withPresentAbilities(state, change), cipherSuite: engine.suite }
  const extraProposals = proposalsOf(change)
  const roles = rolesAfter(state, summaryOf(state, change))
  const options = {
    extraProposals,
    ratchetTreeExtension: true,
    authenticatedData: encodeCommitData(change),
    groupInfoExtensions: roles
      ? [{ extensionType: rolesType, extensionData: encodeRoles(roles) }]
      : [],
  }
  let result: CreateCommitResult
  try {
    await expectAddable(engine.suite, state, extraProposals, state.privatePath.leafIndex)
    result = await createCommit(context, options)
  } catch (error) {
    if (error instanceof CertificationUnknown) throw error.cause
    throw new RefusedError('malformed', `Could not change the group: ${String(error)}`)
  }
  const { newState, welcome } = result
  if (leavesOf(newState.ratchetTree) > groupDevicesMax) {
    throw new RefusedError(
      'oversized',
      describeReason({ code: 'group-too-large', limit: String(groupDevicesMax) }),
    )
  }
  expectStillSound(state.ratchetTree, newState.ratchetTree)
  // A copy of its own, so that either can be forgotten while the other lives.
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
function summaryOf(state: GroupState, { add = [], remove = [], claim }: Change): CommitSummary {
  const members = membersOf(state.ratchetTree)
  const own = members.find(({ leafIndex }) => leafIndex === state.privatePath.leafIndex)
  return {
    sender: own?.name ?? '',
    added: add.map((bytes) => memberOf(0, decodeKeyPackage(bytes).leafNode)),
    removed: members.filter(({ leafIndex }) => remove.includes(leafIndex)),
    claim,
  }
}

/**
 * The state to commit from. A commit that brings a new leaf of ours says what our program can do by now, and not what it
 * could when it joined. One that only adds leaves our leaf as it is.
 */
function withPresentAbilities(state: ClientState, { add = [], remove = [] }: Change): ClientState {
  const at = state.privatePath.leafIndex * 2
  const own = state.ratchetTree[at]
  if (own?.nodeType !== 'leaf' || (add.length > 0 && remove.length === 0)) return state
  const leaf = { ...own.leaf, capabilities }
  return { ...state, ratchetTree: state.ratchetTree.with(at, { nodeType: 'leaf', leaf }) }
}

/**
 * Why a key package cannot be added to a group: somebody could copy the key of a member, and nobody could be added then.
 * Undefined: it can. @param remove leaf indices that the same change removes
 */
export function copiedKeyOf(
  group: Group,
  keyPackage: Uint8Array,
  remove: readonly number[],
): string | undefined {
  const tree = without(liveState(group).ratchetTree, remove)
  return refusedBy(() => expectNewKeysOf(tree, [keyPackage]))?.message
}

/** @throws RefusedError that names whose key is there already */
function expectNewKeys({ ratchetTree }: ClientState, { add = [], remove = [] }: Change): void {
  expectNewKeysOf(without(ratchetTree, remove), add)
}

function without(tree: ClientState['ratchetTree'], remove: readonly number[]) {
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

function proposalsOf({ add = [], remove = [] }: Change): Proposal[] {
  return [
    ...remove.map((removed): Proposal => ({ proposalType: 'remove', remove: { removed } })),
    ...add.map((bytes): Proposal => {
      return { proposalType: 'add', add: { keyPackage: timeless(decodeKeyPackage(bytes)) } }
    }),
  ]
}

/**
 * Whether a key package is in its time was judged where it was opened, by the nodes' clocks. ts-mls does so once more, by
 * this computer's clock, and would refuse last resorts whose time is over. Both numbers are written as 64 bits: what is
 * beyond them is compared and not written, so that the package stays the same.
 */
function timeless(keyPackage: KeyPackage): KeyPackage {
  const { leafNode } = keyPackage
  const { notBefore, notAfter } = leafNode.lifetime
  const lifetime = { notBefore: notBefore - beyond64Bits, notAfter: notAfter + beyond64Bits }
  return { ...keyPackage, leafNode: { ...leafNode, lifetime } }
}
