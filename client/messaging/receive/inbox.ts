/**
 * Processes incoming envelopes. One transaction applies an envelope's message and records the envelope as seen. Once
 * that is stored, the mailbox may delete the envelope. A message that cannot be decrypted yet is kept in the table
 * `waiting`, and blocks no others.
 */
import { bytesToHex, concatBytes } from '../../../proto/basics/bytes.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { ClientError } from '../../core/errors.js'
import { decodeInner } from '../content/envelope-content.js'
import { arrivalOf, putNote } from '../conversations/history.js'
import { open } from '../envelope/envelope.js'
import { doubt, holdsNextCommit, unprovenOf, withLater } from '../groups/commits/commit-order.js'
import { takeCommit } from '../groups/commits/commits-of-others.js'
import { hasKey, leavesOf, openGroup } from '../groups/group-states.js'
import { takeKnockRefusal } from '../groups/join-links/joining.js'
import { takeKnock } from '../groups/join-links/knocks.js'
import { repeatLeftNote, tellNewDevicesWeLeft } from '../groups/left-notes.js'
import { putChange } from '../groups/pending-changes.js'
import { takeRemovalNotice } from '../groups/removals.js'
import { recordRemoval } from '../groups/removed-senders.js'
import { isOverdue } from '../groups/resync/missed-commits.js'
import { takeRejoinRequest } from '../groups/resync/rejoin-requests.js'
import { askOwnDevices } from '../groups/resync/unknown-groups.js'
import { isCommitAllowed } from '../groups/roles/permissions.js'
import { noteRefusedCommit } from '../groups/roles/role-effects.js'
import { takeWelcome } from '../groups/welcomes.js'
import type { Received as Arrived } from '../mail/mail.js'
import { type Commit, type MessageFacts, messageFacts, receive } from '../mls/messages.js'
import { seenMax, waitingMax, waitingOfGroupMax } from '../runtime/limits.js'
import {
  canRepeat,
  delayMsMaxOf,
  dueWithin,
  type MessengerParts,
  repeatAtMs,
} from '../runtime/messenger-parts.js'
import { NotAsked } from '../runtime/name-cache.js'
import { stepAsking } from '../runtime/step-asking.js'
import { soonest, type WorkQueue } from '../runtime/work-queues.js'
import {
  behindSinceMs,
  resendOutdatedSettings,
  resendOutdatedTexts,
} from '../send/outdated-messages.js'
import type { GroupRow, WaitingRow } from '../store/message-store.js'
import { seenShelf, type Transaction } from '../store/transactions.js'
import { takeApplication } from './incoming-messages.js'

/** An MLS message from an opened envelope. */
interface Post {
  /** The key of its envelope, from `envelopeKeyOf`. */
  readonly key: string
  readonly message: Uint8Array
  readonly facts: MessageFacts
  readonly arrivedAtMs: number
}

/**
 * Opens an envelope from our mailbox and handles its message. Duplicates are ignored.
 * @throws ClientError `memory`, in which case nothing was stored and the envelope is delivered again
 */
export async function takeEnvelope(parts: MessengerParts, arrived: Arrived): Promise<void> {
  const key = keyOf(arrived)
  const post = await opened(parts, key, arrived)
  if (post === undefined) return
  const isSeen = async (transaction: Transaction) =>
    (await transaction.get('seen', key)) !== undefined
  try {
    await parts.transactions.step(async (transaction) => {
      if (await isSeen(transaction)) return
      putSeen(transaction, key)
      if (isBehindOthers(transaction, post)) keepWaiting(parts, transaction, post, 'in-order')
      else await takePost(parts, transaction, post)
    })
  } catch (error) {
    if (!(error instanceof NotAsked)) throw error
    // The message needs a name lookup. A work queue does that, so that later envelopes need not wait for it.
    await parts.transactions.step(async (transaction) => {
      if (await isSeen(transaction)) return
      putSeen(transaction, key)
      keepWaiting(parts, transaction, post, 'uncertified')
    })
  }
}

