/**
 * Handles message requests and blocking: how much of a stranger's messages is stored, and the user's decisions to
 * accept, dismiss or block. A sender learns only that a message is withheld, whether it is over the quota or blocked.
 * Decisions are sent to our other devices.
 */

import { ClientError } from '../../core/errors.js'
import { contactFromRow, pinOwnerKeyIfNewContact, putUnseenContact } from '../contacts/contacts.js'
import type { DecisionContent } from '../content/content.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { rememberDeletedMessages } from '../conversations/early-message-updates.js'
import { readHistoryRows } from '../conversations/history.js'
import { clearHistory, emitRemoved } from '../conversations/message-removal.js'
import type { Contact } from '../events.js'
import { isOwnNameNew } from '../membership/device-upkeep.js'
import { mlsGroupRowKeysOf } from '../membership/group-states.js'
import {
  allRequestsCharactersMax,
  firstCharactersMax,
  requestCharactersMax,
  requestMessagesMax,
} from '../runtime/limits.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { declineInvitation } from '../send/decline-invitation.js'
import {
  hasWithheldMessagesFrom,
  markWithheldDeleted,
  pauseWithheldRequests,
  rememberForRequest,
  requestResendOfWithheld,
} from '../send/receipts.js'
import { groupPictures } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { forgetWithheldMessages } from '../streams/gaps.js'
import { sendDecisionToOwnDevices } from './own-devices.js'
import { removeRejectedContactProfile } from './receive-profile.js'

/**
 * Counts a message against the quota of a message request.
 * @returns The updated conversation, or undefined if the message must be withheld.
 */
export function countAgainstQuota(
  reading: RowReader,
  conversation: ConversationRow,
  sender: string,
  { length }: { readonly length: number },
): ConversationRow | undefined {
  const { key, requestCharacters: before = 0 } = conversation
  const requestTexts = conversation.requestTexts + 1
  const requestCharacters = before + length
  const isOver = requestTexts > requestMessagesMax || requestCharacters > requestCharactersMax
  if (isOver || hasWithheldMessagesFrom(reading, key, sender)) return undefined
  if (requestCharacters > firstCharactersMax) {
    const all = reading.list('conversations').filter(({ standing }) => standing === 'request')
    const sum = all.reduce((total, row) => total + (row.requestCharacters ?? 0), length)
    if (sum > allRequestsCharactersMax) return undefined
  }
  return { ...conversation, requestTexts, requestCharacters }
}

/** Accepts a message request, and tells our other devices. */
export async function acceptMessageRequest(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    if (!markRequestAccepted(deps, transaction, key)) return
    const name = key.startsWith('@') ? key.slice(1) : ''
    await syncDecisionToOwnDevices(deps, transaction, key, 'accepted', name)
  })
}

/**
 * Opens a message request on this device.
 * @returns False if the conversation is not a request.
 */
export function markRequestAccepted(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): boolean {
  const before = transaction.find('conversations', key)
  if (before?.standing !== 'request') return false
  const after = acceptRowAndRequestWithheld(deps, transaction, before)
  putConversationAndEmit(deps, transaction, after)
  return true
}

function syncDecisionToOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  decision: DecisionContent['decision'],
  name: string,
  atMs = deps.timeMs(),
): Promise<void> {
  const content = { kind: 'decision', decision, name, atMs } as const
  return sendDecisionToOwnDevices(deps, transaction, conversation, content)
}

/** Returns the row of a conversation that the user has accepted, and requests its withheld messages. */
export function acceptRowAndRequestWithheld(
  deps: MessengerDeps,
  transaction: Transaction,
  { requestCharacters: _, ...before }: ConversationRow,
): ConversationRow {
  requestResendOfWithheld(deps, transaction, before.key)
  // The user sees a replaced group as part of its successor, and cannot accept it separately.
  for (const { key, continuedIn } of transaction.list('conversations'))
    if (continuedIn === before.key) markRequestAccepted(deps, transaction, key)
  const name = before.key.slice(1)
  // The stranger's profile becomes visible with the acceptance.
  if (transaction.find('profiles', name)?.said)
    transaction.emitAfterCommit({ kind: 'profile-changed', name })
  return { ...before, standing: 'open', requestTexts: 0 }
}

/**
 * Deletes a message request and its messages, but keeps its keys, so a later message can be decrypted and starts a new
 * request. An invitation to a group is declined.
 */
export async function dismissMessageRequest(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    if (transaction.find('conversations', key)?.standing !== 'request') return
    const texts = await readHistoryRows(transaction, key)
    await discardMessageRequest(deps, transaction, key)
    if (!key.startsWith('@')) return
    const lastAtMs = texts.reduce((last, { arrivedAtMs }) => Math.max(last, arrivedAtMs), 0)
    await syncDecisionToOwnDevices(deps, transaction, key, 'deleted', key.slice(1), lastAtMs)
  })
}

