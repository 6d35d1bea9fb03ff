/**
 * Retains the keys of old epochs while a home node may still hold messages for them. Commits reach a device through
 * several nodes, so any number of them can overtake a message that waits at a node that is down.
 *
 * The MLS state holds only the last five epochs, because it is saved with every message. Each older epoch has its own
 * row in `states`, and a record with the same key in `returns` that says since when.
 */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { MlsGroupHandle } from '../../mls/group.js'
import { decryptAndVerifyMessage, type ReceiveResult } from '../../mls/messages.js'
import { decryptInPastEpoch, epochsDroppedBetween } from '../../mls/past-epochs.js'
import { retainedEpochsMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { retainedEpochMarginMs, retainedEpochMsMax } from '../../runtime/timings.js'
import type { Transaction } from '../../store/transactions.js'
import { loadMlsState } from '../group-states.js'

const infix = '/retained-epoch/'

/** Retains the epochs that a commit drops. Call it before `next` replaces the stored state. */
export async function retainDroppedEpochs(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  next: MlsGroupHandle,
): Promise<void> {
  const stored = await loadMlsState(deps, transaction, group)
  for (const { epoch, keys } of epochsDroppedBetween(stored, next)) {
    const key = group + infix + epoch
    transaction.put('states', { key, shelf: group, state: keys })
    transaction.put('returns', { key, shelf: group, epoch, atMs: deps.timeMs() })
    const oldest = group + infix + (epoch - retainedEpochsMax)
    if (transaction.find('returns', oldest)) deleteEpoch(transaction, oldest)
  }
}

/** Decrypts a message of `epoch` with the group's state, or else with the retained keys of that epoch. */
export async function decryptInAnyEpoch(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  epoch: number,
  message: Uint8Array,
): Promise<ReceiveResult> {
  const state = await loadMlsState(deps, transaction, group)
  const result = await decryptAndVerifyMessage(deps.engine, state, message)
  if (result.kind !== 'old-epoch') return result
  const row = await transaction.get('states', group + infix + epoch)
  if (row === undefined) return result
  const { received, keys } = await decryptInPastEpoch(deps.engine, state, row.state, message)
  if (received.kind === 'application') transaction.put('states', { ...row, state: keys })
  return received
}

/** Deletes the retained epochs that no home node holds messages for, and those that have reached their maximum age. */
export function deleteObsoleteEpochs(deps: MessengerDeps, transaction: Transaction): void {
  const reads = deps
    .homes()
    .map(({ node }) => transaction.find('homes', bytesToHex(node))?.readAtMs ?? 0)
  const allReadAtMs = reads.length === 0 ? 0 : Math.min(...reads)
  const needed = new Set(
    transaction.list('waiting').map(({ group, epoch }) => group + infix + epoch),
  )
  for (const { key, atMs } of transaction.list('returns')) {
    if (!key.includes(infix)) continue
    const isRead = allReadAtMs > atMs + retainedEpochMarginMs && !needed.has(key)
    if (isRead || Math.abs(deps.timeMs() - atMs) > retainedEpochMsMax) deleteEpoch(transaction, key)
  }
}

function deleteEpoch(transaction: Transaction, key: string): void {
  transaction.remove('states', key)
  transaction.remove('returns', key)
}
