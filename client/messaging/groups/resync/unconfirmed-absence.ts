/** Remembers that a group's state is unconfirmed since a long absence, also after its resync has timed out. */
import type { RowReader, Transaction } from '../../store/transactions.js'

// The row is in the table `returns`, and is deleted with its group.
const absenceKey = (group: string): string => `${group}/unconfirmed-absence`

/** Whether neither a member nor the sequencer has confirmed our state since a long absence. */
export function isUnconfirmedAfterAbsence(reading: RowReader, key: string): boolean {
  const hasTimedOut = reading.find('returns', absenceKey(key)) !== undefined
  return hasTimedOut || reading.find('doubts', key)?.isAfterAbsence === true
}

export function removeAbsenceRecord(transaction: Transaction, key: string): void {
  if (transaction.find('returns', absenceKey(key))) transaction.remove('returns', absenceKey(key))
}

export function recordUnansweredAbsence(transaction: Transaction, key: string, atMs: number): void {
  transaction.put('returns', { key: absenceKey(key), shelf: key, atMs })
}
