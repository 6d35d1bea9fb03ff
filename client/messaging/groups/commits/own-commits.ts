/**
 * Turns our pending group changes into commits. A commit is stored before it is posted. The sequencer either gives it
 * the slot or returns the commit that holds it. The transaction that applies our commit also queues it for all members.
 * After a crash in between, the same commit is posted again and gets the same answer.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { groupDevicesMax } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { pinOwnerKeyIfNewContact } from '../../contacts/contacts.js'
import { isSafeToApply } from '../../legacy/probes.js'
import { hasKey, loadMlsState, saveMlsStateAndRow } from '../../membership/group-states.js'
import { founderOf, hasUncommittedRemoval } from '../../membership/membership.js'
import { giveUpChange, isOnlyLeafUpdatePending } from '../../membership/pending-changes.js'
import { isCommitAllowed } from '../../membership/permissions.js'
import {
  createPendingMlsCommit,
  describeDuplicateKey,
  type MembershipChange,
} from '../../mls/committing.js'
import { decodeGroup, describeGroup, encodeGroup, wipeGroupSecrets } from '../../mls/group.js'
import { commitTriesMax } from '../../runtime/limits.js'
import {
  clampDueTime,
  errorMessageOf,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
  retryAtMs,
} from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { earliestPerQueue, type WorkQueue } from '../../runtime/work-queues.js'
import { dropObsoleteWelcomes } from '../../send/invitations.js'
import { queueRedundantCopy, sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import type {
  GroupChangeRow,
  GroupRow,
  LeafRow,
  PendingCommitRow,
} from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { isOnlyUnlisted } from '../departures.js'
import { type AddableDevice, deviceKeysByName, fetchKeyPackagesOf } from '../new-group.js'
import { isUpToDate } from '../resync/absence.js'
import { isMissingCommits } from '../resync/missed-commits.js'
import { askAboutAbsence, markStateStale, mayCommit } from '../resync/stale-groups.js'
import { removeAbsenceRecord } from '../resync/unconfirmed-absence.js'
import {
  filterAllowedChanges,
  isRoleChange,
  isRoleChangeDone,
  roleClaimForNextCommit,
} from '../roles/role-changes.js'
import { closeEpoch, runStepsAfterCommit } from './after-commit.js'
import {
  hasUnconfirmedCommit,
  isSlotForgotten,
  ownUnconfirmedCommitOf,
  sealForSequencer,
} from './commit-order.js'
import { claimSlot, type Slot } from './commit-slots.js'
import { handleCommitConflict } from './incoming-commits.js'
import { nextLeafUpdate } from './leaf-updates.js'
import {
  isSequencerGone,
  needsCommitsFromMembers,
  replaceSequencerIfGone,
  silentSinceMs,
} from './sequencer-failover.js'
import { scheduleMoveRecord } from './sequencer-moves.js'

export function groupChangeDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions, timings } = deps
  // Changes wait until the mailbox has been read, because it may hold commits of other members.
  const readAtMs = isUpToDate(deps) ? 0 : deps.clock.nowMs() + timings.repeatFromMs
  const pendings = transactions.list('pendings').map(({ key, dueAtMs }) => {
    const delayMsMax = Math.max(timings.checkMaxMs, timings.repeatMaxMs)
    return { queue: key, dueAtMs: Math.max(readAtMs, clampDueTime(deps, dueAtMs, delayMsMax)) }
  })
  // No commit is made on top of an unconfirmed commit, or on a state that may be stale.
  const isBusy = (group: string) =>
    transactions.find('pendings', group) !== undefined ||
    hasUnconfirmedCommit(transactions, group) ||
    !mayCommit(deps, group)
  const changes = committableChanges(deps).filter(({ group }) => !isBusy(group))
  const ofChanges = changes.map((change) => {
    return { queue: change.group, dueAtMs: Math.max(readAtMs, changeDueAtMs(deps, change)) }
  })
  return earliestPerQueue([...pendings, ...ofChanges])
}

/**
 * Returns the pending changes that can be committed. The invitation of a name whose removal is announced waits until
 * that removal is committed.
 */
function committableChanges({ transactions }: MessengerDeps): GroupChangeRow[] {
  return transactions.list('wishes').filter(({ group, want, name }) => {
    const row = transactions.find('groups', group)
    return want === 'remove' || row === undefined || !hasUncommittedRemoval(row, name)
  })
}