/** Whether earlier messages of the same group are about to be decrypted, so that this one must queue behind them. */
function isBehindOthers(transaction: Transaction, { facts }: Post): boolean {
  if (facts.kind !== 'private') return false
  const group = bytesToHex(facts.groupId)
  return transaction.list('waiting').some((row) => row.group === group && row.dueAtMs === 0)
}

/**
 * Returns the key by which duplicates are detected. It covers both id and content: otherwise a node that learns the id
 * of an envelope could suppress it by delivering something else under that id.
 */
function keyOf({ messageId, envelope }: Arrived): string {
  return bytesToHex(sha256(concatBytes(messageId, envelope)))
}

async function opened(
  parts: MessengerParts,
  key: string,
  arrived: Arrived,
): Promise<Post | undefined> {
  const { federationId, name, opener, transactions } = parts
  const bytes = await open(arrived.envelope, { federationId, name }, [opener])
  // The envelope is invalid, or is sealed only for our other devices. Every device of a name receives all of its
  // envelopes.
  if (bytes === undefined) return undefined
  const inner = decodeInner(bytes)
  if (inner?.kind === 'rejoin') {
    await takeRejoinRequest(parts, inner.message)
    return undefined
  }
  if (inner?.kind === 'removal') {
    await takeRemovalNotice(parts, inner.message)
    return undefined
  }
  if (inner?.kind === 'knock') {
    await takeKnock(parts, inner.message)
    return undefined
  }
  if (inner?.kind === 'knock-refusal') {
    await takeKnockRefusal(parts, inner.message)
    return undefined
  }
  const facts = inner?.kind === 'mls' ? messageFacts(inner.message) : undefined
  if (inner?.kind !== 'mls' || facts === undefined) {
    const sentence = 'You received a message that this version of Rookery cannot read.'
    await transactions.step(async (transaction) =>
      transaction.tell({ kind: 'warning', code: 'unreadable', sentence }),
    )
    return undefined
  }
  const arrivedAtMs = arrivalOf(arrived.storedAtMs, parts.timeMs())
  return { key, message: inner.message, facts, arrivedAtMs }
}

function putSeen(transaction: Transaction, key: string): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key, shelf: seenShelf, place })
  // Old rows are pruned about every 256 numbers. Two remainders count, because an envelope and its message use a number
  // each, so those of envelopes may all be odd.
  if (place % 256 < 2 && place > seenMax) {
    transaction.removeBelow('seen', seenShelf, place - seenMax)
  }
}

/** Whether a transaction failed only because a name lookup did, so that a retry can succeed. */
function isUnasked(error: unknown): boolean {
  if (error instanceof NotAsked) return true
  return error instanceof ClientError && error.code !== 'memory' && canRepeat(error)
}

/**
 * Handles a Welcome or a private MLS message, or stores it for later if it cannot be processed yet.
 * @throws LookupNeeded
 */
async function takePost(
  parts: MessengerParts,
  transaction: Transaction,
  post: Post,
): Promise<void> {
  const { facts, message, arrivedAtMs } = post
  if (facts.kind === 'welcome') {
    const { keyPackageRefs } = facts
    const isTaken = await takeWelcome(parts, transaction, message, keyPackageRefs, arrivedAtMs)
    return isTaken ? undefined : keepWaiting(parts, transaction, post, 'no-room')
  }
  const row = transaction.find('groups', bytesToHex(facts.groupId))
  if (row === undefined) return keepWaiting(parts, transaction, post, 'unknown-group')
  await takePrivate(parts, transaction, row, post)
}

