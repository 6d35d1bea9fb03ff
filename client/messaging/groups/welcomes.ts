/** Handles MLS Welcomes: decides whether to join the group, and creates or updates its conversation. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { pinOwnerKeyIfNewContact } from '../contacts/contacts.js'
import { conversationOf, isNotesToSelf } from '../conversations/conversation-view.js'
import { addSystemMessage, clampedArrivalTimeMs } from '../conversations/history.js'
import { doubtLifetime } from '../conversations/unconfirmed-lifetime.js'
import { pruneLeafUpdates } from '../legacy/missed-leaf-updates.js'
import { askIfSuccessor } from '../legacy/missed-successors.js'
import { resendInNewDirectGroup } from '../legacy/resend-to-new-devices.js'
import { recordNewAdmins } from '../membership/admin-deletions.js'
import { expendableGroupsOf } from '../membership/direct-group-order.js'
import {
  dropUnsettledCommitRows,
  hasKey,
  mlsGroupRowKeysOf,
  saveMlsStateAndRow,
} from '../membership/group-states.js'
import { syncGroupsWithRegistration, unseenSequence } from '../membership/pending-changes.js'
import { hasPermission, isAdmin } from '../membership/permissions.js'
import { clearRemovalsOfMembers } from '../membership/removed-senders.js'
import { describeGroup, type GroupDescription, type Member } from '../mls/group.js'
import { type JoinResult, joinGroup } from '../mls/joining.js'
import { isOnLaterBranch } from '../mls/sequencer-move.js'
import { conversationsMax, pairGroupsMax } from '../runtime/limits.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { declineInvitation, isBeingDeclined } from '../send/decline-invitation.js'
import { requestResendOfWithheld } from '../send/receipts.js'
import { retryDraftsNow } from '../send/retry-now.js'
import { believedInviters, creationTimes, unvouchedJoins } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { KeyPackageRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAllMembers, scheduleRequest } from '../streams/gap-requests.js'
import { refreshReaders, scheduleOwnSnapshots } from '../streams/readers.js'
import { retryWaitingMessages } from './commits/after-commit.js'
import { hasHeldCommit } from './commits/commit-order.js'
import { firstLeafUpdate } from './commits/leaf-updates.js'
import { withEpochsBeforeRenewal } from './commits/retained-epochs.js'
import { repeatChangesOfLostBranch } from './commits/sequencer-moves.js'
import { isWelcomeReplaced, supersedeFormerGroups } from './former-direct-groups.js'
import { removeMlsGroupRows } from './group-removal.js'
import {
  endFulfilledJoinRequest,
  hasRequestedToJoin,
  syncJoinAccepted,
} from './join-links/outgoing-join-requests.js'
import { consumeKeyPackage } from './key-packages.js'
import { queueLeaveNote } from './leave-notes.js'
import { hasMessagesAboutToBeRead } from './resync/fetch-progress.js'
import { requestAnotherWelcome } from './resync/lost-welcomes.js'
import { resyncIfWelcomeIsOld } from './resync/old-welcomes.js'
import { dropOutdatedChanges } from './resync/outdated-changes.js'
import {
  isReadingLogAfterAbsence,
  isUnconfirmedAfterAbsence,
  resyncStateOf,
} from './resync/resync-state.js'
import { completeRejoin, finishResync, startResync } from './resync/stale-groups.js'
import { mayHaveMissedGroup, withdrawRequestsWithoutState } from './resync/unknown-groups.js'
import { requestFurtherSnapshots } from './shared-settings.js'
import {
  isUnwantedWelcome,
  recordUnwantedGroup,
  responseToUnwantedWelcome,
  sharesOpenConversation,
} from './unwanted-invitations.js'
import { isInviterVerified, trustInWelcome } from './welcome-trust.js'

export interface WelcomeAttempt {
  readonly arrivedAtMs: number
  /** True if the Welcome has been deferred for the full time, or until the event that it waited for. */
  readonly hasWaited?: boolean
  /** True if it has been deferred, but not yet for that long. */
  readonly isRecent?: boolean
}

/**
 * Handles a Welcome. The secrets of its key package are deleted in the same transaction, unless it is a last-resort
 * package.
 * @returns False if the limit of conversations is reached, or the Welcome is early. It is then tried again later.
 * @throws LookupNeeded
 */
