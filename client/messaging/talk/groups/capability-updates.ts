/**
 * A leaf says what its client could do when the leaf was made. After an update of the client, other members would go on treating
 * this device as an older one, so it replaces its leaf once in each group.
 */
import { announcesRemovals } from '../../mls/versions.js'
import { openGroup } from '../records/group-states.js'
import { livingGroups, putChange } from '../records/pending-changes.js'
import { changesOfGroupMax } from '../state/limits.js'
import type { MessengerParts } from '../state/messenger-parts.js'
import { drawnBelow } from '../state/timings.js'
import type { Transaction } from '../storage/transactions.js'

/** Queues the updates. A mark in the table `returns` saves decoding each group's state at every start. */
export async function updateCapabilities(
  parts: MessengerParts,
  transaction: Transaction,
): Promise<void> {
  for (const { key, conversation, ownLeaf } of livingGroups(transaction)) {
    const mark = `${key}/capabilities-f532`
    // Direct conversations need none of the new capabilities, and a commit would show a stranger that we are online.
    const { kind, standing } = transaction.find('conversations', conversation) ?? {}
    if (kind !== 'group' || standing !== 'open' || transaction.find('returns', mark)) continue
    if (announcesRemovals(await openGroup(parts, transaction, key), ownLeaf)) {
      transaction.put('returns', { key: mark, shelf: key, atMs: parts.timeMs() })
      continue
    }
    const waiting = transaction.list('wishes').filter(({ group }) => group === key)
    if (waiting.length >= changesOfGroupMax) continue
    const delayMs = drawnBelow(parts.timings.renewalSpreadMs, parts.random)
    putChange(parts, transaction, key, { want: 'refresh', name: parts.name, delayMs })
  }
}
