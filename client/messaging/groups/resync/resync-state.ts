/**
 * Names the states in which a device catches up with a group. They are derived from stored rows, so a restart continues
 * where the device was. See the diagram in docs/protocol/messages.md, "Catching up".
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import type { RejoinClaim } from '../../content/rejoin-request.js'
import { peekMlsState } from '../../membership/group-states.js'
import { epochAuthenticator } from '../../mls/epoch-key.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { type LogVerdict, logReads, unansweredAbsences } from '../../store/group-records.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

export type ResyncState =
  /** Nothing suggests that this device has missed a commit. */
  | 'in-sync'
  /** This device reads commits from the sequencer's log. */
  | 'reading-log'
  /** The log has confirmed our state. Members are still asked for a successor and a join link, but no change waits. */
  | 'confirmed'
  /** The log cannot tell whether our state is current, so a member has to. */
  | 'asking-members'
  /** Commits are missing that the log lacks. A member has to add this device again. */
  | 'stale'
  /** A commit has replaced our leaf, and its Welcome is due. */
  | 'awaiting-welcome'

export function resyncStateOf(reading: RowReader, key: string): ResyncState {
  const resync = reading.find('resyncs', key)
  if (resync === undefined) return 'in-sync'
  if (resync.isForgotten) return resync.renewedBy === undefined ? 'stale' : 'awaiting-welcome'
  const verdict = logVerdictOf(reading, key)
  if (verdict === undefined) return 'reading-log'
  return verdict === 'current' ? 'confirmed' : 'asking-members'
}

/** Whether this device reads the log after a long absence. Even a trusted Welcome then waits for the result. */
export function isReadingLogAfterAbsence(reading: RowReader, key: string): boolean {
  const isAfterAbsence = reading.find('resyncs', key)?.isAfterAbsence === true
  return isAfterAbsence && resyncStateOf(reading, key) === 'reading-log'
}

/** Whether this device may rely on its state of the group, for a commit or in an answer to another member. */
export function isStateCurrent(reading: RowReader, key: string): boolean {
  return ['in-sync', 'confirmed'].includes(resyncStateOf(reading, key))
}

/** Returns the log's verdict on our present epoch, or undefined if the log has yet to be read. */
export function logVerdictOf(reading: RowReader, key: string): LogVerdict | undefined {
  const group = reading.find('groups', key)
  const unconfirmed = reading.find('unconfirmedCommits', key)
  // The sequencer has failed to answer a claim, and no read is made while one is open.
  const isSilent =
    reading.find('pendingCommits', key)?.attempts || (!unconfirmed?.isOwn && unconfirmed?.attempts)
  if (group === undefined || isSilent) return 'unavailable'
  const read = logReads.find(reading, key)
  return read?.epoch === group.epoch ? read.verdict : undefined
}

/** Whether neither a member nor the sequencer has confirmed our state since a long absence. */
export function isUnconfirmedAfterAbsence(reading: RowReader, key: string): boolean {
  const hasTimedOut = unansweredAbsences.find(reading, key) !== undefined
  return hasTimedOut || reading.find('resyncs', key)?.isAfterAbsence === true
}

/** Whether only a member's Welcome or answer can make our state current again. */
export function needsMemberHelp(reading: RowReader, key: string): boolean {
  return ['stale', 'awaiting-welcome'].includes(resyncStateOf(reading, key))
}

/** Whether the sender of a rejoin request is in the same epoch of the same branch as this device. */
export async function hasSameState(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  request: RejoinClaim,
): Promise<boolean> {
  const own = epochAuthenticator(await peekMlsState(deps, transaction, key))
  return equalBytes(own, request.epochAuthenticator)
}
