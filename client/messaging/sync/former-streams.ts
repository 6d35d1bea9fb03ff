/**
 * Answers our own device's rejoin request for a direct group that another group has replaced. The messages of its former
 * devices are passed on instead, since no later number would reveal them.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { RejoinRequest } from '../content/rejoin-request.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { joinedUnreplacedGroups } from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { handledRejoins } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { scheduleAnswer } from './reports.js'

export function supplyFormerStreams(
  deps: MessengerDeps,
  transaction: Transaction,
  request: RejoinRequest,
): void {
  const { name, deviceKey, sentAtMs } = request
  const key = bytesToHex(request.groupId)
  const conversation = transaction.find('groups', key)?.conversation
  const group = joinedUnreplacedGroups(transaction).find((one) => one.conversation === conversation)
  if (!group || name !== deps.name || !hasKey(memberDevicesOf(group, name), deviceKey)) return
  handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
  const { streams, answers } = streamsRowOf(transaction, group.conversation)
  const pending = findByDevice(answers, deviceKey)
  const currentDevices = group.members.map((member) => member.deviceKey)
  const reported = (pending ? (pending.streams ?? []) : streams).filter(({ device }) =>
    hasKey(currentDevices, device),
  )
  scheduleAnswer(deps, transaction, group, request, { streams: reported })
}
