/** Opens the user's notes to self. They are a group, so that the user's devices share them like any other conversation. */

import { conversationOf } from '../conversations/conversation-view.js'
import { type MessengerDeps, newRequestDeadline } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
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
    await putNewGroupConversation(deps, transaction, group, '')
    return group.key
  })
}

/** If two devices have each created notes before they heard of each other's, both continue in the one with the lower key. */
function findNotes({ name }: MessengerDeps, reading: RowReader): string | undefined {
  return reading
    .list('conversations')
    .filter(
      (row) =>
        row.standing === 'open' && !row.successor && conversationOf(reading, row, name).isNotes,
    )
    .map(({ key }) => key)
    .sort()[0]
}
