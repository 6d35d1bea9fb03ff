/**
 * Repeats leaf updates in conversations with a client of 0.3.0 or older, which does not read the sequencer's log. A mailbox
 * drops a commit after 14 days, and its owner could then read none of the newer messages that it still holds.
 * Each device therefore keeps the latest commits, and sends them again in three cases:
 *
 * - Along with its own messages, until another name has shown that it has them. In a direct conversation, no third
 *   member could help.
 * - To a device that is back and sends a rejoin request.
 * - Along with the requests and answers that fill a gap in a replaced group.
 *
 * A repeat is the same MLS message in a new envelope, which every released client applies or silently ignores. Commits
 * that add or remove devices are repeated only for a newer client or in a replaced group, because 0.3.0 dates a removal by the
 * arrival of its commit.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { RejoinClaim } from '../content/rejoin-request.js'
import { memberDevicesOf } from '../membership/group-states.js'
import { hasUncommittedRemoval, recipientNamesWithOwn } from '../membership/membership.js'
import type { Member } from '../mls/group.js'
import { keptUpdatesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { goneForDevicesMs, missedLeafUpdateRepeatIntervalMs } from '../runtime/timings.js'
import { sealAndQueueEnvelopes } from '../send/outgoing-envelopes.js'
import { type KeptUpdate, keptUpdates, resentUpdates } from '../store/group-records.js'
import type { GroupRow, LeafRow, ResyncRow } from '../store/rows/group-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'

/** Deletes the kept commits that are too old, and those from `epoch` on, which belong to a branch that this device has left. */
export function pruneLeafUpdates(transaction: Transaction, group: string, epoch: number): void {
  for (const record of keptUpdates.list(transaction)) {
    const age = epoch - Number(record.id)
    if (record.group === group && (age <= 0 || age >= keptUpdatesMax))
      keptUpdates.remove(transaction, group, record.id)
  }
}

/**
 * Keeps a commit, unless all clients have been current for as many epochs as are kept. An older client often returns with
 * the next commit, for example when its name is recovered.
 */
export function keepCommitForResend(
  deps: MessengerDeps,
  transaction: Transaction,
  {
    before: { key: group, epoch, upkeep },
    after,
    message: commit,
    isLeafUpdate,
    committer: { name, deviceKey },
  }: {
    readonly before: GroupRow
    readonly after: GroupRow
    readonly message: Uint8Array | undefined
    readonly isLeafUpdate: boolean
    readonly committer: Pick<Member, 'name' | 'deviceKey'>
  },
): void {
  const epochsSinceOlderClient =
    upkeep && after.upkeep ? epochsSinceOlderClientAt(transaction, group, epoch - 1) + 1 : 0
  const isNeeded = epochsSinceOlderClient < keptUpdatesMax
  pruneLeafUpdates(transaction, group, isNeeded ? after.epoch - 1 : 0)
  if (!isNeeded || commit === undefined || (!isLeafUpdate && after.conversation !== group)) return
  const isOwn = isLeafUpdate && name === deps.name && !after.upkeep
  const update = {
    atMs: deps.timeMs(),
    commit,
    committer: deviceKey,
    ...(epochsSinceOlderClient > 0 && { epochsSinceOlderClient }),
    ...(!isLeafUpdate && { changesDevices: true }),
  }
  keptUpdates.put(transaction, group, { ...update, ...(isOwn && { repeatedAtMs: 0 }) }, epoch)
}

function epochsSinceOlderClientAt(reading: RowReader, group: string, epoch: number): number {
  const update = keptUpdates.find(reading, group, epoch)
  return update === undefined ? Infinity : (update.epochsSinceOlderClient ?? 0)
}

