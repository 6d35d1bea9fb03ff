/**
 * Sends control messages that only our other devices may see, such as the user's decisions. Most of them are delayed
 * and sent with the copies of messages.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { DecisionContent, HistoryContent } from '../content/content.js'
import { groupForSendingReceipts, hasKey, loadMlsState } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { announcesMessageUpdates, supportsMessageStates } from '../mls/leaf-capabilities.js'
import { ownDeviceGroupsSearchedMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { sendMarksIfNeeded } from '../send/send-marks.js'
import { resendProfileToOwnDevice } from '../send/send-profile.js'
import { otherOwnDevices } from '../send/sync-own-devices.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { sendContactProfile } from './contact-profile-copies.js'

/**
 * Tells our newly added devices at once if the conversation is still a request or its peer is blocked. A device that
 * another of ours adds assumes that the conversation is accepted, and knows of no blocked names. The marks and
 * profiles follow with the copies.
 */
export async function syncNewOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const devices = added.filter(({ name }) => name === deps.name).map((one) => one.deviceKey)
  const group = transaction.find('groups', key)
  if (group === undefined) return
  // A commit that adds nobody may have replaced the leaf of a device that was upgraded.
  await sendMarksIfNeeded(deps, transaction, group, devices)
  if (devices.length === 0) return
  await resendProfileToOwnDevice(deps, transaction, group)
  await sendContactProfile(deps, transaction, group, devices)
  const name = group.conversation.startsWith('@') ? group.conversation.slice(1) : ''
  const standing = transaction.find('conversations', group.conversation)?.standing ?? 'request'
  const { isBlocked, blockedAtMs } = transaction.find('contacts', name) ?? {}
  const decisions: DecisionContent[] = []
  const atMs = deps.timeMs()
  if (standing === 'request') {
    decisions.push({ kind: 'decision', decision: 'undecided', name, atMs })
  }
  if (isBlocked) {
    decisions.push({ kind: 'decision', decision: 'blocked', name, atMs: blockedAtMs ?? atMs })
  }
  if (decisions.length === 0) return
  const supporting = await devicesSupportingDecisions(deps, transaction, group, devices)
  if (supporting.length === 0) return
  for (const content of decisions) {
    const current = transaction.find('groups', key) ?? group
    await encryptAndQueueContent(deps, transaction, current, content, {
      names: [deps.name],
      devices: supporting,
    })
  }
}

/**
 * Sends a decision of the user to each of our other devices that supports decisions. It uses the conversation's own
 * group if the device is in it, and otherwise another shared group.
 * @param conversation The conversation that the decision is about.
 * @param options With `isUrgent`, the decision does not wait for the copies, because we are about to leave the group.
 */
export async function sendDecisionToOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  content: DecisionContent,
  { isUrgent = false } = {},
): Promise<void> {
  const { name } = deps
  let others = otherOwnDevices(deps, transaction)
  if (others.length === 0) return
  const conversationGroup = groupForSendingReceipts(transaction, conversation)
  const isShared = ({ key, members, isSuperseded }: GroupRow) =>
    key !== conversationGroup?.key &&
    !isSuperseded &&
    members.some((leaf) => hasKey(others, leaf.deviceKey))
  // A decision about a group names no conversation, so it can only be sent in that group.
  const elsewhere = content.name === '' ? [] : transaction.list('groups').filter(isShared)
  for (const group of [
    ...(conversationGroup ? [conversationGroup] : []),
    ...elsewhere.slice(-ownDeviceGroupsSearchedMax),
  ]) {
    const devices = await devicesSupportingDecisions(deps, transaction, group, others)
    if (devices.length === 0) continue
    await encryptAndQueueContent(deps, transaction, group, content, {
      names: [name],
      devices,
      isCopy: !isUrgent,
      isLasting: isUrgent,
    })
    others = others.filter((key) => !hasKey(devices, key))
  }
}

/**
 * Whether a control message can be sent to another of our devices.
 * - `told`: it can, or it has been queued.
 * - `absent`: the device shares no usable group with this one yet.
 * - `earlier`: the device runs an older client that does not support it.
 */
export type Reachability = 'told' | 'absent' | 'earlier'

/**
 * Sends a control message of a history transfer to another of our devices, in any group that both are in.
 * @param attempt The number of the attempt. Each uses another group if there are several, because one may be broken.
 */
export async function sendTransferMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  device: Uint8Array,
  content: HistoryContent,
  attempt = 0,
): Promise<Reachability> {
  const groups = await groupsReachingOwnDevice(deps, transaction, device)
  if (typeof groups === 'string') return groups
  const group = groups[attempt % groups.length]
  if (group === undefined) return 'absent'
  await encryptAndQueueContent(deps, transaction, group, content, {
    names: [deps.name],
    devices: [device],
  })
  return 'told'
}

/** Checks whether `sendTransferMessage` could reach a device now. */
export async function checkReachability(
  deps: MessengerDeps,
  transaction: Transaction,
  device: Uint8Array,
): Promise<Reachability> {
  const groups = await groupsReachingOwnDevice(deps, transaction, device)
  return typeof groups === 'string' ? groups : 'told'
}

/** Returns at least one group in which a device can be sent transfer messages, or the reason why there is none. */
async function groupsReachingOwnDevice(
  deps: MessengerDeps,
  transaction: Transaction,
  device: Uint8Array,
): Promise<readonly GroupRow[] | 'absent' | 'earlier'> {
  const leafIn = ({ members }: GroupRow) =>
    members.find(({ deviceKey }) => equalBytes(deviceKey, device))
  const shared = transaction.list('groups').filter((group) => {
    const isSure = !group.isSuperseded && transaction.find('resyncs', group.key) === undefined
    return isSure && leafIn(group) !== undefined
  })
  if (shared.length === 0) return 'absent'
  const knownSupporters = transaction.find('contacts', deps.name)?.reactingDevices ?? []
  const supporting: GroupRow[] = []
  for (const group of shared.slice(-ownDeviceGroupsSearchedMax)) {
    const leafIndex = leafIn(group)?.leafIndex ?? 0
    const isSupported =
      hasKey(knownSupporters, device) ||
      announcesMessageUpdates(await loadMlsState(deps, transaction, group.key), leafIndex)
    if (isSupported) supporting.push(group)
  }
  return supporting.length === 0 ? 'earlier' : supporting
}

/** Returns the given devices that are in the group and whose clients support decisions. */
async function devicesSupportingDecisions(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  devices: readonly Uint8Array[],
): Promise<readonly Uint8Array[]> {
  const opened = await loadMlsState(deps, transaction, group.key)
  return group.members
    .filter(({ deviceKey }) => hasKey(devices, deviceKey))
    .filter(({ leafIndex }) => supportsMessageStates(opened, leafIndex))
    .map(({ deviceKey }) => deviceKey)
}
