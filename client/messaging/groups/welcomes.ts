/** Handles MLS Welcomes: decides whether to join the group, and creates or updates its conversation. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { pinContact } from '../contacts/contacts.js'
import { putNote } from '../conversations/history.js'
import { conversationOf } from '../conversations/views.js'
import { describe, type GroupDescription, type Member } from '../mls/group.js'
import { type Joined, join } from '../mls/joining.js'
import { wantHeld } from '../receive/receipts.js'
import {
  conversationsMax,
  historyPageMax,
  pairGroupsMax,
  requestsOfInviterMax,
} from '../runtime/limits.js'
import { type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import { beginAnew } from '../send/repeats.js'
import { retryDraftsNow } from '../send/retry-now.js'
import type { ConversationRow, PackageRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { wake } from './commits/commits-of-others.js'
import { firstLeafUpdate } from './commits/leaf-updates.js'
import { decline } from './declining.js'
import { dropCommits, dropGroup, groupsOf, hasKey, keepGroup } from './group-states.js'
import { isAskedFor, settleJoining, tellAccepted } from './join-links/joining.js'
import { consumeKeyPackage } from './key-packages.js'
import { queueLeftNote } from './left-notes.js'
import { resendInNewPair } from './new-devices.js'
import { followRegistration, unseenSequence } from './pending-changes.js'
import { forgetRemovals } from './removed-senders.js'
import { comeBack, putDoubt, settleDoubt } from './resync/doubts.js'
import { pruneUpdates } from './resync/missed-updates.js'
import { may, recordNewAdmins } from './roles/permissions.js'
import { trustInWelcome } from './welcome-trust.js'

/**
 * Handles a Welcome. The secrets of its key package are deleted in the same transaction, unless it is a last-resort
 * package.
 * @returns False if the limit of conversations is reached. Nothing has changed then.
 * @throws LookupNeeded
 */
export async function takeWelcome(
  parts: MessengerParts,
  transaction: Transaction,
  welcome: Uint8Array,
  keyPackageRefs: readonly Uint8Array[],
  arrivedAtMs: number,
): Promise<boolean> {
  const own = keyPackageRefs
    .map((ref) => transaction.find('packages', bytesToHex(ref)))
    .find((row) => row !== undefined)
  // The Welcome is for our other devices, or it is a duplicate whose key package is used up.
  if (own === undefined) return true
  const joined = await tryJoin(parts, transaction, welcome, own)
  const facts = typeof joined === 'string' ? undefined : describe(joined.group)
  const before = facts && transaction.find('conversations', conversationKey(parts, facts))
  if (facts && !before && transaction.list('conversations').length >= conversationsMax) return false
  consumeKeyPackage(transaction, own)
  if (typeof joined === 'string' || facts === undefined) notJoined(transaction, String(joined))
  else await follow(parts, transaction, joined, facts, arrivedAtMs)
  return true
}

