/**
 * Shared helpers for the order of a group's commits. The sequencer gives the slot of each epoch to the first commit
 * that asks for it. These functions seal commits for the sequencer, open the ones that it returns, and track commits
 * that were applied before it confirmed them (the table `unconfirmedCommits`). See docs/protocol/messages.md, "Order of commits".
 */
import { hexToBytes } from '../../../../proto/basics/bytes.js'
import { devicesMax } from '../../../../proto/limits.js'
import type { CommitOrder } from '../../../../proto/requests/messages.js'
import { ClientError } from '../../../core/errors.js'
import { decodeInner } from '../../content/inner-message.js'
import { openEnvelope } from '../../envelope/envelope.js'
import { dropUnsettledCommitRows, saveMlsStateAndRow } from '../../membership/group-states.js'
import { possibleMembersWithoutDevice } from '../../membership/membership.js'
import { dropPendingChanges } from '../../membership/pending-changes.js'
import { forbiddenUntilMs } from '../../membership/permissions.js'
import { createPendingMlsCommit, type MembershipChange } from '../../mls/committing.js'
import { deriveEpochKeyPair } from '../../mls/epoch-key.js'
import { decodeGroup, encodeGroup, type MlsGroupHandle } from '../../mls/group.js'
import { nextCommitOrder } from '../../mls/order.js'
import { commitRatchetOf } from '../../mls/own-commit-digest.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import { unprovenCommitsMax } from '../../runtime/limits.js'
import { type MessengerDeps, queueTimeMs } from '../../runtime/messenger-deps.js'
import { sealEnvelopeFor } from '../../send/outgoing-envelopes.js'
import type {
  GroupRow,
  PendingCommitRow,
  StoredCommitEnvelope,
  UnprovenCommitRow,
} from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { recordMadeCommit } from './made-commits.js'

/** Creates a commit, and returns the fields that every pending commit has. The caller stores the row. */
export async function createSealedCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  group: MlsGroupHandle,
  change: MembershipChange,
): Promise<Omit<PendingCommitRow, 'added' | 'dueAtMs'>> {
  const ratchet = commitRatchetOf(group)
  const { commit, welcome, current, next } = await createPendingMlsCommit(deps.engine, group, {
    ...change,
    awaited: possibleMembersWithoutDevice(row),
    madeAtMs: Math.floor(deps.timeMs()),
  })
  await recordMadeCommit(deps, transaction, row.key, current, { commit, ratchet })
  saveMlsStateAndRow(transaction, current, row)
  return {
    key: row.key,
    epoch: row.epoch,
    commit,
    next: encodeGroup(next),
    ...(welcome && { welcome }),
    ...(await sealForSequencer(deps, transaction, row, current, commit)),
    attempts: 0,
  }
}

/**
 * Seals a commit for the sequencer. The envelope is addressed to the group's creator, whose devices receive the commit
 * that way. It is also sealed for the epoch key, so that any member who loses the slot to this commit can open it.
 * @param group The state before the commit.
 */
async function sealForSequencer(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  group: MlsGroupHandle,
  message: Uint8Array,
): Promise<StoredCommitEnvelope> {
  const { publicKey } = await deriveEpochKeyPair(deps.engine, group)
  const leaves = row.members.filter(({ name }) => name === row.creator)
  const listed = transaction.find('contacts', row.creator)?.devices ?? []
  const devices = leaves.length > 0 ? leaves.map(({ deviceKey }) => deviceKey) : listed
  const readers = [publicKey, ...devices].slice(0, devicesMax)
  const sealed = await sealEnvelopeFor(deps, row.creator, readers, message)
  return { ...sealed, order: await nextCommitOrder(deps.engine, group) }
}

/** Returns the identifier by which the sequencer knows the slot of a commit. */
export function commitSlotOf({
  key,
  epoch,
  order,
}: PendingCommitRow | UnprovenCommitRow): CommitOrder {
  return order ?? { group: hexToBytes(key), epoch }
}

/** Whether the sequencer reports that the slot is taken by a commit that it no longer has. */
export function isSlotForgotten(error: unknown): boolean {
  return error instanceof ClientError && error.details.refusal?.code === 'superseded'
}

/**
 * Opens the envelope that the sequencer returns for a slot that is taken.
 * @param group The state in the epoch of that slot.
 * @returns The winning commit, or undefined if this device cannot open it.
 */
export async function openWinningCommit(
  deps: MessengerDeps,
  group: MlsGroupHandle,
  creator: string,
  envelope: Uint8Array,
): Promise<Uint8Array | undefined> {
  const { opener } = await deriveEpochKeyPair(deps.engine, group)
  const recipient = { federationId: deps.federationId, name: creator }
  const bytes = await openEnvelope(envelope, recipient, [opener, deps.opener])
  const inner = bytes && decodeInner(bytes)
  return inner?.kind === 'mls' ? inner.message : undefined
}

/**
 * Returns the record of a commit that came directly from its committer. Only the sequencer can confirm that it won its
 * slot.
 * @param row The group before the commit. The stored MLS state must still be that of this epoch.
 */
