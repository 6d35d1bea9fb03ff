/** Old messages that go to other devices of ours, or come from them: one row for each device and direction. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { HistoryProgress } from '../events.js'
import type { TransferRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'

export function transferKey(direction: TransferRow['direction'], device: Uint8Array): string {
  return `${direction} ${bytesToHex(device)}`
}

export function putTransfer(transaction: Transaction, row: TransferRow): void {
  transaction.put('transfers', row)
  transaction.tell(progressOf(row))
}

export function progressOf(row: TransferRow): HistoryProgress {
  const { device, direction, state, messages: doneMessages, allMessages, reason } = row
  return {
    kind: 'history-progress',
    device,
    direction,
    state,
    doneMessages,
    // It was counted before the last ones came.
    messages: Math.max(doneMessages, allMessages),
    ...(reason !== undefined && { reason }),
  }
}

/** Once it is over. */
export function endedTransfer(
  { part: _, ...row }: TransferRow,
  state: 'done' | 'stopped' | 'failed',
  reason?: string,
): TransferRow {
  return { ...row, state, ...(reason !== undefined && { reason }) }
}
