/**
 * Turns our pending group changes into commits. A commit is stored before it is posted. The sequencer either gives it
 * the slot or returns the commit that holds it. The transaction that applies our commit also queues it for all members.
 * After a crash in between, the same commit is posted again and gets the same answer.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { groupDevicesMax } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { pinContact } from '../../contacts/contacts.js'
import { tellLifetime } from '../../conversations/set-lifetime.js'
import { type Change, commit, copiedKeyOf } from '../../mls/committing.js'
import { decodeGroup, describe, encodeGroup, forget } from '../../mls/group.js'
import { commitTriesMax } from '../../runtime/limits.js'
import {
  callDeadline,
  canRepeat,
  dueWithin,
  type MessengerParts,
  repeatAtMs,
  sentenceOf,
} from '../../runtime/messenger-parts.js'
import { stepAsking } from '../../runtime/step-asking.js'
import { soonest, type WorkQueue } from '../../runtime/work-queues.js'
import { replaceInvitations } from '../../send/invitations.js'
import { putLetters, putSpare } from '../../send/letters.js'
import { tellNewOwnDevices } from '../../send/own-devices.js'
import { resendToReturned } from '../../send/repeats.js'
import type { GroupChangeRow, GroupRow, LeafRow, PendingRow } from '../../store/message-store.js'
import type { Reading, Transaction } from '../../store/transactions.js'
import { repeatAnnouncements } from '../announced-removals.js'
import { followDepartures, isOnlyUnlisted } from '../departures.js'
import { hasKey, keepGroup, openGroup } from '../group-states.js'
import { admissionsOf, tellAdmissions } from '../join-links/admissions.js'
import { tellLink } from '../join-links/group-link.js'
import { isRemoved } from '../membership.js'
import { resendToNewDevices } from '../new-devices.js'
import { type Addable, byName, packagesOfName } from '../new-group.js'
import { giveUpChange, isOnlyUpdating } from '../pending-changes.js'
import { isUpToDate } from '../resync/absence.js'
import { askAboutAbsence, fallBehind, forgetAbsence, mayChange } from '../resync/doubts.js'
import { isBehind } from '../resync/missed-commits.js'
import { keepUpdate, pruneUpdates } from '../resync/missed-updates.js'
import { noteReturns } from '../resync/rejoin-requests.js'
import { isCommitAllowed } from '../roles/permissions.js'
import { claimOf, isRoleChange, isRoleChangeDone, keepAllowed } from '../roles/role-changes.js'
import { isForgotten, isUnproven, ownUnprovenOf, sealForOrder } from './commit-order.js'
import { askForSlot, type Slot } from './commit-slots.js'
import { noteMembers, takeConflict } from './commits-of-others.js'
import { nextLeafUpdate } from './leaf-updates.js'
import { goOnElsewhere, isGone, needsMembers, silentSinceMs } from './left-sequencer.js'

export function dueChanges(parts: MessengerParts): WorkQueue[] {
  const { transactions, timings } = parts
  // Changes wait until the mailbox has been read, because it may hold commits of other members.
  const readAtMs = isUpToDate(parts) ? 0 : parts.clock.nowMs() + timings.repeatFromMs
  const pendings = transactions.list('pendings').map(({ key, dueAtMs }) => {
    const delayMsMax = Math.max(timings.checkMaxMs, timings.repeatMaxMs)
    return { queue: key, dueAtMs: Math.max(readAtMs, dueWithin(parts, dueAtMs, delayMsMax)) }
  })
  // No commit is made on top of an unconfirmed commit, or on a state that may be stale.
  const isBusy = (group: string) =>
    transactions.find('pendings', group) !== undefined ||
    isUnproven(transactions, group) ||
    !mayChange(parts, group)
  const changes = possibleChanges(parts).filter(({ group }) => !isBusy(group))
  const ofChanges = changes.map((change) => {
    return { queue: change.group, dueAtMs: Math.max(readAtMs, changeDueAtMs(parts, change)) }
  })
  return soonest([...pendings, ...ofChanges])
}

/**
 * Returns the pending changes that can be committed. The invitation of a name whose removal is announced waits until
 * that removal is committed.
 */