async function follow(
  parts: MessengerParts,
  transaction: Transaction,
  joined: JoinedWith,
  facts: GroupDescription,
  arrivedAtMs: number,
): Promise<void> {
  const key = bytesToHex(facts.groupId)
  const known = transaction.find('groups', key)
  const isInDoubt = transaction.find('doubts', key) !== undefined
  const trust = known
    ? trustInWelcome(parts, transaction, known, facts, joined.inviter.name)
    : 'full'
  if (known !== undefined && trust === 'none') {
    // The sender believes that our state is stale. A resync asks the other members whether that is true.
    if (facts.epoch > known.epoch && !isInDoubt) putDoubt(parts, transaction, key, parts.timeMs())
    return
  }
  const fault = faultOf(parts, facts)
  if (fault !== undefined) return notJoined(transaction, fault)

  const inviter = joined.inviter.name
  const before = transaction.find('conversations', conversationKey(parts, facts))
  const isAsked = facts.kind === 'group' && isAskedFor(transaction, key)
  const isWelcome = inviter === parts.name || isAsked || isKnown(transaction, inviter)
  const isStranger = (name: string) => name === parts.name || !isKnown(transaction, name)
  const knowsNobody = isAsked && !before && facts.members.every(({ name }) => isStranger(name))
  const { unchecked } = joined
  const checked = facts.members.filter(({ deviceKey }) => !hasKey(unchecked, deviceKey))
  for (const { name } of checked) pinContact(parts, transaction, name)
  const fresh = {
    isConfirmed: false,
    isSuperseded: false,
    encrypted: 0,
    unchecked,
    leafUpdate: firstLeafUpdate(parts, facts.members.length),
    ...(trust === 'full' && { inviter }),
  }
  if (before === undefined && !isAsked && isUnwanted(transaction, facts, inviter, isWelcome)) {
    const conversation = conversationKey(parts, facts)
    if (facts.kind === 'pair' && known === undefined) {
      const groups = groupsOf(transaction, conversation)
      await supersede(parts, transaction, { groups }, key, facts.creatorName)
    }
    keepGroup(transaction, joined.group, { ...fresh, conversation })
    // A direct conversation gets no answer until a message arrives. A new message from a stranger whose request was
    // deleted is a new request.
    return facts.kind === 'pair' ? wake(transaction, key) : decline(parts, transaction, key)
  }
  if (before?.standing === 'left' && isInDoubt && !isAsked) {
    // This Welcome answers our rejoin request. The members have not read our leave note, so it is sent again.
    dropCommits(transaction, key)
    settleDoubt(parts, transaction, key)
    const group = keepGroup(transaction, joined.group, { ...fresh, conversation: before.key })
    return queueLeftNote(parts, transaction, group)
  }
  const isOut = before?.standing === 'left' || (before?.standing === 'removed' && !before.isAwaited)
  const isBlocked = transaction.find('contacts', inviter)?.isBlocked
  if (isOut && isBlocked && facts.kind === 'group' && !isAsked) {
    // The group is kept apart from its former conversation, so that nothing of it is shown there.
    dropGroup(transaction, key)
    keepGroup(transaction, joined.group, { ...fresh, conversation: `declined-${key}` })
    return decline(parts, transaction, key)
  }
  const conversation = joinedConversation(parts, transaction, facts, inviter, isWelcome)
  transaction.put('conversations', conversation)
  if (conversation.standing === 'open') wantHeld(parts, transaction, conversation.key)
  if (known !== undefined) dropCommits(transaction, key)
  else if (conversation.kind === 'pair')
    await supersede(parts, transaction, conversation, key, facts.creatorName)
  const group = keepGroup(transaction, joined.group, { ...fresh, conversation: conversation.key })
  if (known === undefined && !may(group, inviter, 'timer'))
    transaction.put('conversations', { ...conversation, isLifetimeUnconfirmed: true })
  forgetRemovals(transaction, group)
  // Commits from before the Welcome may belong to another branch.
  pruneUpdates(transaction, key, 0)
  if (before !== undefined && inviter !== parts.name)
    recordNewAdmins(transaction, known, group, arrivedAtMs)
  // A device that joins a group that its name is already in has missed the earlier messages, and gets a note that says
  // so.
  const isOfName = facts.kind === 'pair' || hasOtherDevices(parts, facts)
  const isLater = facts.epoch > 1 && (inviter === parts.name || (isOfName && !isAsked))
  if (isAsked) {
    settleJoining(transaction, key)
    await tellAccepted(parts, transaction, conversation.key)
  }
  const isBrought = before?.groups.length === 0 && (await hasBrought(transaction, before.key))
  if (isInDoubt) await comeBack(parts, transaction, group)
  else if (isLater ? !isBrought : conversation.kind === 'group') {
    putNote(parts, transaction, {
      conversation: conversation.key,
      note: isLater ? 'joined-later' : 'joined',
      sender: inviter,
      names: [parts.name],
      text: facts.title,
      atMs: arrivedAtMs,
    })
  }
  if (knowsNobody) {
    const noted = { conversation: conversation.key, sender: parts.name, atMs: arrivedAtMs }
    putNote(parts, transaction, { ...noted, note: 'unknown-members' })
  }
  if (known === undefined && conversation.kind === 'pair') {
    const former = transaction.find('groups', before?.groups.at(-1) ?? '')
    if (former !== undefined) await resendInNewPair(parts, transaction, former, group)
  }
  wake(transaction, key)
  retryDraftsNow(parts, transaction, conversation.key)
  // This also removes devices that their names have unlisted since the Welcome was made.
  const unsure = facts.members.filter(({ deviceKey }) => hasKey(unchecked, deviceKey))
  for (const name of new Set([parts.name, ...unsure.map((member) => member.name)])) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) followRegistration(parts, transaction, contact)
  }
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, conversation, parts.name),
  })
}

