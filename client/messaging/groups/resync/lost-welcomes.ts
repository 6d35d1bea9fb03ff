/**
 * Asks other names for another Welcome to a group of which this device has no state. Either the inviting device was lost
 * or replaced before we read the first one, or this device was restored from a copy that is older than the group.
 * In a group with admins, other members may add a device again only at its request.
 */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { dayMs } from '../../mail/timings.js'
import { describeGroup } from '../../mls/group.js'
import type { JoinResult } from '../../mls/joining.js'
import { supportsMessageStates } from '../../mls/leaf-capabilities.js'
import { readSenderHint } from '../../mls/messages.js'
import { refusedWelcomeNamesAskedMax, refusedWelcomesFollowedMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { rejoinRequestAgeMsMax } from '../../runtime/timings.js'
import { otherOwnDevices } from '../../send/sync-own-devices.js'
import { refusedWelcomes } from '../../store/group-records.js'
import type { ContactRow } from '../../store/rows/contact-rows.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { queueRequestWithoutState } from './unknown-groups.js'

/**
 * Sends a rejoin request to the members that a refused Welcome lists. The Welcome may be a thief's, so nothing else is
 * taken from it, and the new Welcome is verified like any other.
 */
export async function requestAnotherWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, inviter }: JoinResult,
  arrivedAtMs: number,
): Promise<void> {
  const { groupId, members } = describeGroup(group)
  const key = bytesToHex(groupId)
  // Anybody can put a name into a Welcome, so only a device that may have been listed makes us write to others.
  const contact = transaction.find('contacts', inviter.name)
  if (!contact || contact.isBlocked || !mayHaveListed(contact, inviter.deviceKey, arrivedAtMs))
    return
  if (!recordRequest(deps, transaction, key)) return
  const able = members.filter(
    ({ name, leafIndex }) =>
      name !== deps.name &&
      leafIndex !== inviter.leafIndex &&
      !transaction.find('contacts', name)?.isBlocked &&
      supportsMessageStates(group, leafIndex),
  )
  const names = [...new Set(able.map(({ name }) => name))].slice(0, refusedWelcomeNamesAskedMax)
  for (const [turn, name] of names.entries()) {
    const devices = able.filter((leaf) => leaf.name === name).map(({ deviceKey }) => deviceKey)
    await queueRequestWithoutState(deps, transaction, key, { name, devices, turn })
  }
}

/** Whether we have seen a device listed, or have missed a registration that may have listed it when its Welcome arrived. */
function mayHaveListed(contact: ContactRow, deviceKey: Uint8Array, arrivedAtMs: number): boolean {
  return (
    bytesToHex(deviceKey) in { ...contact.unlistedAtMs, ...contact.earliestRemovalMs } ||
    arrivedAtMs < (contact.unseenUntilMs ?? -Infinity) + dayMs
  )
}

/**
 * Sends a rejoin request to the sender that a message of an unknown group names. Anybody can forge such a message, so only
 * a device that has lost envelopes does so.
 * @throws LookupNeeded
 */
export async function requestWelcomeFromSender(
  deps: MessengerDeps,
  transaction: Transaction,
  rows: readonly WaitingRow[],
): Promise<void> {
  if (!transaction.list('homeNodes').some(({ gapWarnedAtMs }) => gapWarnedAtMs)) return
  for (const { group, message } of rows) {
    const name = readSenderHint(message)
    if (!name || name === deps.name || transaction.find('contacts', name)?.isBlocked) continue
    if (!recordRequest(deps, transaction, group)) return
    const devices = deps.nameCache.cachedRegistrationOf(name)?.devices ?? []
    // Our other devices are asked too, and go first.
    const turn = Number(otherOwnDevices(deps, transaction).length > 0)
    return queueRequestWithoutState(deps, transaction, group, { name, devices, turn })
  }
}

/** Records a request for a group. Returns false if that group is known or was asked for recently, or too many others were. */
function recordRequest(deps: MessengerDeps, transaction: Transaction, group: string): boolean {
  // A request must not replace our state, or bring us back into a group that we have left.
  const conversation = transaction.find('conversations', group)
  if (transaction.find('groups', group) || (conversation && !conversation.isAwaited)) return false
  const nowMs = deps.timeMs()
  const recent: string[] = []
  for (const record of refusedWelcomes.list(transaction)) {
    if (nowMs - record.atMs > rejoinRequestAgeMsMax)
      refusedWelcomes.remove(transaction, record.group)
    else recent.push(record.group)
  }
  if (recent.includes(group) || recent.length >= refusedWelcomesFollowedMax) return false
  refusedWelcomes.put(transaction, group, { atMs: nowMs })
  return true
}
