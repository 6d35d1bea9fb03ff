/** Opens the user's notes to self. They are a group, so that the user's devices share them like any other conversation. */

import { isNotesToSelf, putConversationAndEmit } from '../conversations/conversation-view.js'
import { membershipSeenByOwnDevices } from '../membership/awaited-groups.js'
import { type MessengerDeps, newRequestDeadline } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { otherOwnDevices } from '../send/sync-own-devices.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { RowReader } from '../store/transactions.js'
import { putNewGroupConversation } from './change-group.js'
import { createMlsGroup, gatherKeyPackages } from './new-group.js'

/** Returns the key of the notes, and creates them first if necessary. */
export async function openNotesToSelf(deps: MessengerDeps): Promise<string> {
  const known = findNotes(deps, deps.transactions)
  if (known !== undefined) return known
  const members = await gatherKeyPackages(deps, [], newRequestDeadline(deps))
  return stepWithLookups(deps, async (transaction) => {
    const arrived = findNotes(deps, transaction)
    if (arrived !== undefined) return arrived
    const group = await createMlsGroup(deps, transaction, { kind: 'group', title: '', members })
    const restored = allNotesOf(deps, transaction)
    await putNewGroupConversation(deps, transaction, group, '')
    // No device is left that has the keys of notes from a backup, so they continue in the new group.
    for (const row of restored)
      putConversationAndEmit(deps, transaction, {
        ...row,
        successor: group.key,
        continuedIn: group.key,
      })
    return group.key
  })
}

/**
 * Returns the key of the notes that this device is in, or to which another one will add it. If two devices have each created
 * notes before they heard from each other, both continue in those with the lower key.
 */
function findNotes(deps: MessengerDeps, reading: RowReader): string | undefined {
  const all = allNotesOf(deps, reading).sort((a, b) => (a.key < b.key ? -1 : 1))
  const canBeAdded = otherOwnDevices(deps, reading).length > 0
  return (all.find(({ standing }) => standing === 'open') ?? (canBeAdded ? all[0] : undefined))?.key
}

function allNotesOf({ name }: MessengerDeps, reading: RowReader): ConversationRow[] {
  return reading
    .list('conversations')
    .filter(
      (row) =>
        membershipSeenByOwnDevices(row) === 'open' &&
        !row.successor &&
        isNotesToSelf(reading, row.key, name),
    )
}
