/**
 * Decides whether the sender of a content had the right to send it. A receiver cannot rely on the sender's client, so every
 * content passes this check before it changes anything. docs/protocol/messages.md has the same table.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { takesPrecedence } from '../actions/set-lifetime.js'
import type { Content } from '../content/content.js'
import { isValidTitle } from '../content/group-title.js'
import { settingAheadMsMax } from '../conversations/stored-marks.js'
import { LogReadNeeded, mayHaveMissedRemoval } from '../groups/resync/missed-removals.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { hasPermission, mayRecreateGroup } from '../membership/permissions.js'
import { verifyRelayedSetting } from '../membership/relayed-settings.js'
import {
  earlierRemovalAtMs,
  mayBeLost,
  removalDoubtsOf,
  removedAtMs,
  unlistedAtMs,
} from '../membership/removed-senders.js'
import type { SenderRight } from '../membership/sender-rights.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { removalGraceMs } from '../runtime/timings.js'
import { groupPictures } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { acceptsRelayedRecreation } from './relayed-recreation.js'

/**
 * The result of the check. `after-removal` is for a text that arrived shortly after its sender's removal: it is shown
 * with a mark, and changes nothing else.
 */
export type Verdict = 'accepted' | 'after-removal' | 'refused'

interface ContentSenderRule {
  /**
   * The senders that may send this content. `unblocked` matters only in direct conversations. Other content of a
   * blocked sender passes here, and is answered with `held` later.
   */
  readonly from: 'member' | 'unblocked' | 'own-device'
  readonly in: 'any' | 'pair' | 'group'
}

const rules: Readonly<Record<Content['kind'], ContentSenderRule>> = {
  text: { from: 'member', in: 'any' },
  edit: { from: 'member', in: 'any' },
  deletion: { from: 'member', in: 'any' },
  reaction: { from: 'member', in: 'any' },
  lifetime: { from: 'member', in: 'any' },
  receipt: { from: 'member', in: 'any' },
  'text-state': { from: 'member', in: 'any' },
  profile: { from: 'member', in: 'any' },
  'history-note': { from: 'unblocked', in: 'any' },
  'direct-address': { from: 'unblocked', in: 'pair' },
  'group-note': { from: 'member', in: 'group' },
  'group-link': { from: 'member', in: 'group' },
  'group-picture': { from: 'member', in: 'group' },
  knock: { from: 'member', in: 'group' },
  // The answer to a blocked name waits until it is unblocked.
  'gap-request': { from: 'member', in: 'any' },
  // Each content inside an answer is checked by its own rule.
  'gap-answer': { from: 'member', in: 'any' },
  'unread-list': { from: 'own-device', in: 'any' },
  decision: { from: 'own-device', in: 'any' },
  history: { from: 'own-device', in: 'any' },
  'local-deletion': { from: 'own-device', in: 'any' },
  'device-labels': { from: 'own-device', in: 'any' },
  marks: { from: 'own-device', in: 'any' },
  'contact-profile': { from: 'own-device', in: 'pair' },
}

export interface ReceivedContent {
  readonly group: GroupRow
  readonly sender: Member
  readonly senderRights: readonly SenderRight[]
  readonly content: Content
  /** The epoch in which the content was encrypted. */
  readonly epoch: number
  /** The time at which the envelope reached our mailbox, by the clock of our home node. */
  readonly arrivedAtMs: number
}

/**
 * Checks a content against the rules, and against the time at which its sender lost the right to send.
 * @throws LookupNeeded, LogReadNeeded
 */
export function checkSenderMaySendContent(
  deps: MessengerDeps,
  reading: RowReader,
  arrival: ReceivedContent,
): Verdict {
  if (!isAllowedByContentRule(deps, reading, arrival) || !isInRange(deps, reading, arrival))
    return 'refused'
  const { group, sender } = arrival
  const isChange = isIrreversible(arrival.content) || changesSetting(deps, reading, arrival)
  // Only a commit that states its time can show that a deletion of the sender's own message came too late.
  const needsLog = isChange || (arrival.content.kind === 'deletion' && group.upkeep !== undefined)
  if (needsLog && sender.name !== deps.name && mayHaveMissedRemoval(deps, reading, group.key))
    throw new LogReadNeeded()
  // Members would disagree for good if some of them followed a stolen device, and others already knew of the theft.
  if (isChange) deps.nameCache.requireRecentLookup(sender.name)
  const endMs = isOpenToFormerMembers(arrival)
    ? (unlistedAtMs(deps, reading, arrival.sender) ?? Number.POSITIVE_INFINITY)
    : authorityEndMs(deps, reading, arrival)
  const lateMs = arrival.arrivedAtMs - endMs
  const { isUndated, statedAtMs = Infinity } = removalDoubtsOf(reading, group, sender)
  const isEndUnknown =
    mayBeLost(reading, sender) ||
    (isChange && isUndated) ||
    (['text', 'edit', 'deletion'].includes(arrival.content.kind) &&
      arrival.arrivedAtMs >= statedAtMs)
  if (lateMs < 0 && !isEndUnknown) return 'accepted'
  return arrival.content.kind === 'text' && lateMs <= removalGraceMs ? 'after-removal' : 'refused'
}

