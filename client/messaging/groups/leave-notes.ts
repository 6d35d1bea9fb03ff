/**
 * Sends and repeats the note that tells a group that we have left. Where the note expires like any envelope, as for an
 * older client, a member who was away for longer would otherwise keep writing to us and add our new devices.
 */

import type { MessageContext } from '../account/message-context.js'
import type { Content } from '../content/content.js'
import { putChangedMessage } from '../conversations/history.js'
import { memberDevicesOf } from '../membership/group-states.js'
import { removalDoubtsOf, removedAtMs } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { removalGraceMs } from '../runtime/timings.js'
import { areEpochKeysDeleted } from '../send/outdated-messages.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { sentLeaveNotes } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { syncDelayMs } from '../streams/gap-requests.js'

const leaveNote = { kind: 'group-note', note: 'left', text: '' } as const

/** A declined invitation leaves an MLS group without a conversation. */
function hasLeftOrDeclined(reading: RowReader, { conversation }: GroupRow): boolean {
  const row = reading.find('conversations', conversation)
  return row ? row.standing === 'left' : !conversation.startsWith('@')
}

function recordLeaveNoteSent(
  { timeMs }: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): void {
  const { key, epoch } = group
  sentLeaveNotes.put(transaction, key, { atMs: timeMs(), epoch })
}

/** Returns the groups that we have left after `sinceMs`, and that still contain this device. */
export function groupsLeftSince(reading: RowReader, sinceMs: number): GroupRow[] {
  return reading.list('groups').filter(({ key, conversation }) => {
    const isLeft = reading.find('conversations', conversation)?.standing === 'left'
    return isLeft && (sentLeaveNotes.find(reading, key)?.atMs ?? sinceMs) > sinceMs
  })
}

export async function queueLeaveNote(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  await encryptAndQueueContent(deps, transaction, group, leaveNote, { isLasting: true })
  recordLeaveNoteSent(deps, transaction, group)
}

/**
 * Repeats the leave note if a member still writes to us long after it, or if the members no longer have the keys of its
 * epoch.
 * @param arrivedAtMs When that member's message reached our mailbox. A message that merely waited there proves nothing,
 *   because we may have been removed and invited again since.
 */
export async function repeatLeaveNote(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  arrivedAtMs: number,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (!group || !hasLeftOrDeclined(transaction, group)) return
  const lastSent = sentLeaveNotes.find(transaction, key)
  // Another of our devices has sent the leave note.
  if (lastSent === undefined) return recordLeaveNoteSent(deps, transaction, group)
  if (areEpochKeysDeleted(group, lastSent) || arrivedAtMs - lastSent.atMs > deps.timings.awayMs)
    await queueLeaveNote(deps, transaction, group)
}

/**
 * Sends the leave note to newly added devices in a group with admins, where our devices stay until an admin removes
 * them. The new devices must know that we have left in order to accept an admin's successor.
 */
export async function sendLeaveNoteToNewDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const group = transaction.find('groups', key)
  if (added.length === 0 || !group?.roles || !hasLeftOrDeclined(transaction, group)) return
  await encryptAndQueueContent(deps, transaction, group, leaveNote, {
    isLasting: true,
    names: [...new Set(added.map(({ name }) => name))],
    devices: added.map(({ deviceKey }) => deviceKey),
  })
}

/** Answers a gap request in a group that we have left. The requester may have been restored. */
export async function tellRequesterOfDeparture(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Member,
): Promise<void> {
  const {
    standing,
    isDeleted,
    deletedUntilMs: atMs = 0,
  } = transaction.find('conversations', group.conversation) ?? {}
  if (standing !== 'left') return
  const content: Content =
    name === deps.name && isDeleted && atMs
      ? { kind: 'decision', decision: 'cleared', name: '', atMs }
      : leaveNote
  await encryptAndQueueContent(deps, transaction, group, content, {
    names: [name],
    devices: [deviceKey],
    ...(name !== deps.name && {
      delayMs: syncDelayMs(deps, name),
      isExpendable: true,
      isAside: true,
    }),
  })
}

/** Shows that a member has left and was not removed, if the commit that followed its leave note has overtaken that. */
export async function correctRemovalNote(
  transaction: Transaction,
  { group, sender, arrivedAtMs }: Omit<MessageContext, 'conversation'>,
): Promise<void> {
  const { name } = sender
  const graceMs = removalDoubtsOf(transaction, group, sender).isUnexplained ? removalGraceMs : 0
  if (
    memberDevicesOf(group, name).length > 0 ||
    arrivedAtMs >= (removedAtMs(transaction, group, sender) ?? 0) + graceMs
  )
    return
  const rows = await transaction.readNewestHistory(group.conversation)
  const last = rows.find(
    ({ note, names }) => (note === 'removed' || note === 'left') && names?.includes(name),
  )
  if (last?.note === 'removed' && last.names?.length === 1)
    putChangedMessage(transaction, {
      ...last,
      note: 'left',
      sender: name,
      direction: 'in',
      text: '',
    })
}