/** Whether the conversation has recent messages that were transferred from another of our devices. */
async function hasBrought(transaction: Transaction, conversation: string): Promise<boolean> {
  const last = await transaction.page(conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  return last.some(({ isBrought }) => isBrought)
}

function hasOtherDevices({ name, engine }: MessengerParts, { members }: GroupDescription): boolean {
  return members.some((leaf) => leaf.name === name && !equalBytes(leaf.deviceKey, engine.deviceKey))
}

interface JoinedWith extends Joined {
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
async function tryJoin(
  parts: MessengerParts,
  transaction: Transaction,
  welcome: Uint8Array,
  own: PackageRow,
): Promise<JoinedWith | string> {
  const { nameCache, engine, name: ownName } = parts
  try {
    // `joinGroup` accepts every member, because names may have unlisted devices since the Welcome was made. The members
    // are checked below.
    const joined = await join(engine, welcome, own, () => true)
    const { inviter } = joined
    if (!nameCache.isListed(inviter.name, inviter.deviceKey)) {
      return 'A Welcome is of a device that its name does not list.'
    }
    const { kind, members } = describe(joined.group)
    const isUnchecked = ({ name, deviceKey }: Member) => {
      if ([inviter.deviceKey, engine.deviceKey].some((key) => equalBytes(key, deviceKey)))
        return false
      if (kind !== 'pair' && name !== inviter.name && name !== ownName) {
        const contact = transaction.find('contacts', name)
        if (contact === undefined || contact.sequence === unseenSequence) return true
        // The stored devices of a contact are trusted, because its registration is refreshed periodically.
        if (hasKey(contact.devices, deviceKey)) return false
      }
      return !nameCache.isListed(name, deviceKey)
    }
    return { ...joined, unchecked: members.filter(isUnchecked).map(({ deviceKey }) => deviceKey) }
  } catch (error) {
    if (error instanceof RefusedError) return error.message
    throw error
  }
}

function notJoined(transaction: Transaction, sentence: string): void {
  transaction.tell({ kind: 'warning', code: 'not-joined', sentence })
}

function conversationKey({ name }: MessengerParts, facts: GroupDescription): string {
  if (facts.kind === 'group') return bytesToHex(facts.groupId)
  return pairKey(facts.members.find((member) => member.name !== name)?.name ?? '')
}

/** Returns the reason why the group is invalid and must not be joined, if any. */
function faultOf({ name, engine }: MessengerParts, facts: GroupDescription): string | undefined {
  const names = new Set(facts.members.map((member) => member.name))
  if (facts.members.length > groupDevicesMax) return 'A group has too many devices.'
  if (facts.kind === 'pair' && !(names.size === 2 && names.has(name))) {
    return 'A conversation of two is not of two names.'
  }
  if (facts.kind === 'pair' && facts.roles) return 'A direct conversation cannot have admins.'
  const isIn = facts.members.some(({ deviceKey }) => equalBytes(deviceKey, engine.deviceKey))
  return isIn ? undefined : 'This device is not in the group.'
}

/**
 * Whether an invitation is unwanted: the user has blocked the inviter, deleted its message request, or left too many of
 * its invitations unanswered.
 */
function isUnwanted(
  reading: Reading,
  { kind }: GroupDescription,
  inviter: string,
  isWelcome: boolean,
): boolean {
  if (reading.find('contacts', inviter)?.isBlocked) return true
  if (isWelcome) return false
  // The inviter may have recreated the conversation only to resend messages that the user has deleted.
  if (kind === 'pair') return groupsOf(reading, pairKey(inviter)).length > 0
  const open = reading.list('conversations').filter((row) => {
    return row.standing === 'request' && row.inviter === inviter
  })
  return open.length >= requestsOfInviterMax
}

/** Whether the user shares an open conversation with the name, either a direct one or a group. */
function isKnown(transaction: Transaction, name: string): boolean {
  const pair = transaction.find('conversations', pairKey(name))
  if (pair?.standing === 'open') return true
  return transaction.list('conversations').some(({ kind, standing, groups }) => {
    if (kind !== 'group' || standing !== 'open') return false
    const members = groups.flatMap((key) => transaction.find('groups', key)?.members ?? [])
    return members.some((member) => member.name === name)
  })
}

function joinedConversation(
  parts: MessengerParts,
  transaction: Transaction,
  facts: GroupDescription,
  inviter: string,
  isWelcome: boolean,
): ConversationRow {
  const group = bytesToHex(facts.groupId)
  const key = conversationKey(parts, facts)
  const before = transaction.find('conversations', key)
  // This includes the MLS groups of a direct conversation that the user has deleted.
  const others = facts.kind === 'pair' ? groupsOf(transaction, key) : (before?.groups ?? [])
  const groups = [...others.filter((one) => one !== group), group]
  const again = isWelcome ? 'open' : 'request'
  const isAssumed = isWelcome && inviter === parts.name && facts.creatorName !== parts.name
  if (before !== undefined) {
    const standing = before.standing === 'request' && isWelcome ? 'open' : before.standing
    const isBack = standing === 'left' || standing === 'removed'
    const isOpened = before.standing === 'request' && standing === 'open'
    const { isDeleted, isAwaited: _, ...known } = before
    return {
      ...known,
      // A deleted group becomes visible again when we are added to it again.
      ...(isDeleted && !isBack && { isDeleted }),
      standing: isBack ? again : standing,
      groups,
      ...(isOpened && isAssumed && { isAssumed }),
    }
  }
  return {
    key,
    kind: facts.kind,
    title: facts.title,
    creator: facts.creatorName,
    groups,
    standing: again,
    requestTexts: 0,
    ...(again === 'request' && facts.kind === 'group' && { inviter }),
    ...(isAssumed && { isAssumed }),
  }
}

/**
 * Handles a further MLS group for a direct conversation. Either both sides created one at the same time, or its creator
 * has lost its state and starts over. A former group counts as replaced if the peer has written in it, or if the same
 * creator has made one before. A replaced group is only read from then on.
 */
async function supersede(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: Pick<ConversationRow, 'groups'>,
  newest: string,
  creator: string,
): Promise<void> {
  const before = conversation.groups.filter((key) => key !== newest)
  const groups = before.flatMap((key) => transaction.find('groups', key) ?? [])
  const isMadeAnew = groups.some((group) => group.creator === creator)
  for (const group of groups) {
    // The peer may have started over because it cannot decrypt the former group, so our unconfirmed messages are
    // resent.
    if (group.isConfirmed || isMadeAnew) await beginAnew(parts, transaction, group)
  }
  for (const { key } of groups.slice(0, -pairGroupsMax)) dropGroup(transaction, key)
}
