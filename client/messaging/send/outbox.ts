/**
 * Sends the envelopes in the outbox. There is one queue (`lane`) per conversation and recipient, which sends its next
 * envelope only when a node has accepted the previous one. `delivery-tracking.ts` takes over from there.
 */

import { ClientError, explainError } from '../../core/errors.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { assertNotSuspended } from '../contacts/suspended-names.js'
import { startOwnExpiry } from '../conversations/message-expiry.js'
import type { PostResult } from '../mail/mail.js'
import { isLargeGroup } from '../membership/group-states.js'
import { burstAgeMsMax, largeSpare, resendsMax } from '../runtime/limits.js'
import {
  clampDueTime,
  hasOutboxExpired,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
  queueTimeMs,
  retryAtMs,
} from '../runtime/messenger-deps.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'
import { awaitsNewDevice, waitForNewDevice } from './awaited-devices.js'
import {
  checkAtMs,
  firstCheckAtMs,
  handleFailedCheck,
  longestCheckIntervalMs,
  queryEnvelopeStatus,
  resendUnconfirmed,
  withoutRedundantChecks,
} from './delivery-tracking.js'
import { directAddressOf } from './direct-mode.js'
import { reinviteAfterExpiredWelcome } from './invitations.js'
import { postLogCopy } from './log-copies.js'
import {
  giveUpEnvelope,
  isDeliveryTracked,
  recordDelivery,
  withCurrentRowIfPresent,
} from './outbox-rows.js'
import { outgoingEnvelopeOf, queueRedundantCopy } from './outgoing-envelopes.js'
import { addressesInUse, copyDueAtOf, isWaitingCopy, makeOwnCopiesDueWithin } from './own-copies.js'
import { recordUndeliverable } from './resend.js'
import { dropSuspendedRecipient } from './suspended-recipients.js'
import {
  assertHasMailbox,
  hasOwnQueue,
  isNoMailboxOrDeviceError,
  nextUnreachableRetry,
  retryDueAtOf,
  shouldWaitForUser,
} from './unreachable-names.js'

/**
 * The prefix of the work queue that tracks one sent envelope. Each has its own, apart from the queue of its
 * conversation.
 */
const rowQueuePrefix = 'row '
const directCopyQueue = 'direct copies'

/** Tells the outbox what the mailboxes may still bring. */
interface FetchProgress {
  /** Whether a group's commits are being fetched, so that a resend would be encrypted for an old epoch. */
  isCatchingUp(deps: MessengerDeps, group: string): boolean
  dueAfterFetch(deps: MessengerDeps, dueAtMs: number): number
}

export function outboxDueTimes(deps: MessengerDeps, progress?: FetchProgress): WorkQueue[] {
  const { timings } = deps
  const delayMsMax = {
    direct: timings.directPatienceMs,
    fetched: timings.confirmMs * 2 ** resendsMax,
    unfetched: timings.inviteAgainMs,
  }
  const nowMs = deps.clock.nowMs()
  const heads = new Map<string, OutboxRow>()
  const queues: WorkQueue[] = []
  for (const row of withoutRedundantChecks(deps, deps.transactions.list('outbox'))) {
    if (row.stage !== 'waiting') {
      const longestMs =
        row.stage === 'taken' ? longestCheckIntervalMs(deps, row) : delayMsMax[row.stage]
      const mustWait =
        nowMs - row.dueAtMs > timings.awayMs && progress?.isCatchingUp(deps, row.group)
      const dueAtMs = mustWait
        ? nowMs + timings.repeatFromMs
        : clampDueTime(deps, row.dueAtMs, longestMs)
      // The check of an envelope that a home node has stored can be delayed. Any other envelope may turn out to need
      // resending.
      const extraDelayMs = row.envelope.length === 0 ? timings.loginPatienceMs : 0
      queues.push({ queue: rowQueuePrefix + row.key, dueAtMs: dueAtMs + extraDelayMs })
      continue
    }
    const head = heads.get(row.lane)
    if (head === undefined || (row.place ?? 0) < (head.place ?? 0)) heads.set(row.lane, row)
  }
  const inOrder = [...heads.values()].sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  let largeSpares = 0
  const first = inOrder.flatMap((row) => {
    const dueAtMs = isWaitingCopy(row) ? copyDueAtOf(deps, row) : retryDueAtOf(deps, row)
    const isLargeSpare = row.alreadyAt !== undefined && row.envelope.length > largeSpare.bytesMin
    if (isLargeSpare && dueAtMs <= nowMs && ++largeSpares > largeSpare.atOnce) return []
    const afterFetchMs = row.awaitsFetch && progress?.dueAfterFetch(deps, dueAtMs)
    return { queue: row.lane, dueAtMs: afterFetchMs || dueAtMs }
  })
  if (findDirectCopy(deps)) first.push({ queue: directCopyQueue, dueAtMs: 0 })
  return [...first, ...queues]
}

