/** Handles the cumulative receipts of other devices, and schedules the answers that they call for. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import type { NumberRange, StreamProgress, StreamReport } from '../content/content-extensions.js'
import { answerEntriesMax } from '../content/sync-content.js'
import { noteOwnContentsLost } from '../conversations/gap-notes.js'
import { hasKey } from '../membership/group-states.js'
import { hasPermission } from '../membership/permissions.js'
import type { Member } from '../mls/group.js'
import { journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { confirmDelivery } from '../send/confirm-delivery.js'
import { groupsForOwnDevices, otherOwnDevices } from '../send/sync-own-devices.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { PendingAnswer, Stream } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAfterSignOfLoss, syncDelayMs } from '../streams/gap-requests.js'
import { recordHead } from '../streams/gaps.js'
import { readJournal } from '../streams/journal.js'
import {
  containsRange,
  doTagsAgree,
  missingRanges,
  withoutRanges,
} from '../streams/number-ranges.js'
import { hasRejoinedSince } from '../streams/readers.js'
import {
  findByDevice,
  ownStreamOf,
  pictureTimeOf,
  putStream,
  reportFor,
  streamsRowOf,
  supportingDevicesOf,
  titleTimeOf,
  updateStreamsRow,
  withoutDevice,
} from '../streams/streams.js'
import { updatePendingAnswer } from './expected-progress.js'
import { recordEarlyReport, reportsStrandedContents } from './stranded-contents.js'

/** Confirms the messages that a report covers, even if their own receipts were lost. */
export async function handleReport(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  sender: Member,
  { head, streams, titleSetAtMs, pictureSetAtMs = 1 }: StreamReport,
  { isAnswer, arrivedAtMs }: { readonly isAnswer: boolean; readonly arrivedAtMs: number },
): Promise<void> {
  const key = group.conversation
  if (head) recordHead(deps, transaction, key, sender, head, false)
  // The device that has set our title or picture may have been lost before it had sent it to everybody.
  const isOutdated =
    titleSetAtMs !== undefined &&
    (titleSetAtMs < titleTimeOf(transaction, key) ||
      pictureSetAtMs < pictureTimeOf(transaction, key))
  if (isOutdated && hasPermission(group, deps.name, 'rename'))
    scheduleSnapshot(deps, transaction, group, sender)
  recordEarlyReport(deps, transaction, key, sender.name, streams)
  if (reportsStrandedContents(transaction, key, sender.deviceKey, streams))
    scheduleAnswer(deps, transaction, group, sender, { streams }, arrivedAtMs)
  const row = streamsRowOf(transaction, key)
  const own = ownStreamOf(deps, row)
  for (const stream of [own, ...withoutDevice(row.streams, own.device)]) {
    const reported = stream.name === deps.name && findByDevice(streams, stream.device)
    if (!reported) continue
    const isEnded = stream.inheritedReaders && !findByDevice(row.readers, stream.device)
    const progress = isEnded ? withoutLaterNumbers(reported, stream) : reported
    const unknown = await findUnknownRange(transaction, key, stream, progress)
    if (unknown === undefined) {
      await acknowledge(deps, transaction, key, sender, stream, progress)
      if (sender.name !== deps.name)
        updatePendingAnswer(transaction, key, sender.deviceKey, progress, arrivedAtMs)
      // The ranges beyond a gap would be read again with every receipt, so usually only an answer confirms them.
      const later = progress.received.filter(({ first }) => first > 1)
      if (later.length === 0 || !(isAnswer || isReceiptMissing(transaction, key))) continue
      await confirmRanges(
        deps,
        transaction,
        key,
        sender,
        stream,
        withoutRanges(later, progress.unshown),
        answerEntriesMax,
      )
    } else if (stream === own) {
      // The sender has contents that we do not remember, so this device was restored from an older copy.
      scheduleAnswer(deps, transaction, group, sender, { streams })
      probeAfterSignOfLoss(deps, transaction, key)
      for (const { name, device } of await noteOwnContentsLost(deps, transaction, key, unknown))
        if (name !== sender.name)
          scheduleSnapshot(deps, transaction, group, { name, deviceKey: device })
    }
  }
}

/** Cuts a report off at the end of an inherited stream, whose former device may have written more after the backup. */
function withoutLaterNumbers(progress: StreamProgress, { highest }: Stream): StreamProgress {
  const received = progress.received
    .filter(({ first }) => first <= highest)
    .map((range) => (range.last > highest ? { ...range, last: highest, tag: 0 } : range))
  return { ...progress, received }
}

