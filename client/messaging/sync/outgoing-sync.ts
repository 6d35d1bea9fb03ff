/** The background work that sends gap requests and their answers. Each conversation has one queue. */

import { dayMs } from '../../../proto/basics/days.js'
import { isBlockedIn } from '../account/message-context.js'
import { unreadListsOf } from '../account/read-state.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { suspensionOf } from '../contacts/suspended-names.js'
import type { Content } from '../content/content.js'
import { encodeContent } from '../content/content.js'
import { answerDepartedMax } from '../content/sync-content.js'
import { noteUnheardDevices, showGapNote } from '../conversations/gap-notes.js'
import { dueAfterFetch } from '../groups/resync/fetch-progress.js'
import { isStateCurrent, resyncStateOf } from '../groups/resync/resync-state.js'
import { sharedSettingsOf } from '../groups/shared-settings.js'
import { repeatLastCommitIfReplaced } from '../legacy/missed-leaf-updates.js'
import { askOutsideReplacedGroup } from '../legacy/missed-successors.js'
import { activeGroupOf, groupForSyncing, hasKey } from '../membership/group-states.js'
import { isFormerMember } from '../membership/membership.js'
import { isBackAfterAbsence } from '../membership/own-absence.js'
import { isUnvouchedAdmin } from '../membership/relayed-settings.js'
import { departedNamesOf, readerNamesOf } from '../membership/removed-senders.js'
import {
  answerBytesMax,
  answerBytesPerDayMax,
  answerCostMin,
  probeRepeatsMax,
  resendRequestsMax,
} from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { clampDueTime } from '../runtime/messenger-deps.js'
import {
  gapNoteDelayMs,
  gapRequestAgainMs,
  jitteredBackoffMs,
  longestDelayMs,
  probeIntervalMs,
  strandedCheckMs,
} from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import { earliestPerQueue } from '../runtime/work-queues.js'
import { sendToMissedMember } from '../send/missed-members.js'
import { encryptAndQueueContent } from '../send/outgoing-messages.js'
import { makeOwnCopiesDueWithin } from '../send/own-copies.js'
import { groupsForOwnDevices, otherOwnDevices } from '../send/sync-own-devices.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { PendingAnswer, PendingRequest, StreamsRow } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasUnansweredProbe, scheduleRequest } from '../streams/gap-requests.js'
import { takeLossNoteFor } from '../streams/orphans.js'
import { refreshReaders } from '../streams/readers.js'
import {
  findByDevice,
  hasGap,
  hasJustReturned,
  pictureTimeOf,
  reportFor,
  streamsRowOf,
  supportingDevicesOf,
  updateStreamsRow,
  withoutDevice,
} from '../streams/streams.js'
import { completenessOf, overdueReadersOf, unheardWithoutNote } from '../streams/unheard-devices.js'
import { numbersUnderWay, progressAfter, withReceived } from './expected-progress.js'
import { groupsSharedWith } from './shared-groups.js'
import { privateSettingsOf } from './snapshot.js'
import { askAboutStrandedContents } from './stranded-contents.js'
import { selectStreamParts, splitByRetention } from './stream-parts.js'

interface Task {
  readonly dueAtMs: number
  readonly run: (transaction: Transaction) => Promise<void>
}

export function syncDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions } = deps
  return earliestPerQueue(
    transactions
      .list('streams')
      .flatMap((row) =>
        tasksOf(deps, transactions, row).map(({ dueAtMs }) => ({ queue: row.key, dueAtMs })),
      ),
  )
}

export function runSync(deps: MessengerDeps, key: string): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const tasks = tasksOf(deps, transaction, streamsRowOf(transaction, key))
    await tasks.find(({ dueAtMs }) => dueAtMs <= deps.clock.nowMs())?.run(transaction)
  })
}

