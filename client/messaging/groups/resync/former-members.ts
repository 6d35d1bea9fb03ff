/**
 * Lets a former member answer a rejoin request with a notice of its own departure. Its devices are still listed, so the last
 * member of a group would otherwise wait for their help for ever.
 */

import { bytesToHex, hexToBytes } from '../../../../proto/basics/bytes.js'
import type { RejoinRequest } from '../../content/rejoin-request.js'
import { addSystemMessage } from '../../conversations/history.js'
import {
  isFormerMember,
  knownSuccessorOf,
  latestSuccessorKeyOf,
} from '../../membership/membership.js'
import { queueGroupChange } from '../../membership/pending-changes.js'
import { recordRemovedDevices, removedAtMs } from '../../membership/removed-senders.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { failMessagesToLeaver } from '../../send/resend.js'
import { handledRejoins } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { findByDevice, streamsRowOf, updateStreamsRow } from '../../streams/streams.js'
import { queueRemovalNotice } from '../own-removal.js'

/** The notice also names the group's successor, if any, because no remaining member of that may know the old group. */
export async function reportOwnDeparture(
  deps: MessengerDeps,
  transaction: Transaction,
  request: RejoinRequest,
): Promise<void> {
  const key = bytesToHex(request.groupId)
  if (request.name === deps.name || request.isReplaced) return
  if (!isFormerMember(transaction, latestSuccessorKeyOf(transaction, key))) return
  const successor = knownSuccessorOf(transaction, key)
  const mayAnswer = transaction.find('groups', key)
    ? successor !== undefined && admitReader(transaction, key, request)
    : admitFormerReader(deps, transaction, key, request)
  if (!mayAnswer) return
  await queueRemovalNotice(deps, transaction, { key, conversation: key }, request, {
    isOwn: true,
    ...(successor && { successorId: hexToBytes(successor) }),
  })
}

/** Whether the requester is a device of the group that understands the notice. Each request is admitted once. */
function admitReader(transaction: Transaction, key: string, request: RejoinRequest): boolean {
  const reader = findByDevice(streamsRowOf(transaction, key).readers, request.deviceKey)
  if (reader?.name !== request.name || !reader.isSupported) return false
  handledRejoins.put(transaction, key, { atMs: request.sentAtMs }, bytesToHex(request.deviceKey))
  return true
}

/** The same for a group whose keys and records are gone. A device is admitted once in `timings.catchUpMs`. */
function admitFormerReader(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  request: RejoinRequest,
): boolean {
  const { formerReaders = [] } = streamsRowOf(transaction, key)
  const reader = findByDevice(formerReaders, request.deviceKey)
  if (reader?.name !== request.name || !reader.isSupported) return false
  const { answeredAtMs = 0 } = reader
  if (request.sentAtMs <= answeredAtMs || deps.timeMs() - answeredAtMs < deps.timings.catchUpMs)
    return false
  const answered = { ...reader, answeredAtMs: deps.timeMs() }
  updateStreamsRow(transaction, key, {
    formerReaders: formerReaders.map((one) => (one === reader ? answered : one)),
  })
  return true
}

/**
 * Treats the reported departures like leave notes. That happens only when the group continues from our state, because a member
 * with a later state may have invited those names again.
 */
export async function applyReportedDepartures(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  const { key, conversation } = group
  for (const name of transaction.find('resyncs', key)?.departed ?? []) {
    const leaves = group.members.filter((leaf) => leaf.name === name)
    if (leaves.every((leaf) => removedAtMs(transaction, group, leaf) !== undefined)) continue
    const note = { conversation, note: 'left', sender: name, text: 'no-device' } as const
    addSystemMessage(deps, transaction, { ...note, names: [name] })
    recordRemovedDevices(transaction, key, leaves, deps.timeMs())
    await failMessagesToLeaver(transaction, key, name)
    queueGroupChange(deps, transaction, key, { want: 'remove', name })
  }
}
