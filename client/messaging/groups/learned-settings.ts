/** Passes on a title or lifetime that this device has learned late, to the devices that have relied on its earlier word. */

import { memberNamesOf } from '../membership/group-states.js'
import { isAdmin } from '../membership/permissions.js'
import { settingInForce, unvouchedJoinOf } from '../membership/relayed-settings.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf } from '../streams/streams.js'
import { sendSharedSettings } from './shared-settings.js'

/** Applies the snapshot of `sender`, and passes on what it has changed. */
export async function applyAndShareSettings(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  sender: string,
  applySnapshot: () => Promise<void>,
): Promise<void> {
  const known = (['rename', 'timer'] as const).map(
    (setting) => [setting, settingInForce(transaction, group, setting).value] as const,
  )
  await applySnapshot()
  if (transaction.find('conversations', group.conversation)?.standing !== 'open') return
  // If no admin knew the setting, any device may be waiting for an admin's word.
  const isFirstAdmin =
    unvouchedJoinOf(deps, transaction, group)?.believesMembersSinceMs !== undefined &&
    !isAdmin(group, sender)
  for (const [setting, before] of known) {
    const { value, setAtMs } = settingInForce(transaction, group, setting)
    if (value === before) continue
    const names = isFirstAdmin
      ? memberNamesOf(group)
      : await namesInvitedSince(deps, transaction, group, setAtMs)
    // An older client takes the title that arrives last, whatever its time.
    const devices = streamsRowOf(transaction, group.conversation)
      .readers.filter(({ name, isSupported }) => isSupported && names.includes(name))
      .map(({ device }) => ({ deviceKey: device }))
    await sendSharedSettings(deps, transaction, group.key, devices, (one) => one === setting)
  }
}

/** Returns the names that our name has recently added, after `sinceMs`. */
async function namesInvitedSince(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation }: GroupRow,
  sinceMs: number,
): Promise<string[]> {
  return (await transaction.readNewestHistory(conversation))
    .filter(
      ({ note, sender, arrivedAtMs }) =>
        note === 'added' && sender === deps.name && arrivedAtMs > sinceMs,
    )
    .flatMap(({ names = [] }) => names)
}