/** Returns the scheduled work that is possible now. The rest stays scheduled, for example until a name is unblocked. */
function tasksOf(deps: MessengerDeps, reading: RowReader, row: StreamsRow): Task[] {
  const { key, requests, answers, missedMembers = [], noteDueAtMs, strandedCheckAtMs } = row
  if (row.absence && isFormerMember(reading, key)) return closedGroupTasksOf(deps, reading, key)
  const tasks = unheardTasksOf(deps, reading, row)
  if (strandedCheckAtMs !== undefined) {
    const dueAtMs = dueAfterFetch(deps, clampDueTime(deps, strandedCheckAtMs, strandedCheckMs))
    tasks.push({
      dueAtMs,
      run: async (transaction) => askAboutStrandedContents(deps, transaction, key),
    })
  }
  if (requests.length + answers.length + missedMembers.length === 0 && noteDueAtMs === undefined)
    return tasks
  const conversation = reading.find('conversations', key)
  const standing = isBlockedIn(reading, conversation, key.slice(1))
    ? undefined
    : conversation?.standing
  const isOpen = standing === 'open'
  if ((isOpen || standing === 'request') && noteDueAtMs !== undefined) {
    const dueAtMs = clampDueTime(deps, noteDueAtMs, gapNoteDelayMs)
    tasks.push({ dueAtMs, run: (transaction) => showGapNote(deps, transaction, key) })
  }
  const active = activeGroupOf(reading, conversation)
  const group = conversation && groupForSyncing(reading, key)
  if (
    group === undefined ||
    conversation?.standing === 'left' ||
    !isWorthSyncing(reading, group.key)
  )
    return tasks
  const add = (name: string, dueAtMs: number, run: Task['run']): void => {
    const isOwn = name === deps.name
    const contact = reading.find('contacts', name)
    if (
      !isOwn &&
      (!isOpen || !active || (contact && hasKeyChanged(contact)) || suspensionOf(deps, name))
    )
      return
    // Like a receipt, an envelope for another name waits for a run that does not log in.
    tasks.push({ dueAtMs: dueAtMs + (isOwn ? 0 : deps.timings.loginPatienceMs), run })
  }
  // A due time beyond these bounds was set by a wrong clock.
  const soonMs = 2 * probeIntervalMs + longestDelayMs(deps.timings.receiptDelayMs)
  const backoffOf = ({ attempts }: PendingRequest): number =>
    Math.min(gapRequestAgainMs * 2 ** attempts, deps.timings.wantedMaxMs)
  for (const request of requests) {
    add(
      request.name,
      clampDueTime(deps, request.dueAtMs, soonMs + backoffOf(request)),
      (transaction) => sendRequest(deps, transaction, group, request),
    )
  }
  for (const member of missedMembers) {
    if (reading.list('waiting').some((one) => one.group === group.key)) break
    add(
      member.name,
      dueAfterFetch(deps, clampDueTime(deps, member.dueAtMs, soonMs)),
      (transaction) => sendToMissedMember(deps, transaction, group, member),
    )
  }
  for (const answer of answers) {
    const name = findByDevice(row.readers, answer.device)?.name ?? deps.name
    add(name, clampDueTime(deps, answer.dueAtMs, soonMs), (transaction) =>
      sendAnswer(deps, transaction, group, answer),
    )
  }
  return tasks
}

/** Schedules the note for devices that do not answer. Our other devices first get some minutes to answer for them. */
function unheardTasksOf(deps: MessengerDeps, reading: RowReader, row: StreamsRow): Task[] {
  const { key, absence } = row
  if (absence === undefined) return []
  const times = overdueReadersOf(deps, reading, row).map(({ atMs }) => atMs)
  if (unheardWithoutNote(reading, row).length > 0) times.push(absence.untilMs)
  if (times.length === 0 || isBackAfterAbsence(deps, reading)) return []
  const conversation = reading.find('conversations', key)
  if (conversation?.standing !== 'open' || conversation.isDeleted) return []
  const { deletedUntilMs = 0, successor = '' } = conversation
  // Nobody has written in a group that was replaced before the absence.
  const { joinedAtMs: replacedAtMs = Infinity } = streamsRowOf(reading, successor)
  if (deletedUntilMs >= absence.untilMs || replacedAtMs < absence.sinceMs) return []
  if (isBlockedIn(reading, conversation, key.slice(1))) return []
  const dueAtMs = Math.min(...times) + deps.timings.catchUpMs - deps.timeMs() + deps.clock.nowMs()
  return [{ dueAtMs, run: (transaction) => noteUnheardDevices(deps, transaction, key) }]
}

/**
 * The members could not read what we encrypt for an outdated epoch. But if they have been away too, none of them confirms
 * our state for days. So a state that has no sign against it is used once they have had time to answer.
 */
function isWorthSyncing(reading: RowReader, key: string): boolean {
  const isUnanswered = (reading.find('resyncs', key)?.asked.length ?? 0) > 1
  return (
    isStateCurrent(reading, key) ||
    (isUnanswered && resyncStateOf(reading, key) === 'asking-members')
  )
}