async function takePrivate(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  post: Post,
): Promise<void> {
  const isCommit = post.facts.kind === 'private' && post.facts.contentType === 'commit'
  const isNext = post.facts.kind === 'private' && post.facts.epoch === row.epoch
  if (isCommit && isNext && holdsNextCommit(transaction, row.key)) {
    return keepWaiting(parts, transaction, post, 'unproven')
  }
  const group = await openGroup(parts, transaction, row.key)
  const received = await receive(parts.engine, group, post.message)
  switch (received.kind) {
    case 'application':
      await takeApplication(parts, transaction, row, received, post.arrivedAtMs)
      return repeatLeftNote(parts, transaction, row.key, post.arrivedAtMs)
    case 'commit':
      if (!isCommitAllowed(parts, transaction, row, received.summary)) {
        return noteRefusedCommit(parts, transaction, row, received)
      }
      await takeUnproven(parts, transaction, row, received, post)
      if (received.isSelfRemoved) return
      if (received.added.length > 0)
        await tellNewDevicesWeLeft(parts, transaction, row.key, received.added)
      return repeatLeftNote(parts, transaction, row.key, post.arrivedAtMs)
    case 'future-epoch':
      return keepWaiting(parts, transaction, post, 'future-epoch')
    case 'undecryptable': {
      // The message may be encrypted for a rival commit that won the slot of ours.
      doubt(transaction, row.key)
      if (transaction.find('unproven', row.key) !== undefined) {
        return keepWaiting(parts, transaction, post, 'unproven')
      }
      const sentence = `Could not decrypt a message: ${received.reason}`
      const conversation = row.conversation
      return transaction.tell({ kind: 'warning', code: 'unreadable', sentence, conversation })
    }
    case 'old-epoch':
      if (isCommit) doubt(transaction, row.key)
      return
    case 'replayed':
    case 'own':
      return
  }
}

/**
 * Applies a commit at once, because the sequencer may be down, and schedules its confirmation. A commit that removes
 * this device is applied only after the confirmation, because the device could not undo it by itself.
 */
async function takeUnproven(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  received: Commit,
  { message, arrivedAtMs }: Post,
): Promise<void> {
  const isHeld = received.isSelfRemoved
  const earlier = transaction.find('unproven', row.key)
  const unproven = withLater(earlier, await unprovenOf(parts, transaction, row, message, isHeld))
  if (!isHeld) await takeCommit(parts, transaction, row, received, { message })
  const after = transaction.find('groups', row.key)
  if (after === undefined) return
  transaction.put('unproven', unproven)
  // A device that was offline reads the commit late. The removal counts from its arrival in the mailbox.
  const removed = received.removed.filter(
    (one) => !hasKey(leavesOf(after, one.name), one.deviceKey),
  )
  recordRemoval(transaction, row.key, removed, arrivedAtMs)
  const sinceMs = behindSinceMs(transaction, row.key, arrivedAtMs)
  await resendOutdatedSettings(parts, transaction, row.key, sinceMs)
  await resendOutdatedTexts(parts, transaction, after, sinceMs)
}

// ---------------------------------------------------------------- Messages that cannot be decrypted yet

function keepWaiting(
  parts: MessengerParts,
  transaction: Transaction,
  post: Post,
  why: WaitingRow['why'],
): void {
  const { clock, timings } = parts
  const nowMs = clock.nowMs()
  const { key, message, facts, arrivedAtMs } = post
  const group = facts.kind === 'private' ? bytesToHex(facts.groupId) : ''
  makeRoom(parts, transaction, group, key)
  const laterAtMs = nowMs + timings.catchUpMs
  const dueAtMs: Record<WaitingRow['why'], number> = {
    'unknown-group': laterAtMs,
    'future-epoch': laterAtMs,
    'no-room': laterAtMs,
    uncertified: nowMs,
    unproven: laterAtMs,
    'in-order': 0,
  }
  transaction.put('waiting', {
    key,
    shelf: group,
    place: transaction.nextNumber(),
    group,
    why,
    message,
    arrivedAtMs,
    attempts: 0,
    epoch: facts.kind === 'private' ? facts.epoch : 0,
    untilMs: nowMs + timings.waitingMs,
    dueAtMs: dueAtMs[why],
  })
}

/** Gives up the oldest waiting message if too many wait. Messages of groups that we are not in go first. */
function makeRoom(
  parts: MessengerParts,
  transaction: Transaction,
  group: string,
  key: string,
): void {
  const others = transaction.list('waiting').filter((row) => row.key !== key)
  const ofGroup = others.filter((row) => row.group === group)
  const full = ofGroup.length >= waitingOfGroupMax ? ofGroup : others
  if (full === others && others.length < waitingMax) return
  // Anyone can send messages for unknown groups, and could otherwise push out the real ones.
  const foreign = full.filter((row) => transaction.find('groups', row.group) === undefined)
  const some = foreign.length > 0 ? foreign : full
  const [oldest] = some.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  if (oldest !== undefined) giveUp(parts, transaction, oldest)
}

