/**
 * Groups whose state may be behind. Whether it is, only members can tell: they are asked in a message of its own kind
 * (`../../content/rejoin-request.ts`), since MLS may have no keys any more that both sides know. Until one has confirmed the
 * state, none of our changes is made on it.
 *
 * If it is behind, the node that orders the group's changes may still show the missing ones, one after the other. If that
 * node has forgotten them, a member repeats them (`missed-updates.ts`) or adds us again. Failing that, a pair is made anew.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../../proto/limits.js'
import type { Content } from '../../content/content.js'
import { encodeRejoinRequest, type RejoinClaim } from '../../content/rejoin-request.js'
import { putNote } from '../../conversations/history.js'
import { epochAuthenticator } from '../../mls/epoch-key.js'
import type { Member } from '../../mls/group.js'
import { knowsTextStates } from '../../mls/versions.js'
import { askedAtOnceMax, historyPageMax, readingTriesMax } from '../../runtime/limits.js'
import {
  canRepeat,
  delayMsMaxOf,
  dueWithin,
  type MessengerParts,
  repeatAtMs,
} from '../../runtime/messenger-parts.js'
import { backoffMs } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { putLetters } from '../../send/letters.js'
import { behindSinceMs, resendOutdatedSettings } from '../../send/outdated-messages.js'
import { queueRow, queueText } from '../../send/outgoing-messages.js'
import { beginAnew } from '../../send/repeats.js'
import { amendmentsShelf } from '../../store/amendment-shelf.js'
import type { DoubtRow, GroupRow, LeafRow } from '../../store/message-store.js'
import type { Reading, Transaction } from '../../store/transactions.js'
import { recreate } from '../change-group.js'
import { dropChanges } from '../commits/commit-order.js'
import { openGroup } from '../group-states.js'
import { groupsLeftSince } from '../left-notes.js'
import { byName } from '../new-group.js'
import { forgetAdditionsOf, livingGroups, putChange } from '../pending-changes.js'
import { isBehind, recordFalseAlarm } from './missed-commits.js'

/** @param sinceMs by the nodes' clocks */
export function putDoubt(
  parts: MessengerParts,
  transaction: Transaction,
  group: string,
  sinceMs: number,
  cause: Pick<DoubtRow, 'isAfterAbsence'> = {},
): void {
  // A commit that was made before would take a place that we know nothing of.
  transaction.remove('pendings', group)
  const known = transaction.find('groups', group)
  if (known?.awaited !== undefined) {
    // We may have missed the announcement of their removal.
    const { awaited, ...current } = known
    for (const name of awaited) forgetAdditionsOf(transaction, group, name)
    transaction.put('groups', current)
  }
  const dueAtMs = parts.clock.nowMs()
  const row = { key: group, sinceMs, asked: [], isForgotten: false, attempts: 0, dueAtMs }
  transaction.put('doubts', { ...row, ...cause })
}

/**
 * Whether a change may be made in a group. In doubt it may when we are behind: the node that orders changes then shows the
 * one that has its place.
 */
export function mayChange(parts: MessengerParts, key: string): boolean {
  const doubt = parts.transactions.find('doubts', key)
  if (doubt === undefined) return true
  return !doubt.isForgotten && isBehind(parts, parts.transactions, key)
}

/** The place of our commit was free although the group has gone on, or taken by one that nobody has any more. */
export function fallBehind(parts: MessengerParts, transaction: Transaction, key: string): void {
  const before = transaction.find('doubts', key)
  if (before === undefined) putDoubt(parts, transaction, key, parts.timeMs())
  else transaction.remove('pendings', key)
  for (const change of transaction.list('wishes')) {
    if (change.group === key && change.want === 'refresh') transaction.remove('wishes', change.key)
  }
  const doubt = transaction.find('doubts', key)
  if (doubt === undefined) return
  const dueAtMs = parts.clock.nowMs()
  const forgottenEpoch = transaction.find('groups', key)?.epoch
  transaction.put('doubts', { ...doubt, isForgotten: true, forgottenEpoch, attempts: 0, dueAtMs })
}

// The row is in the table `returns`, and is deleted with its group.
const absenceKey = (group: string): string => `${group}/unconfirmed-absence`

