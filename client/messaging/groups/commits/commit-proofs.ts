/**
 * Confirms that an applied commit has won its slot. A member could send a commit to some members without the sequencer
 * seeing it, which would leave them on a branch of their own. So the receiver offers the same commit to the sequencer,
 * which returns the one that holds the slot. If that is a different commit, the receiver rolls back and applies it.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import type { Ordered } from '../../mail/mail.js'
import { decodeGroup, describe } from '../../mls/group.js'
import { type Commit, receive } from '../../mls/messages.js'
import { commitTriesMax } from '../../runtime/limits.js'
import {
  canRepeat,
  delayMsMaxOf,
  dueWithin,
  type MessengerParts,
  repeatAtMs,
  sentenceOf,
} from '../../runtime/messenger-parts.js'
import { stepAsking } from '../../runtime/step-asking.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { putLetters } from '../../send/letters.js'
import { queueText } from '../../send/outgoing-messages.js'
import type { GroupRow, OutboxRow, UnprovenRow } from '../../store/message-store.js'
import type { Transaction } from '../../store/transactions.js'
import { isOnlyUnlisted } from '../departures.js'
import { leavesOf, openGroup } from '../group-states.js'
import { byName } from '../new-group.js'
import { isOnlyUpdating, putChange } from '../pending-changes.js'
import { fallBehind } from '../resync/doubts.js'
import { isKeptUpdate } from '../resync/missed-updates.js'
import { isForgotten, openOrdered } from './commit-order.js'
import { askForSlot } from './commit-slots.js'
import { takeCommit, wake } from './commits-of-others.js'
import { goOnElsewhere, needsMembers, silentSinceMs } from './left-sequencer.js'

export function dueProofs(parts: MessengerParts): WorkQueue[] {
  const delayMsMax = delayMsMaxOf(parts.timings)
  return parts.transactions.list('unproven').map(({ key, dueAtMs }) => {
    return { queue: key, dueAtMs: dueWithin(parts, dueAtMs, delayMsMax) }
  })
}

export async function runProofs(parts: MessengerParts, key: string): Promise<void> {
  const row = parts.transactions.find('unproven', key)
  const group = parts.transactions.find('groups', key)
  if (row === undefined || group === undefined) return
  const { signal } = parts
  try {
    const ordered = await askForSlot(parts, group, row)
    await stepAsking(parts, (transaction) => takeAnswer(parts, transaction, row, ordered))
  } catch (error) {
    if (signal.aborted) return
    if (isForgotten(error))
      return parts.transactions.step((transaction) => takeProof(parts, transaction, row))
    const sinceMs = silentSinceMs(parts, error, row.silentSinceMs)
    // Our own changes wait for this confirmation, so they would never find out by themselves that the sequencer is
    // gone.
    const isBlocking =
      !row.isOwn && parts.transactions.list('wishes').some((one) => one.group === key)
    if ((isBlocking && (await goOnElsewhere(parts, group, error, sinceMs))) || signal.aborted)
      return
    if (needsMembers(parts, group, error, sinceMs))
      await parts.transactions.step(async (transaction) => fallBehind(parts, transaction, key))
    await putOff(parts, { ...row, silentSinceMs: sinceMs }, canRepeat(error), sentenceOf(error))
  }
}

async function takeAnswer(
  parts: MessengerParts,
  transaction: Transaction,
  row: UnprovenRow,
  ordered: Ordered,
): Promise<void> {
  const group = currentOf(transaction, row)
  if (group === undefined) return
  if (ordered.outcome === 'stored' || equalBytes(ordered.messageId, row.messageId)) {
    // The slot was free, so the committer had not sent the commit to the sequencer, and perhaps not to the other
    // members.
    if (!row.isOwn) await tell(parts, transaction, row, group)
    return takeProof(parts, transaction, row)
  }
  const before = decodeGroup(parts.engine, row.before)
  const winner = await openOrdered(parts, before, group.creator, ordered.envelope)
  if (winner !== undefined && equalBytes(winner, row.commit))
    return takeProof(parts, transaction, row)
  const received = winner && (await receive(parts.engine, before, winner))
  if (received?.kind === 'commit') return goBack(parts, transaction, row, group, received)
  transaction.remove('unproven', row.key)
  // The winning commit belongs to another branch. A member on that branch can add this device again.
  fallBehind(parts, transaction, row.key)
}

/**
 * Replaces a commit that lost its slot with the winner, and resends the messages that were encrypted since.
 * @param received The winning commit, processed in the state before the losing one.
 */
async function goBack(
  parts: MessengerParts,
  transaction: Transaction,
  row: UnprovenRow,
  group: GroupRow,
  received: Commit,
): Promise<void> {
  const lost = row.isHeld ? [] : lettersSince(transaction, row)
  for (const letter of lost) transaction.remove('outbox', letter.key)
  if (!row.isHeld) {
    const sentence = `The last change of this group was replaced by another one (number ${row.epoch}).`
    const { conversation } = group
    transaction.tell({ kind: 'warning', code: 'change-undone', sentence, conversation })
  }
  const { members, roles } = describe(decodeGroup(parts.engine, row.before))
  const { roles: _, ...rest } = group
  const origin = { ...rest, members, ...(roles && { roles }) }
  await takeCommit(parts, transaction, group, received, { origin })
  if (transaction.find('groups', row.key) === undefined) return
  if (row.isOwn) putChangesAgain(parts, transaction, row, group)
  for (const letter of lost) await resend(parts, transaction, letter)
}