export async function handleWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  welcome: Uint8Array,
  keyPackageRefs: readonly Uint8Array[],
  attempt: WelcomeAttempt,
): Promise<boolean> {
  const { arrivedAtMs, hasWaited = false } = attempt
  const own = keyPackageRefs
    .map((ref) => transaction.find('packages', bytesToHex(ref)))
    .find((row) => row !== undefined)
  // The Welcome is for our other devices, or it is a duplicate whose key package is used up.
  if (own === undefined) return true
  const joined = await joinAndVerifyInviter(deps, transaction, welcome, own, arrivedAtMs)
  const description = typeof joined === 'string' ? undefined : describeGroup(joined.group)
  const before =
    typeof joined === 'string' ? undefined : transaction.find('conversations', joined.conversation)
  if (description && !before && transaction.list('conversations').length >= conversationsMax)
    return false
  if (typeof joined !== 'string' && waitForRemoval(deps, transaction, joined, attempt)) return false
  const inviter = typeof joined === 'string' ? '' : joined.inviter.name
  const response =
    description &&
    isUnwantedWelcome(deps, transaction, description, inviter, before) &&
    responseToUnwantedWelcome(deps, transaction, description, { inviter, arrivedAtMs, hasWaited })
  if (response)
    recordUnwantedGroup(transaction, inviter, bytesToHex(description.groupId), {
      isDeclined: response === 'decline',
    })
  if (response === 'wait') return false
  consumeKeyPackage(transaction, own)
  if (response === 'ignore') return true
  if (typeof joined === 'string' || description === undefined)
    warnNotJoined(transaction, String(joined))
  else await acceptWelcome(deps, transaction, joined, description, arrivedAtMs)
  return true
}

/**
 * Looks for the commit that has removed our leaf, if a Welcome to a later epoch would be refused without it. A trusted Welcome waits
 * too while this device is catching up, because the messages of the skipped epochs would be unreadable afterwards.
 * @returns Whether the Welcome has to wait.
 */
function waitForRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, inviter }: JoinResult,
  { hasWaited, isRecent }: WelcomeAttempt,
): boolean {
  const description = describeGroup(group)
  const key = bytesToHex(description.groupId)
  const known = transaction.find('groups', key)
  if (known === undefined || description.epoch <= known.epoch) return false
  // The log contradicts the Welcome, which may be forged or from another branch. The members get time to answer.
  if (isRecent && resyncStateOf(transaction, key) === 'confirmed') return true
  if (trustInWelcome(deps, transaction, known, description, inviter.name) !== 'none')
    return (
      isReadingLogAfterAbsence(transaction, key) ||
      (!hasWaited && hasMessagesAboutToBeRead(transaction, key))
    )
  if (hasHeldCommit(transaction, key)) return true
  if (!hasWaited && !isRecent && !transaction.find('resyncs', key))
    startResync(deps, transaction, key, deps.timeMs())
  return !hasWaited || resyncStateOf(transaction, key) === 'reading-log'
}

