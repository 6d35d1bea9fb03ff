/** Reads the copies of a group's commits at standby nodes. Any member of an epoch can have filled its slot there. */

import type { CommitOrder } from '../../../../proto/requests/messages.js'
import { loadMlsState } from '../../membership/group-states.js'
import { isCommitAllowed, isTakeover } from '../../membership/permissions.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import { nextCommitOrder } from '../../mls/order.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import { type MessengerDeps, rethrowIfFault } from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { standbyNodesOf } from '../../send/log-copies.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { openWinningCommit } from '../commits/commit-order.js'
import { readSlotAtNode } from '../commits/commit-slots.js'

/** Returns the first slot of the group's current epoch, unless the group is gone. */
export function firstSlotOf(
  deps: MessengerDeps,
  { key }: GroupRow,
): Promise<CommitOrder | undefined> {
  return deps.transactions.step(
    async (transaction) =>
      transaction.find('groups', key) &&
      nextCommitOrder(deps.engine, await loadMlsState(deps, transaction, key)),
  )
}

export function knownStandbyNodesOf(
  { mail }: MessengerDeps,
  { key, creator, sequencer }: GroupRow,
): Uint8Array[] {
  return standbyNodesOf(mail.remembered(creator)?.addressee?.homeNodes ?? [], key, sequencer)
}

/**
 * Whether a device could recover from following this copy, if the members have not. It cannot undo its own removal, and after a
 * false takeover it would refuse the Welcome of the true admins.
 */
export function mayFollowCopy(
  deps: MessengerDeps,
  group: GroupRow,
  commit: ReceivedCommit,
): boolean {
  return !commit.isSelfRemoved && !isTakeover(deps, group, commit.summary)
}

/**
 * Offers each node's copy of the next commit to `accept`, until it accepts one.
 * @returns Whether it has accepted one.
 */
export async function offerCommitCopies(
  deps: MessengerDeps,
  group: GroupRow,
  nodes: readonly Uint8Array[],
  accept: (transaction: Transaction, envelope: Uint8Array, node: Uint8Array) => Promise<boolean>,
): Promise<boolean> {
  const slot = nodes.length > 0 && (await firstSlotOf(deps, group))
  if (!slot) return false
  for (const node of nodes) {
    try {
      const content = await readSlotAtNode(deps, group, slot, node)
      if (typeof content === 'string') continue
      if (await stepWithLookups(deps, (transaction) => accept(transaction, content.envelope, node)))
        return true
    } catch (error) {
      if (!deps.signal.aborted) rethrowIfFault(error)
    }
  }
  return false
}

/**
 * Gets the commit for which messages wait while the sequencer is silent, as when a full mailbox has refused it. The copy is
 * handled like an envelope that arrives now, which any member can send too: it stays unconfirmed until the sequencer answers.
 */
export async function receiveCommitCopy(deps: MessengerDeps, group: GroupRow): Promise<void> {
  const { transactions, clock, timings } = deps
  const { key, epoch, creator } = group
  const waiting = transactions.list('waiting').filter((row) => row.group === key)
  const isNeeded = waiting.some((row) => row.why === 'future-epoch' && row.epoch > epoch)
  if (!group.upkeep || !isNeeded || transactions.find('resyncs', key)) return
  await offerCommitCopies(
    deps,
    group,
    knownStandbyNodesOf(deps, group),
    async (transaction, envelope) => {
      const row = transaction.find('groups', key)
      if (row?.epoch !== epoch) return true
      const state = await loadMlsState(deps, transaction, key)
      const message = await openWinningCommit(deps, state, creator, envelope)
      const received = message && (await decryptAndVerifyMessage(deps.engine, state, message))
      if (!message || received?.kind !== 'commit' || !mayFollowCopy(deps, row, received))
        return false
      if (!isCommitAllowed(deps, transaction, row, received.summary)) return false
      transaction.put('waiting', {
        key: `${key}/commit-copy`,
        shelf: key,
        place: transaction.nextNumber(),
        group: key,
        why: 'in-order',
        message,
        epoch,
        arrivedAtMs: deps.timeMs(),
        attempts: 0,
        untilMs: clock.nowMs() + timings.waitingMs,
        dueAtMs: 0,
      })
      return true
    },
  )
}
