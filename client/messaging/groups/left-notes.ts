/**
 * That we have left a group, its members read in a note. The note expires like any letter. Whoever was away for longer would go on
 * writing to us, and add our new devices.
 */

import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { isOutdated } from '../send/outdated-messages.js'
import { queueContent } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

const keyOf = (group: string) => `${group}/left`

function noteTold({ timeMs }: MessengerParts, transaction: Transaction, group: GroupRow): void {
  const { key, epoch } = group
  transaction.put('returns', { key: keyOf(key), shelf: key, atMs: timeMs(), epoch })
}

/** Returns the groups that we have left after `sinceMs`, and that still contain this device. */
export function groupsLeftSince(reading: Reading, sinceMs: number): GroupRow[] {
  return reading.list('groups').filter(({ key, conversation }) => {
    const isLeft = reading.find('conversations', conversation)?.standing === 'left'
    return isLeft && (reading.find('returns', keyOf(key))?.atMs ?? sinceMs) > sinceMs
  })
}

export async function queueLeftNote(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  await queueContent(parts, transaction, group, { kind: 'group-note', note: 'left', text: '' })
  noteTold(parts, transaction, group)
}

/**
 * Repeats the note where somebody takes us for a member long after it, or where the others no longer have the keys of its epoch.
 * @param arrivedAtMs of what was sent to us. What has only waited for us says nothing: we may be removed and invited again by now
 */
export async function repeatLeftNote(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  arrivedAtMs: number,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (!group || transaction.find('conversations', group.conversation)?.standing !== 'left') return
  const told = transaction.find('returns', keyOf(key))
  // Another device of ours has told it.
  if (told === undefined) return noteTold(parts, transaction, group)
  if (isOutdated(group, told) || arrivedAtMs - told.atMs > parts.timings.awayMs)
    await queueLeftNote(parts, transaction, group)
}

/** In a group with admins, our devices stay until an admin removes them. New devices need to know that we have left to accept a successor. */
export async function tellNewDevicesWeLeft(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  added: readonly Member[],
): Promise<void> {
  const group = transaction.find('groups', key)
  if (!group?.roles || transaction.find('conversations', group.conversation)?.standing !== 'left')
    return
  await queueContent(
    parts,
    transaction,
    group,
    { kind: 'group-note', note: 'left', text: '' },
    {
      names: [...new Set(added.map(({ name }) => name))],
      devices: added.map(({ deviceKey }) => deviceKey),
    },
  )
}