async function acceptWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  joined: JoinedWith,
  description: GroupDescription,
  storedAtMs: number,
): Promise<void> {
  const arrivedAtMs = clampedArrivalTimeMs(deps, storedAtMs)
  const key = bytesToHex(description.groupId)
  const known = transaction.find('groups', key)
  const isResyncing = transaction.find('resyncs', key) !== undefined
  const wasAbsent = isUnconfirmedAfterAbsence(transaction, key)
  const trust = known
    ? trustInWelcome(deps, transaction, known, description, joined.inviter.name)
    : 'full'
  if (trust === 'none') return
  withdrawRequestsWithoutState(transaction, key)
  const fault = findGroupFault(deps, description, joined)
  if (fault !== undefined) return warnNotJoined(transaction, fault)

  const inviter = joined.inviter.name
  const before = transaction.find('conversations', joined.conversation)
  // Another name must neither plant the user's notes nor replace their keys.
  const isNotes = before
    ? isNotesToSelf(transaction, key, deps.name)
    : description.kind === 'group' &&
      description.title === '' &&
      (joined.founder ?? description.creatorName) === deps.name
  if (isNotes && inviter !== deps.name) return
  const wasRequested = description.kind === 'group' && hasRequestedToJoin(transaction, key)
  const isTrustedInvitation =
    inviter === deps.name || wasRequested || sharesOpenConversation(transaction, inviter)
  const isStranger = (name: string) =>
    name === deps.name || !sharesOpenConversation(transaction, name)
  const hasOnlyStrangers =
    wasRequested && !before && description.members.every(({ name }) => isStranger(name))
  const { unchecked } = joined
  const checked = description.members.filter(({ deviceKey }) => !hasKey(unchecked, deviceKey))
  for (const { name } of checked) pinOwnerKeyIfNewContact(deps, transaction, name)
  const isUnwanted =
    (!wasRequested && isBeingDeclined(transaction, key)) ||
    isUnwantedWelcome(deps, transaction, description, inviter, before)
  const createdAtMs = description.kind === 'pair' ? joined.createdAtMs : undefined
  const welcome = { description, inviter: joined.inviter, storedAtMs, createdAtMs }
  const isSuperseded = isWelcomeReplaced(deps, transaction, joined.conversation, welcome)
  if (createdAtMs) creationTimes.put(transaction, key, { atMs: createdAtMs })
  const fresh = {
    isConfirmed: false,
    isSuperseded,
    encrypted: 0,
    unchecked,
    leafUpdate: firstLeafUpdate(deps, description.members.length),
    ...(trust === 'full' && { inviter }),
  }
  if (before === undefined && isUnwanted) {
    const { conversation } = joined
    if (description.kind === 'pair' && known === undefined)
      await supersedeFormerGroups(deps, transaction, conversation, welcome)
    saveMlsStateAndRow(transaction, joined.group, { ...fresh, conversation })
    // A direct conversation gets no answer until a message arrives. A new message from a stranger whose request was
    // deleted is a new request.
    return description.kind === 'pair'
      ? retryWaitingMessages(transaction, key)
      : declineInvitation(deps, transaction, key)
  }
  // A Welcome from before our resync is a new invitation, which another of our devices may have accepted.
  const isAnswer = (transaction.find('resyncs', key)?.sinceMs ?? Infinity) <= storedAtMs
  if (before?.standing === 'left' && isAnswer && !wasRequested) {
    // This Welcome answers our rejoin request. The members have not read our leave note, so it is sent again.
    dropUnsettledCommitRows(transaction, key)
    finishResync(deps, transaction, key)
    const group = saveMlsStateAndRow(transaction, joined.group, {
      ...fresh,
      conversation: before.key,
    })
    return queueLeaveNote(deps, transaction, group)
  }
  if (isUnwanted) {
    // The group is kept apart from its former conversation, so that nothing of it is shown there.
    removeMlsGroupRows(transaction, key)
    saveMlsStateAndRow(transaction, joined.group, { ...fresh, conversation: `declined-${key}` })
    return declineInvitation(deps, transaction, key)
  }
  if (before && !known && isSuperseded) {
    transaction.put('conversations', { ...before, groups: [key, ...before.groups] })
    saveMlsStateAndRow(transaction, joined.group, { ...fresh, conversation: before.key })
    const former = before.groups.filter((one) => transaction.find('groups', one)?.isSuperseded)
    if (before.groups.length > pairGroupsMax)
      removeMlsGroupRows(transaction, expendableGroupsOf(transaction, former)[0] ?? key)
    return retryWaitingMessages(transaction, key)
  }
  const conversation = {
    ...conversationRowAfterJoin(
      deps,
      transaction,
      joined.conversation,
      { ...description, creatorName: joined.founder ?? description.creatorName },
      inviter,
      isTrustedInvitation,
    ),
    ...(!known && { welcomedAtMs: storedAtMs, joinedEpoch: description.epoch }),
  }
  transaction.put('conversations', conversation)
  if (conversation.standing === 'open') requestResendOfWithheld(deps, transaction, conversation.key)
  const state = known
    ? await withEpochsBeforeRenewal(deps, transaction, known, joined.group)
    : joined.group
  if (known !== undefined) {
    dropUnsettledCommitRows(transaction, key)
    await dropOutdatedChanges(deps, transaction, known, joined.group)
  } else if (conversation.kind === 'pair') {
    await supersedeFormerGroups(deps, transaction, conversation.key, welcome, before?.welcomedAtMs)
  }
  const group = saveMlsStateAndRow(transaction, state, { ...fresh, conversation: conversation.key })
  if (known === undefined && !hasPermission(group, inviter, 'timer'))
    doubtLifetime(transaction, group)
  if (
    known === undefined &&
    group.roles &&
    (isAdmin(group, inviter) || [inviter, group.roles.admins.join()].includes(deps.name))
  )
    believedInviters.put(transaction, key, {
      atMs: arrivedAtMs,
      inviter,
      deviceKey: joined.inviter.deviceKey,
    })
  else if (known === undefined && group.roles)
    unvouchedJoins.put(transaction, key, { atMs: arrivedAtMs })
  if (known === undefined) clearRemovalsOfMembers(transaction, group)
  // Commits from before the Welcome may belong to another branch.
  pruneLeafUpdates(transaction, key, 0)
  if (before !== undefined && inviter !== deps.name)
    recordNewAdmins(transaction, known, group, arrivedAtMs)
  // A device that joins a group that its name is already in has missed the earlier messages, and gets a note that says
  // so.
  const isNameAlreadyMember = description.kind === 'pair' || hasOtherDevices(deps, description)
  const isLateJoin =
    description.epoch > 1 && (inviter === deps.name || (isNameAlreadyMember && !wasRequested))
  if (wasRequested) {
    endFulfilledJoinRequest(transaction, key)
    await syncJoinAccepted(deps, transaction, conversation.key)
  }
  const isBrought =
    before?.groups.length === 0 && (await hasTransferredHistory(transaction, before.key))
  if (isResyncing || (known && isOnLaterBranch(group.epoch, known.epoch)))
    await completeRejoin(deps, transaction, group, known)
  else if (isLateJoin ? !isBrought : conversation.kind === 'group') {
    addSystemMessage(deps, transaction, {
      conversation: conversation.key,
      note: isLateJoin ? 'joined-later' : 'joined',
      sender: inviter,
      names: [deps.name],
      text: description.title,
      atMs: arrivedAtMs,
    })
  }
  // After a long absence, the other branch is newer than all that this device knows.
  if (known && !wasAbsent) await repeatChangesOfLostBranch(deps, transaction, known, group)
  if (hasOnlyStrangers) {
    const noted = { conversation: conversation.key, sender: deps.name, atMs: arrivedAtMs }
    addSystemMessage(deps, transaction, { ...noted, note: 'unknown-members' })
  }
  await refreshReaders(deps, transaction, group)
  // A backup may hold blocks and deletions that the replaced device had not sent yet.
  if (before?.isAwaited || (before?.kind === 'pair' && before.groups.length === 0))
    scheduleOwnSnapshots(deps, transaction, conversation.key)
  askIfSuccessor(transaction, conversation)
  resyncIfWelcomeIsOld(deps, transaction, group, storedAtMs)
  // This device may have missed contents of its earlier time in the conversation.
  if (before && !isBrought) probeAllMembers(deps, transaction, conversation.key)
  else if (conversation.kind === 'group' && group.epoch > 1)
    requestFurtherSnapshots(deps, transaction, group, inviter)
  else if (!isBrought && conversation.kind === 'pair' && mayHaveMissedGroup(deps, transaction, key))
    scheduleRequest(deps, transaction, conversation.key, deps.name, { isProbe: true })
  if (known === undefined && conversation.kind === 'pair') {
    const former = transaction.find('groups', before?.groups.at(-1) ?? '')
    if (former !== undefined) await resendInNewDirectGroup(deps, transaction, former, group)
  }
  retryWaitingMessages(transaction, key)
  retryDraftsNow(deps, transaction, conversation.key)
  // This also removes devices that their names have unlisted since the Welcome was made.
  const unsure = description.members.filter(({ deviceKey }) => hasKey(unchecked, deviceKey))
  for (const name of new Set([deps.name, inviter, ...unsure.map((member) => member.name)])) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
  }
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(
      transaction,
      transaction.find('conversations', conversation.key) ?? conversation,
      deps.name,
    ),
  })
}

