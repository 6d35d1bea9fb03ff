/** Tells the members of a group which new group has replaced it. */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { sequencerGoneReason } from '../legacy/recreation-reasons.js'
import { founderOf, latestSuccessorKeyOf } from '../membership/membership.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { type ContentSendOptions, encryptAndQueueContent } from './outgoing-messages.js'

export async function announceSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
  reason: string,
  addressing: ContentSendOptions = {},
): Promise<void> {
  if (transaction.find('conversations', old.key)?.standing !== 'open') return
  const note = {
    kind: 'group-note',
    note: 'recreated',
    text: reason,
    groupId: hexToBytes(next.key),
  } as const
  await encryptAndQueueContent(deps, transaction, old, note, addressing)
}

/**
 * Repeats our announcement for devices that have joined or used a replaced group, and so may have missed it. They would keep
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
  if (
    devices.length === 0 ||
    !old ||
    !next ||
    next.key === key ||
    founderOf(transaction, next) !== deps.name
  )
    return
  // Another member may have named an unrelated group of ours before this device knew it.
  const first = continuedIn
    ? { sender: deps.name, text: sequencerGoneReason }
    : (await transaction.readNewestHistory(key)).find(({ note }) => note === 'recreated')
  if (first?.sender !== deps.name) return
  await announceSuccessor(deps, transaction, old, next, first.text, {
    names: [...new Set(devices.map(({ name }) => name))],
    devices: devices.map(({ deviceKey }) => deviceKey),
    isAside: true,
  })
}
