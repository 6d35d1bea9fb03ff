/** Handles gap requests and their answers, after their sender's authority has been checked. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import { isBlockedIn, type MessageContext } from '../account/message-context.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { isSenderSuspended } from '../contacts/suspended-names.js'
import type { Content } from '../content/content.js'
import { encodeContent, tryDecodeContent } from '../content/content.js'
import type { ContentExtensions } from '../content/content-extensions.js'
import type {
  GapAnswerContent,
  GapRequestContent,
  StreamEntry,
  StreamPart,
} from '../content/sync-content.js'
import {
  noteIncompleteAnswer,
  recordCompleteAnswer,
  reviewOwnLoss,
} from '../conversations/gap-notes.js'
import { confirmLifetime } from '../conversations/unconfirmed-lifetime.js'
import { confirmDoubtedMembers, recordReportedDepartures } from '../groups/departures.js'
import { applyAndShareSettings } from '../groups/learned-settings.js'
import { isStateCurrent } from '../groups/resync/resync-state.js'
import { recordAdminAnswer } from '../groups/unvouched-joins.js'
import { hasKey } from '../membership/group-states.js'
import { queueGroupChange } from '../membership/pending-changes.js'
import { hasPermission } from '../membership/permissions.js'
import { mayBeLost } from '../membership/removed-senders.js'
import { senderRightsOf } from '../membership/sender-rights.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { reorderingMs } from '../runtime/timings.js'
import { confirmDelivery } from '../send/confirm-delivery.js'
import { isReceiptPending } from '../send/receipts.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hastenRequest, hasUnansweredProbe, scheduleRequest } from '../streams/gap-requests.js'
import {
  expectNumbersBetween,
  expectStartOfStream,
  recordArrival,
  scheduleStrandedCheck,
} from '../streams/gaps.js'
import { targetOf } from '../streams/journal.js'
import { containsRange, withoutRanges } from '../streams/number-ranges.js'
import { resetStream } from '../streams/orphans.js'
import {
  findByDevice,
  hasExpectedGap,
  hasGap,
  streamOf,
  streamsRowOf,
  supportingDevicesOf,
  updateStreamsRow,
} from '../streams/streams.js'
import { scheduleAnswer } from '../sync/reports.js'
import { requestUnknownGroups } from '../sync/shared-groups.js'
import { isSetting } from '../sync/snapshot.js'
import { handleDeletion, handleLostEdit, handleReaction } from './incoming-message-updates.js'
import { handleText } from './incoming-texts.js'

/**
 * Checks and applies a content as if the answer's sender had sent it alone, and returns whether it was accepted.
 * @throws LookupNeeded
 */
export type ApplyContent = (
  bytes: Uint8Array,
  overrides: Partial<MessageContext>,
) => Promise<boolean>

export function handleGapRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, sender, arrivedAtMs }: Omit<MessageContext, 'conversation'>,
  { isKeyReused, report }: GapRequestContent & ContentExtensions,
): void {
  const { conversation: key } = group
  const row = streamsRowOf(transaction, key)
  const isRepeat = findByDevice(row.answers, sender.deviceKey)
  scheduleAnswer(
    deps,
    transaction,
    group,
    sender,
    { streams: [], ...report, isRequested: true },
    arrivedAtMs,
  )
  // The sender is back, and our own requests may have been lost or have ended meanwhile.
  const owesAnswer =
    row.requests.some(({ name, isProbe }) => name === sender.name && isProbe) ||
    hasGap(streamOf(row, sender)) ||
    hasKey(row.unreadable?.devices ?? [], sender.deviceKey)
  // Another of our devices may have got from the author what we still lack.
  const canFillGap =
    sender.name === deps.name &&
    report?.streams.some(({ device, received }) => {
      const known = findByDevice(row.streams, device)
      return (
        known !== undefined && hasGap(known) && withoutRanges(received, known.received).length > 0
      )
    })
  if (owesAnswer || canFillGap) hastenRequest(deps, transaction, key, sender.name)
  const conversation = transaction.find('conversations', key)
  const isOpen =
    conversation?.standing === 'open' && !isBlockedIn(transaction, conversation, key.slice(1))
  // Our next keys of this epoch may be used up as well.
  if (isKeyReused && isOpen && !isRepeat)
    queueGroupChange(deps, transaction, group.key, { want: 'refresh', name: deps.name })
}