async function discardMessageRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { clearedUntilMs = deps.timeMs(), blockedAtMs = Infinity } = {},
): Promise<void> {
  const row = transaction.find('conversations', key)
  if (row?.standing !== 'request') return
  if (row.kind === 'group') {
    // The leave note alone does not tell our other devices whether the user wants to keep the messages.
    const content = {
      kind: 'decision',
      decision: 'cleared',
      name: '',
      atMs: Math.floor(clearedUntilMs),
    } as const
    await sendDecisionToOwnDevices(deps, transaction, key, content, { isUrgent: true })
  }
  await removeMessageRequestRows(transaction, key, blockedAtMs)
  if (row.kind === 'pair') return removeRejectedContactProfile(transaction, key.slice(1))
  for (const group of mlsGroupRowKeysOf(transaction, key))
    await declineInvitation(deps, transaction, group)
}

/** Removes a group request that the user has declined or deleted on another device. */
export async function handleDeclinedElsewhere(
  transaction: Transaction,
  key: string,
): Promise<void> {
  await removeMessageRequestRows(transaction, key)
  transaction.emitAfterCommit({ kind: 'conversation-deleted', conversation: key })
}

/** Messages that have overtaken a block do not count as deleted, and are requested again after an unblocking. */
async function removeMessageRequestRows(
  transaction: Transaction,
  key: string,
  blockedAtMs = Infinity,
): Promise<void> {
  transaction.remove('conversations', key)
  groupPictures.remove(transaction, key)
  const rows = await readHistoryRows(transaction, key)
  await clearMessageRequestHistory(transaction, key, rows, Infinity, blockedAtMs)
  markWithheldDeleted(transaction, key)
  for (const { kind, sender, id, arrivedAtMs } of rows)
    if (kind === 'text' && arrivedAtMs > blockedAtMs)
      rememberForRequest(transaction, { conversation: key, sender, id })
}

/**
 * Removes the messages of a request that arrived until `untilMs`.
 * @param rows All rows of the request, oldest first.
 * @param deletedUntilMs Later messages may be stored again.
 */
async function clearMessageRequestHistory(
  transaction: Transaction,
  key: string,
  rows: readonly HistoryRow[],
  untilMs: number,
  deletedUntilMs = untilMs,
): Promise<void> {
  const gone = rows.filter(({ arrivedAtMs }) => arrivedAtMs <= untilMs).reverse()
  const staying = rows.filter(({ arrivedAtMs }) => arrivedAtMs > untilMs)
  const below = staying.length === 0 ? Number.MAX_SAFE_INTEGER : 0
  rememberDeletedMessages(
    transaction,
    gone.filter(({ arrivedAtMs }) => arrivedAtMs <= deletedUntilMs),
  )
  forgetWithheldMessages(transaction, key)
  await clearHistory(transaction, key, { gone, staying, below, untilMs })
  // This stops downloads, which would otherwise store further chunks.
  for (const row of gone) if (row.file !== undefined) emitRemoved(transaction, row)
}

/**
 * Blocks a name. Its direct messages and its invitations to groups are no longer shown. Groups that we already share
 * with it stay.
 * @throws ClientError `unknown-name` if the name is not a contact
 */
export function blockName(deps: MessengerDeps, name: string): Promise<Contact> {
  return stepWithLookups(deps, async (transaction) => {
    if (isInOurGroups(transaction, name)) pinOwnerKeyIfNewContact(deps, transaction, name)
    const atMs = deps.timeMs()
    const contact = setBlocked(deps, transaction, name, { isBlocked: true, blockedAtMs: atMs })
    await syncDecisionToOwnDevices(
      deps,
      transaction,
      directConversationKey(name),
      'blocked',
      name,
      atMs,
    )
    pauseWithheldRequests(transaction, directConversationKey(name))
    const requests = transaction.list('conversations').filter(({ key, inviter }) => {
      return key === directConversationKey(name) || inviter === name
    })
    for (const { key } of requests) {
      // A device on which the user has accepted the group keeps the messages after the invitation.
      const [first] =
        transaction.find('conversations', key)?.standing === 'request'
          ? await readHistoryRows(transaction, key)
          : []
      await discardMessageRequest(deps, transaction, key, { clearedUntilMs: first?.arrivedAtMs })
    }
    return contact
  })
}

/** Whether the name is a member of one of our groups, or asks to join one. Such a name may never have been looked up. */
function isInOurGroups(reading: RowReader, name: string): boolean {
  const members = reading.list('groups').flatMap((group) => group.members)
  const requesters = reading.list('conversations').flatMap(({ door }) => door?.knocks ?? [])
  return [...members, ...requesters].some((one) => one.name === name)
}

/**
 * Unblocks a name, and requests the messages that were withheld.
 * @throws ClientError as `blockName`
 */
export function unblockName(deps: MessengerDeps, name: string): Promise<Contact> {
  return deps.transactions.step(async (transaction) => {
    const atMs = deps.timeMs()
    const contact = setBlocked(deps, transaction, name, { isBlocked: false, blockedAtMs: atMs })
    await syncDecisionToOwnDevices(
      deps,
      transaction,
      directConversationKey(name),
      'unblocked',
      name,
      atMs,
    )
    requestResendOfWithheld(deps, transaction, directConversationKey(name))
    return contact
  })
}

