/** Sends the messages of a replaced group to a device that has never joined it or cannot catch up, and so cannot request them. It stores them in the successor. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { trustedDevicesOf } from '../contacts/contacts.js'
import { type Content, decodeContent } from '../content/content.js'
import type { StreamProgress } from '../content/content-extensions.js'
import { hasKey, memberDevicesOf, peekMlsState } from '../membership/group-states.js'
import { mayHaveMissedBeforeMs } from '../membership/own-absence.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import { supportsStreams } from '../mls/leaf-capabilities.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { hasHeardFrom } from '../send/invitations.js'
import { encryptAndQueueContent, queueHistoryRow } from '../send/outgoing-messages.js'
import { resentInSuccessor } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { listedSinceMs, refreshReaders, scheduleUnaskedAnswers } from '../streams/readers.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { progressAfter } from '../sync/expected-progress.js'
import { isDisappearing, selectStreamParts } from '../sync/stream-parts.js'
import { latestSuccessorKeyOf, predecessorsOf } from './successor-chain.js'

const pagesMax = 4
/** Limits what a member can cost us who asks to be added again and again. After that, it gets only a note. */
const timesMax = 3

/** Whether the messages of the replaced group `key` are not to be resent to a device again. */
export function wasResentInSuccessor(reading: RowReader, key: string, device: Uint8Array): boolean {
  return resentInSuccessor.find(reading, key, bytesToHex(device))?.sentIn !== undefined
}

/** Offers the resent messages again to the devices that a commit has added to `next` again before they had the keys for them. */
export function offerResentMessagesAgain(
  deps: MessengerDeps,
  transaction: Transaction,
  next: string,
  added: readonly Pick<Member, 'deviceKey'>[],
): void {
  if (added.length === 0) return
  for (const { key } of predecessorsOf(transaction, next))
    for (const { deviceKey } of added) {
      const id = bytesToHex(deviceKey)
      const { sentIn, atMs = 0, times = 0 } = resentInSuccessor.find(transaction, key, id) ?? {}
      if (sentIn === undefined) continue
      const reader = findByDevice(streamsRowOf(transaction, sentIn.group).readers, deviceKey)
      if ((reader?.reportedEpoch ?? 0) >= sentIn.epoch) continue
      resentInSuccessor.put(transaction, key, { atMs, times }, id)
      scheduleUnaskedAnswers(deps, transaction, next, [deviceKey])
    }
}

/** Sends what a few gap answers would contain, once for each device that can read it. A note stands for the rest. */
export async function resendInSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  { old, next }: { readonly old: GroupRow; readonly next: GroupRow },
  reader: Reader,
  { needsNote }: { readonly needsNote: boolean },
): Promise<void> {
  const { name, device, isSupported } = reader
  const isEntitled =
    hasKey(trustedDevicesOf(transaction, name), device) &&
    [old, next].every((group) => readerNamesOf(transaction, group).includes(name))
  if (!isSupported || !isEntitled || wasResentInSuccessor(transaction, old.key, device)) return
  const id = bytesToHex(device)
  const times = (resentInSuccessor.find(transaction, old.key, id)?.times ?? 0) + 1
  const sentIn = { group: next.key, epoch: next.epoch }
  resentInSuccessor.put(transaction, old.key, { atMs: deps.timeMs(), sentIn, times }, id)
  const isOwn = name === deps.name
  const send = (content: Content, isLasting: boolean): Promise<void> =>
    encryptAndQueueContent(
      deps,
      transaction,
      transaction.find('groups', next.key) ?? next,
      content,
      {
        names: [name],
        devices: [device],
        isLasting,
      },
    )
  // The streams of our other devices are included, because those may be away. A message id counts only once.
  let reported: readonly StreamProgress[] = []
  let hasMore = true
  for (let pages = 0; hasMore && pages < pagesMax && times <= timesMax; pages++) {
    const page = await selectStreamParts(
      deps,
      transaction,
      old.key,
      reader,
      reported,
      deps.timeMs(),
    )
    for (const part of page.parts) {
      // An answer keeps the author and the recipients. A part under the receiver's key takes no numbers of the successor.
      const answer = {
        kind: 'gap-answer',
        parts: [{ ...part, device }],
        snapshot: [],
        hasMore: false,
      } as const
      if (isOwn) await send(answer, !part.entries.some(isDisappearing))
      for (const entry of isOwn ? [] : part.entries)
        if (entry.content) await send(decodeContent(entry.content), !isDisappearing(entry))
    }
    reported = progressAfter(reported, page.parts)
    hasMore = page.hasMore
  }
  if (hasMore || needsNote)
    await send({ kind: 'history-note', note: 'messages-lost', text: '' }, true)
}

/**
 * Resends our messages to the devices that have waited in vain to be added to the old group. A device that has a leaf there, but has
 * never sent a report, may lack the Welcome. It gets an answer that lists the old group, and asks for the messages if it does.
 */
export async function resendToWaitingDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
): Promise<void> {
  await refreshReaders(deps, transaction, next)
  const { readers, nextIndex } = streamsRowOf(transaction, old.key)
  const silent = readers
    .filter((one) => one.isSupported && !one.reportedEpoch && one.fromIndex < nextIndex)
    .map(({ device }) => device)
  scheduleUnaskedAnswers(deps, transaction, next.key, silent)
  for (const reader of streamsRowOf(transaction, next.key).readers) {
    const contact = transaction.find('contacts', reader.name)
    if (!contact || hasKey(memberDevicesOf(old, reader.name), reader.device)) continue
    const waiting = {
      ...reader,
      fromIndex: Infinity,
      listedAtMs: listedSinceMs(contact, reader.device),
    }
    await resendInSuccessor(deps, transaction, { old, next }, waiting, { needsNote: false })
  }
}

/**
 * Resends a message that an older client has fetched twice without confirming it. Such a client does not say that it has refused
 * the Welcome of the old group. It would show a message of both groups twice, so a name that we have heard from there gets none.
 */
export async function resendToSilentOlderClient(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
  name: string,
): Promise<void> {
  // Its receipts may have expired while we were away.
  if (row.sentAtMs < mayHaveMissedBeforeMs(deps, transaction)) return
  const { conversation } = row
  const next = transaction.find('groups', latestSuccessorKeyOf(transaction, conversation))
  if (next === undefined || next.key === conversation) return
  if (!readerNamesOf(transaction, next).includes(name)) return
  const state = await peekMlsState(deps, transaction, next.key)
  const isOlder = next.members.some(
    (leaf) => leaf.name === name && !supportsStreams(state, leaf.leafIndex),
  )
  if (isOlder && !(await hasHeardFrom(transaction, conversation, name)))
    await queueHistoryRow(deps, transaction, next, row, { names: [name] })
}