/** Whether the conversation has recent messages that were transferred from another of our devices. */
async function hasTransferredHistory(
  transaction: Transaction,
  conversation: string,
): Promise<boolean> {
  const last = await transaction.readNewestHistory(conversation)
  return last.some(({ isBrought }) => isBrought)
}

function hasOtherDevices({ name, engine }: MessengerDeps, { members }: GroupDescription): boolean {
  return members.some((leaf) => leaf.name === name && !equalBytes(leaf.deviceKey, engine.deviceKey))
}

interface JoinedWith extends JoinResult {
  /** The key of the conversation that the group belongs to. */
  readonly conversation: string
  /**
   * The keys of devices that must be verified when they first send a message or are written to. See
   * `unchecked-members.ts`.
   */
  readonly unchecked: readonly Uint8Array[]
}

/**
 * Joins the MLS group of a Welcome and verifies the inviter.
 * @returns The joined group, or the reason why the Welcome is refused.
 * @throws LookupNeeded
 */
async function joinAndVerifyInviter(
  deps: MessengerDeps,
  transaction: Transaction,
  welcome: Uint8Array,
  own: KeyPackageRow,
  arrivedAtMs: number,
): Promise<JoinedWith | string> {
  const { nameCache, engine, name: ownName } = deps
  try {
    // `joinGroup` accepts every member, because names may have unlisted devices since the Welcome was made. The members
    // are checked below.
    const joined = await joinGroup(engine, welcome, own, () => true)
    const { inviter } = joined
    if (!isInviterVerified(deps, transaction, joined, arrivedAtMs)) {
      await requestAnotherWelcome(deps, transaction, joined, arrivedAtMs)
      return 'A Welcome is of a device that its name does not list.'
    }
    const { kind, members } = describeGroup(joined.group)
    const isUnchecked = ({ name, deviceKey }: Member) => {
      if ([inviter.deviceKey, engine.deviceKey].some((key) => equalBytes(key, deviceKey)))
        return false
      if (kind !== 'pair' && name !== inviter.name && name !== ownName) {
        const contact = transaction.find('contacts', name)
        if (contact === undefined || contact.sequence === unseenSequence) return true
        // The stored devices of a contact are trusted, because its registration is refreshed periodically.
        if (hasKey(contact.devices, deviceKey)) return false
      }
      return !nameCache.isDeviceKnown(name, deviceKey)
    }
    const unchecked = members.filter(isUnchecked).map(({ deviceKey }) => deviceKey)
    return { ...joined, conversation: conversationKey(deps, joined), unchecked }
  } catch (error) {
    if (error instanceof RefusedError) return error.message
    throw error
  }
}