/** @throws LookupNeeded */
export async function handleGapAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  context: Omit<MessageContext, 'conversation'>,
  {
    parts,
    snapshot,
    hasMore,
    report,
    groupIds = [],
    departed = [],
    awaited = [],
    isUnvouched,
  }: GapAnswerContent & ContentExtensions,
  apply: ApplyContent,
): Promise<void> {
  const {
    sender,
    group: { conversation: key },
  } = context
  const isOwn = sender.name === deps.name
  await applyAndShareSettings(deps, transaction, context.group, sender.name, async () => {
    for (const bytes of snapshot) {
      const content = tryDecodeContent(bytes)
      if (typeof content !== 'string' && isSetting(content)) await apply(bytes, {})
    }
  })
  recordReportedDepartures(transaction, context.group, departed, context.arrivedAtMs)
  // The announcement of a removal may have followed an old answer, and expired.
  const isRecent = deps.timeMs() - context.arrivedAtMs < deps.timings.awayMs
  if (isRecent && (!context.group.roles || isStateCurrent(transaction, context.group.key)))
    confirmDoubtedMembers(deps, transaction, context.group.key, awaited)
  const before = streamsRowOf(transaction, key)
  for (const part of parts) {
    const isByAuthor = part.name === sender.name && equalBytes(part.device, sender.deviceKey)
    if (isByAuthor) await applyPart(deps, transaction, context, part, apply)
    else if (isOwn) {
      await applyForwardedPart(deps, transaction, context, part)
      const noted = part.name !== deps.name && findByDevice(report?.streams ?? [], part.device)
      if (noted) expectNumbersBetween(deps, transaction, key, part, noted.received)
    } else if (part.name === sender.name && isStreamOfItsName(transaction, key, part)) {
      const author = { ...context, sender: { ...sender, deviceKey: part.device } }
      await applyPart(deps, transaction, author, { ...part, isReset: false }, apply)
      if (report && !hasMore) expectNumbersBetween(deps, transaction, key, part)
    }
    if (!isByAuthor) expectStartOfStream(deps, transaction, before, part)
  }
  const isWelcome =
    transaction.find('conversations', key)?.standing === 'open' &&
    !transaction.find('contacts', sender.name)?.isBlocked
  if (isOwn || isWelcome) await requestUnknownGroups(deps, transaction, sender, groupIds)
  if (isOwn) await reviewOwnLoss(deps, transaction, key)
  if (report && !hasMore) recordCompleteAnswer(transaction, key, sender.deviceKey)
  // A snapshot without a lifetime says that the group has none.
  const maySetLifetime =
    !isOwn && !isUnvouched && hasPermission(context.group, sender.name, 'timer')
  if (report && maySetLifetime && !awaitsTrustedKey(transaction, sender, { kind: 'lifetime' }))
    confirmLifetime(transaction, key)
  if (report) recordAdminAnswer(deps, transaction, context, isUnvouched === true)
  const row = streamsRowOf(transaction, key)
  const stream = streamOf(row, sender)
  const hasProgressed = row.streams.some(
    ({ device, received }) => received !== findByDevice(before.streams, device)?.received,
  )
  if (hasMore && hasProgressed && !isOwn && isWelcome)
    await noteIncompleteAnswer(deps, transaction, key, sender)
  const isMissing =
    hasUnansweredProbe(row, sender.name) ||
    row.streams.some(
      (one) => (one.name === sender.name && hasGap(one)) || (isOwn && hasExpectedGap(one)),
    )
  const pending = row.requests.find(({ name }) => name === sender.name)
  // Without progress, the same request would get the same answer. It then waits for its regular repeat.
  // Our own devices send one answer for each request, so no further one can be on its way.
  if (hasMore && hasProgressed)
    scheduleRequest(
      deps,
      transaction,
      key,
      sender.name,
      { isProbe: true },
      { waitMs: isOwn ? 0 : reorderingMs },
    )
  else if (hasGap(stream) && pending === undefined)
    scheduleRequest(deps, transaction, key, sender.name)
  else if (report && !isMissing && pending?.attempts)
    updateStreamsRow(transaction, key, { requests: row.requests.filter((one) => one !== pending) })
  // Another of our devices may have read or deleted the new messages, or may have the missing ones.
  const hasContents = !isOwn && parts.some(({ entries }) => entries.some(({ content }) => content))
  // An answer of our own name without a report is only the copy of a new message.
  const hasGrown = row.nextIndex > before.nextIndex && !(isOwn && report === undefined)
  if (hasContents || hasGrown || (hasProgressed && hasExpectedGap(stream)))
    scheduleRequest(deps, transaction, key, deps.name, { isProbe: true })
}

