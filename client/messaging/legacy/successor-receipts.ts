/**
 * Names a successor to a device that has missed the `RECREATED` note, with a receipt in the successor. The receipt's id is derived
 * from that of the device's `RejoinRequest`, or else from the old group's. Older clients find no message with that id.
 */

import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { positionFromTimestamps } from '../conversations/message-positions.js'
import { leaveGroupAndPredecessors } from '../groups/change-group.js'
import { isUnconfirmedAfterAbsence } from '../groups/resync/resync-state.js'
import { memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import { absentSinceMs } from '../membership/own-absence.js'
import { hasPermission } from '../membership/permissions.js'
import { hasLeftWithoutCommit } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { repeatSuccessorAnnouncement } from '../send/announce-successor.js'
import { scheduleReceipt } from '../send/receipts.js'
import { unansweredAbsences } from '../store/group-records.js'
import type { SuccessorOffer } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasJustReturned, streamsRowOf } from '../streams/streams.js'
import { hasHadOlderClient } from './missed-leaf-updates.js'
import { hasUnverifiedLink, latestSuccessorKeyOf, predecessorsOf } from './successor-chain.js'
import { recordSuccessorOffer } from './successors.js'

type Device = Pick<Member, 'name' | 'deviceKey'>

export function groupReplacedReceiptIdOf(request: Uint8Array, isUnverified = false): Uint8Array {
  const word = isUnverified ? 'unverified' : 'replaced'
  const label = new TextEncoder().encode(`${word} ${bytesToHex(request)}`)
  return sha256(label).slice(0, messageIdBytes)
}

/** Names the successor to devices that have joined or used the group `key`. Its founder announces it too, but may be gone. */
export async function nameSuccessorTo(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  devices: readonly Device[],
): Promise<void> {
  await repeatSuccessorAnnouncement(deps, transaction, key, devices)
  for (const { name } of devices) scheduleSuccessorReceipt(deps, transaction, key, name)
}

/** Tells the members whose devices a commit has added to a successor, as after an expired invitation, which groups it replaces. */
export function namePredecessorsTo(
  deps: MessengerDeps,
  transaction: Transaction,
  next: string,
  added: readonly Device[],
): void {
  if (added.length === 0) return
  for (const { key } of predecessorsOf(transaction, next))
    for (const { name } of added) scheduleSuccessorReceipt(deps, transaction, key, name)
}

function scheduleSuccessorReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): void {
  const conversation = latestSuccessorKeyOf(transaction, key)
  const old = transaction.find('groups', key)
  if (conversation === key || !old || memberDevicesOf(old, name).length === 0) return
  // The receipt makes a leaver leave the successor too, which is wrong if she has been invited again.
  if (
    hasLeftWithoutCommit(transaction, old, name) &&
    hasJoinedLater(transaction, conversation, name)
  )
    return
  const id = groupReplacedReceiptIdOf(hexToBytes(key), hasUnverifiedLink(transaction, key))
  scheduleReceipt(deps, transaction, { conversation, sender: name, id, isUrgent: true })
}

/** Whether we have seen that a group was founded without `name`. */
export function hasJoinedLater(reading: RowReader, key: string, name: string): boolean {
  const { readers } = streamsRowOf(reading, key)
  return readers.every((one) => one.name !== name || (one.joinedEpoch ?? 0) > 1)
}

interface Receipt {
  readonly sender: string
  readonly ids: readonly Uint8Array[]
  readonly arrivedAtMs: number
}

/** Handles a receipt in `next`, which may name that group as the successor of another one. */
export async function takeSuccessorReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  next: GroupRow,
  { sender, ids, arrivedAtMs }: Receipt,
): Promise<void> {
  const has = (expected: Uint8Array): boolean => ids.some((id) => equalBytes(id, expected))
  const isDoubted = (request: Uint8Array): boolean => has(groupReplacedReceiptIdOf(request, true))
  const isNamed = (request: Uint8Array): boolean =>
    has(groupReplacedReceiptIdOf(request)) || isDoubted(request)
  for (const old of transaction.list('groups')) {
    const { key } = old
    const { standing, continuedIn } = transaction.find('conversations', key) ?? {}
    if (standing === undefined || continuedIn || key === next.key) continue
    const { asked = [] } =
      transaction.find('resyncs', key) ?? unansweredAbsences.find(transaction, key) ?? {}
    const isUnverified = [hexToBytes(key), ...asked].some(isDoubted)
    const isRelayed = isUnverified || sender !== next.creator
    const offer = { key: next.key, by: sender, isRelayed, isUnverified }
    if (standing === 'left') {
      if (isNamed(hexToBytes(key))) await leaveSuccessorToo(deps, transaction, old, next, offer)
      continue
    }
    const isAnswer = asked.some(isNamed) && (await mayAnswerRequest(transaction, old, offer))
    const isUnasked =
      isNamed(hexToBytes(key)) &&
      (sender === deps.name ||
        mayHaveReplacedDuringAbsence(deps, transaction, old, next) ||
        mayBeLateInvitation(deps, transaction, old, next, arrivedAtMs))
    if (isAnswer || isUnasked) recordSuccessorOffer(transaction, key, offer)
  }
}