function changeDueAtMs(deps: MessengerDeps, { dueAtMs }: GroupChangeRow): number {
  const { repeatMaxMs, turnMs } = deps.timings
  return clampDueTime(deps, dueAtMs, Math.max(repeatMaxMs, turnMs * groupDevicesMax))
}

export async function runGroupChanges(deps: MessengerDeps, key: string): Promise<void> {
  const pending = deps.transactions.find('pendings', key)
  if (pending !== undefined) return postPendingCommit(deps, pending)
  const nowMs = deps.clock.nowMs()
  const due = committableChanges(deps).filter(
    (change) => change.group === key && changeDueAtMs(deps, change) <= nowMs,
  )
  const changes = await giveUpForbiddenChanges(deps, key, due)
  const { addable, failed } = await fetchPackagesForChanges(deps, key, changes)
  if (deps.signal.aborted) return
  for (const { change, error } of failed) {
    await postponeChanges(deps, [change], isRetryable(error), errorMessageOf(error))
  }
  const doable = changes.filter((change) => !failed.some((one) => one.change === change))
  try {
    await stepWithLookups(deps, (transaction) =>
      createPendingCommit(deps, transaction, key, doable, addable),
    )
  } catch (error) {
    if (deps.signal.aborted) return
    const refused = error instanceof RefusedError
    await postponeChanges(deps, doable, !refused && isRetryable(error), errorMessageOf(error))
  }
}

/**
 * Gives up forbidden changes before they use up key packages. An admin succession needs lookups, so
 * `createPendingCommit` checks it.
 */
function giveUpForbiddenChanges(
  deps: MessengerDeps,
  key: string,
  changes: readonly GroupChangeRow[],
): Promise<readonly GroupChangeRow[]> | readonly GroupChangeRow[] {
  const row = deps.transactions.find('groups', key)
  if (row?.roles === undefined || changes.some(({ want }) => want === 'succeed')) return changes
  return deps.transactions.step(async (transaction) =>
    filterAllowedChanges(deps, transaction, row, changes),
  )
}

interface GatheredKeyPackages {
  readonly addable: readonly AddableDevice[]
  /** The changes whose key packages could not be fetched. The other changes proceed without them. */
  readonly failed: readonly { readonly change: GroupChangeRow; readonly error: unknown }[]
}

/** Fetches key packages for the devices that the changes add or re-add. */
async function fetchPackagesForChanges(
  deps: MessengerDeps,
  key: string,
  changes: readonly GroupChangeRow[],
): Promise<GatheredKeyPackages> {
  const members = deps.transactions.find('groups', key)?.members ?? []
  const addable: AddableDevice[] = []
  const failed: { change: GroupChangeRow; error: unknown }[] = []
  for (const change of changes) {
    const { want, name, deviceKey } = change
    const isIn = members.some((leaf) => matchesDevice(leaf, name, deviceKey))
    if (want === 'renew' ? !isIn : want !== 'add' || isIn) continue
    if (addable.some((one) => matchesDevice(one, name, deviceKey))) continue
    // A name whose home nodes are silent delays the other changes by one timeout, however many devices it lists.
    const silent = failed.find(
      ({ change: one, error }) =>
        one.name === name && error instanceof ClientError && error.code === 'timeout',
    )
    if (silent !== undefined) {
      failed.push({ change, error: silent.error })
      continue
    }
    try {
      addable.push(...(await fetchKeyPackagesOf(deps, name, newRequestDeadline(deps), deviceKey)))
    } catch (error) {
      failed.push({ change, error })
    }
  }
  return { addable, failed }
}

function matchesDevice(
  leaf: { readonly name: string; readonly deviceKey: Uint8Array },
  name: string,
  deviceKey: Uint8Array | undefined,
): boolean {
  return leaf.name === name && (deviceKey === undefined || equalBytes(leaf.deviceKey, deviceKey))
}

/**
 * Creates and stores a commit for the changes. Changes that the group already reflects are dropped, and may leave
 * nothing to commit.
 */
