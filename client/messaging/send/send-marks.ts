/** Sends the pinned, muted and archived marks of a conversation to our other devices. */

import type { MarksContent } from '../content/own-device-content.js'
import { knownUntilMs } from '../conversations/message-times.js'
import { marksOf } from '../conversations/stored-marks.js'
import { hasKey } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { otherOwnDevices, sendToOwnDevices, sendToOwnDevicesIn } from './sync-own-devices.js'

export async function marksContentOf(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationRow,
): Promise<MarksContent> {
  const archivedUntilMs = row.archived ? await knownUntilMs(deps, transaction, row.key) : 0
  return { kind: 'marks', conversation: row.key, ...marksOf(row), archivedUntilMs }
}

/**
 * Sends the marks of a group's conversation to those of our devices that may lack them. A device may have joined the
 * group, or have been upgraded, after the marks were set.
 * @param added Devices that have just been added. They get the marks in any case, since they may have been away for long.
 */
export async function sendMarksIfNeeded(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  added: readonly Uint8Array[] = [],
): Promise<void> {
  const row = transaction.find('conversations', group.conversation)
  if (row === undefined || Object.values(marksOf(row)).every(({ setAtMs }) => setAtMs === 0)) return
  const others = [...otherOwnDevices(deps, transaction), ...added]
  const told = (row.marksSentTo ?? []).filter((key) => hasKey(others, key) && !hasKey(added, key))
  const lacking = others.filter((key) => !hasKey(told, key))
  if (lacking.length === 0) return
  const content = await marksContentOf(deps, transaction, row)
  const sent = await sendToOwnDevicesIn(deps, transaction, group.key, lacking, content)
  if (sent.length > 0) transaction.put('conversations', { ...row, marksSentTo: [...told, ...sent] })
}

/** Tells our other devices if a message has ended the archiving of a conversation, because they may never store that message. */
export async function shareUnarchiving(
  deps: MessengerDeps,
  transaction: Transaction,
  before: ConversationRow,
): Promise<void> {
  const after = transaction.find('conversations', before.key)
  if (before.archived && after && !after.archived)
    await sendToOwnDevices(deps, transaction, await marksContentOf(deps, transaction, after))
}
