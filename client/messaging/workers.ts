/** Runs all background work of a messenger, with one set of queues for each kind of work. */

import { ClientError } from '../core/errors.js'
import { syncOwnDevices } from './contacts/contacts.js'
import { dueExpiries, runExpiries } from './conversations/message-expiry.js'
import type { MessengerEvent } from './events.js'
import { dueRemovals, runRemovals } from './groups/announced-removals.js'
import { dueCommitConfirmations, runCommitConfirmation } from './groups/commits/confirm-commits.js'
import { dueLeafUpdates, runLeafUpdate } from './groups/commits/leaf-updates.js'
import { dueGroupChanges, runGroupChanges } from './groups/commits/own-commits.js'
import { dueSuccessors, runSuccessors } from './groups/commits/successors.js'
import { dueJoinRequests, runJoinRequest } from './groups/join-links/incoming-join-requests.js'
import { dueJoinTimeouts, runJoinTimeout } from './groups/join-links/outgoing-join-requests.js'
import { dueDrafts, runDrafts } from './groups/new-direct-conversation.js'
import { dueResyncs, runResync } from './groups/resync/stale-groups.js'
import { dueAdminSuccessions, runAdminSuccession } from './groups/roles/role-changes.js'
import { dueWaitingMessages, runWaitingMessages } from './receive/inbox.js'
import { dueReceipts, runReceipts } from './receive/receipts.js'
import {
  callDeadline,
  errorMessageOf,
  isRetryable,
  type MessengerDeps,
} from './runtime/messenger-deps.js'
import { stepWithLookups } from './runtime/step-with-lookups.js'
import { randomBelow } from './runtime/timings.js'
import { type WorkQueue, WorkQueues } from './runtime/work-queues.js'
import { dueAddressAnnouncements, runAddressAnnouncement } from './send/direct-mode.js'
import { dueOutbox, runOutbox } from './send/outbox.js'
import { isDiskFullError } from './store/transactions.js'

interface WorkKind {
  /** The maximum number of this kind's queues that run at once. It is higher for work that waits for the mixnet. */
  readonly runningMax: number
  readonly due: (deps: MessengerDeps) => WorkQueue[]
  readonly run: (deps: MessengerDeps, queue: string) => Promise<void>
}

const workKinds: readonly WorkKind[] = [
  { runningMax: 8, due: dueOutbox, run: runOutbox },
  { runningMax: 4, due: dueDrafts, run: runDrafts },
  { runningMax: 4, due: dueGroupChanges, run: runGroupChanges },
  { runningMax: 1, due: dueRemovals, run: runRemovals },
  { runningMax: 1, due: dueSuccessors, run: runSuccessors },
  { runningMax: 1, due: dueLeafUpdates, run: runLeafUpdate },
  { runningMax: 1, due: dueResyncs, run: runResync },
  { runningMax: 1, due: dueReceipts, run: runReceipts },
  { runningMax: 1, due: dueAddressAnnouncements, run: runAddressAnnouncement },
  { runningMax: 1, due: dueExpiries, run: runExpiries },
  { runningMax: 1, due: dueJoinTimeouts, run: runJoinTimeout },
]

export interface Workers {
  wake(): void
  /** Resolves when all received messages have been processed, as far as that is possible now. */
  caughtUp(): Promise<void>
  close(): Promise<void>
}

export function openWorkers(deps: MessengerDeps, emit: (event: MessengerEvent) => void): Workers {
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
  const waiting = queuesOf({ runningMax: 4, due: dueWaitingMessages, run: runWaitingMessages })
  const proofs = queuesOf({
    runningMax: 4,
    due: dueCommitConfirmations,
    run: runCommitConfirmation,
  })
  const joinRequests = queuesOf({ runningMax: 2, due: dueJoinRequests, run: runJoinRequest })
  const successions = queuesOf({ runningMax: 1, due: dueAdminSuccessions, run: runAdminSuccession })
  const queues = [waiting, proofs, joinRequests, successions, ...workKinds.map(queuesOf)]
  // Finding that an admin's name is retired changes no row, so nothing else would wake that queue.
  const checks = createContactChecks(deps, () => successions.wake())
  queues.push(new WorkQueues({ ...common, runningMax: 2, ...checks }))
  return {
    wake: () => {
      for (const queue of queues) queue.wake()
    },
    async caughtUp() {
      // A processed commit may need the sequencer's confirmation, and a confirmation may make more messages readable.
      while (!(waiting.isIdle && proofs.isIdle)) {
        await waiting.idle()
        await proofs.idle()
      }
      // Join requests are awaited too, so that a client that only fetches now and then still admits people to groups.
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
  /** When each name is next looked up, by the monotonic clock. */
  const dueMs = new Map<string, number>([[ownName, 0]])
  return {
    due(): WorkQueue[] {
      const [nowMs, elapsedMs] = [clock.nowMs(), clock.elapsedMs()]
      for (const { key } of transactions.list('contacts')) {
        if (!dueMs.has(key)) dueMs.set(key, elapsedMs + randomBelow(timings.contactCheckMs, random))
      }
      // A send-only client does not look up its own name, so that nodes cannot identify it by that.
      const isOnline = deps.homes().length > 0
      return [...dueMs].flatMap(([queue, atMs]) =>
        queue === ownName && !isOnline ? [] : [{ queue, dueAtMs: nowMs + atMs - elapsedMs }],
      )
    },
    async run(name: string): Promise<void> {
      try {
        await nameCache.ask(name, callDeadline(deps))
        if (name === ownName)
          await stepWithLookups(deps, async (transaction) => syncOwnDevices(deps, transaction))
      } catch (error) {
        // The name is looked up again in the next interval, or sooner by any code that needs it. `isRetryable` rethrows
        // bugs and store failures.
        if (!deps.signal.aborted) isRetryable(error)
      }
      onChecked()
      const halfMs = timings.contactCheckMs / 2
      dueMs.set(name, clock.elapsedMs() + halfMs + randomBelow(halfMs, random))
    },
  }
}