function possibleChanges({ transactions }: MessengerParts): GroupChangeRow[] {
  return transactions.list('wishes').filter(({ group, want, name }) => {
    const row = transactions.find('groups', group)
    return want === 'remove' || row === undefined || !isRemoved(row, name)
  })
}

function changeDueAtMs(parts: MessengerParts, { dueAtMs }: GroupChangeRow): number {
  const { repeatMaxMs, turnMs } = parts.timings
  return dueWithin(parts, dueAtMs, Math.max(repeatMaxMs, turnMs * groupDevicesMax))
}

export async function runChanges(parts: MessengerParts, key: string): Promise<void> {
  const pending = parts.transactions.find('pendings', key)
  if (pending !== undefined) return postPending(parts, pending)
  const nowMs = parts.clock.nowMs()
  const due = possibleChanges(parts).filter(
    (change) => change.group === key && changeDueAtMs(parts, change) <= nowMs,
  )
  const changes = await withoutForbidden(parts, key, due)
  const { addable, failed } = await gather(parts, key, changes)
  if (parts.signal.aborted) return
  for (const { change, error } of failed) {
    await putOffChanges(parts, [change], canRepeat(error), sentenceOf(error))
  }
  const doable = changes.filter((change) => !failed.some((one) => one.change === change))
  try {
    await stepAsking(parts, (transaction) => putPending(parts, transaction, key, doable, addable))
  } catch (error) {
    if (parts.signal.aborted) return
    const refused = error instanceof RefusedError
    await putOffChanges(parts, doable, !refused && canRepeat(error), sentenceOf(error))
  }
}

/**
 * Gives up forbidden changes before they use up key packages. An admin succession needs lookups, so
 * `createPendingCommit` checks it.
 */
function withoutForbidden(
  parts: MessengerParts,
  key: string,
  changes: readonly GroupChangeRow[],
): Promise<readonly GroupChangeRow[]> | readonly GroupChangeRow[] {
  const row = parts.transactions.find('groups', key)
  if (row?.roles === undefined || changes.some(({ want }) => want === 'succeed')) return changes
  return parts.transactions.step(async (transaction) =>
    keepAllowed(parts, transaction, row, changes),
  )
}

interface Gathered {
  readonly addable: readonly Addable[]
  /** The changes whose key packages could not be fetched. The other changes proceed without them. */
  readonly failed: readonly { readonly change: GroupChangeRow; readonly error: unknown }[]
}

/** Fetches key packages for the devices that the changes add or re-add. */
async function gather(
  parts: MessengerParts,
  key: string,
  changes: readonly GroupChangeRow[],
): Promise<Gathered> {
  const members = parts.transactions.find('groups', key)?.members ?? []
  const addable: Addable[] = []
  const failed: { change: GroupChangeRow; error: unknown }[] = []
  for (const change of changes) {
    const { want, name, deviceKey } = change
    const isIn = members.some((leaf) => isMeant(leaf, name, deviceKey))
    if (want === 'renew' ? !isIn : want !== 'add' || isIn) continue
    if (addable.some((one) => isMeant(one, name, deviceKey))) continue
    try {
      addable.push(...(await packagesOfName(parts, name, callDeadline(parts), deviceKey)))
    } catch (error) {
      failed.push({ change, error })
    }
  }
  return { addable, failed }
}

