/**
 * Asks the members of a group for another Welcome if the inviting device was lost or replaced before we read the first.
 * In a group with admins, other members may add a device again only at its request. Without that request we would stay
 * out, and the group would have no admin for as long as we are the member who should take over.
 */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { describeGroup } from '../../mls/group.js'
import type { JoinResult } from '../../mls/joining.js'
import { supportsMessageStates } from '../../mls/leaf-capabilities.js'
import { refusedWelcomeNamesAskedMax, refusedWelcomesFollowedMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { rejoinRequestAgeMsMax } from '../../runtime/timings.js'
import { refusedWelcomes } from '../../store/group-records.js'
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
): Promise<void> {
  const { kind, groupId, members } = describeGroup(group)
  const key = bytesToHex(groupId)
  // Anybody can put a name into a Welcome, so only a device that we have seen listed makes us write to others.
  const contact = transaction.find('contacts', inviter.name)
  const wasListed = contact?.unlistedAtMs?.[bytesToHex(inviter.deviceKey)] !== undefined
  if (kind !== 'group' || !wasListed || contact?.isBlocked) return
  // A request must not replace our state, or bring us back into a group that we have left.
  const conversation = transaction.find('conversations', key)
  if (transaction.find('groups', key) || (conversation && !conversation.isAwaited)) return
  if (!recordRequest(deps, transaction, key)) return
  const able = members.filter(
    ({ name, leafIndex }) =>
      name !== deps.name &&
      name !== inviter.name &&
      !transaction.find('contacts', name)?.isBlocked &&
      supportsMessageStates(group, leafIndex),
  )
  const names = [...new Set(able.map(({ name }) => name))].slice(0, refusedWelcomeNamesAskedMax)
  for (const [turn, name] of names.entries()) {
    const devices = able.filter((leaf) => leaf.name === name).map(({ deviceKey }) => deviceKey)
    await queueRequestWithoutState(deps, transaction, key, { name, devices, turn })
  }
}

/** Records a request for a group. Returns false if that group was asked for recently, or too many others were. */
function recordRequest(deps: MessengerDeps, transaction: Transaction, group: string): boolean {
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