/** Whether neither a member nor the sequencer has confirmed our state since a long absence. */
export function isUnconfirmedAfterAbsence(reading: Reading, key: string): boolean {
  const hasTimedOut = reading.find('returns', absenceKey(key)) !== undefined
  return hasTimedOut || reading.find('doubts', key)?.isAfterAbsence === true
}

export function forgetAbsence(transaction: Transaction, key: string): void {
  if (transaction.find('returns', absenceKey(key))) transaction.remove('returns', absenceKey(key))
}

/** Stops our changes until a member answers, also if we had stopped waiting for an answer after our absence. */
export function askAboutAbsence(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): void {
  if (transaction.find('groups', key) === undefined) return
  fallBehind(parts, transaction, key)
  const doubt = transaction.find('doubts', key)
  if (doubt !== undefined) transaction.put('doubts', { ...doubt, isAfterAbsence: true })
}

/** A missed commit has arrived after all. The state is judged again once those behind it have had time to arrive. */
export function postponeDoubt(parts: MessengerParts, transaction: Transaction, key: string): void {
  const doubt = transaction.find('doubts', key)
  if (doubt === undefined || !(doubt.isForgotten || doubt.asked.length > 0)) return
  transaction.put('doubts', { ...doubt, dueAtMs: parts.clock.nowMs() + parts.timings.turnMs })
}

/** The state of the group is current: its changes go on. */
export function settleDoubt(parts: MessengerParts, transaction: Transaction, key: string): void {
  if (transaction.find('doubts', key)?.isForgotten) recordFalseAlarm(parts, transaction, key)
  transaction.remove('doubts', key)
  forgetAbsence(transaction, key)
  const nowMs = parts.clock.nowMs()
  for (const change of transaction.list('wishes')) {
    if (change.group === key && change.dueAtMs > nowMs)
      transaction.put('wishes', { ...change, dueAtMs: nowMs })
  }
}

/** Gives up messages of states that we never knew, and says so. @param epoch the first that can be read */
function loseWaiting(
  parts: MessengerParts,
  transaction: Transaction,
  group: string,
  conversation: string,
  epoch: number,
): void {
  const lost = transaction.list('waiting').filter((row) => row.group === group && row.epoch < epoch)
  for (const row of lost) transaction.remove('waiting', row.key)
  if (lost.length > 0)
    putNote(parts, transaction, { conversation, note: 'messages-lost', sender: parts.name })
}

/**
 * A member has added us again. What waits for keys of states that we missed is lost, and what we wrote since we were back
 * could hardly be read: it is said again. Whoever has it already knows its id.
 */
export async function comeBack(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  const { conversation, key, epoch } = group
  const sinceMs = behindSinceMs(transaction, key, parts.timeMs())
  // The commits that we missed may have removed these names and added them again.
  const { removals: _, ...rejoined } = group
  transaction.put('groups', rejoined)
  await resendOutdatedSettings(parts, transaction, key, sinceMs)
  settleDoubt(parts, transaction, key)
  loseWaiting(parts, transaction, key, conversation, epoch)
  const newest = await Promise.all(
    [amendmentsShelf(conversation), conversation].map((shelf) =>
      transaction.page(shelf, Number.MAX_SAFE_INTEGER, historyPageMax),
    ),
  )
  const own = newest.flat().filter(({ deliveries, sentAtMs }) => deliveries && sentAtMs >= sinceMs)
  for (const row of own.reverse()) {
    const names = Object.entries(row.deliveries ?? {})
      .filter(([, { state, reason }]) => state !== 'delivered' || reason !== undefined)
      .map(([name]) => name)
      .filter((name) => group.members.some((leaf) => leaf.name === name))
    const current = transaction.find('groups', key)
    if (current !== undefined && names.length > 0)
      await queueText(parts, transaction, current, row, names)
  }
}

/** What a member said, and how. */
export interface Spoken {
  readonly sender: Member
  readonly content: Content
  readonly epoch: number
  /** Whether the sender's program answers requests. */
  readonly isAsked: boolean
  readonly arrivedAtMs: number
}

/**
 * Whether a message settles a doubt: the receipt of a request does. Members whose programs know no requests show by
 * anything they say that the group is still where we are, if that was so lately that a later change would lie in our
 * mailbox. Others may have been away as well, and say nothing by it.
 */
