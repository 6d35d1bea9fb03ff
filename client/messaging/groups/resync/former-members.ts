/**
 * Lets a former member answer a rejoin request with a notice of its own departure. Its devices are still listed, so the last
 * member of a group would otherwise wait for their help for ever.
 */

import { bytesToHex, hexToBytes } from '../../../../proto/basics/bytes.js'
import type { RejoinRequest } from '../../content/rejoin-request.js'
import { addSystemMessage } from '../../conversations/history.js'
import { knownSuccessorOf, latestSuccessorKeyOf } from '../../legacy/successor-chain.js'
import { isFormerMember } from '../../membership/membership.js'
import { queueGroupChange } from '../../membership/pending-changes.js'
import { recordRemovedDevices, removedAtMs } from '../../membership/removed-senders.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { failMessagesToLeaver } from '../../send/resend.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { FormerReader } from '../../store/rows/stream-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { findByDevice, streamsRowOf, updateStreamsRow } from '../../streams/streams.js'
import { queueRemovalNotice } from '../own-removal.js'

/**
 * Answers a device with which we have shared a group, at most once in `timings.catchUpMs`. The notice also names the
 * group's successor, if any, because no remaining member of that may know the old group.
 */
export async function reportOwnDeparture(
  deps: MessengerDeps,
  transaction: Transaction,
  request: RejoinRequest,
): Promise<void> {
  const key = bytesToHex(request.groupId)
  if (request.name === deps.name || request.isReplaced) return
  if (!isFormerMember(transaction, latestSuccessorKeyOf(transaction, key))) return
  const successor = knownSuccessorOf(transaction, key)
  const hasKeys = transaction.find('groups', key) !== undefined
  if (hasKeys && successor === undefined) return
  const list = hasKeys ? 'readers' : 'formerReaders'
  const readers: readonly FormerReader[] = streamsRowOf(transaction, key)[list] ?? []
  const reader = findByDevice(readers, request.deviceKey)
  if (reader?.name !== request.name || !reader.isSupported) return
  const { answeredAtMs = 0 } = reader
  if (request.sentAtMs <= answeredAtMs || deps.timeMs() - answeredAtMs < deps.timings.catchUpMs)
    return
  const answered = { ...reader, answeredAtMs: deps.timeMs() }
  updateStreamsRow(transaction, key, {
    [list]: readers.map((one) => (one === reader ? answered : one)),
  })
  await queueRemovalNotice(deps, transaction, { key, conversation: key }, request, {
    isOwn: true,
    ...(successor && { successorId: hexToBytes(successor) }),
  })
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
