/** Stores the state of history transfers to and from our other devices, in one row per device and direction. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { HistoryProgress } from '../events.js'
import type { TransferRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'

export function transferKey(direction: TransferRow['direction'], device: Uint8Array): string {
  return `${direction} ${bytesToHex(device)}`
}

export function putTransferAndEmitProgress(transaction: Transaction, row: TransferRow): void {
  transaction.put('transfers', row)
  transaction.emitAfterCommit(progressOf(row))
}

export function progressOf(row: TransferRow): HistoryProgress {
  const { device, direction, state, messages: doneMessages, allMessages, reason } = row
  return {
    kind: 'history-progress',
    device,
    direction,
    state,
    doneMessages,
    // The total was counted before the latest messages arrived, so it may be too low.
    messages: Math.max(doneMessages, allMessages),
    ...(reason !== undefined && { reason }),
  }
}

/** Returns the row of a transfer that has ended, without its pending part. */
export function asEndedTransferRow(
  { part: _, ...row }: TransferRow,
  state: 'done' | 'stopped' | 'failed',
  reason?: string,
): TransferRow {
  return { ...row, state, ...(reason !== undefined && { reason }) }
}
