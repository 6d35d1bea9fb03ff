/** Encrypts and decrypts the MLS messages of a group, and reads their unencrypted headers. */

import type { ClientState, ContentTypeName, MLSMessage, PrivateMessage } from 'ts-mls'
import { createApplicationMessage } from 'ts-mls/createMessage.js'
import { decodeMlsMessage, encodeMlsMessage } from 'ts-mls/message.js'
import { decryptSenderData } from 'ts-mls/privateMessage.js'
import { processPrivateMessage } from 'ts-mls/processMessages.js'
import { emptyPskIndex } from 'ts-mls/pskIndex.js'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { encodeText } from '../../../proto/basics/utf8.js'
import { RefusedError } from '../../../proto/errors.js'
import { findNameFault, widestNameGrammar } from '../../../proto/names/names.js'
import { CertificationUnknown, type DeviceMlsEngine, keyRetentionLimitsFor } from './engine.js'
import {
  type GroupState,
  type Member,
  type MlsGroupHandle,
  memberAt,
  membersOf,
  runAndMarkGroupSpent,
} from './group.js'
import { type ReceivedCommit, receiveCommit } from './receive-commit.js'
import { countLeaves } from './tree-checks.js'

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
  | ReceivedCommit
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
  // Our leaf may have had another index before a member added us again.
  if (equalBytes(sender.deviceKey, engine.deviceKey)) return 'own'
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

/** Returns undefined unless the bytes are exactly one MLS message. */
export function decodeMessage(bytes: Uint8Array): MLSMessage | undefined {
  try {
    const [message, length] = decodeMlsMessage(bytes, 0) ?? []
    return length === bytes.length ? message : undefined
  } catch {
    // The decoder throws if a length field points beyond the end.
    return undefined
  }
}