async function createPendingCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  wanted: readonly GroupChangeRow[],
  gathered: readonly AddableDevice[],
): Promise<void> {
  const row = transaction.find('groups', key)
  if (row === undefined || transaction.find('pendings', key) !== undefined) return
  if (hasUnconfirmedCommit(transaction, key)) return
  // Our role may have changed while the key packages were fetched.
  const changes = filterAllowedChanges(deps, transaction, row, wanted)
  const addable = gathered.filter((one) =>
    changes.some(
      (change) =>
        doesChangeTargetLeaf('add', change, one) || doesChangeTargetLeaf('renew', change, one),
    ),
  )
  // A device that is re-added has its old leaf removed in the same commit.
  const isRenewed = (leaf: LeafRow) =>
    changes.some((change) => doesChangeTargetLeaf('renew', change, leaf)) &&
    addable.some((one) => equalBytes(one.deviceKey, leaf.deviceKey))
  const remove = row.members
    .filter((leaf) => leaf.leafIndex !== row.ownLeaf)
    .filter(
      (leaf) =>
        isRenewed(leaf) || changes.some((change) => doesChangeTargetLeaf('remove', change, leaf)),
    )
  const removed = remove.map(({ leafIndex }) => leafIndex)
  const staying = row.members.filter((leaf) => !isRenewed(leaf))
  const keys = staying.map(({ deviceKey }) => deviceKey)
  const isFirst = ({ deviceKey }: AddableDevice, i: number) =>
    addable.findIndex((one) => equalBytes(one.deviceKey, deviceKey)) === i
  const group = await loadMlsState(deps, transaction, key)
  const added = addable.filter((one, i) => {
    if (hasKey(keys, one.deviceKey) || !isFirst(one, i)) return false
    const fault = describeDuplicateKey(group, one.package, removed)
    if (fault !== undefined) giveUpChangesFor(deps, transaction, changes, one, fault)
    return fault === undefined
  })
  const isIdle = (change: GroupChangeRow) =>
    isRoleChange(change)
      ? isRoleChangeDone(row, deps.name, change)
      : needsNoCommit(change, added, remove)
  for (const change of changes.filter(isIdle)) transaction.remove('wishes', change.key)
  if (changes.every(isIdle)) return
  const claim = roleClaimForNextCommit(row, deps.name, changes)
  if (
    !isCommitAllowed(deps, transaction, row, { sender: deps.name, added, removed: remove, claim })
  ) {
    throw new ClientError('invalid-input', 'The group would have no admin.')
  }
  if (staying.length + added.length > groupDevicesMax) {
    // The devices that a member lists must not make the other changes fail with them.
    const others = changes.filter(
      ({ want, deviceKey }) => want !== 'add' || deviceKey === undefined,
    )
    if (others.length > 0 && others.length < changes.length)
      return createPendingCommit(deps, transaction, key, others, gathered)
    throw new ClientError('invalid-input', {
      code: 'group-too-large',
      limit: String(groupDevicesMax),
    })
  }
  const unlisted = remove
    .filter((leaf) => isOnlyUnlisted(transaction, row, leaf))
    .map(({ leafIndex }) => leafIndex)
  const contents: MembershipChange = {
    ...(added.length > 0 && { add: added.map((one) => one.package) }),
    ...(remove.length > 0 && { remove: removed, unlisted }),
    claim,
    founder: founderOf(transaction, row),
  }
  const made = await createPendingMlsCommit(deps.engine, group, contents)
  for (const { name } of added) pinOwnerKeyIfNewContact(deps, transaction, name)
  saveMlsStateAndRow(transaction, made.current, row)
  transaction.put('pendings', {
    key,
    epoch: row.epoch,
    commit: made.commit,
    next: encodeGroup(made.next),
    ...(made.welcome && { welcome: made.welcome }),
    ...(await sealForSequencer(deps, transaction, row, made.current, made.commit)),
    added: added.map(({ name, deviceKey }) => ({ name, deviceKey })),
    ...(unlisted.length > 0 && { unlisted }),
    attempts: 0,
    dueAtMs: deps.clock.nowMs(),
  })
}

/** Gives up the changes that add one device. The other devices are still added. */
function giveUpChangesFor(
  deps: MessengerDeps,
  transaction: Transaction,
  changes: readonly GroupChangeRow[],
  one: AddableDevice,
  reason: string,
): void {
  for (const change of changes) {
    if (doesChangeTargetLeaf('add', change, one)) giveUpChange(deps, transaction, change, reason)
  }
}