/**
 * Drops a waiting message and warns the user. For an unknown group there is no conversation to warn in, and the sender
 * will resend the message.
 */
function giveUp(parts: MessengerParts, transaction: Transaction, row: WaitingRow): void {
  transaction.remove('waiting', row.key)
  const conversation = transaction.find('groups', row.group)?.conversation
  if (conversation === undefined) return
  putNote(parts, transaction, { conversation, note: 'messages-lost', sender: parts.name })
  const sentence = 'A message could not be decrypted, because the keys for it never arrived.'
  transaction.tell({ kind: 'warning', code: 'given-up', sentence, conversation })
}

/**
 * Returns the work queue of a waiting message. Messages of one group share a queue. A Welcome names no group, so each
 * has its own.
 */
function queueOf({ group, key }: WaitingRow): string {
  return group === '' ? `welcome ${key}` : group
}

function waitingDueAtMs(parts: MessengerParts, { dueAtMs, untilMs }: WaitingRow): number {
  return Math.min(dueWithin(parts, dueAtMs, delayMsMaxOf(parts.timings)), untilMs)
}

export function dueWaiting(parts: MessengerParts): WorkQueue[] {
  const rows = parts.transactions.list('waiting')
  return soonest(rows.map((row) => ({ queue: queueOf(row), dueAtMs: waitingDueAtMs(parts, row) })))
}

/**
 * Retries the due messages of a queue in the order of their epochs, because each commit may make the next messages
 * readable.
 */
export async function runWaiting(parts: MessengerParts, queue: string): Promise<void> {
  const { transactions, clock, signal } = parts
  const nowMs = clock.nowMs()
  const rows = transactions
    .list('waiting')
    .filter((row) => queueOf(row) === queue && waitingDueAtMs(parts, row) <= nowMs)
    .sort((a, b) => a.epoch - b.epoch || (a.place ?? 0) - (b.place ?? 0))
  for (const row of rows) {
    if (signal.aborted) return
    try {
      await stepAsking(parts, (transaction) => retry(parts, transaction, row))
    } catch (error) {
      if (signal.aborted || !isUnasked(error)) throw error
      await transactions.step(async (transaction) => {
        const attempts = row.attempts + 1
        const dueAtMs = repeatAtMs(parts, attempts)
        if (transaction.find('waiting', row.key))
          transaction.put('waiting', { ...row, attempts, dueAtMs })
      })
    }
  }
  const missing = transactions.list('waiting').filter((row) => row.group === queue)
  if (!missing.some((row) => isOverdue(parts, transactions, row))) return
  const group = transactions.find('groups', queue)
  await transactions.step(async (transaction) => {
    if (group === undefined) return askOwnDevices(parts, transaction, queue)
    // An empty commit fetches a missed one: the sequencer answers a claim for a taken slot with the commit that holds
    // it.
    if (!group.isSuperseded)
      putChange(parts, transaction, queue, { want: 'refresh', name: parts.name })
  })
}

async function retry(
  parts: MessengerParts,
  transaction: Transaction,
  row: WaitingRow,
): Promise<void> {
  const { key, message, arrivedAtMs, untilMs } = row
  if (transaction.find('waiting', key) === undefined) return
  if (untilMs <= parts.clock.nowMs()) return giveUp(parts, transaction, row)
  const facts = messageFacts(message)
  transaction.remove('waiting', key)
  if (facts === undefined) return
  await takePost(parts, transaction, { key, message, facts, arrivedAtMs })
  // If the message still cannot be decrypted, it keeps its original deadline and is retried less and less often.
  const again = transaction.find('waiting', key)
  if (again === undefined) return
  const attempts = row.attempts + 1
  const { catchUpMs, checkMaxMs } = parts.timings
  const delayMs = Math.min(catchUpMs * (attempts + 1), Math.max(catchUpMs, checkMaxMs))
  const dueAtMs = parts.clock.nowMs() + delayMs
  transaction.put('waiting', { ...row, why: again.why, attempts, dueAtMs })
}