/** Whether a direct message was fetched and not confirmed. A user who has not accepted the chat sends receipts, but no answers. */
function isReceiptMissing(transaction: Transaction, key: string): boolean {
  return (
    key.startsWith('@') &&
    transaction
      .list('outbox')
      .some(({ stage, text }) => stage === 'fetched' && text?.startsWith(`${key}/`))
  )
}

/** Returns the first reported range that does not stand for the same contents as on this device, if any. */
export async function findUnknownRange(
  transaction: Transaction,
  key: string,
  stream: Stream,
  { received }: StreamProgress,
): Promise<NumberRange | undefined> {
  for (const range of received) {
    const end = { first: range.last, last: range.last }
    if (!containsRange(stream.received, end)) return range
    const [row] = await readJournal(transaction, key, stream.device, end, 1)
    if (!doTagsAgree(range.tag, row?.tag ?? 0)) return range
  }
  return undefined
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
  await confirmRanges(
    deps,
    transaction,
    key,
    sender,
    stream,
    missingRanges(unshown, first, start.last),
    journalRowsMax,
  )
}

/** Confirms the latest `limit` contents in some ranges of a stream. */
async function confirmRanges(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name }: Member,
  { device }: Stream,
  ranges: readonly NumberRange[],
  limit: number,
): Promise<void> {
  let remaining = limit
  for (const range of [...ranges].reverse()) {
    if (name === deps.name || remaining === 0) return
    const rows = await readJournal(transaction, key, device, range, remaining)
    remaining -= rows.length
    for (const { id } of rows)
      if (id) await confirmDelivery(deps, transaction, messageKeyOf(key, deps.name, id), name)
  }
}

/** Schedules the answer to a device. A later request replaces an unanswered one, so repeating it costs us nothing. */
export function scheduleAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  { key: askedIn, conversation: key }: GroupRow,
  { name, deviceKey: device }: Pick<Member, 'name' | 'deviceKey'>,
  {
    streams: reported,
    pictureSetAtMs = 0,
    isRequested,
  }: StreamReport & Pick<PendingAnswer, 'isRequested'>,
  arrivedAtMs = deps.timeMs(),
): void {
  const { readers, answers } = streamsRowOf(transaction, key)
  const reader = findByDevice(readers, device)
  if (!reader?.isSupported) return
  const pending = findByDevice(answers, device)
  const dueAtMs =
    pending?.dueAtMs ?? Math.max(deps.clock.nowMs(), reader.paidAtMs ?? 0) + syncDelayMs(deps, name)
  const askedAtMs = Math.min(arrivedAtMs, pending?.askedAtMs ?? arrivedAtMs)
  const streams = name === deps.name ? reported : reported.slice(-devicesMax)
  updateStreamsRow(transaction, key, {
    answers: [
      ...withoutDevice(answers, device),
      {
        device,
        dueAtMs,
        streams,
        askedIn,
        askedAtMs,
        reportedAtMs: arrivedAtMs,
        pictureSetAtMs,
        isRequested: isRequested ?? pending?.isRequested,
      },
    ],
  })
}

/** Sends a snapshot to the devices that have joined since an epoch, because a setting of that epoch was not encrypted for them. */
export function informLaterDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  epoch: number,
): void {
  for (const member of group.members)
    if (hasRejoinedSince(transaction, group, member, epoch))
      scheduleSnapshot(deps, transaction, group, member)
}

/** Sends each of our other devices a snapshot, in the best conversation that it shares with this one. */
export function informOwnDevices(deps: MessengerDeps, transaction: Transaction): void {
  const groups = groupsForOwnDevices(transaction, '')
  for (const deviceKey of otherOwnDevices(deps, transaction)) {
    const group = groups.find((one) =>
      hasKey(
        supportingDevicesOf(streamsRowOf(transaction, one.conversation), deps.name),
        deviceKey,
      ),
    )
    if (group) scheduleSnapshot(deps, transaction, group, { name: deps.name, deviceKey })
  }
}

export function scheduleSnapshot(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  member: Pick<Member, 'name' | 'deviceKey'>,
): void {
  const row = streamsRowOf(transaction, group.conversation)
  const pending = findByDevice(row.answers, member.deviceKey)
  if (pending?.streams) return
  // With our own progress the answer has no contents. A device that has just joined still needs them.
  const { streams } = reportFor(deps, row, deps.name, { hasAllStreams: member.name === deps.name })
  scheduleAnswer(deps, transaction, group, member, { streams: pending ? [] : streams })
}