function doesChangeTargetLeaf(
  want: GroupChangeRow['want'],
  change: GroupChangeRow,
  leaf: { readonly name: string; readonly deviceKey: Uint8Array },
): boolean {
  return change.want === want && matchesDevice(leaf, change.name, change.deviceKey)
}

/** Whether the change contributes nothing to the commit. */
function needsNoCommit(
  change: GroupChangeRow,
  added: readonly AddableDevice[],
  removed: GroupRow['members'],
): boolean {
  if (change.want === 'refresh') return false
  const leaves = change.want === 'remove' ? removed : added
  return !leaves.some((leaf) => matchesDevice(leaf, change.name, change.deviceKey))
}

async function postPendingCommit(deps: MessengerDeps, pending: PendingCommitRow): Promise<void> {
  const row = deps.transactions.find('groups', pending.key)
  if (row === undefined) return
  if (pending.isMove)
    return deps.transactions.step((transaction) => applyOwnCommit(deps, transaction, pending))
  const markStale = async (transaction: Transaction) => markStateStale(deps, transaction, row.key)
  let ordered: Slot
  try {
    ordered = await claimSlot(deps, row, pending)
  } catch (error) {
    if (deps.signal.aborted) return
    const sinceMs = silentSinceMs(deps, error, pending.silentSinceMs)
    if ((await replaceSequencerIfGone(deps, row, error, sinceMs)) || deps.signal.aborted) return
    if (isSlotForgotten(error) || needsCommitsFromMembers(deps, row, error, sinceMs))
      return deps.transactions.step(markStale)
    const silent = { ...pending, silentSinceMs: sinceMs }
    return postponePendingCommit(deps, silent, isRetryable(error), errorMessageOf(error))
  }
  if (ordered.isDisputed) {
    await deps.transactions.step(async (transaction) => askAboutAbsence(deps, transaction, row.key))
  } else if (ordered.outcome === 'stored' || equalBytes(ordered.messageId, pending.messageId)) {
    // The slot may be free only because the members moved on so long ago that the sequencer has forgotten it. Then no
    // member would follow our commit.
    const isSuspect = !ordered.isLater && isMissingCommits(deps, deps.transactions, row.key)
    await deps.transactions.step(async (transaction) => {
      if (!isSuspect || isSafeToApply(transaction, row.key))
        await applyOwnCommit(deps, transaction, pending)
      if (isSuspect) await markStale(transaction)
    })
  } else {
    const { envelope } = ordered
    await stepWithLookups(deps, (transaction) =>
      handleCommitConflict(deps, transaction, pending, envelope),
    )
  }
}

/** Applies our commit after it has won its slot, and sends it to the other members. */
async function applyOwnCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  pending: PendingCommitRow,
): Promise<void> {
  const before = transaction.find('groups', pending.key)
  const stored = transaction.find('pendings', pending.key)
  if (before === undefined || !stored || !equalBytes(stored.messageId, pending.messageId)) return
  const current = await loadMlsState(deps, transaction, pending.key)
  const next = decodeGroup(deps.engine, pending.next)
  transaction.remove('pendings', pending.key)
  transaction.put('unproven', await ownUnconfirmedCommitOf(deps, transaction, before, pending))
  if (pending.isMove) scheduleMoveRecord(deps, transaction, before, pending)
  const { added } = pending
  const isRemoving = describeGroup(next).members.length < before.members.length + added.length
  // A commit that only adds members keeps our leaf.
  const schedule = (isRemoving || added.length === 0) && { leafUpdate: nextLeafUpdate(deps) }
  await closeEpoch(deps, transaction, before.key, next)
  const after = saveMlsStateAndRow(transaction, next, { ...before, encrypted: 0, ...schedule })
  removeAbsenceRecord(transaction, before.key)
  wipeGroupSecrets(current)
  for (const change of transaction.list('wishes')) {
    if (change.group !== after.key) continue
    const isDone = isRoleChange(change)
      ? (after.roles === undefined && founderOf(transaction, after) !== deps.name) ||
        isRoleChangeDone(after, deps.name, change)
      : isChangeFulfilled(change, after, pending.added)
    if (isDone) transaction.remove('wishes', change.key)
  }
  await queueCommitAndWelcome(deps, transaction, before, pending)
  await runStepsAfterCommit(deps, transaction, {
    before,
    after,
    origin: before,
    committer: deps.engine,
    added,
    departure: { unlisted: pending.unlisted ?? [], mayReturn: true },
    leafUpdate: !isRemoving && added.length === 0 ? pending.commit : undefined,
  })
}