/**
 * Applies a decision that the user has made on another of our devices.
 * @throws LookupNeeded
 */
export async function applyOwnDeviceDecision(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  { decision, name, atMs, pinnedKey }: DecisionContent,
): Promise<void> {
  const key = name === '' ? conversation : directConversationKey(name)
  if (decision === 'accepted') {
    markRequestAccepted(deps, transaction, key)
    return
  }
  if (decision === 'undecided') return revertToRequest(deps, transaction, key)
  if (decision === 'deleted') return discardRequestUntil(deps, transaction, key, atMs)
  pinOwnerKeyIfNewContact(deps, transaction, name)
  if (pinnedKey && !transaction.find('contacts', name))
    putUnseenContact(transaction, {
      key: name,
      pinnedKey,
      ownerKey: pinnedKey,
      firstSeenMs: deps.clock.nowMs(),
    })
  const contact = transaction.find('contacts', name)
  // The latest decision wins, regardless of the order of arrival.
  if (contact === undefined || (contact.blockedAtMs ?? 0) >= atMs) return
  const isBlocked = decision === 'blocked'
  setBlocked(deps, transaction, name, { isBlocked, blockedAtMs: atMs })
  if (!isBlocked) return requestResendOfWithheld(deps, transaction, key)
  pauseWithheldRequests(transaction, key)
  await discardMessageRequest(deps, transaction, key, { blockedAtMs: atMs })
  // The blocking device has never shown the invitations that have arrived since, so it sends no decision about them.
  for (const { key, inviter, welcomedAtMs = 0 } of transaction.list('conversations')) {
    const group = transaction.find('groups', key)
    if (inviter === name && welcomedAtMs >= atMs && group && isOwnNameNew(deps, group))
      await discardMessageRequest(deps, transaction, key)
  }
}

/**
 * Turns a conversation that this device assumed to be accepted back into a request, because the user has not answered
 * it on any device.
 */
async function revertToRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const row = transaction.find('conversations', key)
  // Our name is the creator of a request that another of our devices has recreated.
  const mayBeRequest = row?.isAssumed || (row?.kind === 'pair' && row.creator === deps.name)
  if (row?.standing !== 'open' || !mayBeRequest) return
  const texts = await readHistoryRows(transaction, key, ({ kind }) => kind === 'text')
  if (texts.some(({ sender }) => sender === deps.name)) return
  const { isAssumed: _, ...others } = row
  const requestCharacters = texts.reduce((sum, { text }) => sum + text.length, 0)
  const inviter = row.kind === 'group' && { inviter: row.creator }
  const standing = 'request' as const
  const after = { ...others, standing, requestTexts: texts.length, requestCharacters, ...inviter }
  putConversationAndEmit(deps, transaction, after)
}

/**
 * Deletes the messages of a request that the user has dismissed on another device. Messages after `untilMs` stay, as a
 * new request.
 */
async function discardRequestUntil(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  untilMs: number,
): Promise<void> {
  const row = transaction.find('conversations', key)
  if (row?.standing !== 'request') return
  const texts = await readHistoryRows(transaction, key)
  const later = texts.filter(({ arrivedAtMs }) => arrivedAtMs > untilMs)
  if (later.length === 0) {
    await discardMessageRequest(deps, transaction, key)
  } else {
    await clearMessageRequestHistory(transaction, key, texts, untilMs)
    const requestCharacters = later.reduce((sum, { text }) => sum + text.length, 0)
    const requestTexts = later.length
    transaction.put('conversations', { ...row, requestTexts, requestCharacters })
    markWithheldDeleted(transaction, key)
  }
  const contact = transaction.find('contacts', key.slice(1))
  if (contact)
    transaction.emitAfterCommit({ kind: 'contact-changed', contact: contactFromRow(contact) })
}

function setBlocked(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
  { isBlocked, blockedAtMs }: { readonly isBlocked: boolean; readonly blockedAtMs: number },
): Contact {
  const contact = transaction.find('contacts', name)
  if (contact === undefined)
    throw new ClientError('unknown-name', `'${name}' is not a contact yet.`)
  const { isBlocked: before = false, ...others } = contact
  const after = { ...others, blockedAtMs, ...(isBlocked && { isBlocked }) }
  transaction.put('contacts', after)
  if (isBlocked) {
    removeRejectedContactProfile(transaction, name)
    dropJoinRequestsOf(deps, transaction, name)
  }
  const shown = contactFromRow(after)
  if (before !== isBlocked) transaction.emitAfterCommit({ kind: 'contact-changed', contact: shown })
  return shown
}

/** Drops the open join requests of a blocked name, as a device does that gets them after the block. */
function dropJoinRequestsOf(deps: MessengerDeps, transaction: Transaction, name: string): void {
  for (const row of transaction.list('conversations')) {
    const { door } = row
    if (door === undefined) continue
    const knocks = door.knocks.filter((one) => one.name !== name || one.state === 'declined')
    if (knocks.length < door.knocks.length)
      putConversationAndEmit(deps, transaction, { ...row, door: { ...door, knocks } })
  }
}
