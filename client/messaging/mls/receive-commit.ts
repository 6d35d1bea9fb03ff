/** Checks the commit of another member, and computes the group that results from it. */
import type {
  AuthenticationService,
  ClientState,
  IncomingMessageAction,
  IncomingMessageCallback,
  PrivateMessage,
  Proposal,
  ProposalWithSender,
} from 'ts-mls'
import { unprotectPrivateMessage } from 'ts-mls/messageProtection.js'
import { processPrivateMessage } from 'ts-mls/processMessages.js'
import { emptyPskIndex } from 'ts-mls/pskIndex.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { expectAddProposalsValid } from './check-additions.js'
import { decodeCommitData } from './commit-data.js'
import { compressedKey } from './device-signatures.js'
import type { DeviceMlsEngine } from './engine.js'
import {
  type GroupState,
  type Member,
  type MlsGroupHandle,
  memberAt,
  memberFromLeaf,
  membersOf,
  wipeSecretTree,
} from './group.js'
import { rolesAfterCommit } from './role-transition.js'
import type { CommitSummary } from './roles.js'
import { isMovable, withMovedSequencer } from './sequencer-move.js'
import { countLeaves, expectStillSound } from './tree-checks.js'

export interface ReceivedCommit {
  readonly kind: 'commit'
  readonly group: MlsGroupHandle
  readonly committer: Member
  /** The added devices. Empty if this device was itself removed. The caller checks that their names list them. */
  readonly added: readonly Member[]
  readonly removed: readonly Member[]
  /** Leaf indices that the committer says it removed only because their names no longer list them. */
  readonly unlistedLeaves: readonly number[]
  /** The time that the committer states, if any. */
  readonly madeAtMs?: number
  /** The names without a device that the committer says are no members any more. */
  readonly ended?: readonly string[]
  readonly isSelfRemoved: boolean
  /** Whether the commit removed this device and added it again. A Welcome then brings it back. */
  readonly isSelfRenewed: boolean
  /** The caller checks that the committer's role allows the commit, before it saves the group. */
  readonly summary: CommitSummary
}

/**
 * Accepts every credential in a received commit. A device that was offline receives commits long after they were made,
 * when a name may no longer list the added device or the committer. If it refused such a commit, it could never follow
 * the group again.
 */
const acceptAllCredentials: AuthenticationService = { validateCredential: async () => true }

/**
 * Decrypts a commit to read its proposals before ts-mls processes it. ts-mls then decrypts it again with the same key.
 */
async function decryptCommitProposals(
  { suite }: DeviceMlsEngine,
  { keySchedule, secretTree, ratchetTree, groupContext, clientConfig }: ClientState,
  message: PrivateMessage,
): Promise<Proposal[]> {
  const { content } = await unprotectPrivateMessage(
    keySchedule.senderDataSecret,
    message,
    secretTree,
    ratchetTree,
    groupContext,
    clientConfig.keyRetentionConfig,
    suite,
  )
  const body = content.content
  if (body.contentType !== 'commit') throw new Error('Another content than it says.')
  return body.commit.proposals.flatMap((one) =>
    one.proposalOrRefType === 'proposal' ? [one.proposal] : [],
  )
}

