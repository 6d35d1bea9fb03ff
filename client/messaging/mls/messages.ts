/** Encrypts and decrypts the MLS messages of a group, and reads their unencrypted headers. */
import type {
  AuthenticationService,
  ClientState,
  ContentTypeName,
  IncomingMessageAction,
  IncomingMessageCallback,
  MLSMessage,
  PrivateMessage,
  Proposal,
  ProposalWithSender,
} from 'ts-mls'
import { createApplicationMessage } from 'ts-mls/createMessage.js'
import { decodeMlsMessage, encodeMlsMessage } from 'ts-mls/message.js'
import { unprotectPrivateMessage } from 'ts-mls/messageProtection.js'
import { decryptSenderData } from 'ts-mls/privateMessage.js'
import { processPrivateMessage } from 'ts-mls/processMessages.js'
import { emptyPskIndex } from 'ts-mls/pskIndex.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { encodeText } from '../../../proto/basics/utf8.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { findNameFault, widestNameGrammar } from '../../../proto/names/names.js'
import { expectAddProposalsValid } from './check-additions.js'
import { decodeCommitData } from './commit-data.js'
import { compressedKey } from './device-signatures.js'
import { CertificationUnknown, type DeviceMlsEngine, keyRetentionLimitsFor } from './engine.js'
import {
  type GroupState,
  type Member,
  type MlsGroupHandle,
  memberAt,
  memberFromLeaf,
  membersOf,
  requireUnspentState,
  runAndMarkGroupSpent,
  wipeSecretTree,
} from './group.js'
import { rolesAfterCommit } from './role-transition.js'
import type { CommitSummary } from './roles.js'
import { isMovable, withMovedSequencer } from './sequencer-move.js'
import { countLeaves, expectStillSound } from './tree-checks.js'

/** The unencrypted part of an MLS message, which is visible to anyone who has opened its envelope. */
export type MlsMessageHeader =
  | { readonly kind: 'welcome'; readonly keyPackageRefs: readonly Uint8Array[] }
  | {
      readonly kind: 'private'
      readonly groupId: Uint8Array
      readonly epoch: number
      readonly contentType: ContentTypeName
    }