/** Whether a device can be one of that name. Otherwise a member could hide the gaps in another's stream. */
function isStreamOfItsName(reading: RowReader, key: string, { name, device }: StreamPart): boolean {
  const { readers, streams } = streamsRowOf(reading, key)
  const known = findByDevice(readers, device) ?? findByDevice(streams, device)
  // A device that has come and gone during our absence has left no record.
  return known
    ? known.name === name
    : streams.filter((one) => one.name === name).length < devicesMax
}

async function applyPart(
  deps: MessengerDeps,
  transaction: Transaction,
  context: Omit<MessageContext, 'conversation'>,
  part: StreamPart,
  apply: ApplyContent,
): Promise<void> {
  const {
    sender,
    group: { conversation: key },
  } = context
  const before = streamOf(streamsRowOf(transaction, key), sender)
  const entries = part.isReset ? await resetStream(deps, transaction, key, part) : part.entries
  for (const entry of entries) await applyEntry(deps, transaction, context, entry, apply)
  const isLost = entries.some(
    (entry) =>
      entry.isLost &&
      entry.last >= (before.expectedFrom ?? 0) &&
      !containsRange(before.received, entry) &&
      // Withheld messages are resent whatever their age.
      !containsRange(before.withheld ?? [], entry),
  )
  if (isLost)
    await apply(encodeContent({ kind: 'history-note', note: 'messages-lost', text: '' }), {})
}

/** Applies contents that another of our devices has accepted. Only that device vouches for their author. */
async function applyForwardedPart(
  deps: MessengerDeps,
  transaction: Transaction,
  own: Omit<MessageContext, 'conversation'>,
  { name, device, entries }: StreamPart,
): Promise<void> {
  const key = own.group.conversation
  if (
    isSenderSuspended(deps, name) ||
    (key.startsWith('@') && name !== deps.name && name !== key.slice(1))
  )
    return
  const senderRights = senderRightsOf(transaction, own.group, name, {
    epoch: own.group.epoch,
    arrivedAtMs: own.arrivedAtMs,
  })
  const context = {
    ...own,
    sender: { name, deviceKey: device, leafIndex: -1 },
    senderRights,
    isBrought: true,
  }
  const apply: ApplyContent = async (bytes, overrides) => {
    const conversation = transaction.find('conversations', key)
    const content = tryDecodeContent(bytes)
    if (conversation === undefined || typeof content === 'string') return false
    const scene = {
      ...context,
      ...overrides,
      conversation,
    }
    if (content.kind === 'reaction') await handleReaction(deps, transaction, scene, content)
    else if (content.kind === 'deletion') await handleDeletion(deps, transaction, scene, content)
    else if (content.kind === 'text' || content.kind === 'edit')
      await handleText(deps, transaction, scene, content)
    return true
  }
  for (const entry of entries) {
    // With the other device's times, this one marks the same messages if their author's device turns out to be lost.
    const timeOf = (atMs = 0): number => Math.min(atMs || own.arrivedAtMs, own.arrivedAtMs)
    const times = { datedAtMs: timeOf(entry.arrivedAtMs), arrivedAtMs: timeOf(entry.changedAtMs) }
    await applyEntry(deps, transaction, { ...context, ...times }, entry, (bytes, overrides) =>
      apply(bytes, { ...overrides, ...times, isDoubtful: entry.isDoubtful === true }),
    )
  }
}