/** Returns the group, if the commit that the sequencer was asked about is still its first unconfirmed one. */
function currentOf(
  transaction: Transaction,
  { key, messageId }: UnprovenRow,
): GroupRow | undefined {
  const current = transaction.find('unproven', key)
  const isSame = current !== undefined && equalBytes(current.messageId, messageId)
  return isSame ? transaction.find('groups', key) : undefined
}

/** Marks a commit as confirmed, applies it if it was deferred, and retries the messages that waited for it. */
async function takeProof(
  parts: MessengerParts,
  transaction: Transaction,
  row: UnprovenRow,
): Promise<void> {
  const group = currentOf(transaction, row)
  if (group === undefined) return
  const [next, ...later] = transaction.find('unproven', row.key)?.later ?? []
  if (next === undefined) transaction.remove('unproven', row.key)
  else transaction.put('unproven', { ...next, ...(later.length > 0 && { later }) })
  wake(transaction, row.key)
  if (!row.isHeld) return
  const received = await receive(
    parts.engine,
    await openGroup(parts, transaction, row.key),
    row.commit,
  )
  if (received.kind === 'commit') await takeCommit(parts, transaction, group, received)
}

/** Forwards a commit to all members but the creator, whose mailbox got it through the sequencer. */
async function tell(
  parts: MessengerParts,
  transaction: Transaction,
  { commit: message, before }: UnprovenRow,
  { conversation, key: group, creator }: GroupRow,
): Promise<void> {
  const { members } = describe(decodeGroup(parts.engine, before))
  const recipients = byName(members)
  recipients.delete(creator)
  await putLetters(parts, transaction, { conversation, group, message, recipients })
}

/**
 * Returns the envelopes queued since the commit was applied. Only members who applied the same commit can decrypt them.
 */
function lettersSince(transaction: Transaction, { key, takenAtMs }: UnprovenRow): OutboxRow[] {
  return transaction.list('outbox').filter((row) => row.group === key && row.madeAtMs >= takenAtMs)
}

/**
 * Queues the additions and removals of our rolled-back commit again. Those that the winning commit has made too are
 * skipped later.
 */
function putChangesAgain(
  parts: MessengerParts,
  transaction: Transaction,
  { key, before }: UnprovenRow,
  group: GroupRow,
): void {
  const had = { members: describe(decodeGroup(parts.engine, before)).members }
  const change = (want: 'add' | 'remove', from: typeof had, to: typeof had) => {
    for (const leaf of from.members) {
      const { name, deviceKey } = leaf
      const others = leavesOf(to, name)
      if (others.some((one) => equalBytes(one, deviceKey))) continue
      // A name that was added or removed as a whole is queued as a whole, so the change covers its current devices.
      const isOfDevice =
        others.length > 0 || (want === 'remove' && isOnlyUnlisted(transaction, group, leaf))
      putChange(parts, transaction, key, { want, name, ...(isOfDevice && { deviceKey }) })
    }
  }
  change('add', { members: [...group.members] }, had)
  change('remove', had, { members: [...group.members] })
}

/**
 * Resends a message whose envelope was encrypted on the losing branch. It goes only to that envelope's recipient,
 * because the group may have other members than it seemed to have when the message was written. A device that has the
 * message already recognizes its id.
 */
async function resend(
  parts: MessengerParts,
  transaction: Transaction,
  letter: OutboxRow,
): Promise<void> {
  const { text: key, recipient } = letter
  const group = transaction.find('groups', letter.group)
  const text = key === undefined ? undefined : await transaction.get('history', key)
  if (group === undefined || text === undefined || recipient === parts.name) return
  if (leavesOf(group, recipient).length > 0)
    await queueText(parts, transaction, group, text, [recipient])
}

async function putOff(
  parts: MessengerParts,
  row: UnprovenRow,
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const group = currentOf(transaction, row)
    const current = transaction.find('unproven', row.key)
    if (group === undefined || current === undefined) return
    // An unconfirmed leaf update is reported only once a change of the user waits for it.
    const isQuiet = isKeptUpdate(transaction, row) && isOnlyUpdating(transaction, row.key)
    const attempts = isQuiet ? Math.min(row.attempts + 1, commitTriesMax - 1) : row.attempts + 1
    const dueAtMs = isWorthRepeating
      ? repeatAtMs(parts, attempts)
      : parts.clock.nowMs() + parts.timings.checkMaxMs
    transaction.put('unproven', { ...current, attempts, dueAtMs, silentSinceMs: row.silentSinceMs })
    // After the first failure, the next commit no longer waits for this confirmation.
    if (attempts === 1) wake(transaction, row.key)
    if (isQuiet || (isWorthRepeating && attempts !== commitTriesMax)) return
    transaction.tell({
      kind: 'warning',
      code: 'group-stuck',
      conversation: group.conversation,
      sentence: `The home node that confirms changes of this group did not confirm the last one: ${reason}`,
    })
  })
}
