/**
 * Schedules our pending group changes, fetches their key packages, and retries those that fail. `create-commit.ts` turns
 * them into a commit, and `post-commit.ts` submits it.
 */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { groupDevicesMax } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { mayProbe } from '../../legacy/probes.js'
import { matchesDevice } from '../../membership/change-targets.js'
import { hasUncommittedRemoval } from '../../membership/membership.js'
import { giveUpChange } from '../../membership/pending-changes.js'
import { hasLeftWithoutCommit } from '../../membership/removed-senders.js'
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
import type { GroupChangeRow } from '../../store/rows/group-rows.js'
import { type AddableDevice, fetchKeyPackagesOf } from '../new-group.js'
import { isStartingUp, isUpToDate } from '../resync/fetch-progress.js'
import { isStateCurrent } from '../resync/resync-state.js'
import { filterAllowedChanges } from '../roles/role-changes.js'
import { mustDeferOwnCommit } from './commit-order.js'
import { createPendingCommit } from './create-commit.js'
import { postPendingCommit } from './post-commit.js'

export function groupChangeDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions, timings } = deps
  // Changes wait until the mailbox has been read, because it may hold commits of other members.
  const readAtMs = isUpToDate(deps) ? 0 : deps.clock.nowMs() + timings.repeatFromMs
  const pendings = transactions.list('pendingCommits').map(({ key, dueAtMs, silentSinceMs }) => {
    // The members may have gone on without a silent sequencer. If it is back, our commit would undo theirs.
    if (silentSinceMs !== undefined && isStartingUp(deps))
      return { queue: key, dueAtMs: deps.clock.nowMs() + timings.repeatFromMs }
    const delayMsMax = Math.max(timings.checkMaxMs, timings.repeatMaxMs)
    return { queue: key, dueAtMs: Math.max(readAtMs, clampDueTime(deps, dueAtMs, delayMsMax)) }
  })
  // No commit is made on top of an unconfirmed commit, or on a state that may be stale.
  const isBusy = (group: string) =>
    transactions.find('pendingCommits', group) !== undefined ||
    mustDeferOwnCommit(transactions, group) ||
    !(isStateCurrent(transactions, group) || mayProbe(deps, group))
  const changes = committableChanges(deps).filter(({ group }) => !isBusy(group))
  const ofChanges = changes.map((change) => {
    return { queue: change.group, dueAtMs: Math.max(readAtMs, changeDueAtMs(deps, change)) }
  })
  return earliestPerQueue([...pendings, ...ofChanges])
}

/**
 * Returns the pending changes that can be committed. The invitation of a name that has left, or whose removal is
 * announced, waits until that removal is committed.
 */
function committableChanges({
  transactions,
  name: ownName,
  engine,
}: MessengerDeps): GroupChangeRow[] {
  return transactions.list('pendingChanges').filter(({ group, want, name, deviceKey }) => {
    const row = transactions.find('groups', group)
    if (want === 'remove' || row === undefined) return true
    // The Welcome of an unlisted device is refused, so its renewal would lock a member out.
    if (
      want === 'renew' &&
      transactions.find('contacts', ownName)?.unlistedAtMs?.[bytesToHex(engine.deviceKey)]
    )
      return false
    const invitesLeaver =
      want === 'add' && !deviceKey && hasLeftWithoutCommit(transactions, row, name)
    return !invitesLeaver && !hasUncommittedRemoval(row, name)
  })
}

function changeDueAtMs(deps: MessengerDeps, { dueAtMs }: GroupChangeRow): number {
  const { repeatMaxMs, turnMs } = deps.timings
  return clampDueTime(deps, dueAtMs, Math.max(repeatMaxMs, turnMs * groupDevicesMax))
}

export async function runGroupChanges(deps: MessengerDeps, key: string): Promise<void> {
  const pending = deps.transactions.find('pendingCommits', key)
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
    await stepWithLookups(deps, (transaction) => {
      // A removal may have been announced while the key packages were fetched.
      const committable = new Set(committableChanges(deps).map((change) => change.key))
      const wanted = doable.filter((change) => committable.has(change.key))
      return createPendingCommit(deps, transaction, key, wanted, addable)
    })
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

async function postponeChanges(
  deps: MessengerDeps,
  changes: readonly GroupChangeRow[],
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    for (const { key } of changes) {
      const change = transaction.find('pendingChanges', key)
      if (change === undefined) continue
      const attempts = change.attempts + 1
      // A new device may publish its key packages after its registration, so it is retried. A re-added device has
      // published them already.
      const isNew = change.deviceKey !== undefined && change.want !== 'renew'
      const shouldRetry = isWorthRepeating || isNew
      if (shouldRetry && attempts < commitTriesMax) {
        transaction.put('pendingChanges', {
          ...change,
          attempts,
          dueAtMs: retryAtMs(deps, attempts),
        })
        continue
      }
      giveUpChange(deps, transaction, change, reason)
    }
  })
}