/**
 * Checks the sender of a content that cannot be decoded. A removed sender must not be able to cause warnings.
 * @throws LookupNeeded
 */
export function checkSenderOfUnreadable(
  deps: MessengerDeps,
  reading: RowReader,
  arrival: Omit<ReceivedContent, 'content'>,
): Verdict {
  return arrival.arrivedAtMs < authorityEndMs(deps, reading, arrival) ? 'accepted' : 'refused'
}

function authorityEndMs(
  deps: MessengerDeps,
  reading: RowReader,
  { group, sender, epoch }: Omit<ReceivedContent, 'content'>,
): number {
  return Math.min(
    unlistedAtMs(deps, reading, sender) ?? Number.POSITIVE_INFINITY,
    removedAtMs(reading, group, sender) ?? Number.POSITIVE_INFINITY,
    earlierRemovalAtMs(reading, group, sender, epoch) ?? Number.POSITIVE_INFINITY,
  )
}

function isAllowedByContentRule(
  deps: MessengerDeps,
  reading: RowReader,
  { group, sender, senderRights, content, arrivedAtMs }: ReceivedContent,
): boolean {
  if (content.kind === 'direct-address' && sender.name === deps.name) return true
  const rule = rules[content.kind]
  const isPair = group.conversation.startsWith('@')
  if (rule.in === (isPair ? 'group' : 'pair')) return false
  if (content.kind === 'group-note' && content.note === 'recreated') {
    if (hasPermission(group, sender.name, 'manage') && group.upkeep)
      return senderRights.includes('manage')
    return mayRecreateGroup(deps, reading, group, sender.name, arrivedAtMs)
  }
  const action = requiredPermissionOf(content)
  if (action !== undefined && !senderRights.includes(action))
    return (
      verifyRelayedSetting(deps, reading, { group, sender, arrivedAtMs }, content) !== undefined
    )
  if (rule.from === 'own-device') return sender.name === deps.name
  return !(rule.from === 'unblocked' && isPair && reading.find('contacts', sender.name)?.isBlocked)
}

/** Whether the content removes a member, replaces the group, or deletes another member's message. */
function isIrreversible(content: Content): boolean {
  if (content.kind === 'deletion') return content.writer !== undefined
  return content.kind === 'group-note' && ['removed', 'recreated'].includes(content.note)
}

/** Whether the content would change the title, picture, lifetime or join link, which this device then passes on as its own. */
function changesSetting(
  deps: MessengerDeps,
  reading: RowReader,
  { group, content }: ReceivedContent,
): boolean {
  const { title, lifetime, door } = reading.find('conversations', group.conversation) ?? {}
  if (content.kind === 'group-note') return content.note === 'renamed' && content.text !== title
  if (content.kind === 'group-picture')
    return !equalBytes(
      content.picture,
      groupPictures.find(reading, group.key)?.picture ?? new Uint8Array(),
    )
  if (content.kind === 'group-link') return door === undefined || !equalBytes(content.id, door.id)
  return (
    'lifetime' in content &&
    content.lifetime !== undefined &&
    takesPrecedence(deps, content.lifetime, lifetime)
  )
}

/** Returns the right that a content needs, if any. */
function requiredPermissionOf(content: Content): SenderRight | undefined {
  if (content.kind === 'deletion' && content.writer !== undefined) return 'moderate'
  if (content.kind === 'lifetime') return 'timer'
  if (content.kind === 'group-picture') return 'rename'
  if (content.kind === 'group-link') return 'manage'
  if (content.kind !== 'group-note' || content.note === 'left') return undefined
  return content.note === 'renamed' ? 'rename' : 'manage'
}

/** Checks the values that `decodeContent` cannot judge, or that it has to accept from older clients. */
function isInRange(
  deps: MessengerDeps,
  reading: RowReader,
  { group, sender, content }: ReceivedContent,
): boolean {
  if (content.kind === 'profile' && sender.name === deps.name)
    return content.setAtMs <= deps.timeMs() + settingAheadMsMax
  if (content.kind !== 'group-note') return true
  if (content.note === 'renamed') return isValidTitle(content.text)
  if (content.note !== 'recreated') return true
  // The sender must have created the successor, or report it for a creator who cannot. Otherwise a member could close a group by naming any other group.
  const key = bytesToHex(content.groupId)
  const successor = reading.find('conversations', key)
  if (successor === undefined || successor.creator === sender.name) return true
  const next = reading.find('groups', key)
  const isMember = next !== undefined && memberDevicesOf(next, sender.name).length > 0
  if (content.isReported !== true || !isMember) return false
  return acceptsRelayedRecreation(deps, reading, group, successor)
}

/**
 * Whether a former member may still send this content. It can report the state of messages, and repeat its leave note
 * until its devices are removed. Our own marks and deletions do not depend on the group that carries them.
 */
function isOpenToFormerMembers({ group, sender, content }: ReceivedContent): boolean {
  if (content.kind === 'group-note' && content.note === 'left') {
    return hasKey(memberDevicesOf(group, sender.name), sender.deviceKey)
  }
  if (['marks', 'local-deletion', 'device-labels'].includes(content.kind)) return true
  return content.kind === 'receipt' || (content.kind === 'text-state' && content.state !== 'wanted')
}