export function hearMember(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { sender, content, epoch, isAsked, arrivedAtMs }: Spoken,
): void {
  const ids = content.kind === 'receipt' ? content.ids : []
  for (const { key, asked } of transaction.list('doubts')) {
    if (asked.some((id) => ids.some((one) => equalBytes(one, id))))
      settleDoubt(parts, transaction, key)
  }
  const doubt = transaction.find('doubts', group.key)
  if (doubt === undefined || isAsked || epoch !== group.epoch || sender.name === parts.name) return
  const saidAtMs = content.kind === 'text' ? Math.min(content.sentAtMs, arrivedAtMs) : arrivedAtMs
  const sinceMs = doubt.sinceMs - (content.kind === 'text' ? parts.timings.awayMs : 0)
  if (saidAtMs >= sinceMs) settleDoubt(parts, transaction, group.key)
}

export function dueDoubts(parts: MessengerParts): WorkQueue[] {
  const delayMsMax = delayMsMaxOf(parts.timings)
  return parts.transactions.list('doubts').map(({ key, dueAtMs }) => {
    return { queue: key, dueAtMs: dueWithin(parts, dueAtMs, delayMsMax) }
  })
}

export async function runDoubts(parts: MessengerParts, key: string): Promise<void> {
  const { transactions, signal } = parts
  const pair = await transactions.step((transaction) => workOff(parts, transaction, key))
  if (pair === undefined) return
  try {
    await recreate(parts, pair, '')
    await transactions.step(async (transaction) => {
      transaction.remove('doubts', key)
      dropChanges(transaction, key)
      const old = transaction.find('groups', key)
      if (old !== undefined) await beginAnew(parts, transaction, old)
      loseWaiting(parts, transaction, key, pair, Number.MAX_SAFE_INTEGER)
    })
  } catch (error) {
    // It is tried again when the row is due.
    if (!signal.aborted) canRepeat(error)
  }
}

