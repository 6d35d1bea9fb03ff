/** Runs all background work of a messenger, with one set of queues for each kind of work. */

import { ClientError } from '../core/errors.js'
import { followOwnDevices } from './contacts/contacts.js'
import { dueEndings, runEndings } from './conversations/endings.js'
import type { MessengerEvent } from './events.js'
import { dueRemovals, runRemovals } from './groups/announced-removals.js'
import { dueProofs, runProofs } from './groups/commits/commit-proofs.js'
import { dueLeafUpdates, runLeafUpdate } from './groups/commits/leaf-updates.js'
import { dueChanges, runChanges } from './groups/commits/own-commits.js'
import { dueSuccessors, runSuccessors } from './groups/commits/successors.js'
import { dueUnanswered, runUnanswered } from './groups/join-links/joining.js'
import { dueKnocks, runKnocks } from './groups/join-links/knocks.js'
import { dueDrafts, runDrafts } from './groups/new-pair.js'
import { dueDoubts, runDoubts } from './groups/resync/doubts.js'
import { dueSuccessions, runSuccessions } from './groups/roles/role-changes.js'
import { dueWaiting, runWaiting } from './receive/inbox.js'
import { dueReceipts, runReceipts } from './receive/receipts.js'
import {
  callDeadline,
  canRepeat,
  type MessengerParts,
  sentenceOf,
} from './runtime/messenger-parts.js'
import { stepAsking } from './runtime/step-asking.js'
import { drawnBelow } from './runtime/timings.js'
import { type WorkQueue, WorkQueues } from './runtime/work-queues.js'
import { dueAddresses, runAddresses } from './send/direct-mode.js'
import { dueLetters, runLetters } from './send/outbox.js'
import { isForNow } from './store/transactions.js'

interface Kind {
  /** The maximum number of this kind's queues that run at once. It is higher for work that waits for the mixnet. */
  readonly runningMax: number
  readonly due: (parts: MessengerParts) => WorkQueue[]
  readonly run: (parts: MessengerParts, queue: string) => Promise<void>
}

const kinds: readonly Kind[] = [
  { runningMax: 8, due: dueLetters, run: runLetters },
  { runningMax: 4, due: dueDrafts, run: runDrafts },
  { runningMax: 4, due: dueChanges, run: runChanges },
  { runningMax: 1, due: dueRemovals, run: runRemovals },
  { runningMax: 1, due: dueSuccessors, run: runSuccessors },
  { runningMax: 1, due: dueLeafUpdates, run: runLeafUpdate },
  { runningMax: 1, due: dueDoubts, run: runDoubts },
  { runningMax: 1, due: dueReceipts, run: runReceipts },
  { runningMax: 1, due: dueAddresses, run: runAddresses },
  { runningMax: 1, due: dueEndings, run: runEndings },
  { runningMax: 1, due: dueUnanswered, run: runUnanswered },
]

export interface Workers {
  poke(): void
  /** Resolves when all received messages have been processed, as far as that is possible now. */
  caughtUp(): Promise<void>
  close(): Promise<void>
}

export function openWorkers(parts: MessengerParts, tell: (event: MessengerEvent) => void): Workers {
  const { clock, timings } = parts
  const onFault = (fault: unknown) => {
    const isMemory = fault instanceof ClientError && fault.code === 'memory' && !isForNow(fault)
    const code = isMemory ? 'memory' : 'trouble'
    tell({ kind: 'warning', code, sentence: sentenceOf(fault) })
  }
  const pauseMs = (fault: unknown) => (isForNow(fault) ? timings.noRoomMs : timings.repeatMaxMs)
  const common = { clock, pauseMs, onFault }
  const queuesOf = ({ runningMax, due, run }: Kind) => {
    const work = { due: () => due(parts), run: (queue: string) => run(parts, queue) }
    return new WorkQueues({ ...common, runningMax, ...work })
  }
  const waiting = queuesOf({ runningMax: 4, due: dueWaiting, run: runWaiting })
  const proofs = queuesOf({ runningMax: 4, due: dueProofs, run: runProofs })
  const knocks = queuesOf({ runningMax: 2, due: dueKnocks, run: runKnocks })
  const successions = queuesOf({ runningMax: 1, due: dueSuccessions, run: runSuccessions })
  const queues = [waiting, proofs, knocks, successions, ...kinds.map(queuesOf)]
  // Finding that an admin's name is retired changes no row, so nothing else would wake that queue.
  const checks = contactChecks(parts, () => successions.poke())
  queues.push(new WorkQueues({ ...common, runningMax: 2, ...checks }))
  return {
    poke: () => {
      for (const one of queues) one.poke()
    },
    async caughtUp() {
      // A processed commit may need the sequencer's confirmation, and a confirmation may make more messages readable.
      while (!(waiting.isIdle && proofs.isIdle)) {
        await waiting.idle()
        await proofs.idle()
      }
      // Join requests are awaited too, so that a client that only fetches now and then still admits people to groups.
      await knocks.idle()
    },
    async close() {
      await Promise.all(queues.map((one) => one.close()))
    },
  }
}

/**
 * Creates the work that periodically looks up our own registration and those of our contacts. Each name has its own
 * random time, so that nodes do not see which names are looked up together.
 */
function contactChecks(parts: MessengerParts, onChecked: () => void) {
  const { clock, timings, transactions, nameCache, name: ownName, random } = parts
  /** When each name is next looked up, by the monotonic clock. */
  const dueMs = new Map<string, number>([[ownName, 0]])
  return {
    due(): WorkQueue[] {
      const [nowMs, elapsedMs] = [clock.nowMs(), clock.elapsedMs()]
      for (const { key } of transactions.list('contacts')) {
        if (!dueMs.has(key)) dueMs.set(key, elapsedMs + drawnBelow(timings.contactCheckMs, random))
      }
      // A send-only client does not look up its own name, so that nodes cannot identify it by that.
      const isOnline = parts.homes().length > 0
      return [...dueMs].flatMap(([queue, atMs]) =>
        queue === ownName && !isOnline ? [] : [{ queue, dueAtMs: nowMs + atMs - elapsedMs }],
      )
    },
    async run(name: string): Promise<void> {
      try {
        await nameCache.ask(name, callDeadline(parts))
        if (name === ownName)
          await stepAsking(parts, async (transaction) => followOwnDevices(parts, transaction))
      } catch (error) {
        // The name is looked up again in the next interval, or sooner by any code that needs it. `isRetryable` rethrows
        // bugs and store failures.
        if (!parts.signal.aborted) canRepeat(error)
      }
      onChecked()
      const halfMs = timings.contactCheckMs / 2
      dueMs.set(name, clock.elapsedMs() + halfMs + drawnBelow(halfMs, random))
    },
  }
}