function findDirectCopy({ transactions }: MessengerDeps): OutboxRow | undefined {
  return transactions.list('outbox').find((row) => row.needsDirectSend && isWaitingCopy(row))
}

/** Sends a copy to our devices in use. It still goes to the mailbox: after its delay, or at once if this fails. */
async function sendNextDirectCopy(deps: MessengerDeps): Promise<void> {
  const row = findDirectCopy(deps)
  if (row === undefined) return
  const results = await Promise.allSettled(
    addressesInUse(deps, deps.transactions).map(async (address) =>
      deps.mail.sendDirect(address, outgoingEnvelopeOf(deps.name, row)),
    ),
  )
  if (deps.signal.aborted) return
  await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
    transaction.put('outbox', { ...current, needsDirectSend: false })
    if (results.some(({ status }) => status === 'rejected'))
      await makeOwnCopiesDueWithin(deps, transaction, 0)
  })
}

export async function processNextOutboxRow(deps: MessengerDeps, queue: string): Promise<void> {
  if (queue === directCopyQueue) return sendNextDirectCopy(deps)
  const { transactions } = deps
  const row = queue.startsWith(rowQueuePrefix)
    ? transactions.find('outbox', queue.slice(rowQueuePrefix.length))
    : transactions
        .list('outbox')
        .filter((one) => one.lane === queue && one.stage === 'waiting')
        .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))[0]
  if (row === undefined) return
  try {
    if (row.stage === 'taken') await queryEnvelopeStatus(deps, row)
    else if (row.stage === 'fetched') await resendUnconfirmed(deps, row)
    else if (row.stage === 'unfetched') {
      await withCurrentRowIfPresent(deps, row, (transaction, current) =>
        reinviteAfterExpiredWelcome(deps, transaction, current),
      )
    } else await sendEnvelope(deps, row)
  } catch (error) {
    if (deps.signal.aborted) return
    await handleSendFailure(deps, row, error)
  }
}

async function sendEnvelope(deps: MessengerDeps, row: OutboxRow): Promise<void> {
  const { mail, nameCache, clock, timings } = deps
  if (row.text !== undefined) assertNotSuspended(deps)
  if (row.text !== undefined && row.stage === 'waiting') {
    const address = directAddressOf(deps, row)
    if (address !== undefined) {
      await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
        const dueAtMs = clock.nowMs() + timings.directPatienceMs
        transaction.put('outbox', { ...current, stage: 'direct', dueAtMs })
        await recordDelivery(transaction, current, { state: 'sent' })
        await startOwnExpiry(deps, transaction, current.text)
      })
      // A failure is ignored, because the envelope goes to the home node if no receipt arrives.
      return mail.sendDirect(address, outgoingEnvelopeOf(row.recipient, row)).catch(() => undefined)
    }
  }
  if (row.text !== undefined) {
    // An envelope that waits for a commit needs no further lookups, which would cost a request for each message and retry.
    if (!(hasOwnQueue(row) && awaitsNewDevice(deps.transactions, row))) {
      // No message is sent to a name that has no mailbox or an unaccepted key.
      assertHasMailbox(await nameCache.lookUpAndNotify(row.recipient, newRequestDeadline(deps)))
      assertKeysTrusted(deps.transactions, [row.recipient])
    }
    if (awaitsNewDevice(deps.transactions, row)) {
      return withCurrentRowIfPresent(deps, row, (transaction, current) =>
        waitForNewDevice(deps, transaction, current),
      )
    }
  }
  if (row.attempts === 0 && row.text !== undefined && row.stage === 'waiting') {
    await withCurrentRowIfPresent(deps, row, (transaction, current) =>
      recordDelivery(transaction, current, { state: 'sent' }),
    )
  }
  const { alreadyAt, slot } = row
  if (alreadyAt && slot) return postLogCopy(deps, row, slot, alreadyAt)
  const outgoing = {
    ...outgoingEnvelopeOf(row.recipient, row),
    ...(alreadyAt && { alreadyAt }),
    ...(row.wantsLongRetention && { isLasting: true }),
    ...(mayStartBurst(deps, row) && { isBulk: true }),
    ...(row.allowsOldLookup && { allowsOldLookup: true }),
  }
  const posted = await mail.post(outgoing, newRequestDeadline(deps))
  await withCurrentRowIfPresent(deps, row, (transaction, current) =>
    handleSendResult(deps, transaction, current, posted),
  )
}

