/** Decides from the recorded facts whether the conditions of the excuses in `rules.ts` hold. */

import { hasExpectedGap } from '../../../client/messaging/streams/streams.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Device } from '../device.js'
import type { TrackedMessage } from '../ledger.js'
import type { DeviceView } from './device-view.js'
import { type Arrival, type Facts, isDirect, keyOf } from './facts.js'
import { rejoinMs, showMs, turnMs } from './rules.js'

function formerDevicesOf(facts: Facts, chat: string): Device[] {
  return facts.allDevices.filter(
    (one) => !facts.isOwned(one) || !(isDirect(chat) || facts.membersOf(chat).includes(one.name)),
  )
}

/** Returns how often a reader has lost envelopes, and a device of the chat could no longer say whether it had written any. */
export function countUnansweredLosses(facts: Facts, reader: Device, chat: string): number {
  const formerIds = new Map(
    formerDevicesOf(facts, chat)
      .filter(({ isReleased }) => !isReleased)
      .map((one) => [keyOf(one), one.id]),
  )
  const isOfChat = (conversation: string): boolean => facts.originOf(conversation) === chat
  return facts.losses.countUnanswered(reader.id, isOfChat, formerIds, facts.nowMs)
}

/** Returns whether a message has expired in a reader's mailbox, and no device is left that could supply it or reveal the gap. */
export function isLostWithItsWriter(
  facts: Facts,
  message: TrackedMessage & { readonly writer: Device },
  reader: Device,
): boolean {
  const arrivals = facts.arrivalsOf(message.text, reader)
  if (arrivals.length === 0 || arrivals.some(({ droppedAtMs }) => droppedAtMs === Infinity))
    return false
  const hasLeft = !isDirect(message.conversation) && hasWriterLeft(facts, message)
  if (!hasLeft && facts.isOwned(message.writer)) return false
  const suppliers = [reader.name, ...(hasLeft ? [] : [message.from])]
  return !suppliers
    .flatMap((name) => facts.devicesOf(name))
    .some((one) => facts.viewOf(one).copies.has(message.text))
}

/** Returns whether a reader lacks numbers of a device that is lost or out of the group. Settings and a thief's contents are not in the ledger. */
export function lacksNumbersOfFormerDevice(facts: Facts, reader: Device, chat: string): boolean {
  const former = formerDevicesOf(facts, chat).map(keyOf)
  const streams = facts.viewOf(reader).streams.get(facts.chatOn(reader, chat)?.key ?? '') ?? []
  return streams.some((one) => former.includes(bytesToHex(one.device)) && hasExpectedGap(one))
}

/** Returns whether a note in a group waits for a blocked stranger, whose device is closed for good and so answers no request. */
export function waitsForAbandonedMember(facts: Facts, reader: Device, chat: string): boolean {
  const { people, retired } = facts.simulation
  const { key = '', members = [] } = (!isDirect(chat) && facts.chatOn(reader, chat)) || {}
  const awaited = facts.viewOf(reader).awaitedNames.get(key) ?? []
  return members.some(
    (name) =>
      awaited.includes(name) && !retired.has(name) && !people.some((one) => one.name === name),
  )
}

/** Returns whether a message has disappeared on a device of a user. Its author's copy may be lost, or have had no lifetime. */
export function hasDisappearedFor(facts: Facts, name: string, text: string): boolean {
  if (facts.simulation.lifetimes.hasEndedForAuthor(name, text)) return true
  return facts.devicesOf(name).some((device) => {
    const copy = facts.viewOf(device).copies.get(text)
    return copy?.isRemoved === true && copy.hasLifetime
  })
}

/** Returns whether a device rightly says that it lacks the last edit of a message that neither its author nor an own device can supply. */
export function showsLostEdit(facts: Facts, device: Device, message: TrackedMessage): boolean {
  const { from, text } = message
  const { ledger } = facts.simulation
  const shown = facts.viewOf(device).shown(text)
  if (!shown?.isEditMissing || ledger.deletedForAll.has(text)) return false
  const hasLaterEdit = ({ copies }: DeviceView): boolean =>
    (copies.get(text)?.message.edited?.atMs ?? 0) > (shown.edited?.atMs ?? 0)
  const canSupply = (own: Device): boolean =>
    !own.isReleased &&
    facts.viewOf(own).shown(text) !== undefined &&
    hasLaterEdit(facts.viewOf(own))
  return (
    facts.allViewsOf(from).some(hasLaterEdit) &&
    !facts.devicesOf(device.name).some(canSupply) &&
    (hasDisappearedFor(facts, from, text) || ledger.isDeletedBy(message, from))
  )
}