/** After an absence, asks our other devices in another conversation what they have read of a group that we are no longer in. */
function closedGroupTasksOf(deps: MessengerDeps, reading: RowReader, key: string): Task[] {
  if (otherOwnDevices(deps, reading).length === 0) return []
  const devicesIn = ({ conversation }: GroupRow): Uint8Array[] =>
    supportingDevicesOf(streamsRowOf(reading, conversation), deps.name)
  const group = groupsForOwnDevices(reading, key).find(
    (one) => isStateCurrent(reading, one.key) && devicesIn(one).length > 0,
  )
  if (group === undefined) return []
  const run = async (transaction: Transaction): Promise<void> => {
    updateStreamsRow(transaction, key, { absence: undefined })
    const lists = (await unreadListsOf(transaction, key)).map((list) => ({
      ...list,
      conversation: key,
    }))
    if (lists.length > 0)
      await queueContents(deps, transaction, group, deps.name, devicesIn(group), lists)
  }
  return [{ dueAtMs: 0, run }]
}

/** Sends a request. While a gap remains, it is repeated often enough that one is always in the author's mailbox. */
async function sendRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  request: PendingRequest,
): Promise<void> {
  const { name, attempts, isProbe, isKeyReused = false } = request
  const { clock, timings, random } = deps
  await refreshReaders(deps, transaction, group)
  const row = streamsRowOf(transaction, group.conversation)
  const isOwn = name === deps.name
  const devices = readerNamesOf(transaction, group).includes(name)
    ? supportingDevicesOf(row, name)
    : []
  const hasReturned = hasJustReturned(deps, row)
  const isUnanswered = attempts < probeRepeatsMax && hasUnansweredProbe(row, name)
  const isMissing =
    devices.length > 0 &&
    (isUnanswered ||
      row.streams.some((stream) => (isOwn || stream.name === name) && hasGap(stream)))
  const requests = row.requests.filter((other) => other.name !== name)
  // The members may be unable to read a probe in a state that is not confirmed.
  const isTentative = !isStateCurrent(transaction, group.key)
  // No number reveals what we have missed last during an absence, so only an answer ends the probing.
  const awaitsAnswer = hasReturned && devices.length > 0 && attempts < probeRepeatsMax
  const probesAgain = isProbe && (isTentative || awaitsAnswer)
  if ((isMissing || probesAgain) && attempts < resendRequestsMax) {
    const delayMs = jitteredBackoffMs(attempts, gapRequestAgainMs, timings.wantedMaxMs, random)
    requests.push({
      name,
      attempts: attempts + 1,
      dueAtMs: clock.nowMs() + delayMs,
      ...(probesAgain && { isProbe }),
    })
  }
  updateStreamsRow(transaction, row.key, { requests })
  if (devices.length === 0 || !(isMissing || isProbe)) return
  const report = {
    ...reportFor(deps, row, name, { hasAllStreams: isOwn }),
    pictureSetAtMs: pictureTimeOf(transaction, row.key),
  }
  const unread = isOwn ? await unreadListsOf(transaction, row.key) : []
  // Two users may be away for weeks in turn, so the first request waits as long as a Welcome.
  const isLasting = (attempts === 0 || request.isHastened === true) && (hasReturned || isMissing)
  if (hasReturned || isMissing) {
    await repeatLastCommitIfReplaced(deps, transaction, group, name, devices)
    await askOutsideReplacedGroup(deps, transaction, group, name, devices)
  }
  await queueContents(
    deps,
    transaction,
    group,
    name,
    devices,
    [{ kind: 'gap-request', isKeyReused, report }, ...unread],
    { isLasting },
  )
}

