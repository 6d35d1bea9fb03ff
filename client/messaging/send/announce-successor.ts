/** Tells the members of a group which new group has replaced it. */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { sequencerGoneReason } from '../legacy/recreation-reasons.js'
import { hasUnverifiedLink, latestSuccessorKeyOf } from '../legacy/successor-chain.js'
import { founderOf } from '../membership/membership.js'
import { hasPermission } from '../membership/permissions.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { type ContentSendOptions, encryptAndQueueContent } from './outgoing-messages.js'

interface Announcement {
  /** The reason for the recreation. */
  readonly text: string
  readonly isReported?: true
}

export async function announceSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
  announcement: Announcement,
  addressing: ContentSendOptions = {},
): Promise<void> {
  if (transaction.find('conversations', old.key)?.standing !== 'open') return
  const note = {
    kind: 'group-note',
    note: 'recreated',
    ...announcement,
    groupId: hexToBytes(next.key),
  } as const
  await encryptAndQueueContent(deps, transaction, old, note, { ...addressing, isLasting: true })
}

/**
 * Repeats the announcement for devices that have joined or used a replaced group, and so may have missed it. They would keep
 * writing in a group whose membership is no longer maintained.
 */
export async function repeatSuccessorAnnouncement(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  devices: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const { successor = '', continuedIn } = transaction.find('conversations', key) ?? {}
  const old = transaction.find('groups', key)
  const next = transaction.find(
    'groups',
    continuedIn ? latestSuccessorKeyOf(transaction, key) : successor,
  )
  if (devices.length === 0 || !old || !next || next.key === key) return
  const announcement = await announcementToRepeat(deps, transaction, old, next)
  if (announcement === undefined) return
  await announceSuccessor(deps, transaction, old, next, announcement, {
    names: [...new Set(devices.map(({ name }) => name))],
    devices: devices.map(({ deviceKey }) => deviceKey),
    isAside: true,
  })
}

/** Returns undefined if the announcement is not ours to repeat. */
async function announcementToRepeat(
  { name }: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
): Promise<Announcement | undefined> {
  const isFounder = founderOf(transaction, next) === name
  const { continuedIn, isJoinedLate } = transaction.find('conversations', old.key) ?? {}
  if (continuedIn)
    return isFounder && !hasUnverifiedLink(transaction, old.key)
      ? { text: sequencerGoneReason }
      : undefined
  const mayRelay = old.upkeep !== undefined && hasPermission(old, name, 'manage')
  const relayed = mayRelay ? ({ text: '', isReported: true } as const) : undefined
  // The founder may be away, or the device that has made the announcement may be unlisted by now.
  if (!isFounder) return relayed
  // Another member may have named an unrelated group of ours before this device knew it.
  const history = await transaction.readNewestHistory(old.key)
  const first = history.find(({ note }) => note === 'recreated')
  if (first?.sender === name) return { text: first.text }
  // The founder's new device passes on what was relayed to it, because not all members accept another relay while it is there.
  return isJoinedLate ? relayed : undefined
}
