import { memberNamesOf } from '../membership/group-states.js'
import { pastEpochsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { outdatedBeforeResyncMs } from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { queueHistoryRow } from './outgoing-messages.js'

/**
 * Returns the time from which our messages may have been posted after a commit. After a long absence that is earlier
 * than the commit's arrival, because the commit may be a repeat.
 * @param arrivedAtMs When the commit reached our mailbox.
 */
export function behindSinceMs(reading: RowReader, group: string, arrivedAtMs: number): number {
  const resync = reading.find('resyncs', group)
  return resync ? Math.min(arrivedAtMs, resync.sinceMs - outdatedBeforeResyncMs) : arrivedAtMs
}

export async function resendOutdatedMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  current: GroupRow,
  sinceMs: number,
): Promise<void> {
  const rows = transaction
    .list('outbox')
    .filter((row) => row.group === current.key && areEpochKeysDeleted(current, row))
    .filter(({ stage, postedAtMs = sinceMs }) => stage === 'waiting' || postedAtMs >= sinceMs)
    .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  for (const textKey of new Set(rows.map(({ text }) => text))) {
    const text = await transaction.get('history', textKey ?? '')
    const group = transaction.find('groups', current.key)
    if (text === undefined || group === undefined) continue
    const envelopes = rows.filter((row) => row.text === textKey)
    const names = envelopes
      .map(({ recipient }) => recipient)
      .filter((name) => memberNamesOf(group).includes(name))
    const timesAgain = envelopes[0]?.timesAgain
    await queueHistoryRow(deps, transaction, group, text, { names, text: text.key, timesAgain })
  }
}

/** Whether the members have deleted the keys of the epoch in which we sent something. */
export function areEpochKeysDeleted(
  group: GroupRow,
  { epoch = group.epoch }: { readonly epoch?: number | undefined },
): boolean {
  return group.epoch - epoch > pastEpochsMax
}