/** @throws Error if the commit is invalid */
export async function receiveCommit(
  engine: DeviceMlsEngine,
  state: GroupState,
  message: PrivateMessage,
  sender: number,
): Promise<ReceivedCommit> {
  const { leafIndex: ownLeaf } = state.privatePath
  let seen: { proposals: ProposalWithSender[]; senderLeafIndex: number | undefined } | undefined
  let isSelfRemoved = false
  const onCommit: IncomingMessageCallback = (incoming): IncomingMessageAction => {
    if (incoming.kind !== 'commit') return 'reject'
    seen = incoming
    isSelfRemoved = incoming.proposals.some(({ proposal }) => isRemovalOf(proposal, ownLeaf))
    const areAllowed = incoming.proposals.every(({ proposal }) => isAllowedProposal(proposal))
    return areAllowed && !isSelfRemoved ? 'accept' : 'reject'
  }
  const accepting = {
    ...state,
    clientConfig: { ...state.clientConfig, authService: acceptAllCredentials },
  }
  await expectAddProposalsValid(
    engine.suite,
    accepting,
    await decryptCommitProposals(engine, state, message),
    sender,
  )
  const result = await processPrivateMessage(
    accepting,
    message,
    emptyPskIndex,
    engine.suite,
    onCommit,
  )
  if (result.kind !== 'newState' || seen === undefined) throw new Error('Not what it says.')
  const { proposals, senderLeafIndex = -1 } = seen
  const committer = memberAt(state.ratchetTree, senderLeafIndex)
  if (committer === undefined) throw new Error('Nobody of the group made it.')
  if (!proposals.every(({ proposal }) => isAllowedProposal(proposal))) {
    throw new Error('It changes what a commit may not change.')
  }
  const removed = membersRemovedBy(proposals, state.ratchetTree)
  const proposed = proposals.flatMap(({ proposal }) =>
    proposal.proposalType === 'add' ? [memberFromLeaf(0, proposal.add.keyPackage.leafNode)] : [],
  )
  const isGroupMovable = isMovable(state)
  const { claim, unlistedLeaves, sequencer, madeAtMs, awaited, ended } = decodeCommitData(
    message.authenticatedData,
    {
      mayMove: isGroupMovable && proposals.length === 0,
      mayHaveTime: isGroupMovable,
    },
  )
  const summary: CommitSummary = {
    sender: committer.name,
    added: proposed,
    removed,
    claim,
    ...(sequencer && { isMove: true }),
  }
  if (isSelfRemoved) {
    // A removed device cannot decrypt the commit's secrets. ts-mls would not notice the removal if the same commit
    // gives our leaf to a new member.
    const mls = { ...state, groupActiveState: { kind: 'removedFromGroup' } as const }
    const isSelfRenewed = proposals.some(({ proposal }) => isAdditionOf(proposal, engine.deviceKey))
    const details = {
      committer,
      added: [],
      removed,
      unlistedLeaves,
      ...(madeAtMs && { madeAtMs }),
      isSelfRemoved,
      isSelfRenewed,
      summary,
    }
    return { kind: 'commit', group: { mls }, ...details }
  }
  const { ratchetTree } = result.newState
  const successor = memberAt(ratchetTree, committer.leafIndex)
  if (successor === undefined || !isSameDevice(committer, successor)) {
    throw new Error('It changes who its maker is.')
  }
  if (countLeaves(ratchetTree) > groupDevicesMax) throw new Error('It makes the group too large.')
  expectStillSound(state.ratchetTree, ratchetTree)
  const added = membersAddedBy(proposals, ratchetTree)
  const roles = rolesAfterCommit(state, summary, unlistedLeaves, awaited)
  wipeAfterCommit(state, result)
  const next = sequencer
    ? withMovedSequencer(result.newState, committer.leafIndex, sequencer)
    : result.newState
  return {
    kind: 'commit',
    group: { mls: { ...next, clientConfig: state.clientConfig, roles } },
    summary,
    committer,
    added,
    removed,
    unlistedLeaves,
    ...(madeAtMs && { madeAtMs }),
    ...(ended && { ended }),
    isSelfRemoved,
    isSelfRenewed: false,
  }
}

type Tree = MlsGroupHandle['mls']['ratchetTree']

/**
 * Whether a commit may contain this proposal. Only Add and Remove are allowed: only a move changes the metadata, members
 * join by Welcome, and there are no external keys.
 */
function isAllowedProposal({ proposalType }: Proposal): boolean {
  return proposalType === 'add' || proposalType === 'remove'
}

function isRemovalOf(proposal: Proposal, leafIndex: number): boolean {
  return proposal.proposalType === 'remove' && proposal.remove.removed === leafIndex
}

function isAdditionOf(proposal: Proposal, deviceKey: Uint8Array): boolean {
  if (proposal.proposalType !== 'add') return false
  const added = compressedKey(proposal.add.keyPackage.leafNode.signaturePublicKey)
  return added !== undefined && equalBytes(added, deviceKey)
}

function membersRemovedBy(proposals: readonly ProposalWithSender[], before: Tree): Member[] {
  return proposals.flatMap(({ proposal }) => {
    if (proposal.proposalType !== 'remove') return []
    return memberAt(before, proposal.remove.removed) ?? []
  })
}

function membersAddedBy(proposals: readonly ProposalWithSender[], after: Tree): Member[] {
  const members = membersOf(after)
  return proposals.flatMap(({ proposal }) => {
    if (proposal.proposalType !== 'add') return []
    const deviceKey = compressedKey(proposal.add.keyPackage.leafNode.signaturePublicKey)
    return members.filter((member) => deviceKey && equalBytes(member.deviceKey, deviceKey))
  })
}

function isSameDevice(a: Member, b: Member): boolean {
  return a.name === b.name && equalBytes(a.deviceKey, b.deviceKey)
}

/**
 * Overwrites the secrets that a commit has made obsolete, except those that late messages of recent epochs still need.
 */
function wipeAfterCommit(
  before: MlsGroupHandle['mls'],
  { newState, consumed }: { newState: MlsGroupHandle['mls']; consumed: readonly Uint8Array[] },
): void {
  for (const secret of consumed) secret.fill(0)
  for (const [epoch, old] of before.historicalReceiverData) {
    if (newState.historicalReceiverData.has(epoch)) continue
    wipeSecretTree(old.secretTree)
    old.senderDataSecret.fill(0)
    old.resumptionPsk.fill(0)
  }
}
