/**
 * Lets a device that has left a group pass on the rejoin requests of clients up to 0.3.0. They do not read the sequencer's log,
 * and so may know none of the remaining members.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { RejoinRequest } from '../content/rejoin-request.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import { membersAskedAtOnceMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../send/outgoing-envelopes.js'
import { handledRejoins } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** Passes a signed request on to the members who joined last, because the requester may not know them. */
export async function forwardToNewestMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name: requester, deviceKey, sentAtMs }: RejoinRequest,
  signed: Uint8Array,
): Promise<void> {
  if (group.upkeep) return
  const known = handledRejoins.find(transaction, group.key, bytesToHex(deviceKey))
  // Each forwarded request costs a commit, and the requester refuses an unknown member's Welcome for the first day.
  if (known !== undefined && deps.timeMs() - known.atMs < deps.timings.doubtMs / 4) return
  handledRejoins.put(
    transaction,
    group.key,
    { atMs: Math.max(sentAtMs, deps.timeMs()) },
    bytesToHex(deviceKey),
  )
  const readers = readerNamesOf(transaction, group)
  const names = (group.roles?.seniority ?? [])
    .filter((name) => readers.includes(name) && name !== deps.name && name !== requester)
    .slice(-membersAskedAtOnceMax)
  const ableDevicesOf = (name: string) =>
    memberDevicesOf(group, name).filter((key) => !hasKey(group.olderDevices ?? [], key))
  return sealAndQueueEnvelopes(deps, transaction, {
    conversation: group.conversation,
    group: group.key,
    message: signed,
    messageKind: 'rejoin',
    recipients: new Map(names.map((name) => [name, ableDevicesOf(name)])),
    isExpendable: true,
  })
}
