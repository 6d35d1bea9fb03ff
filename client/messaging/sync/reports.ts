/** Handles the cumulative receipts of other devices, and schedules the answers that they call for. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import type { StreamProgress, StreamReport } from '../content/content-extensions.js'
import { noteOwnContentsLost } from '../conversations/gap-notes.js'
import type { Member } from '../mls/group.js'
import { journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { confirmDelivery } from '../send/confirm-delivery.js'
import type { Stream } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAfterSignOfLoss, recordHead, syncDelayMs } from '../streams/gaps.js'
import { readJournal } from '../streams/journal.js'
import { containsRange, doTagsAgree, missingRanges } from '../streams/number-ranges.js'
import {
  findByDevice,
  ownStreamOf,
  putStream,
  streamsRowOf,
  updateStreamsRow,
  withoutDevice,
} from '../streams/streams.js'

/** Confirms the messages that a report covers, even if their own receipts were lost. */
export async function handleReport(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  sender: Member,
  { head, streams }: StreamReport,
): Promise<void> {
  if (head) recordHead(deps, transaction, key, sender, head, false)
  const row = streamsRowOf(transaction, key)
  const own = ownStreamOf(deps, row)
  for (const stream of [own, ...withoutDevice(row.streams, own.device)]) {
    const progress = stream.name === deps.name && findByDevice(streams, stream.device)
    if (!progress) continue
    if (await matchesJournal(transaction, key, stream, progress)) {
      await acknowledge(deps, transaction, key, sender, stream, progress)
    } else if (stream === own) {
      // The sender has contents that we do not remember, so this device was restored from an older copy.
      scheduleAnswer(deps, transaction, key, sender, streams)
      probeAfterSignOfLoss(deps, transaction, key)
      await noteOwnContentsLost(deps, transaction, key)
    }
  }
}

/** Whether the reported numbers stand for the same contents as they do on this device. */
export async function matchesJournal(
  transaction: Transaction,
  key: string,
  stream: Stream,
  { received }: StreamProgress,
): Promise<boolean> {
  for (const { last, tag } of received) {
    const range = { first: last, last }
    if (!containsRange(stream.received, range)) return false
    const [row] = await readJournal(transaction, key, stream.device, range, 1)
    if (!doTagsAgree(tag, row?.tag ?? 0)) return false
  }
  return true
}

async function acknowledge(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  sender: Member,
  stream: Stream,
  { received: [start], unshown }: StreamProgress,
): Promise<void> {
  const device = bytesToHex(sender.deviceKey)
  const first = (stream.acknowledged?.[device] ?? 0) + 1
  if (start?.first !== 1 || start.last < first) return
  putStream(deps, transaction, key, {
    ...stream,
    acknowledged: { ...stream.acknowledged, [device]: start.last },
  })
  if (sender.name === deps.name) return
  for (const range of missingRanges(unshown, first, start.last)) {
    for (const { id } of await readJournal(transaction, key, stream.device, range, journalRowsMax))
      if (id)
        await confirmDelivery(deps, transaction, messageKeyOf(key, deps.name, id), sender.name)
  }
}

/** Schedules the answer to a device. A later request replaces an unanswered one, so repeating it costs us nothing. */
export function scheduleAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, deviceKey: device }: Member,
  reported: readonly StreamProgress[],
): void {
  const { readers, answers } = streamsRowOf(transaction, key)
  const reader = findByDevice(readers, device)
  if (!reader?.isSupported) return
  const dueAtMs =
    findByDevice(answers, device)?.dueAtMs ??
    Math.max(deps.clock.nowMs(), reader.paidAtMs ?? 0) + syncDelayMs(deps, name)
  const streams = name === deps.name ? reported : reported.slice(-devicesMax)
  updateStreamsRow(transaction, key, {
    answers: [...withoutDevice(answers, device), { device, dueAtMs, streams }],
  })
}