/** Whether a group has an older client, or had one in a recent epoch that this device has ended after `sinceMs`. */
export function hasHadOlderClient(reading: RowReader, group: GroupRow, sinceMs: number): boolean {
  const endedEpoch = group.epoch - 1 - epochsSinceOlderClientAt(reading, group.key, group.epoch - 1)
  return !group.upkeep || (keptUpdates.find(reading, group.key, endedEpoch)?.atMs ?? 0) > sinceMs
}

/** Returns the updates of our own name that lead to `epoch` and that no other name has confirmed, oldest first. */
function unconfirmedOwnLeafUpdates(
  reading: RowReader,
  group: string,
  epoch: number,
): [ended: number, update: KeptUpdate][] {
  const update = keptUpdates.find(reading, group, epoch - 1)
  if (update?.repeatedAtMs === undefined) return []
  return [...unconfirmedOwnLeafUpdates(reading, group, epoch - 1), [epoch - 1, update]]
}

/** Stops the repeats of updates before `epoch`, since another name has sent something in that epoch. */
export function confirmLeafUpdates(transaction: Transaction, group: string, epoch: number): void {
  for (const [ended, { repeatedAtMs: _, ...update }] of unconfirmedOwnLeafUpdates(
    transaction,
    group,
    epoch,
  ))
    keptUpdates.put(transaction, group, update, ended)
}

/** Sends the unconfirmed updates of our own name to the other names, along with a message that depends on them. */
export async function repeatOwnLeafUpdates(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  const nowMs = deps.clock.nowMs()
  for (const [ended, update] of unconfirmedOwnLeafUpdates(transaction, group.key, group.epoch)) {
    if (Math.abs(nowMs - (update.repeatedAtMs ?? 0)) < missedLeafUpdateRepeatIntervalMs) continue
    keptUpdates.put(transaction, group.key, { ...update, repeatedAtMs: nowMs }, ended)
    const names = recipientNamesWithOwn(group).filter((name) => name !== deps.name)
    const recipients = new Map(names.map((name) => [name, memberDevicesOf(group, name)]))
    await queueKeptLeafUpdate(deps, transaction, group, update, recipients)
  }
}

/**
 * Answers the request of a device that is behind with the updates that it has missed.
 * @returns false if they are not kept, or have not helped before. The device must then be added again
 */
export async function sendMissedLeafUpdates(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey, epoch: firstEpoch, sentAtMs }: RejoinClaim,
): Promise<boolean> {
  const { timeMs, timings } = deps
  if (group.upkeep || hasUncommittedRemoval(group, name)) return false
  const isReplaced = transaction.find('conversations', group.key)?.continuedIn !== undefined
  const reader = findByDevice(streamsRowOf(transaction, group.conversation).readers, deviceKey)
  const repeatsAll = isReplaced || reader?.isSupported
  const missed: KeptUpdate[] = []
  for (let epoch = firstEpoch; epoch < group.epoch; epoch++) {
    const update = keptUpdates.find(transaction, group.key, epoch)
    if (update === undefined || (update.changesDevices && !repeatsAll)) break
    // A device cannot apply its own commit once it has lost the state that follows it.
    if (equalBytes(update.committer, deviceKey)) return false
    // Newer commits are still in the device's mailbox. Its node may be off, so a current client gets the leaf updates anyway.
    const isRepeatable = isReplaced || (reader?.isSupported && !update.changesDevices)
    if (!isRepeatable && missed.length > 0 && timeMs() - update.atMs < timings.awayMs) break
    missed.push(update)
  }
  if (missed.length === 0) return false
  const last = resentUpdates.find(transaction, group.key, bytesToHex(deviceKey))
  // A device gets each commit once. A request that it sent before the commits could reach it needs no answer.
  if (last !== undefined && firstEpoch < last.epoch) return sentAtMs < last.atMs + timings.catchUpMs
  const epoch = firstEpoch + missed.length
  resentUpdates.put(transaction, group.key, { atMs: timeMs(), epoch }, bytesToHex(deviceKey))
  for (const update of missed)
    await queueKeptLeafUpdate(deps, transaction, group, update, new Map([[name, [deviceKey]]]))
  return true
}

