/**
 * Retains the keys of old epochs while a home node may still hold messages for them. Commits reach a device through
 * several nodes, so any number of them can overtake a message that waits at a node that is down.
 *
 * The MLS state holds only the last five epochs, because it is saved with every message. Each older epoch has its own
 * row in `states`, and a record that says since when.
 */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { hasKey, loadMlsState } from '../../membership/group-states.js'
import { removedAtMs } from '../../membership/removed-senders.js'
import { decodeGroup, describeGroup, encodeGroup, type MlsGroupHandle } from '../../mls/group.js'
import { decryptAndVerifyMessage, type ReceiveResult } from '../../mls/messages.js'
import {
  decryptInPastEpoch,
  epochsDroppedBetween,
  withPastEpochsOf,
} from '../../mls/past-epochs.js'
import { areSameSettings } from '../../mls/roles.js'
import { retainedEpochsMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { retainedEpochMarginMs, retainedEpochMsMax } from '../../runtime/timings.js'
import { retainedEpochs } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { hasGap, streamOf, streamsRowOf } from '../../streams/streams.js'

const keyOf = (group: string, epoch: number | string): string => `${group}/retained-epoch/${epoch}`

/** Retains the epochs that a commit drops on the way from the state `stored` to `next`. */
export function retainDroppedEpochs(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  stored: MlsGroupHandle,
  next: MlsGroupHandle,
): void {
  for (const { epoch, keys } of epochsDroppedBetween(stored, next)) {
    transaction.put('states', { key: keyOf(group, epoch), shelf: group, state: keys })
    retainedEpochs.put(transaction, group, { atMs: deps.timeMs() }, epoch)
  }
  const epochs = retainedEpochs
    .list(transaction)
    .flatMap((one) => (one.group === group ? Number(one.id) : []))
  for (const epoch of epochs.sort((a, b) => b - a).slice(retainedEpochsMax))
    deleteEpoch(transaction, group, epoch)
}

/**
 * Returns the state from a Welcome with the keys of our earlier epochs, if we have read the commit that has added us again. Members
 * who lack that commit still write in them. Their senders can be judged only if neither the devices nor the roles have changed.
 */
export async function withEpochsBeforeRenewal(
  deps: MessengerDeps,
  transaction: Transaction,
  known: GroupRow,
  joined: MlsGroupHandle,
): Promise<MlsGroupHandle> {
  const { epoch, members, roles } = describeGroup(joined)
  const keys = members.map(({ deviceKey }) => deviceKey)
  const isNextEpoch =
    transaction.find('resyncs', known.key)?.renewedEpoch === known.epoch &&
    epoch === known.epoch + 1
  const isUnchanged =
    keys.length === known.members.length &&
    known.members.every(
      (leaf) => hasKey(keys, leaf.deviceKey) && removedAtMs(transaction, known, leaf) === undefined,
    ) &&
    (roles && known.roles ? areSameSettings(roles, known.roles) : roles === known.roles)
  if (!isNextEpoch || !isUnchanged) return joined
  const stored = await loadMlsState(deps, transaction, known.key)
  const next = decodeGroup(deps.engine, encodeGroup(withPastEpochsOf(joined, stored)))
  retainDroppedEpochs(deps, transaction, known.key, stored, next)
  return next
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
  const streams = streamsRowOf(
    transaction,
    transaction.find('groups', group)?.conversation ?? group,
  )
  const result = await decryptAndVerifyMessage(deps.engine, state, message, (sender) =>
    hasGap(streamOf(streams, sender)),
  )
  if (result.kind !== 'old-epoch') return result
  const row = await transaction.get('states', keyOf(group, epoch))
  if (row === undefined) return result
  const { received, keys } = await decryptInPastEpoch(deps.engine, state, row.state, message)
  if (received.kind === 'application') transaction.put('states', { ...row, state: keys })
  return received
}

/** Deletes the retained epochs that no home node holds messages for, and those that have reached their maximum age. */
export function deleteObsoleteEpochs(deps: MessengerDeps, transaction: Transaction): void {
  const reads = deps
    .homes()
    .map(({ node }) => transaction.find('homeNodes', bytesToHex(node))?.readAtMs ?? 0)
  const allReadAtMs = reads.length === 0 ? 0 : Math.min(...reads)
  const needed = new Set(transaction.list('waiting').map(({ group, epoch }) => keyOf(group, epoch)))
  for (const { group, id, atMs } of retainedEpochs.list(transaction)) {
    const isRead = allReadAtMs > atMs + retainedEpochMarginMs && !needed.has(keyOf(group, id))
    if (isRead || Math.abs(deps.timeMs() - atMs) > retainedEpochMsMax)
      deleteEpoch(transaction, group, id)
  }
}

function deleteEpoch(transaction: Transaction, group: string, epoch: number | string): void {
  transaction.remove('states', keyOf(group, epoch))
  retainedEpochs.remove(transaction, group, epoch)
}