export async function unconfirmedCommitOf(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  message: Uint8Array,
  { isSelfRemoved: isHeld, isSelfRenewed, summary }: ReceivedCommit,
): Promise<UnprovenCommitRow> {
  const { key, epoch } = row
  const before = await readGroupState(transaction, key)
  const sealed = await sealForSequencer(
    deps,
    transaction,
    row,
    decodeGroup(deps.engine, before),
    message,
  )
  const untilMs = forbiddenUntilMs(deps, transaction, row, summary)
  const nowMs = deps.clock.nowMs()
  return {
    key,
    epoch,
    ...sealed,
    commit: message,
    before,
    isHeld,
    ...(isSelfRenewed && { isRenewal: true }),
    ...(untilMs > 0 && { forbiddenUntilMs: untilMs }),
    isOwn: false,
    isLeafUpdate: summary.added.length + summary.removed.length === 0,
    ...(summary.isMove && { movedFrom: { creator: row.creator, sequencer: row.sequencer } }),
    takenAtMs: queueTimeMs(deps),
    attempts: 0,
    dueAtMs: nowMs,
  }
}

/**
 * Returns the record of our own commit. Even if the sequencer has accepted it, it is asked once more later, in case it
 * gave other members a different answer.
 */
export async function ownUnconfirmedCommitOf(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  {
    messageId,
    envelope,
    receiptKey,
    order,
    commit,
    added,
    isUnordered,
    silentSinceMs,
  }: PendingCommitRow,
): Promise<UnprovenCommitRow> {
  const nowMs = deps.clock.nowMs()
  return {
    key,
    epoch,
    messageId,
    envelope,
    receiptKey,
    commit,
    isHeld: false,
    isOwn: true,
    ...(order && { order }),
    before: await readGroupState(transaction, key),
    takenAtMs: queueTimeMs(deps),
    attempts: 0,
    dueAtMs: nowMs + deps.timings.catchUpMs,
    ...(isUnordered && { isOwn: false, unorderedAdditions: added, attempts: 1, silentSinceMs }),
  }
}

async function readGroupState(transaction: Transaction, key: string): Promise<Uint8Array> {
  const row = await transaction.get('states', key)
  if (row === undefined) throw new Error('A group without a state.')
  return row.state
}

/** Removes the pending changes and commits of a group that another group has replaced. */
export function dropPendingChangesAndCommits(transaction: Transaction, key: string): void {
  dropUnsettledCommitRows(transaction, key)
  dropPendingChanges(transaction, key)
}

/**
 * Makes the check of our last commit at the sequencer due at once, because a received message does not fit that commit.
 */
export function recheckOwnCommit(transaction: Transaction, key: string): void {
  const row = transaction.find('unconfirmedCommits', key)
  if (row?.isOwn && row.attempts === 0)
    transaction.put('unconfirmedCommits', { ...row, dueAtMs: 0 })
}

/** Whether this device must not commit yet, because the group's last commit may still lose its slot. */
export function mustDeferOwnCommit(reading: Pick<Transaction, 'find'>, key: string): boolean {
  return (
    hasUnconfirmedCommit(reading, key) &&
    reading.find('unconfirmedCommits', key)?.bypassedEpoch !== reading.find('groups', key)?.epoch
  )
}

/** Whether this device has applied a commit without hearing from the sequencer. */
export function hasUnconfirmedCommit(transaction: Pick<Transaction, 'find'>, key: string): boolean {
  return transaction.find('unconfirmedCommits', key)?.isOwn === false
}

/**
 * Whether the next commit of another member must wait until the sequencer has confirmed the previous one. It need not
 * wait once the sequencer has failed to answer: an outage may last for weeks, and no new message could be read
 * meanwhile.
 */
export function mustDeferNextCommit(transaction: Pick<Transaction, 'find'>, key: string): boolean {
  const row = transaction.find('unconfirmedCommits', key)
  if (row === undefined || row.isOwn) return false
  return row.attempts === 0 || isChainFull(row) || hasHeldCommit(transaction, key)
}

/** Whether no further commit may be applied on top of these unconfirmed ones. */
export function isChainFull({ later = [] }: UnprovenCommitRow, max = unprovenCommitsMax): boolean {
  return 1 + later.length >= max
}

/** Whether a commit that removes this device waits for its confirmation. */
export function hasHeldCommit(reading: Pick<Transaction, 'find'>, key: string): boolean {
  return heldCommitOf(reading, key) !== undefined
}

export function heldCommitOf(
  reading: Pick<Transaction, 'find'>,
  key: string,
): UnprovenCommitRow | undefined {
  const row = reading.find('unconfirmedCommits', key)
  return [row, ...(row?.later ?? [])].find((one) => one?.isHeld)
}

/**
 * Appends a commit to the chain of unconfirmed commits.
 * @param earlier The commit that was unconfirmed when `next` arrived, if any.
 */
export function appendUnconfirmedCommit(
  earlier: UnprovenCommitRow | undefined,
  next: UnprovenCommitRow,
): UnprovenCommitRow {
  // A move settles the commits before it, which its committer has applied too.
  if (earlier === undefined || earlier.isOwn || next.movedFrom) return next
  return { ...earlier, later: [...(earlier.later ?? []), next] }
}