/** Sends the last commit of a replaced group to the devices that may lack it. Its author may have abandoned it, and told nobody. */
export async function repeatLastCommitIfReplaced(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  name: string,
  devices: readonly Uint8Array[],
): Promise<void> {
  const update = keptUpdates.find(transaction, group.key, group.epoch - 1)
  if (!update || transaction.find('conversations', group.key)?.continuedIn === undefined) return
  const { readers } = streamsRowOf(transaction, group.key)
  const behind = devices.filter(
    (key) =>
      (findByDevice(readers, key)?.reportedEpoch ?? 0) < group.epoch &&
      !equalBytes(key, update.committer),
  )
  if (behind.length > 0)
    await queueKeptLeafUpdate(deps, transaction, group, update, new Map([[name, behind]]))
}

/**
 * Whether being added again could lose the waiting messages of older clients. A returning device takes that risk for a message of
 * the user, which nobody could read.
 */
export function shouldAvoidRenewal(
  reading: RowReader,
  { key, upkeep, conversation }: GroupRow,
): boolean {
  const { sinceMs = Infinity } = reading.find('resyncs', key) ?? {}
  const isWrittenSinceReturn = ({ group, text, timesAgain, madeAtMs }: OutboxRow): boolean =>
    group === conversation &&
    text !== undefined &&
    !timesAgain &&
    madeAtMs > sinceMs - goneForDevicesMs
  return upkeep === undefined && !reading.list('outbox').some(isWrittenSinceReturn)
}

/** Returns the other devices in a group that answer a rejoin request with all missed commits, and not with a renewal. */
export function leavesThatRepeatCommits(reading: RowReader, { key, members }: GroupRow): LeafRow[] {
  const { readers } = streamsRowOf(reading, key)
  return members.filter(({ deviceKey }) => findByDevice(readers, deviceKey)?.isSupported)
}

/** Returns the time before which a repeated commit was made: that of the first waiting message that needs it. */
export function repeatedCommitBeforeMs(
  reading: RowReader,
  after: GroupRow,
  arrivedAtMs: number,
): number {
  return reading
    .list('waiting')
    .filter(({ group, epoch }) => group === after.key && epoch >= after.epoch)
    .reduce((atMs, row) => Math.min(atMs, row.arrivedAtMs), arrivedAtMs)
}

/** Whether a commit may be a member's answer to our rejoin request. Its arrival then says nothing about its age. */
export function mayBeRepeatedCommit(
  reading: RowReader,
  { key, upkeep }: GroupRow,
  arrivedAtMs: number,
): boolean {
  const resync = reading.find('resyncs', key)
  return !upkeep && resync !== undefined && resync.asked.length > 0 && arrivedAtMs >= resync.sinceMs
}

/** Queues a kept commit. Its envelopes have queues of their own, so that no message waits for them. */
function queueKeptLeafUpdate(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, key: group }: GroupRow,
  { commit: message }: KeptUpdate,
  recipients: ReadonlyMap<string, readonly Uint8Array[]>,
): Promise<void> {
  const outgoing = { conversation, group, message, recipients, isAside: true, isExpendable: true }
  return sealAndQueueEnvelopes(deps, transaction, outgoing)
}

/**
 * Whether to put off recreating a direct conversation, because its waiting messages become readable once another device
 * repeats the missed leaf updates. If a message of ours may be unreadable for the peer, only one request is awaited.
 */
export function awaitsLeafUpdates(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  { sinceMs, attempts }: ResyncRow,
): boolean {
  if (row.upkeep || !transaction.list('waiting').some(({ group }) => group === row.key))
    return false
  const isWriting = transaction.list('outbox').some(({ group, text }) => group === row.key && text)
  return attempts <= 1 || (!isWriting && deps.timeMs() - sinceMs <= deps.timings.doubtMs)
}