async function sendAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  {
    device,
    streams,
    isRequested,
    askedIn = group.key,
    askedAtMs = deps.timeMs(),
    reportedAtMs = askedAtMs,
    pictureSetAtMs = 0,
  }: PendingAnswer,
): Promise<void> {
  await refreshReaders(deps, transaction, group)
  const row = streamsRowOf(transaction, group.conversation)
  updateStreamsRow(transaction, row.key, { answers: withoutDevice(row.answers, device) })
  const reader = findByDevice(row.readers, device)
  if (!reader?.isSupported || !readerNamesOf(transaction, group).includes(reader.name)) return
  if (!hasKey(transaction.find('contacts', reader.name)?.devices ?? [], device)) return
  const isOwn = reader.name === deps.name
  const { parts, bytes, hasMore } = await selectStreamParts(
    deps,
    transaction,
    row.key,
    reader,
    streams,
    askedAtMs,
  )
  // A content of the largest size leaves no room for lists.
  const hasRoom = bytes <= answerBytesMax
  const departed = hasRoom ? departedNamesOf(transaction, group).slice(0, answerDepartedMax) : []
  const hasSnapshot = streams || departed.length > 0 || row.key.startsWith('@')
  const settings = [
    ...(isOwn ? await privateSettingsOf(deps, transaction, row.key) : []),
    ...(hasSnapshot ? await sharedSettingsOf(deps, transaction, group) : []),
  ]
    .filter((content) => content.kind !== 'group-picture' || content.setAtMs > pictureSetAtMs)
    .map(encodeContent)
  const groupIds =
    hasRoom && !hasMore ? groupsSharedWith(transaction, reader, askedIn, streams !== undefined) : []
  const isEmpty = [parts, settings, departed, groupIds].every(({ length }) => length === 0)
  const isUnvouched = isUnvouchedAdmin(deps, transaction, group)
  if (!streams && !isOwn && isEmpty && !isUnvouched) return
  const [snapshot = [], ...earlier] = batchesOf(settings, bytes)
  const isReset = parts.some((part) => part.isReset)
  const stale = isReset ? findByDevice(streams ?? [], deps.engine.deviceKey) : undefined
  const split = streams && splitByRetention(parts)
  const carrier = transaction.find('groups', askedIn) ?? group
  if (parts.length > 0)
    await repeatLastCommitIfReplaced(deps, transaction, carrier, reader.name, [device])
  const queueForReader = (
    contents: readonly Content[],
    { isLasting = false } = {},
  ): Promise<void> =>
    queueContents(deps, transaction, carrier, reader.name, [device], contents, { isLasting })
  await queueForReader(
    [
      ...(streams ? takeLossNoteFor(transaction, row.key, reader, stale) : []),
      ...earlier.map(
        (batch): Content => ({ kind: 'gap-answer', parts: [], snapshot: batch, hasMore: false }),
      ),
      {
        kind: 'gap-answer',
        parts: split?.parts ?? parts,
        snapshot,
        hasMore,
        groupIds,
        departed,
        awaited: (hasRoom && group.awaited?.slice(0, answerDepartedMax - departed.length)) || [],
        ...(isUnvouched && { isUnvouched }),
        ...(isRequested && !hasMore && completenessOf(deps, transaction, row)),
        report: reportFor(deps, row, reader.name),
      },
    ],
    { isLasting: split?.isLasting === true },
  )
  if (split?.apart.length)
    await queueForReader([{ kind: 'gap-answer', parts: split.apart, snapshot: [], hasMore: false }])
  // After a reset, that device has an orphan stream with the contents that we have lost.
  if (isOwn && isReset) scheduleRequest(deps, transaction, row.key, deps.name, { isProbe: true })
  if (isOwn) return
  const cost = settings.reduce((sum, { length }) => sum + length, Math.max(bytes, answerCostMin))
  const nowMs = deps.clock.nowMs()
  const fromMs = Math.min(nowMs, Math.max(reader.paidAtMs ?? 0, nowMs - dayMs))
  const paidAtMs = fromMs + Math.ceil((dayMs * cost) / answerBytesPerDayMax)
  // A round trip can take days, so the rest follows at once, as far as the saved bytes allow. It must not overtake a reset.
  const next: PendingAnswer[] = []
  if (streams && hasMore && !isReset && paidAtMs < nowMs) {
    const underWay = await numbersUnderWay(deps, transaction, row.key, reader, reportedAtMs)
    const expected = withReceived(progressAfter(streams, parts), deps.engine.deviceKey, underWay)
    next.push({
      device,
      askedIn,
      askedAtMs,
      reportedAtMs,
      dueAtMs: nowMs,
      streams: expected,
      isRequested,
      pictureSetAtMs: pictureTimeOf(transaction, row.key),
    })
  }
  updateStreamsRow(transaction, row.key, {
    readers: [...withoutDevice(row.readers, device), { ...reader, paidAtMs }],
    answers: [...withoutDevice(row.answers, device), ...next],
  })
}

/** Splits encoded settings into batches that each fit an answer. The first shares its answer with `usedBytes` of entries. */
function batchesOf(settings: readonly Uint8Array[], usedBytes: number): Uint8Array[][] {
  const batches: Uint8Array[][] = [[]]
  let bytes = usedBytes
  for (const setting of settings) {
    if (bytes + setting.length > answerBytesMax) {
      batches.push([])
      bytes = 0
    }
    batches.at(-1)?.push(setting)
    bytes += setting.length
  }
  return batches
}

async function queueContents(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  name: string,
  devices: readonly Uint8Array[],
  contents: readonly Content[],
  { isLasting = false } = {},
): Promise<void> {
  // Our report would otherwise announce numbers whose copies still wait here.
  if (name === deps.name) await makeOwnCopiesDueWithin(deps, transaction, 0)
  for (const content of contents) {
    const current = transaction.find('groups', group.key) ?? group
    await encryptAndQueueContent(deps, transaction, current, content, {
      names: [name],
      devices,
      isExpendable: true,
      isAside: true,
      isLasting,
    })
  }
}