/** @returns the conversation of two that has to be made anew */
async function workOff(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<string | undefined> {
  const { timings, timeMs, clock } = parts
  const doubt = transaction.find('doubts', key)
  // After leaving we catch up for as long as a request is kept, so that the others can read the leave note.
  const left = groupsLeftSince(transaction, timeMs() - timings.outboxMs)
  const group = [...livingGroups(transaction), ...left].find((one) => one.key === key)
  if (doubt === undefined) return undefined
  if (group === undefined) {
    transaction.remove('doubts', key)
    dropChanges(transaction, key)
    return undefined
  }
  if (doubt.isForgotten && (doubt.forgottenEpoch ?? group.epoch) < group.epoch) {
    transaction.put('doubts', { ...doubt, isForgotten: false, attempts: 0 })
    return undefined
  }
  const attempts = doubt.attempts + 1
  const delayMs = backoffMs(attempts, timings.catchUpMs, timings.checkMaxMs, parts.random)
  // A clock was wrong that is in the future.
  const sinceMs = Math.min(doubt.sinceMs, timeMs())
  const next: DoubtRow = { ...doubt, sinceMs, attempts, dueAtMs: clock.nowMs() + delayMs }
  transaction.put('doubts', next)
  if (!doubt.isForgotten && isBehind(parts, transaction, key)) {
    putChange(parts, transaction, key, { want: 'refresh', name: parts.name })
    return undefined
  }
  // What has just come may show that we are behind. Whom a member adds again can no longer read it.
  const isReading = transaction.list('waiting').some((row) => row.group === key)
  if (!doubt.isForgotten && isReading && attempts <= readingTriesMax) {
    transaction.put('doubts', { ...next, dueAtMs: repeatAtMs(parts, attempts) })
    return undefined
  }
  const isPair = transaction.find('conversations', group.conversation)?.kind === 'pair'
  if (doubt.isForgotten && isPair && !(await awaitsUpdates(parts, transaction, group, next)))
    return group.conversation
  if (!doubt.isForgotten && timeMs() - sinceMs > timings.doubtMs) {
    // Nobody answers, and nothing says that we are behind. Our own changes do not wait for ever.
    settleDoubt(parts, transaction, key)
    if (doubt.isAfterAbsence && group.roles)
      transaction.put('returns', { key: absenceKey(key), shelf: key, atMs: timeMs() })
    return undefined
  }
  await ask(parts, transaction, group, next)
  return undefined
}

/**
 * Whether a direct conversation is kept for now, because the messages that wait can be read once another device repeats the missed
 * updates. A message of ours that may be unreadable there waits for one request only.
 */
async function awaitsUpdates(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  { sinceMs, attempts }: DoubtRow,
): Promise<boolean> {
  if (!transaction.list('waiting').some(({ group }) => group === row.key)) return false
  const isWriting = transaction.list('outbox').some(({ group, text }) => group === row.key && text)
  if (attempts > 1 && (isWriting || parts.timeMs() - sinceMs > parts.timings.doubtMs)) return false
  return (await answeringLeaves(parts, transaction, row)).length > 0
}

/** Returns the other devices whose clients answer requests. */
async function answeringLeaves(
  parts: MessengerParts,
  transaction: Transaction,
  { key, members, ownLeaf }: GroupRow,
): Promise<LeafRow[]> {
  const group = await openGroup(parts, transaction, key)
  return members.filter(
    ({ leafIndex }) => leafIndex !== ownLeaf && knowsTextStates(group, leafIndex),
  )
}

/** Asks some members, others each time. */
async function ask(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  doubt: DoubtRow,
): Promise<void> {
  const able = await answeringLeaves(parts, transaction, row)
  if (able.length > 0) return request(parts, transaction, row, doubt, able)
  if (!doubt.isForgotten) return resend(parts, transaction, row)
  if (doubt.attempts > 1) return
  transaction.tell({
    kind: 'warning',
    code: 'group-stuck',
    sentence:
      'This group changed while this device was offline. Ask a member to remove you and add you again, or create a new group.',
    conversation: row.conversation,
  })
}

async function request(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  doubt: DoubtRow,
  able: readonly LeafRow[],
): Promise<void> {
  const { engine, federationId, random, name, timeMs } = parts
  const claim: RejoinClaim = {
    id: random(messageIdBytes),
    groupId: hexToBytes(row.key),
    epoch: row.epoch,
    epochAuthenticator: epochAuthenticator(await openGroup(parts, transaction, row.key)),
    name,
    deviceKey: engine.deviceKey,
    sentAtMs: timeMs(),
  }
  const devices = byName(able)
  const names = inTurn([...devices.keys()], doubt.attempts)
  for (const [turn, recipient] of names.entries()) {
    await putLetters(parts, transaction, {
      conversation: row.conversation,
      group: row.key,
      message: encodeRejoinRequest(federationId, engine.signer, { ...claim, turn }),
      messageKind: 'rejoin',
      recipients: new Map([[recipient, devices.get(recipient) ?? []]]),
      isExpendable: true,
    })
  }
  transaction.put('doubts', {
    ...doubt,
    asked: [claim.id, ...doubt.asked].slice(0, askedAtOnceMax),
  })
}

/** @param attempts from 1 */
function inTurn(names: readonly string[], attempts: number): string[] {
  const from = ((attempts - 1) * askedAtOnceMax) % names.length
  return [...names.slice(from), ...names.slice(0, from)].slice(0, askedAtOnceMax)
}

/**
 * Programs that know no requests answer a text that they have with another receipt, if they can still read it. Only
 * those get it who have it.
 */
async function resend(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
): Promise<void> {
  const newest = await transaction.page(row.conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  const said = newest.find(({ kind, sender, isDeleted }) => {
    return kind === 'text' && sender === parts.name && !isDeleted
  })
  if (said === undefined) return
  const names = Object.entries(said.deliveries ?? {})
    .filter(([, { state }]) => state === 'delivered')
    .map(([name]) => name)
    .filter((name) => row.members.some((leaf) => leaf.name === name))
  if (names.length === 0) return
  await queueRow(parts, transaction, row, said, {
    names: names.slice(0, askedAtOnceMax),
    isExpendable: true,
  })
}

/** By which a request is known as one of this group's. */
export function returnKey(group: string, deviceKey: Uint8Array): string {
  return `${group}/${bytesToHex(deviceKey)}`
}
