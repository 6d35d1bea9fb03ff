/** Sends the rejoin requests of a resync. `rejoin-requests.ts` answers them. */

import { hexToBytes } from '../../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../../proto/limits.js'
import { trustedDevicesOf } from '../../contacts/contacts.js'
import { suspensionOf } from '../../contacts/suspended-names.js'
import {
  encodeRejoinRequest,
  type RejoinClaim,
  type RejoinRequest,
} from '../../content/rejoin-request.js'
import { leavesThatRepeatCommits, shouldAvoidRenewal } from '../../legacy/missed-leaf-updates.js'
import { hasKey, loadMlsState } from '../../membership/group-states.js'
import { epochAuthenticator } from '../../mls/epoch-key.js'
import { supportsMessageStates } from '../../mls/leaf-capabilities.js'
import { membersAskedAtOnceMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { otherOwnDevices } from '../../send/sync-own-devices.js'
import { logReads } from '../../store/group-records.js'
import type { GroupRow, LeafRow, ResyncRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { deviceKeysByName } from '../new-group.js'

/** Returns the other devices whose clients answer rejoin requests. */
export async function leavesSupportingRejoin(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, members, ownLeaf }: GroupRow,
): Promise<LeafRow[]> {
  const group = await loadMlsState(deps, transaction, key)
  return members.filter(
    ({ leafIndex }) => leafIndex !== ownLeaf && supportsMessageStates(group, leafIndex),
  )
}

/** Asks a few members whether our state is current, different ones on each attempt. */
export async function askMembersIfStateIsCurrent(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  resync: ResyncRow,
): Promise<void> {
  const mayWaitForLog =
    logReads.find(transaction, row.key)?.silentSinceMs !== undefined &&
    deps.timeMs() - resync.sinceMs < deps.timings.goneMs &&
    resync.isForgotten &&
    shouldAvoidRenewal(transaction, row)
  const preferred = mayWaitForLog ? leavesThatRepeatCommits(transaction, row) : []
  const able =
    preferred.length > 0 ? preferred : await leavesSupportingRejoin(deps, transaction, row)
  if (able.length > 0 || hasOtherOwnDevices(deps, transaction, row))
    return sendRejoinRequests(deps, transaction, row, resync, able)
  if (!resync.isForgotten || resync.attempts > 1) return
  transaction.emitAfterCommit({
    kind: 'warning',
    code: 'group-stuck',
    sentence:
      'This group changed while this device was offline. Ask a member to remove you and add you again, or create a new group.',
    conversation: row.conversation,
  })
}

/** Whether our name has devices that may have joined in the commits that we lack, as after a restore. */
function hasOtherOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  { upkeep }: GroupRow,
): boolean {
  return upkeep !== undefined && otherOwnDevices(deps, transaction).length > 0
}

async function sendRejoinRequests(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  resync: ResyncRow,
  able: readonly LeafRow[],
): Promise<void> {
  const { name } = deps
  const claim = await rejoinClaimOf(deps, transaction, row)
  const devices = deviceKeysByName(able)
  if (!devices.has(name) && hasOtherOwnDevices(deps, transaction, row)) devices.set(name, [])
  // A suspended member cannot answer, and the others would wait for its turn.
  const reachable = [...devices.keys()].filter((one) => suspensionOf(deps, one) === undefined)
  const names = namesToAsk(reachable.length > 0 ? reachable : [...devices.keys()], resync.attempts)
  for (const [turn, recipient] of names.entries()) {
    // The member may have changed its devices in the commits that we have missed.
    const listed = row.upkeep ? trustedDevicesOf(transaction, recipient) : []
    const known = (devices.get(recipient) ?? []).filter((one) => !hasKey(listed, one))
    await queueRejoinRequest(deps, transaction, row, { ...claim, turn }, recipient, [
      ...listed,
      ...known,
    ])
  }
  transaction.put('resyncs', {
    ...resync,
    asked: [claim.id, ...resync.asked].slice(0, membersAskedAtOnceMax),
  })
}

/** Returns a new claim about this device's state of a group. */
export async function rejoinClaimOf(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
): Promise<RejoinClaim> {
  return {
    id: deps.random(messageIdBytes),
    groupId: hexToBytes(key),
    epoch,
    epochAuthenticator: epochAuthenticator(await loadMlsState(deps, transaction, key)),
    name: deps.name,
    deviceKey: deps.engine.deviceKey,
    sentAtMs: deps.timeMs(),
  }
}

export function queueRejoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, key: group }: GroupRow,
  request: RejoinRequest,
  name: string,
  devices: readonly Uint8Array[],
): Promise<void> {
  return sealAndQueueEnvelopes(deps, transaction, {
    conversation,
    group,
    message: encodeRejoinRequest(deps.federationId, deps.engine.signer, request),
    messageKind: 'rejoin',
    recipients: new Map([[name, devices]]),
    isExpendable: true,
  })
}

/**
 * Returns the names to ask on this attempt, rotating through the list.
 * @param attempts The number of the attempt, starting at 1.
 */
function namesToAsk(names: readonly string[], attempts: number): string[] {
  const from = ((attempts - 1) * membersAskedAtOnceMax) % names.length
  return [...names.slice(from), ...names.slice(0, from)].slice(0, membersAskedAtOnceMax)
}