function isChangeFulfilled(
  { want, name, deviceKey }: GroupChangeRow,
  { members }: GroupRow,
  added: PendingCommitRow['added'],
): boolean {
  if (want === 'refresh') return true
  if (want === 'renew') return added.some((one) => matchesDevice(one, name, deviceKey))
  const isIn = members.some((leaf) => matchesDevice(leaf, name, deviceKey))
  return want === 'add' ? isIn : !isIn
}

/**
 * Queues the commit for all previous members except the creator, who gets it from the sequencer, and the Welcome for
 * the new members.
 */
async function queueCommitAndWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  pending: PendingCommitRow,
): Promise<void> {
  const { commit: message, welcome, added } = pending
  const { conversation, key: group, creator } = before
  const invitedAtMs = dropObsoleteWelcomes(transaction, group, added)
  // A re-added device cannot apply this commit and does not need to, because it gets the Welcome.
  const isRenewed = ({ deviceKey }: LeafRow) =>
    added.some((one) => equalBytes(one.deviceKey, deviceKey))
  const recipients = deviceKeysByName(before.members.filter((leaf) => !isRenewed(leaf)))
  const isForCreator = recipients
    .get(creator)
    ?.some((key) => !equalBytes(key, deps.engine.deviceKey))
  // No sequencer has stored a move.
  const { isMove } = pending
  if (isForCreator && !isMove && !conversation.startsWith('@')) {
    queueRedundantCopy(
      deps,
      transaction,
      { ...pending, recipient: creator, group },
      before.sequencer,
    )
  }
  if (!isMove) recipients.delete(creator)
  const change = { conversation, group, isChange: true }
  await sealAndQueueEnvelopes(deps, transaction, { ...change, message, recipients })
  if (welcome === undefined) return
  const outgoing = { ...change, message: welcome, recipients: deviceKeysByName(added) }
  await sealAndQueueEnvelopes(deps, transaction, { ...outgoing, isInvitation: true, invitedAtMs })
}

async function postponePendingCommit(
  deps: MessengerDeps,
  pending: PendingCommitRow,
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const current = transaction.find('pendings', pending.key)
    if (current === undefined || !equalBytes(current.messageId, pending.messageId)) return
    // While only a leaf update waits, the warning is held back until a change that the user asked for waits too.
    const isQuiet = isOnlyLeafUpdatePending(transaction, pending.key)
    const tried = current.attempts + 1
    const attempts = isQuiet ? Math.min(tried, commitTriesMax - 1) : tried
    // A sequencer that has refused permanently is still asked now and then, because it may have been wrong.
    const dueAtMs = isWorthRepeating
      ? retryAtMs(deps, attempts)
      : deps.clock.nowMs() + deps.timings.checkMaxMs
    const { silentSinceMs: sinceMs } = pending
    transaction.put('pendings', { ...current, attempts, dueAtMs, silentSinceMs: sinceMs })
    if (isQuiet || (isWorthRepeating && attempts !== commitTriesMax)) return
    const conversation = transaction.find('groups', pending.key)?.conversation
    transaction.emitAfterCommit({
      kind: 'warning',
      code: 'group-stuck',
      sentence: isSequencerGone(deps, sinceMs)
        ? 'The home node that confirms changes of this group has been offline for more than a day. If it does not come back, create a new group.'
        : `The home node that confirms changes of this group did not accept them: ${reason}`,
      ...(conversation !== undefined && { conversation }),
    })
  })
}

async function postponeChanges(
  deps: MessengerDeps,
  changes: readonly GroupChangeRow[],
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    for (const { key } of changes) {
      const change = transaction.find('wishes', key)
      if (change === undefined) continue
      const attempts = change.attempts + 1
      // A new device may publish its key packages after its registration, so it is retried. A re-added device has
      // published them already.
      const isNew = change.deviceKey !== undefined && change.want !== 'renew'
      const shouldRetry = isWorthRepeating || isNew
      if (shouldRetry && attempts < commitTriesMax) {
        transaction.put('wishes', { ...change, attempts, dueAtMs: retryAtMs(deps, attempts) })
        continue
      }
      giveUpChange(deps, transaction, change, reason)
    }
  })
}
