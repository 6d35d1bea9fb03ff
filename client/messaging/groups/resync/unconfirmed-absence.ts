/** Remembers that a group's state is unconfirmed since a long absence, also after its resync has timed out. */

import { unansweredAbsences } from '../../store/group-records.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** Whether neither a member nor the sequencer has confirmed our state since a long absence. */
export function isUnconfirmedAfterAbsence(reading: RowReader, key: string): boolean {
  const hasTimedOut = unansweredAbsences.find(reading, key) !== undefined
  return hasTimedOut || reading.find('doubts', key)?.isAfterAbsence === true
}

export function removeAbsenceRecord(transaction: Transaction, key: string): void {
  unansweredAbsences.remove(transaction, key)
}

export function recordUnansweredAbsence(transaction: Transaction, key: string, atMs: number): void {
  unansweredAbsences.put(transaction, key, { atMs })
}
