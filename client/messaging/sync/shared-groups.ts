/**
 * Lets a device find the conversations that it is in without knowing them: its Welcome has expired, or it was restored from a
 * copy that is older than they are. The answers to its requests list them.
 */

import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import { answerGroupsMax } from '../content/sync-content.js'
import { queueRequestWithoutState } from '../groups/resync/unknown-groups.js'
import { wasResentInSuccessor } from '../legacy/resend-in-successor.js'
import { groupForSendingReceipts, hasKey, memberDevicesOf } from '../membership/group-states.js'
import { joinedUnreplacedGroups } from '../membership/pending-changes.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'

/** Limits the requests that an invented list can cause. The answers in the groups that are found list the others again. */
const requestedGroupsMax = 4

/**
 * Returns the ids of the other groups in which we write to a device, and of the replaced ones that it may never have joined.
 * @param hasAsked False lists only the replaced groups. A device that has not asked may be about to be added to the others.
 */
export function groupsSharedWith(
  reading: RowReader,
  { name, device }: Reader,
  except: string,
  hasAsked: boolean,
): Uint8Array[] {
  const missed = reading
    .list('groups')
    .filter(
      ({ key }) =>
        reading.find('conversations', key)?.continuedIn &&
        !findByDevice(streamsRowOf(reading, key).readers, device)?.reportedEpoch &&
        !wasResentInSuccessor(reading, key, device),
    )
  return [...missed, ...(hasAsked ? joinedUnreplacedGroups(reading) : [])]
    .filter((group) => group.key !== except && hasKey(memberDevicesOf(group, name), device))
    .filter(
      (group) =>
        groupForSendingReceipts(reading, group.conversation)?.key === group.key &&
        readerNamesOf(reading, group).includes(name),
    )
    .slice(-answerGroupsMax)
    .map(({ key }) => hexToBytes(key))
}

/** Asks the sender of an answer to add this device again to those of the listed groups that it does not know. */
export async function requestUnknownGroups(
  deps: MessengerDeps,
  transaction: Transaction,
  { name, deviceKey }: Member,
  groupIds: readonly Uint8Array[],
): Promise<void> {
  const unknown = groupIds
    .map((id) => bytesToHex(id))
    .filter((key) => !transaction.find('groups', key))
  for (const key of unknown.slice(-requestedGroupsMax))
    await queueRequestWithoutState(deps, transaction, key, { name, devices: [deviceKey], turn: 0 })
}
