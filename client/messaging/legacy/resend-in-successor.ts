/** Sends our messages in a replaced group to a device that has never joined it, and so cannot request them. It stores them in the successor. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { trustedDevicesOf } from '../contacts/contacts.js'
import { type Content, decodeContent } from '../content/content.js'
import type { StreamProgress } from '../content/content-extensions.js'
import { answerEntriesMax } from '../content/sync-content.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import { answerBytesMax, answerBytesPerDayMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { resentInSuccessor } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { listedSinceMs, refreshReaders } from '../streams/readers.js'
import { streamsRowOf } from '../streams/streams.js'
import { progressAfter, selectStreamParts } from '../sync/stream-parts.js'

/** Sends what a gap answer would contain, once for each device and up to the bytes of one day. A note stands for the rest. */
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
  if (
    !isSupported ||
    !isEntitled ||
    resentInSuccessor.find(transaction, old.key, bytesToHex(device))
  )
    return
  resentInSuccessor.put(transaction, old.key, { atMs: deps.timeMs() }, bytesToHex(device))
  const contents: Content[] = []
  // The streams of other names count as received, because we cannot write in their names.
  let reported: readonly StreamProgress[] = streamsRowOf(transaction, old.key).streams.filter(
    (one) => one.name !== deps.name,
  )
  let hasMore = true
  for (let bytes = 0; hasMore && bytes < answerBytesPerDayMax; bytes += answerBytesMax) {
    const page = await selectStreamParts(
      deps,
      transaction,
      old.key,
      reader,
      reported,
      deps.timeMs(),
    )
    const entries = page.parts.flatMap((part) => (part.name === deps.name ? part.entries : []))
    contents.unshift(...entries.flatMap(({ content }) => (content ? [decodeContent(content)] : [])))
    reported = progressAfter(reported, page.parts)
    hasMore = page.hasMore
    if (contents.length >= answerEntriesMax) break
  }
  if (hasMore || needsNote)
    contents.unshift({ kind: 'history-note', note: 'messages-lost', text: '' })
  for (const content of contents) {
    await encryptAndQueueContent(
      deps,
      transaction,
      transaction.find('groups', next.key) ?? next,
      content,
      {
        names: [name],
        devices: [device],
        isLasting: content.kind === 'history-note',
      },
    )
  }
}

/** Resends our messages to the devices that have waited in vain to be added to the old group. */
export async function resendToWaitingDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
): Promise<void> {
  await refreshReaders(deps, transaction, next)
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
