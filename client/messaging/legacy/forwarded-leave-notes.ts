/**
 * Passes a leave note on in lasting envelopes, if it is from a client of 0.3.0 or older, or for a name that has such a client.
 * The original expires after 14 days. A device that is away for longer would show the departure as a removal, and could not verify
 * the takeover that follows the departure of an admin. The copy is the same MLS message, so it still proves who wrote it.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { supportsStreams } from '../mls/leaf-capabilities.js'
import type { ReceiveResult } from '../mls/messages.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../send/outgoing-envelopes.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import { seenLeaveNotes } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'
import { syncDelayMs } from '../streams/gap-requests.js'

/** A device serves its own name and the next ones in alphabetical order, so the cost is linear in the size of the group. */
const servedNamesMax = 4

function digestOf(message: Uint8Array): string {
  return bytesToHex(sha256(message))
}

/** Records a leave note, whose copies can no longer be decrypted and must not count as lost messages. */
export function recordLeaveNote(transaction: Transaction, message: Uint8Array): void {
  seenLeaveNotes.put(transaction, digestOf(message))
}

export async function isCopyOfLeaveNote(
  transaction: Transaction,
  message: Uint8Array,
): Promise<boolean> {
  return (await seenLeaveNotes.get(transaction, digestOf(message))) !== undefined
}

export async function forwardLeaveNote(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  received: Extract<ReceiveResult, { kind: 'application' }>,
  { message, arrivedAtMs }: { readonly message: Uint8Array; readonly arrivedAtMs: number },
): Promise<void> {
  if (deps.timeMs() - arrivedAtMs > deps.timings.awayMs) return
  const { sender, audience } = received
  const isCurrent = ({ leafIndex }: Pick<Member, 'leafIndex'>): boolean =>
    supportsStreams(received.group, leafIndex)
  const olderNames = memberNamesOf({ members: group.members.filter((leaf) => !isCurrent(leaf)) })
  const readers = group.members.filter(
    (leaf) =>
      leaf.name !== sender.name &&
      isCurrent(leaf) &&
      audience.some(({ deviceKey }) => equalBytes(deviceKey, leaf.deviceKey)),
  )
  const names = memberNamesOf({ members: readers }).sort()
  const own = names.indexOf(deps.name)
  const served = [...names.slice(own), ...names.slice(0, own)]
    .slice(0, servedNamesMax)
    .filter((name) => !isCurrent(sender) || olderNames.includes(name))
  if (served.length === 0) return
  await sealAndQueueEnvelopes(deps, transaction, {
    conversation: group.conversation,
    group: group.key,
    message,
    recipients: new Map(served.map((name) => [name, memberDevicesOf({ members: readers }, name)])),
    delayMs: syncDelayMs(deps, sender.name),
    isLasting: true,
    isAside: true,
    isExpendable: true,
  })
}