/** Only envelopes that the members of a large group wait for may start a burst. Retries do not, so that an outage stays cheap. */
function mayStartBurst(deps: MessengerDeps, row: OutboxRow): boolean {
  // A reconnection resets the attempts.
  const isRecent = queueTimeMs(deps) - row.madeAtMs < burstAgeMsMax

  return (
    row.attempts === 0 &&
    isRecent &&
    !row.isExpendable &&
    isLargeGroup(deps.transactions.find('groups', row.group))
  )
}

async function handleSendResult(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  { outcome, node, untilMs }: PostResult,
): Promise<void> {
  await recordDelivery(transaction, row, { state: outcome })
  // A copy for our other devices does not start the expiry timer, because it may be sent before the message itself.
  if (row.recipient !== deps.name) await startOwnExpiry(deps, transaction, row.text)
  const isStored = outcome === 'stored'
  if (isStored && row.needsSpare) queueRedundantCopy(deps, transaction, row, node)
  const needsHomeNode = !row.isExpendable || (row.wantsLongRetention && !row.alreadyAt)
  const isSettled = isStored ? !isDeliveryTracked(deps, row) : !needsHomeNode
  // A relay can promise any time, so its promise is capped.
  const keptUntilMs = isStored ? untilMs : Math.min(untilMs, row.madeAtMs + deps.timings.outboxMs)
  if (isSettled) return transaction.remove('outbox', row.key)
  transaction.put('outbox', {
    ...row,
    stage: 'taken',
    attempts: 0,
    takenBy: node,
    postedAtMs: deps.timeMs(),
    untilMs: keptUntilMs,
    // The bytes of an envelope that a mailbox has stored are dropped, because it need not be posted again.
    envelope: isStored ? new Uint8Array() : row.envelope,
    ...(isStored && row.invited && !row.needsSpare && { spare: row.envelope }),
    dueAtMs: isStored ? firstCheckAtMs(deps, transaction, row) : checkAtMs(deps, row, 0),
  })
}

async function handleSendFailure(
  deps: MessengerDeps,
  row: OutboxRow,
  error: unknown,
): Promise<void> {
  const reason = explainError(error)
  const isRepeatable = isRetryable(error)
  await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
    if (current.stage === 'taken' || current.stage === 'fetched')
      return handleFailedCheck(deps, transaction, current)
    const attempts = current.attempts + 1
    const message = current.text && (await transaction.get('history', current.text))
    const shouldWait = shouldWaitForUser(error, current, message || undefined)
    if (!shouldWait && !isRepeatable) {
      const isSuspended = error instanceof ClientError && error.code === 'suspended'
      if (!isSuspended || !(await dropSuspendedRecipient(deps, transaction, current)))
        await recordUndeliverable(deps, transaction, current, { state: 'failed', ...reason })
      // A suspension can be lifted, so an invitation is repeated later.
      await giveUpEnvelope(deps, transaction, current, { isForGood: !isSuspended })
    } else if (hasOutboxExpired(deps, current.madeAtMs)) {
      await recordUndeliverable(deps, transaction, current, { state: 'expired', ...reason })
      await giveUpEnvelope(deps, transaction, current)
    } else if (shouldWait) {
      // An envelope that waits for the user to accept a key moves to a queue of its own, so that commits are not held
      // up behind it.
      const lane = isNoMailboxOrDeviceError(error) ? current.lane : current.key
      transaction.put('outbox', { ...current, lane, ...nextUnreachableRetry(deps, current) })
      await recordDelivery(transaction, current, { state: 'waiting', ...reason })
    } else {
      const dueAtMs = retryAtMs(deps, attempts)
      const isFull = error instanceof ClientError && error.details.refusal?.code === 'mailbox-full'
      transaction.put('outbox', {
        ...current,
        attempts,
        dueAtMs,
        unreadyAtMs: undefined,
        ...(isFull && { isMailboxFull: true }),
      })
    }
  })
}