/** Returns whether a device has lost a commit of its own in a restore, and been online for less than `ms` with each other device of the group. */
export function isAloneSinceRestore(
  facts: Facts,
  device: Device,
  group: string,
  ms: number,
): boolean {
  const { sinceMs, groupsWithLostCommit } = facts.viewOf(device)
  // The device needs a member to add it again even for that member's removal.
  const changed = facts.simulation.ledger.changes.pending
    .filter((one) => one.group === group && one.device === device.id)
    .map(({ topic }) => topic)
  const others = [...facts.membersOf(group), ...changed]
    .flatMap((name) => facts.devicesOf(name))
    .filter((one) => one !== device)
  return (
    groupsWithLostCommit.has(group) &&
    others.length > 0 &&
    others.every(({ id }) => facts.online.afterTogether([device.id, id], sinceMs, ms) > facts.nowMs)
  )
}

/** Returns whether a restore has erased the MLS group of an envelope, and none of `members` was online with the reader until `dueAtMs`. */
export function isInErasedGroup(
  facts: Facts,
  reader: Device,
  { group, atMs }: Arrival,
  members: readonly Device[],
  dueAtMs: number,
): boolean {
  const view = facts.viewOf(reader)
  return (
    view.erasedGroups.has(group) &&
    (view.joinedAtMs(group) ?? Infinity) > dueAtMs &&
    members.every(
      ({ id }) =>
        id === reader.id || facts.online.afterTogether([reader.id, id], atMs, showMs) > dueAtMs,
    )
  )
}

/** Returns whether a restore has cost a device its own commit, and members may still be waiting for the sequencer to add it again. */
export function isRejoiningWithoutSequencer(
  facts: Facts,
  device: Device,
  conversation: string,
): boolean {
  const { sinceMs, groupsWithLostCommit } = facts.viewOf(device)
  const group = facts.originOf(conversation)
  return (
    groupsWithLostCommit.has(group) &&
    facts.online.afterTogether([device.id], sinceMs, rejoinMs) > facts.nowMs &&
    facts.isPresentSequencerOff(device, group)
  )
}

/** Returns whether an author has left the group since a message, or a group that a user has created to replace it. */
export function hasWriterLeft(
  facts: Facts,
  message: TrackedMessage & { readonly writer: Device },
): boolean {
  const { chats } = facts.viewOf(message.writer)
  const chain = new Set([message.conversation])
  for (const conversation of chain) {
    if (facts.simulation.ledger.hasLeftSince({ ...message, conversation }, message.from))
      return true
    chain.add(chats.find(({ key }) => key === conversation)?.successor ?? conversation)
  }
  return false
}

/**
 * Returns who is out of a group that a user has created to replace that of a message. Members make later removals only there, and
 * apply them to both. The writer counts only if she was out before she wrote.
 */
export function waiverBySuccessor(
  facts: Facts,
  message: TrackedMessage,
  reader: string,
): 'reader left' | 'writer left' | undefined {
  const { ledger } = facts.simulation
  const chain = new Set([message.conversation])
  for (const conversation of chain) {
    chain.add(facts.successors.get(conversation) ?? conversation)
    if (facts.originOf(conversation) === facts.originOf(message.conversation)) continue
    const isOut = (name: string): boolean =>
      ledger.isGone(conversation, name) && !ledger.rights.isMember(conversation, name)
    if (isOut(reader)) return 'reader left'
    if (isOut(message.from) && !ledger.hasLeftSince({ ...message, conversation }, message.from))
      return 'writer left'
  }
  return undefined
}

/** Returns whether a repair from `sender` waits at a node that is off, and its reader has not had a turn to notice that. */
export function isRepairCutOff(
  facts: Facts,
  sender: Device,
  conversation: string,
  reader: Device,
): boolean {
  const arrivals = facts.repairArrivalsOf(sender, conversation, reader)
  return facts.simulation.town.nodes.some(
    ({ isOn, directory, stoppedAtMs }) =>
      !isOn &&
      arrivals.some(({ node, isWaiting }) => isWaiting && node === directory) &&
      facts.online.afterTurns([reader.id], stoppedAtMs, turnMs) > facts.nowMs,
  )
}