function warnNotJoined(transaction: Transaction, sentence: string): void {
  transaction.emitAfterCommit({ kind: 'warning', code: 'not-joined', sentence })
}

function conversationKey({ name }: MessengerDeps, { group, absentPeer }: JoinResult): string {
  const { kind, groupId, members } = describeGroup(group)
  if (kind === 'group') return bytesToHex(groupId)
  return directConversationKey(members.find((one) => one.name !== name)?.name ?? absentPeer ?? '')
}

/** Returns the reason why the group is invalid and must not be joined, if any. */
function findGroupFault(
  { name, engine }: MessengerDeps,
  description: GroupDescription,
  { absentPeer }: JoinResult,
): string | undefined {
  const names = new Set(description.members.map((member) => member.name))
  // A group without another name has only our own devices, so one of them has stated that name.
  if (absentPeer !== undefined && names.size === 1 && names.has(name)) names.add(absentPeer)
  if (description.members.length > groupDevicesMax) return 'A group has too many devices.'
  if (description.kind === 'pair' && !(names.size === 2 && names.has(name))) {
    return 'A conversation of two is not of two names.'
  }
  if (description.kind === 'pair' && description.roles)
    return 'A direct conversation cannot have admins.'
  const isIn = description.members.some(({ deviceKey }) => equalBytes(deviceKey, engine.deviceKey))
  return isIn ? undefined : 'This device is not in the group.'
}

function conversationRowAfterJoin(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  description: GroupDescription,
  inviter: string,
  isTrustedInvitation: boolean,
): ConversationRow {
  const group = bytesToHex(description.groupId)
  const before = transaction.find('conversations', key)
  // This includes the MLS groups of a direct conversation that the user has deleted.
  const others =
    description.kind === 'pair' ? mlsGroupRowKeysOf(transaction, key) : (before?.groups ?? [])
  const groups = [...others.filter((one) => one !== group), group]
  const initialStanding = isTrustedInvitation ? 'open' : 'request'
  const isAssumed =
    isTrustedInvitation && inviter === deps.name && description.creatorName !== deps.name
  if (before !== undefined) {
    // Our other device may have recreated a direct conversation without any action of the user.
    const accepts = isTrustedInvitation && !(description.kind === 'pair' && inviter === deps.name)
    const standing = before.standing === 'request' && accepts ? 'open' : before.standing
    const isBack = standing === 'left' || standing === 'removed'
    const isOpened = before.standing === 'request' && standing === 'open'
    const { isDeleted, isAwaited: _, ...known } = before
    return {
      ...known,
      // A deleted group becomes visible again when we are added to it again.
      ...(isDeleted && !isBack && { isDeleted }),
      standing: isBack ? initialStanding : standing,
      ...(isBack && !isTrustedInvitation && description.kind === 'group' && { inviter }),
      groups,
      ...(isOpened && isAssumed && { isAssumed }),
    }
  }
  return {
    key,
    kind: description.kind,
    title: description.title,
    creator: description.creatorName,
    groups,
    standing: initialStanding,
    requestTexts: 0,
    ...(initialStanding === 'request' && description.kind === 'group' && { inviter }),
    ...(isAssumed && { isAssumed }),
    // The first commit of a group adds its founding members. A later one may add only a new device of ours.
    ...(description.kind === 'group' &&
      description.epoch > 1 &&
      !hasOtherDevices(deps, description) && { isJoinedLate: true }),
  }
}
