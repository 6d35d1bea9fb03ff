/** Signals support for message updates from a leaf that an older client has created. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Tells another of our devices that this client supports message updates, if our leaf does not show that. Copies
 * normally get no receipts, so this sends one to that device alone. It is repeated now and then, because it may be
 * lost.
 */
export async function announceUpdateSupport(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { deviceKey }: Member,
  text: Uint8Array,
): Promise<void> {
  const { name, timings, timeMs } = deps
  const own = transaction.find('contacts', name)
  const device = bytesToHex(deviceKey)
  const announcedAtMs = own?.toldDevices?.[device] ?? 0
  if (own === undefined || Math.abs(timeMs() - announcedAtMs) < timings.wantedMaxMs) return
  const toldDevices = { ...own.toldDevices, [device]: timeMs() }
  transaction.put('contacts', { ...own, toldDevices })
  const content = { kind: 'receipt', ids: [text], knowsReactions: true } as const
  const addressing = { names: [name], devices: [deviceKey], isCopy: true, isExpendable: true }
  await encryptAndQueueContent(deps, transaction, group, content, addressing)
}