/** Handles the successor that a member of `old` has named in the notice of its own departure. */
export async function takeSuccessorFromFormerMember(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  { key, by }: SuccessorOffer,
): Promise<void> {
  // An offer admits the Welcome of the named group, also one from a blocked name.
  if (transaction.find('contacts', by)?.isBlocked) return
  if (transaction.find('conversations', old.key)?.successor !== undefined) return
  const isCatchingUp =
    mayHaveMissedNote(transaction, old) || hasJustReturned(deps, streamsRowOf(transaction, old.key))
  if (isCatchingUp && (await isNewSinceAbsence(transaction, old, key)))
    recordSuccessorOffer(transaction, old.key, {
      key,
      by,
      isRelayed: true,
      isFromFormerMember: true,
      isUnverified: true,
    })
}

/** A creator on 0.3.0 includes a member whose leaving no commit has recorded. */
async function leaveSuccessorToo(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
  offer: SuccessorOffer,
): Promise<void> {
  const row = transaction.find('conversations', next.key)
  if (!row || !mayHaveReplacedDuringAbsence(deps, transaction, old, next)) return
  const history = await transaction.readNewestHistory(next.conversation)
  if (history.some(({ sender, note }) => sender === deps.name && note === undefined)) return
  recordSuccessorOffer(transaction, old.key, offer)
  await leaveGroupAndPredecessors(deps, transaction, row)
}

/** Whether the sender of an offer has the trust that the sender of a Welcome needs to replace our state of `old`. */
async function mayAnswerRequest(
  transaction: Transaction,
  old: GroupRow,
  { key, by, isRelayed }: SuccessorOffer,
): Promise<boolean> {
  if (!mayHaveMissedNote(transaction, old) && !hasPermission(old, by, 'manage')) return false
  return !isRelayed || isNewSinceAbsence(transaction, old, key)
}

function mayHaveMissedNote(reading: RowReader, { key }: GroupRow): boolean {
  // A restored device asks only if the log has not confirmed its state.
  return (
    isUnconfirmedAfterAbsence(reading, key) || reading.find('resyncs', key)?.isAfterGap === true
  )
}

/** Whether `next` is new to this device since it went away from a group with an older client. Otherwise a member could merge any two of its groups. */
async function isNewSinceAbsence(
  transaction: Transaction,
  old: GroupRow,
  next: string,
): Promise<boolean> {
  const { absence } = streamsRowOf(transaction, old.conversation)
  if (!absence || !hasHadOlderClient(transaction, old, absence.sinceMs)) return false
  const before = positionFromTimestamps(absence.sinceMs, absence.sinceMs, 0)
  return (await transaction.readHistoryPage(next, before, 1)).length === 0
}

/** A device stops asking once any member has confirmed its state, and that member may not know the successor either. */
function mayHaveReplacedDuringAbsence(
  deps: MessengerDeps,
  reading: RowReader,
  old: GroupRow,
  next: GroupRow,
): boolean {
  const sinceMs = absentSinceMs(deps, reading)
  const { welcomedAtMs = 0 } = reading.find('conversations', next.key) ?? {}
  return welcomedAtMs >= sinceMs && hasHadOlderClient(reading, old, sinceMs) && areAlike(old, next)
}

/** A member who does not know the successor can invite somebody to the old group who is in the successor already. */
function mayBeLateInvitation(
  { timings }: MessengerDeps,
  reading: RowReader,
  old: GroupRow,
  next: GroupRow,
  atMs: number,
): boolean {
  const { welcomedAtMs = 0, joinedEpoch = 0 } = reading.find('conversations', old.key) ?? {}
  // A new device joins all of its user's groups at about the same time.
  const laterByMs = welcomedAtMs - (reading.find('conversations', next.key)?.welcomedAtMs ?? 0)
  const isNew = joinedEpoch > 1 && atMs - welcomedAtMs < timings.awayMs && laterByMs > dayMs
  return isNew && hasHadOlderClient(reading, old, welcomedAtMs) && areAlike(old, next)
}

/** Whether most members of each group are also in the other. */
function areAlike(one: GroupRow, other: GroupRow): boolean {
  const [names, otherNames] = [memberNamesOf(one), memberNamesOf(other)]
  const shared = names.filter((name) => otherNames.includes(name))
  return shared.length > Math.max(names.length, otherNames.length) / 2
}
