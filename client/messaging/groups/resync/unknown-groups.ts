/**
 * Handles messages of a group that this device does not know. Its Welcome may have expired while it was away. If
 * another of our devices fetched that Welcome, the inviter cannot see that this device missed it. So this device asks
 * our other devices to add it again.
 */
import { equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { epochAuthenticatorBytes, messageIdBytes } from '../../../../proto/limits.js'
import { encodeRejoinRequest } from '../../content/rejoin-request.js'
import { loadMlsState } from '../../membership/group-states.js'
import { hasRecentlyReturned } from '../../membership/own-absence.js'
import { supportsMessageStates } from '../../mls/leaf-capabilities.js'
import { resyncGroupsSearchedMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { isAwaitingDecision } from '../unwanted-invitations.js'

/**
 * The attempts to decrypt the first message of a series after which our other devices are asked: a minute after its
 * arrival, then less and less often for days. The request is repeated because a device that was also away answers only
 * after its own resync.
 */
const askedAfterAttempts: readonly number[] = [1, 2, 4, 8, 16, 32]

/** @param tried The waiting messages that have just been tried again. */
export async function requestRejoinFromOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  tried: readonly WaitingRow[],
): Promise<void> {
  if (isAwaitingDecision(transaction, group)) return
  const { engine, name } = deps
  const waiting = transaction.list('waiting').filter((row) => row.group === group)
  waiting.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  // A new series begins after a pause, because an earlier answer lacks the message, and with a device that has not been asked yet.
  const { devicesSinceMs = 0 } = transaction.find('contacts', name) ?? {}
  const first = waiting.findLast(({ arrivedAtMs }, index) => {
    const previousMs = waiting[index - 1]?.arrivedAtMs ?? -Infinity
    const followsNewDevice = previousMs < devicesSinceMs && devicesSinceMs <= arrivedAtMs
    return followsNewDevice || arrivedAtMs - previousMs > deps.timings.catchUpMs
  })
  if (!tried.some(({ key }) => key === first?.key && askedAfterAttempts.includes(first.attempts)))
    return
  const devices: Uint8Array[] = []
  for (const deviceKey of transaction.find('contacts', name)?.devices ?? []) {
    if (equalBytes(deviceKey, engine.deviceKey)) continue
    if (await supportsRejoinRequests(deps, transaction, deviceKey)) devices.push(deviceKey)
  }
  await queueRequestWithoutState(deps, transaction, group, { name, devices, turn: 0 })
}

/** Asks the devices of one name to add this device again to a group of which it has no state. */
export async function queueRequestWithoutState(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  asked: { readonly name: string; readonly devices: readonly Uint8Array[]; readonly turn: number },
): Promise<void> {
  const { engine, federationId, random, name, timeMs } = deps
  const message = encodeRejoinRequest(federationId, engine.signer, {
    id: random(messageIdBytes),
    groupId: hexToBytes(group),
    epoch: 0,
    // The authenticator is random, so that it matches no member's state.
    epochAuthenticator: random(epochAuthenticatorBytes),
    name,
    deviceKey: engine.deviceKey,
    sentAtMs: timeMs(),
    turn: asked.turn,
  })
  await sealAndQueueEnvelopes(deps, transaction, {
    conversation: group,
    group,
    message,
    messageKind: 'rejoin',
    recipients: new Map([[asked.name, asked.devices]]),
    isExpendable: true,
    awaitsFetch: true,
  })
}

/** Whether the direct group `joined` may replace one that this device never joined. No number would reveal its last messages. */
export function mayHaveMissedGroup(
  deps: MessengerDeps,
  reading: RowReader,
  joined: string,
): boolean {
  return (
    hasRecentlyReturned(deps, reading) ||
    reading.list('waiting').some(({ group, why }) => why === 'unknown-group' && group !== joined)
  )
}

/** Drops the unsent requests for a group whose Welcome has arrived after all. Their answer would replace our keys. */
export function withdrawRequestsWithoutState(transaction: Transaction, group: string): void {
  for (const row of transaction.list('outbox'))
    if (row.awaitsFetch && row.group === group) transaction.remove('outbox', row.key)
}

/**
 * Whether another of our devices supports rejoin requests, judging by its leaves in the groups that both devices are
 * in.
 */
async function supportsRejoinRequests(
  deps: MessengerDeps,
  transaction: Transaction,
  deviceKey: Uint8Array,
): Promise<boolean> {
  const shared = transaction.list('groups').flatMap(({ key, members }) => {
    const leaf = members.find((one) => equalBytes(one.deviceKey, deviceKey))
    return leaf ? [{ key, leafIndex: leaf.leafIndex }] : []
  })
  for (const { key, leafIndex } of shared.slice(-resyncGroupsSearchedMax)) {
    if (supportsMessageStates(await loadMlsState(deps, transaction, key), leafIndex)) return true
  }
  return false
}
