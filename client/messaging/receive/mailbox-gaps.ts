/** Stores our positions at the home nodes, and warns the user when envelopes have expired there. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { startResync } from '../groups/resync/stale-groups.js'
import type { ReadPositions } from '../mail/mail.js'
import {
  isOnlyLeafUpdatePending,
  joinedUnreplacedGroups,
  queueGroupChange,
} from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { probeIntervalMs } from '../runtime/timings.js'
import { restores } from '../store/group-records.js'
import type { HomeNodeRow } from '../store/rows/queue-rows.js'
import { isDiskFullError, type Transaction } from '../store/transactions.js'
import { probeAfterAbsence, probeAfterSignOfLoss } from '../streams/gap-requests.js'

const sentence =
  'Some messages may be missing: a home node deleted them before this device could fetch them.'

export function createReadPositions(deps: MessengerDeps): ReadPositions {
  const { transactions, timeMs } = deps
  return {
    lastAt: (node) => transactions.find('homeNodes', bytesToHex(node))?.last?.position,
    emptiedAtMs: (node) => transactions.find('homeNodes', bytesToHex(node))?.emptiedAtMs,
    async save(node, position, { hasGap }) {
      try {
        await transactions.step(async (transaction) => {
          const row = transaction.find('homeNodes', bytesToHex(node))
          // The first complete read creates the row, and the position is saved again after it.
          if (row === undefined) return
          const atMs = timeMs()
          // One absence leaves a gap at each home node. An older node shows it only with its next envelope.
          const mustWarn = hasGap && !hasWarnedSince(transaction, row.last?.atMs ?? 0, atMs)
          transaction.put('homeNodes', {
            ...row,
            last: { position, atMs },
            ...(mustWarn && { gapWarnedAtMs: atMs }),
          })
          if (!hasGap) return
          if (atMs - row.readAtMs <= deps.timings.awayMs) resyncAfterRestore(deps, transaction, row)
          for (const { key } of transaction.list('streams'))
            probeAfterSignOfLoss(deps, transaction, key)
          if (mustWarn)
            transaction.emitAfterCommit({ kind: 'warning', code: 'mailbox-gap', sentence })
        })
      } catch (error) {
        // A full disk must not end the session. The position is saved with the next acknowledgement.
        if (!isDiskFullError(error)) throw error
      }
    },
  }
}

/**
 * Handles a gap that no absence explains. The device may have been restored from a copy, in which case it lacks commits, and
 * has used its next message keys before. A home node can invent a gap, so the rate is limited.
 */
function resyncAfterRestore(
  deps: MessengerDeps,
  transaction: Transaction,
  home: HomeNodeRow,
): void {
  const nowMs = deps.timeMs()
  const homes = transaction.list('homeNodes')
  if (homes.some(({ resyncedAtMs = 0 }) => Math.abs(nowMs - resyncedAtMs) < probeIntervalMs)) return
  transaction.put('homeNodes', {
    ...(transaction.find('homeNodes', home.key) ?? home),
    resyncedAtMs: nowMs,
  })
  probeAfterAbsence(deps, transaction, home.last?.atMs ?? home.readAtMs)
  for (const { key } of joinedUnreplacedGroups(transaction)) {
    if (!transaction.find('resyncs', key))
      startResync(deps, transaction, key, nowMs, { isAfterGap: true })
    restores.put(transaction, key, { ...restores.find(transaction, key), atMs: nowMs })
    // Any pending change replaces our keys too.
    if (isOnlyLeafUpdatePending(transaction, key))
      queueGroupChange(deps, transaction, key, { want: 'refresh', name: deps.name })
  }
}

/** Whether the user was warned after `sinceMs`, or within the last day. */
function hasWarnedSince(transaction: Transaction, sinceMs: number, nowMs: number): boolean {
  const fromMs = Math.min(sinceMs, nowMs - dayMs)
  return transaction.list('homeNodes').some(({ gapWarnedAtMs = 0 }) => gapWarnedAtMs > fromMs)
}