function isMeant(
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
async function putPending(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  wanted: readonly GroupChangeRow[],
  gathered: readonly Addable[],
): Promise<void> {
  const row = transaction.find('groups', key)
  if (row === undefined || transaction.find('pendings', key) !== undefined) return
  if (isUnproven(transaction, key)) return
  // Our role may have changed while the key packages were fetched.
  const changes = keepAllowed(parts, transaction, row, wanted)
  const addable = gathered.filter((one) =>
    changes.some((change) => isWanted('add', change, one) || isWanted('renew', change, one)),
  )
  // A device that is re-added has its old leaf removed in the same commit.
  const isRenewed = (leaf: LeafRow) =>
    changes.some((change) => isWanted('renew', change, leaf)) &&
    addable.some((one) => equalBytes(one.deviceKey, leaf.deviceKey))
  const remove = row.members
    .filter((leaf) => leaf.leafIndex !== row.ownLeaf)
    .filter((leaf) => isRenewed(leaf) || changes.some((change) => isWanted('remove', change, leaf)))
  const removed = remove.map(({ leafIndex }) => leafIndex)
  const staying = row.members.filter((leaf) => !isRenewed(leaf))
  const keys = staying.map(({ deviceKey }) => deviceKey)
  const isFirst = ({ deviceKey }: Addable, i: number) =>
    addable.findIndex((one) => equalBytes(one.deviceKey, deviceKey)) === i
  const group = await openGroup(parts, transaction, key)
  const added = addable.filter((one, i) => {
    if (hasKey(keys, one.deviceKey) || !isFirst(one, i)) return false
    const fault = copiedKeyOf(group, one.package, removed)
    if (fault !== undefined) giveUpChangesFor(parts, transaction, changes, one, fault)
    return fault === undefined
  })
  const isIdle = (change: GroupChangeRow) =>
    isRoleChange(change)
      ? isRoleChangeDone(row, parts.name, change)
      : isNoCommit(change, added, remove)
  for (const change of changes.filter(isIdle)) transaction.remove('wishes', change.key)
  if (changes.every(isIdle)) return
  const claim = claimOf(row, parts.name, changes)
  if (
    !isCommitAllowed(parts, transaction, row, { sender: parts.name, added, removed: remove, claim })
  ) {
    throw new ClientError('invalid-input', 'The group would have no admin.')
  }
  if (staying.length + added.length > groupDevicesMax) {
    throw new ClientError('invalid-input', {
      code: 'group-too-large',
      limit: String(groupDevicesMax),
    })
  }
  const unlisted = remove
    .filter((leaf) => isOnlyUnlisted(transaction, row, leaf))
    .map(({ leafIndex }) => leafIndex)
  const contents: Change = {
    ...(added.length > 0 && { add: added.map((one) => one.package) }),
    ...(remove.length > 0 && { remove: removed, unlisted }),
    claim,
  }
  const made = await commit(parts.engine, group, contents)
  for (const { name } of added) pinContact(parts, transaction, name)
  keepGroup(transaction, made.current, row)
  transaction.put('pendings', {
    key,
    epoch: row.epoch,
    commit: made.commit,
    next: encodeGroup(made.next),
    ...(made.welcome && { welcome: made.welcome }),
    ...(await sealForOrder(parts, transaction, row, made.current, made.commit)),
    added: added.map(({ name, deviceKey }) => ({ name, deviceKey })),
    ...(unlisted.length > 0 && { unlisted }),
    attempts: 0,
    dueAtMs: parts.clock.nowMs(),
  })
}

/** Gives up the changes that add one device. The other devices are still added. */
function giveUpChangesFor(
  parts: MessengerParts,
  transaction: Transaction,
  changes: readonly GroupChangeRow[],
  one: Addable,
  reason: string,
): void {
  for (const change of changes) {
    if (isWanted('add', change, one)) giveUpChange(parts, transaction, change, reason)
  }
}

function isWanted(
  want: GroupChangeRow['want'],
  change: GroupChangeRow,
  leaf: { readonly name: string; readonly deviceKey: Uint8Array },
): boolean {
  return change.want === want && isMeant(leaf, change.name, change.deviceKey)
}

/** Whether the change contributes nothing to the commit. */
function isNoCommit(
  change: GroupChangeRow,
  added: readonly Addable[],
  removed: GroupRow['members'],
): boolean {
  if (change.want === 'refresh') return false
  const leaves = change.want === 'remove' ? removed : added
  return !leaves.some((leaf) => isMeant(leaf, change.name, change.deviceKey))
}

async function postPending(parts: MessengerParts, pending: PendingRow): Promise<void> {
  const row = parts.transactions.find('groups', pending.key)
  if (row === undefined) return
  const loseTrack = async (transaction: Transaction) => fallBehind(parts, transaction, row.key)
  let ordered: Slot
  try {
    ordered = await askForSlot(parts, row, pending)
  } catch (error) {
    if (parts.signal.aborted) return
    const sinceMs = silentSinceMs(parts, error, pending.silentSinceMs)
    if ((await goOnElsewhere(parts, row, error, sinceMs)) || parts.signal.aborted) return
    if (isForgotten(error) || needsMembers(parts, row, error, sinceMs))
      return parts.transactions.step(loseTrack)
    const silent = { ...pending, silentSinceMs: sinceMs }
    return putOffPending(parts, silent, canRepeat(error), sentenceOf(error))
  }
  if (ordered.isDisputed) {
    await parts.transactions.step(async (transaction) =>
      askAboutAbsence(parts, transaction, row.key),
    )
  } else if (ordered.outcome === 'stored' || equalBytes(ordered.messageId, pending.messageId)) {
    // The slot may be free only because the members moved on so long ago that the sequencer has forgotten it. Then no
    // member would follow our commit.
    const isSuspect = !ordered.isLater && isBehind(parts, parts.transactions, row.key)
    await parts.transactions.step(async (transaction) => {
      if (!isSuspect || isHarmless(transaction, row.key))
        await takeOwnCommit(parts, transaction, pending)
      if (isSuspect) await loseTrack(transaction)
    })
  } else {
    const { envelope } = ordered
    await stepAsking(parts, (transaction) => takeConflict(parts, transaction, pending, envelope))
  }
}

/**
 * Whether to apply our commit although the group seems to be in a later epoch. Unless this device was away, the
 * messages that suggest so are probably forged, and the members will follow the commit. If they do not, an empty commit
 * has at least not shown the user a change that never happened.
 */
function isHarmless(reading: Reading, key: string): boolean {
  return !reading.find('doubts', key)?.isAfterAbsence && isOnlyUpdating(reading, key)
}

/** Applies our commit after it has won its slot, and sends it to the other members. */
async function takeOwnCommit(
  parts: MessengerParts,
  transaction: Transaction,
  pending: PendingRow,
): Promise<void> {
  const before = transaction.find('groups', pending.key)
  if (before === undefined || transaction.find('pendings', pending.key) === undefined) return
  const current = await openGroup(parts, transaction, pending.key)
  const next = decodeGroup(parts.engine, pending.next)
  transaction.remove('pendings', pending.key)
  transaction.put('unproven', await ownUnprovenOf(parts, transaction, before, pending))
  const { added } = pending
  const isRemoving = describe(next).members.length < before.members.length + added.length
  // A commit that only adds members keeps our leaf.
  const schedule = (isRemoving || added.length === 0) && { leafUpdate: nextLeafUpdate(parts) }
  const after = keepGroup(transaction, next, { ...before, encrypted: 0, ...schedule })
  pruneUpdates(transaction, before.key, before.epoch)
  forgetAbsence(transaction, before.key)
  if (!isRemoving && added.length === 0)
    keepUpdate(parts, transaction, before, pending.commit, parts.engine)
  forget(current)
  const departure = { unlisted: pending.unlisted ?? [], mayReturn: true }
  const explained = followDepartures(parts, transaction, before, after, departure)
  for (const change of transaction.list('wishes')) {
    if (change.group !== after.key) continue
    const isDone = isRoleChange(change)
      ? after.roles === undefined || isRoleChangeDone(after, parts.name, change)
      : isFulfilled(change, after, pending.added)
    if (isDone) transaction.remove('wishes', change.key)
  }
  await distribute(parts, transaction, before, pending)
  const admissions = admissionsOf(transaction, after)
  noteMembers(parts, transaction, parts.name, before, after, explained, { admissions })
  await tellAdmissions(parts, transaction, after.key, admissions)
  await resendToNewDevices(parts, transaction, before, after, pending.added)
  await tellNewOwnDevices(parts, transaction, after.key, pending.added)
  await tellLifetime(parts, transaction, after.key, pending.added)
  await tellLink(parts, transaction, after, pending.added)
  await resendToReturned(parts, transaction, before, pending.added)
  noteReturns(parts, transaction, before, pending.added)
  await repeatAnnouncements(parts, transaction, after.key)
}

function isFulfilled(
  { want, name, deviceKey }: GroupChangeRow,
  { members }: GroupRow,
  added: PendingRow['added'],
): boolean {
  if (want === 'refresh') return true
  if (want === 'renew') return added.some((one) => isMeant(one, name, deviceKey))
  const isIn = members.some((leaf) => isMeant(leaf, name, deviceKey))
  return want === 'add' ? isIn : !isIn
}

/**
 * Queues the commit for all previous members except the creator, who gets it from the sequencer, and the Welcome for
 * the new members.
 */
async function distribute(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  pending: PendingRow,
): Promise<void> {
  const { commit: message, welcome, added } = pending
  const { conversation, key: group, creator } = before
  const invitedAtMs = replaceInvitations(transaction, group, added)
  // A re-added device cannot apply this commit and does not need to, because it gets the Welcome.
  const isRenewed = ({ deviceKey }: LeafRow) =>
    added.some((one) => equalBytes(one.deviceKey, deviceKey))
  const recipients = byName(before.members.filter((leaf) => !isRenewed(leaf)))
  const isForCreator = recipients
    .get(creator)
    ?.some((key) => !equalBytes(key, parts.engine.deviceKey))
  if (isForCreator && !conversation.startsWith('@')) {
    putSpare(parts, transaction, { ...pending, recipient: creator, group }, before.sequencer)
  }
  recipients.delete(creator)
  const change = { conversation, group, isChange: true }
  await putLetters(parts, transaction, { ...change, message, recipients })
  if (welcome === undefined) return
  const mailing = { ...change, message: welcome, recipients: byName(added) }
  await putLetters(parts, transaction, { ...mailing, isInvitation: true, invitedAtMs })
}

async function putOffPending(
  parts: MessengerParts,
  pending: PendingRow,
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const current = transaction.find('pendings', pending.key)
    if (current === undefined || !equalBytes(current.messageId, pending.messageId)) return
    // While only a leaf update waits, the warning is held back until a change that the user asked for waits too.
    const isQuiet = isOnlyUpdating(transaction, pending.key)
    const tried = current.attempts + 1
    const attempts = isQuiet ? Math.min(tried, commitTriesMax - 1) : tried
    // A sequencer that has refused permanently is still asked now and then, because it may have been wrong.
    const dueAtMs = isWorthRepeating
      ? repeatAtMs(parts, attempts)
      : parts.clock.nowMs() + parts.timings.checkMaxMs
    const { silentSinceMs: sinceMs } = pending
    transaction.put('pendings', { ...current, attempts, dueAtMs, silentSinceMs: sinceMs })
    if (isQuiet || (isWorthRepeating && attempts !== commitTriesMax)) return
    const conversation = transaction.find('groups', pending.key)?.conversation
    transaction.tell({
      kind: 'warning',
      code: 'group-stuck',
      sentence: isGone(parts, sinceMs)
        ? 'The home node that confirms changes of this group has been offline for more than a day. If it does not come back, create a new group.'
        : `The home node that confirms changes of this group did not accept them: ${reason}`,
      ...(conversation !== undefined && { conversation }),
    })
  })
}

async function putOffChanges(
  parts: MessengerParts,
  changes: readonly GroupChangeRow[],
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    for (const { key } of changes) {
      const change = transaction.find('wishes', key)
      if (change === undefined) continue
      const attempts = change.attempts + 1
      // A new device may publish its key packages after its registration, so it is retried. A re-added device has
      // published them already.
      const isNew = change.deviceKey !== undefined && change.want !== 'renew'
      const isPatient = isWorthRepeating || isNew
      if (isPatient && attempts < commitTriesMax) {
        transaction.put('wishes', { ...change, attempts, dueAtMs: repeatAtMs(parts, attempts) })
        continue
      }
      giveUpChange(parts, transaction, change, reason)
    }
  })
}