export type ReceiveResult =
  | {
      readonly kind: 'application'
      readonly group: MlsGroupHandle
      /** The member whose device signed the message, as of the message's epoch. It may have been removed since. */
      readonly sender: Member
      /** The members of the message's epoch, who can all decrypt it. */
      readonly audience: readonly Member[]
      readonly epoch: number
      readonly content: Uint8Array
    }
  | {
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
  /** The message must be kept until the preceding commits have arrived. The group is unchanged. */
  | { readonly kind: 'future-epoch'; readonly epoch: number }
  /**
   * The message claims to be from this device. Any member can forge such an echo, so it proves nothing: our own commit
   * has won only if the sequencer returns exactly its bytes.
   */
  | { readonly kind: 'own' }
  | ReplayedMessage
  | { readonly kind: 'old-epoch' | 'undecryptable'; readonly reason: string }

interface ReplayedMessage {
  readonly kind: 'replayed'
  readonly reason: string
  /** The sender that the message claims. Any member can forge that. */
  readonly sender: Member
  /** Whether so many later messages came first that the key may have been deleted unused. */
  readonly mayBeNew: boolean
}

export type ReceivedCommit = Extract<ReceiveResult, { kind: 'commit' }>

/** Reads the unencrypted part of an MLS message. Returns undefined unless it is a Welcome or a PrivateMessage. */
export function readMessageHeader(bytes: Uint8Array): MlsMessageHeader | undefined {
  const message = decodeMessage(bytes)
  if (message?.wireformat === 'mls_welcome') {
    const keyPackageRefs = message.welcome.secrets.map(({ newMember }) => newMember)
    return { kind: 'welcome', keyPackageRefs }
  }
  if (message?.wireformat !== 'mls_private_message') return undefined
  const { groupId, epoch, contentType } = message.privateMessage
  return { kind: 'private', groupId, epoch: Number(epoch), contentType }
}

/** Returns the name that an application message states outside its ciphertext, if any. Nothing proves that name. */
export function readSenderHint(bytes: Uint8Array): string | undefined {
  const message = decodeMessage(bytes)
  if (message?.wireformat !== 'mls_private_message') return undefined
  const { contentType, authenticatedData } = message.privateMessage
  const name = new TextDecoder().decode(authenticatedData)
  return contentType === 'application' && !findNameFault(name, widestNameGrammar) ? name : undefined
}

/**
 * Encrypts a content for the group. Save the returned group before sending the message, because the key that encrypted
 * it is used up.
 * @param senderHint The name that a receiver without the group's state can ask for it.
 * @throws RefusedError `not-owner` if this device has been removed
 */
export function encryptApplicationMessage(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
  content: Uint8Array,
  senderHint = '',
): Promise<{ group: MlsGroupHandle; message: Uint8Array }> {
  return runAndMarkGroupSpent(group, async (state) => {
    if (state.groupActiveState.kind !== 'active') {
      throw new RefusedError('not-owner', 'This device is no longer in the group.')
    }
    const authenticatedData = encodeText(senderHint)
    const made = await createApplicationMessage(state, content, engine.suite, authenticatedData)
    for (const secret of made.consumed) secret.fill(0)
    const { privateMessage } = made
    const message = encodeMlsMessage({
      version: 'mls10',
      wireformat: 'mls_private_message',
      privateMessage,
    })
    return { group: { mls: { ...made.newState, roles: state.roles } }, message }
  })
}

/**
 * Decrypts and verifies a message. It never throws for hostile bytes.
 *
 * Only the results `application` and `commit` change the group, and spend the value that was passed in. The caller must
 * save the new group and the message in one transaction.
 * @param mayLackMessagesOf Whether earlier messages of a member may still come, so that more of its skipped keys are kept.
 * @throws any error of `isCertified`. The group is then unchanged.
 */
export function decryptAndVerifyMessage(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
  bytes: Uint8Array,
  mayLackMessagesOf: (sender: Member) => boolean = () => true,
): Promise<ReceiveResult> {
  const run = (state: ClientState) =>
    decodeAndDecryptMessage(engine, state, bytes, mayLackMessagesOf)
  return runAndMarkGroupSpent(group, run, (received) => !('group' in received))
}

async function decodeAndDecryptMessage(
  engine: DeviceMlsEngine,
  state: ClientState,
  bytes: Uint8Array,
  mayLackMessagesOf: (sender: Member) => boolean,
): Promise<ReceiveResult> {
  const message = decodeMessage(bytes)
  if (message?.wireformat !== 'mls_private_message')
    return undecryptableResult('It is not a private message.')
  const { privateMessage } = message
  const { groupId, epoch, contentType } = privateMessage
  if (!equalBytes(groupId, state.groupContext.groupId))
    return undecryptableResult('It belongs to another group.')
  if (state.groupActiveState.kind !== 'active')
    return undecryptableResult('This device was removed.')
  if (contentType === 'proposal') return undecryptableResult('It is a proposal without a commit.')
  const { epoch: currentEpoch } = state.groupContext
  if (epoch > currentEpoch) return { kind: 'future-epoch', epoch: Number(epoch) }
  const isCommit = contentType === 'commit'
  if (epoch < currentEpoch && (isCommit || !state.historicalReceiverData.has(epoch))) {
    return { kind: 'old-epoch', reason: `Of epoch ${epoch}, now is ${currentEpoch}.` }
  }
  try {
    const claimed = await unverifiedSenderOf(engine, state, privateMessage)
    if (claimed === 'own') return { kind: 'own' }
    if ('kind' in claimed) return claimed
    const { sender, skippedKeys } = claimed
    // This message may reveal a gap, so the keys that it skips are always kept.
    const keptKeysMin = mayLackMessagesOf(sender)
      ? keyRetentionLimitsFor(2).retainKeysForGenerations
      : skippedKeys
    return isCommit
      ? await receiveCommit(engine, state, privateMessage, sender.leafIndex)
      : await decryptApplicationMessage(engine, state, privateMessage, sender, keptKeysMin)
  } catch (error) {
    if (error instanceof CertificationUnknown) throw error.cause
    return undecryptableResult(error instanceof Error ? error.message : String(error))
  }
}

function undecryptableResult(reason: string): ReceiveResult {
  return { kind: 'undecryptable', reason }
}

/**
 * Returns the member that a message claims as its sender. The claim is unverified until ts-mls has checked the
 * signature.
 *
 * ts-mls does not report the sender of an application message, so this function decrypts the sender data too. The same
 * bytes under the same key give the same leaf whose signature over the content ts-mls then verifies.
 * @throws Error if the message is invalid
 */
async function unverifiedSenderOf(
  engine: DeviceMlsEngine,
  state: ClientState,
  message: PrivateMessage,
): Promise<{ sender: Member; skippedKeys: number } | 'own' | ReplayedMessage> {
  const isCurrent = message.epoch === state.groupContext.epoch
  const past = state.historicalReceiverData.get(message.epoch)
  const secret = isCurrent ? state.keySchedule.senderDataSecret : past?.senderDataSecret
  const tree = isCurrent ? state.ratchetTree : past?.ratchetTree
  const secrets = isCurrent ? state.secretTree : past?.secretTree
  if (secret === undefined || tree === undefined || secrets === undefined) {
    throw new Error('Its epoch is not known.')
  }
  const data = await decryptSenderData(message, secret, engine.suite)
  const sender = data && memberAt(tree, data.leafIndex)
  if (data === undefined || sender === undefined) throw new Error('It names no member.')
  if (data.leafIndex === state.privatePath.leafIndex) return 'own'
  const node = secrets[data.leafIndex * 2]
  const ratchet = message.contentType === 'application' ? node?.application : node?.handshake
  if (ratchet === undefined) throw new Error('Its sender has no keys.')
  const isGone =
    data.generation < ratchet.generation && ratchet.unusedGenerations[data.generation] === undefined
  if (!isGone) return { sender, skippedKeys: data.generation - ratchet.generation }
  const skipped = Object.keys(ratchet.unusedGenerations).map(Number)
  const isFull = skipped.length >= keyRetentionLimitsFor(countLeaves(tree)).retainKeysForGenerations
  const mayBeNew = isFull && data.generation < Math.min(...skipped)
  return { kind: 'replayed', reason: 'Its key was used already, or given up.', sender, mayBeNew }
}

async function decryptApplicationMessage(
  engine: DeviceMlsEngine,
  state: GroupState,
  message: PrivateMessage,
  sender: Member,
  keptKeysMin: number,
): Promise<ReceiveResult> {
  const past = state.historicalReceiverData.get(message.epoch)
  const tree = message.epoch === state.groupContext.epoch ? state.ratchetTree : past?.ratchetTree
  const audience = tree === undefined ? [] : membersOf(tree)
  const keyRetentionConfig = keyRetentionLimitsFor(audience.length, keptKeysMin)
  const clientConfig = { ...state.clientConfig, keyRetentionConfig }
  const keeping = { ...state, clientConfig }
  const result = await processPrivateMessage(keeping, message, emptyPskIndex, engine.suite)
  if (result.kind !== 'applicationMessage') throw new Error('Another content than it says.')
  for (const secret of result.consumed) secret.fill(0)
  return {
    kind: 'application',
    group: { mls: { ...result.newState, roles: state.roles } },
    sender,
    audience,
    epoch: Number(message.epoch),
    content: result.message,
  }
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

/** Whether this device has signed a commit for the group's epoch with keys that this state has not used. The group is unchanged. */
export async function isOwnSignedCommit(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
  bytes: Uint8Array,
): Promise<boolean> {
  const state = requireUnspentState(group)
  const message = decodeMessage(bytes)
  if (
    message?.wireformat !== 'mls_private_message' ||
    message.privateMessage.epoch !== state.groupContext.epoch
  )
    return false
  try {
    await decryptCommitProposals(engine, state, message.privateMessage)
    return (await unverifiedSenderOf(engine, state, message.privateMessage)) === 'own'
  } catch {
    return false
  }
}

async function receiveCommit(
  engine: DeviceMlsEngine,
  state: GroupState,
  message: PrivateMessage,
  sender: number,
): Promise<ReceiveResult> {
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

function decodeMessage(bytes: Uint8Array): MLSMessage | undefined {
  try {
    const [message, length] = decodeMlsMessage(bytes, 0) ?? []
    return length === bytes.length ? message : undefined
  } catch {
    // The decoder throws if a length field points beyond the end.
    return undefined
  }
}
