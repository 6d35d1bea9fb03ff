/** Finds out whether our state of a group is current where older nodes or clients cannot be asked directly. */
import { queueGroupChange } from '../membership/pending-changes.js'
import { historyPageMax, membersAskedAtOnceMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { queueHistoryRow } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Queues an empty commit, because every sequencer answers a claim for a taken slot with the commit that holds it. The
 * commit is retried until the sequencer answers or counts as gone.
 */
export function probeWithEmptyCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  queueGroupChange(deps, transaction, key, { want: 'refresh', name: deps.name })
}

/**
 * Probes clients that do not support rejoin requests by resending our last message. They answer a duplicate with
 * another receipt if they can still decrypt it. Only members who already have the message get it.
 */
export async function probeWithLastMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
): Promise<void> {
  const newest = await transaction.readHistoryPage(
    row.conversation,
    Number.MAX_SAFE_INTEGER,
    historyPageMax,
  )
  const lastMessage = newest.find(({ kind, sender, isDeleted }) => {
    return kind === 'text' && sender === deps.name && !isDeleted
  })
  if (lastMessage === undefined) return
  const names = Object.entries(lastMessage.deliveries ?? {})
    .filter(([, { state }]) => state === 'delivered')
    .map(([name]) => name)
    .filter((name) => row.members.some((leaf) => leaf.name === name))
  if (names.length === 0) return
  await queueHistoryRow(deps, transaction, row, lastMessage, {
    names: names.slice(0, membersAskedAtOnceMax),
    isExpendable: true,
  })
}
