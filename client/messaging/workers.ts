/** Runs all background work of a messenger, with one set of queues for each kind of work. */

import { ClientError } from '../core/errors.js'
import { syncOwnDevices } from './contacts/contacts.js'
import { expiryDueTimes, runDueMessageExpiry } from './conversations/message-expiry.js'
import type { MessengerEvent } from './events.js'
import { queueOverdueRemovals, removalTakeoverDueTimes } from './groups/announced-removals.js'
import {
  commitConfirmationDueTimes,
  runCommitConfirmation,
} from './groups/commits/confirm-commits.js'
import { leafUpdateDueTimes, runLeafUpdate } from './groups/commits/leaf-updates.js'
import { groupChangeDueTimes, runGroupChanges } from './groups/commits/own-commits.js'
import { moveRecordDueTimes, recordMoveAtOldSequencer } from './groups/commits/sequencer-moves.js'
import { joinRequestDueTimes, runJoinRequest } from './groups/join-links/incoming-join-requests.js'
import { joinTimeoutDueTimes, runJoinTimeout } from './groups/join-links/outgoing-join-requests.js'
import { draftDueTimes, ensureGroupAndEncryptDrafts } from './groups/new-direct-conversation.js'
import { commitLogDueTimes, runCommitLogRead } from './groups/resync/commit-log.js'
import {
  dueAfterCatchingUp,
  dueAfterFetch,
  dueAfterFirstReads,
  isCatchingUp,
} from './groups/resync/fetch-progress.js'
import { resyncDueTimes, runResync } from './groups/resync/stale-groups.js'
import { adminSuccessionDueTimes, runAdminSuccession } from './groups/roles/role-changes.js'
import { acceptJoinedSuccessors, successorOfferDueTimes } from './legacy/successors.js'
import { retryUnavailableDevices } from './membership/unavailable-devices.js'
import { runWaitingMessages, waitingMessageDueTimes } from './receive/inbox.js'
import {
  errorMessageOf,
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from './runtime/messenger-deps.js'
import { stepWithLookups } from './runtime/step-with-lookups.js'
import { randomBelow } from './runtime/timings.js'
import { type WorkQueue, WorkQueues } from './runtime/work-queues.js'
import { addressAnnouncementDueTimes, runAddressAnnouncement } from './send/direct-mode.js'
import { outboxDueTimes, processNextOutboxRow } from './send/outbox.js'
import { receiptDueTimes, sendDueReceipt } from './send/receipts.js'
import { isDiskFullError } from './store/transactions.js'
import { runSync, syncDueTimes } from './sync/outgoing-sync.js'

/** How many times as often a name is looked up while its receipt for a fetched message is missing. */
const silentContactSpeedUp = 6

interface WorkKind {
  /** The maximum number of this kind's queues that run at once. It is higher for work that waits for the mixnet. */
  readonly runningMax: number
  readonly due: (deps: MessengerDeps) => WorkQueue[]
  readonly run: (deps: MessengerDeps, queue: string) => Promise<void>
}

const workKinds: readonly WorkKind[] = [
  // Twelve short envelopes fill the slots of a burst.
  {
    runningMax: 12,
    due: (deps) => outboxDueTimes(deps, { isCatchingUp, dueAfterFetch }),
    run: processNextOutboxRow,
  },
  { runningMax: 4, due: draftDueTimes, run: ensureGroupAndEncryptDrafts },
  { runningMax: 4, due: groupChangeDueTimes, run: runGroupChanges },
  { runningMax: 1, due: removalTakeoverDueTimes, run: queueOverdueRemovals },
  { runningMax: 1, due: successorOfferDueTimes, run: acceptJoinedSuccessors },
  { runningMax: 1, due: moveRecordDueTimes, run: recordMoveAtOldSequencer },
  { runningMax: 1, due: leafUpdateDueTimes, run: runLeafUpdate },
  { runningMax: 1, due: resyncDueTimes, run: runResync },
  {
    runningMax: 1,
    due: (deps) => dueAfterFirstReads(deps, dueAfterCatchingUp(deps, syncDueTimes(deps))),
    run: runSync,
  },
  {
    runningMax: 1,
    due: (deps) => dueAfterCatchingUp(deps, receiptDueTimes(deps)),
    run: sendDueReceipt,
  },
  { runningMax: 1, due: addressAnnouncementDueTimes, run: runAddressAnnouncement },
  { runningMax: 1, due: expiryDueTimes, run: runDueMessageExpiry },
  { runningMax: 1, due: joinTimeoutDueTimes, run: runJoinTimeout },
]

export interface Workers {
  wake(): void
  /** Resolves when all received messages have been processed, as far as that is possible now. */
  caughtUp(): Promise<void>
  close(): Promise<void>
}

export function createBackgroundWorkers(
  deps: MessengerDeps,
  emit: (event: MessengerEvent) => void,
): Workers {
  const { clock, timings } = deps
  const onFault = (fault: unknown) => {
    const isStoreFailure =
      fault instanceof ClientError && fault.code === 'memory' && !isDiskFullError(fault)
    const code = isStoreFailure ? 'memory' : 'trouble'
    emit({ kind: 'warning', code, sentence: errorMessageOf(fault) })
  }
  const pauseMs = (fault: unknown) =>
    isDiskFullError(fault) ? timings.noRoomMs : timings.repeatMaxMs
  const common = { clock, pauseMs, onFault }
  const queuesOf = ({ runningMax, due, run }: WorkKind) => {
    const work = { due: () => due(deps), run: (queue: string) => run(deps, queue) }
    return new WorkQueues({ ...common, runningMax, ...work })
  }
  const waiting = queuesOf({ runningMax: 4, due: waitingMessageDueTimes, run: runWaitingMessages })
  const proofs = queuesOf({
    runningMax: 4,
    due: commitConfirmationDueTimes,
    run: runCommitConfirmation,
  })
  const log = queuesOf({ runningMax: 16, due: commitLogDueTimes, run: runCommitLogRead })
  const joinRequests = queuesOf({ runningMax: 2, due: joinRequestDueTimes, run: runJoinRequest })
  const successions = queuesOf({
    runningMax: 1,
    due: adminSuccessionDueTimes,
    run: runAdminSuccession,
  })
  const queues = [waiting, proofs, log, joinRequests, successions, ...workKinds.map(queuesOf)]
  // Finding that an admin's name is retired changes no row, so nothing else would wake that queue.
  const checks = createContactChecks(deps, () => successions.startDueQueues())
  queues.push(new WorkQueues({ ...common, runningMax: 2, ...checks }))
  return {
    wake: () => {
      for (const queue of queues) queue.startDueQueues()
    },
    async caughtUp() {
      // Deferred messages and a read of the log may have waited for the fetch that has just ended.
      waiting.startDueQueues()
      log.startDueQueues()
      // A processed commit may need the sequencer's confirmation, and a confirmation may make more messages readable.
      while (!(waiting.isIdle && proofs.isIdle && log.isIdle)) {
        await waiting.idle()
        await proofs.idle()
        await log.idle()
      }
      // Join requests are awaited too, so that a client that only fetches now and then still admits people to groups.
      joinRequests.startDueQueues()
      await joinRequests.idle()
    },
    async close() {
      await Promise.all(queues.map((queue) => queue.close()))
    },
  }
}

/**
 * Creates the work that periodically looks up our own registration and those of our contacts. Each name has its own
 * random time, so that nodes do not see which names are looked up together.
 */
function createContactChecks(deps: MessengerDeps, onChecked: () => void) {
  const { clock, timings, transactions, nameCache, name: ownName, random } = deps
  /** When the wait for each name's next lookup began by the monotonic clock, and how long it is. */
  const waits = new Map([[ownName, { sinceMs: 0, ms: 0 }]])
  return {
    due(): WorkQueue[] {
      const [nowMs, elapsedMs] = [clock.nowMs(), clock.elapsedMs()]
      for (const { key } of transactions.list('contacts')) {
        if (!waits.has(key))
          waits.set(key, { sinceMs: elapsedMs, ms: randomBelow(timings.contactCheckMs, random) })
      }
      // A send-only client does not look up its own name, so that nodes cannot identify it by that.
      const isOnline = deps.homes().length > 0
      // A name that fetches a message and does not confirm it may have replaced the devices that could read it.
      const silent = new Set(
        transactions
          .list('outbox')
          .filter(({ stage, timesAgain }) => stage === 'fetched' && !timesAgain)
          .map(({ recipient }) => recipient),
      )
      return [...waits].flatMap(([queue, { sinceMs, ms }]) => {
        const atMs = sinceMs + (silent.has(queue) ? Math.floor(ms / silentContactSpeedUp) : ms)
        return queue === ownName && !isOnline ? [] : [{ queue, dueAtMs: nowMs + atMs - elapsedMs }]
      })
    },
    async run(name: string): Promise<void> {
      try {
        await nameCache.lookUpAndNotify(name, newRequestDeadline(deps))
        if (name === ownName)
          await stepWithLookups(deps, async (transaction) => syncOwnDevices(deps, transaction))
        else await retryUnavailableDevices(deps, name)
      } catch (error) {
        // The name is looked up again in the next interval, or sooner by any code that needs it.
        if (!deps.signal.aborted) rethrowIfFault(error)
      }
      onChecked()
      const halfMs = timings.contactCheckMs / 2
      waits.set(name, { sinceMs: clock.elapsedMs(), ms: halfMs + randomBelow(halfMs, random) })
    },
  }
}