async function applyEntry(
  deps: MessengerDeps,
  transaction: Transaction,
  context: Omit<MessageContext, 'conversation'>,
  {
    first,
    last,
    tag,
    previousTag,
    content: bytes,
    lostEdit,
    confirmedBy = [],
    unconfirmedBy = [],
  }: StreamEntry,
  apply: ApplyContent,
): Promise<void> {
  const {
    sender,
    arrivedAtMs,
    group: { conversation: key },
  } = context
  const record = (content: Content | undefined, atMs = arrivedAtMs, isWithheld = false): void =>
    recordArrival(deps, transaction, key, sender, {
      range: { first, last, tag },
      previousTag,
      content,
      isWithheld,
      atMs,
    })
  // The number stays open, so that the report is requested again after an unblock.
  if (lostEdit && isBlockedIn(transaction, transaction.find('conversations', key), sender.name))
    return
  if (lostEdit) await handleLostEdit(transaction, key, sender.name, lostEdit)
  if (bytes === undefined)
    return record(undefined, arrivedAtMs, mayBeOnOwnDevice(deps, transaction, context, last))
  const content = tryDecodeContent(bytes)
  if (typeof content === 'string') {
    // The user is warned, and the author is told.
    await apply(bytes, {})
    return record(undefined)
  }
  const target = targetOf(sender.name, content)
  const sentAtMs = Math.min('sentAtMs' in content ? content.sentAtMs : arrivedAtMs, arrivedAtMs)
  const { deletedUntilMs = -1 } = transaction.find('conversations', key) ?? {}
  if (target === undefined || (context.datedAtMs ?? sentAtMs) <= deletedUntilMs)
    return record(undefined)
  const isOwn = sender.name === deps.name
  // Another name's date is believed only within our absence. Otherwise it could put a message anywhere in the past.
  const { absence } = streamsRowOf(transaction, key)
  const isDated = isOwn || (absence && sentAtMs >= absence.sinceMs && sentAtMs <= absence.untilMs)
  if (awaitsTrustedKey(transaction, sender, content)) return
  const isAccepted = await apply(bytes, {
    ...(isDated && { datedAtMs: sentAtMs }),
    ...(isOwn && { audience: [...confirmedBy, ...unconfirmedBy].sort() }),
  })
  for (const name of isOwn && target.what === 'version' ? confirmedBy : [])
    await confirmDelivery(deps, transaction, messageKeyOf(key, deps.name, target.id), name)
  const isShown = isAccepted && wasShown(deps, transaction, key, sender, content)
  record(isShown ? content : undefined, sentAtMs, !isShown && !context.isBrought)
  if (isOwn && isShown && !context.isBrought && unconfirmedBy.length > 0)
    scheduleStrandedCheck(deps, transaction, key, sender)
}

/** Whether another of our devices may have the content of a number that its author's name has answered as empty. */
function mayBeOnOwnDevice(
  deps: MessengerDeps,
  reading: RowReader,
  { sender, group: { conversation: key }, isBrought }: Omit<MessageContext, 'conversation'>,
  number: number,
): boolean {
  const row = streamsRowOf(reading, key)
  return (
    !isBrought &&
    sender.name !== deps.name &&
    // We would ask the name of a lost device for that number again and again.
    !mayBeLost(reading, sender) &&
    reading.find('conversations', key)?.standing === 'open' &&
    supportingDevicesOf(row, deps.name).length > 0 &&
    number >= (streamOf(row, sender).expectedFrom ?? 0)
  )
}

/** Whether a content that has just been handled took effect. Its handler has then scheduled the receipt for it. */
export function wasShown(
  deps: MessengerDeps,
  reading: RowReader,
  conversation: string,
  sender: Member,
  content: Content,
): boolean {
  if (!('id' in content) || content.kind === 'group-link') return false
  return (
    sender.name === deps.name ||
    isReceiptPending(reading, { conversation, sender: sender.name, id: content.id })
  )
}

/** Whether a content is ignored until the user accepts its sender's new key. */
export function awaitsTrustedKey(
  reading: RowReader,
  { name }: Member,
  { kind }: Pick<Content, 'kind'>,
): boolean {
  const contact = reading.find('contacts', name)
  return (
    (kind === 'deletion' || kind === 'lifetime') && contact !== undefined && hasKeyChanged(contact)
  )
}
