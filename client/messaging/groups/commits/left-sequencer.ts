/**
 * A home node orders the changes of a group for as long as its creator lists it. When she has left that node, another of her
 * home nodes goes on, the same for all members. If the node is gone and still listed, or the creator has retired her name, the
 * conversation moves to a new group, with all devices there are by now. Older clients know only the first node: with them, the
 * conversation moves in both cases.
 */

import { bytesToHex, concatBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { sha256 } from '../../../../proto/signatures/sha256.js'
import { ClientError } from '../../../core/errors.js'
import { isSilence } from '../../../core/requests/failures.js'
import type { Ordered } from '../../mail/mail.js'
import { knowsTextStates } from '../../mls/versions.js'
import { callDeadline, isOnline, type MessengerParts } from '../../runtime/messenger-parts.js'
import { letterOf } from '../../send/letters.js'
import type { GroupRow, PendingRow, UnprovenRow } from '../../store/message-store.js'
import { recreate } from '../change-group.js'
import { hasKey, openGroup } from '../group-states.js'
import { othersBefore } from '../pending-changes.js'
import { isBehind } from '../resync/missed-commits.js'
import { dropChanges, placeOf } from './commit-order.js'
import { sequencerGoneReason } from './successors.js'

/** Of several devices one makes a pair anew, and the others hear of it. */
const anewTurnMs = 1_800_000

/**
 * Since when the sequencer has been silent, by the nodes' clocks. That counts only while one of our own home nodes answers:
 * otherwise we may be the ones who cannot be reached.
 * @param beforeMs the same after the last attempt
 */
export function silentSinceMs(
  parts: MessengerParts,
  error: unknown,
  beforeMs: number | undefined,
): number | undefined {
  return isSilence(error) && isOnline(parts) ? (beforeMs ?? parts.timeMs()) : undefined
}

/**
 * Asks for the place of a commit, or which one has it. The node that ordered the group first is asked first, also when it is
 * no home of the creator any more: it still shows the places that it has given.
 */
export async function askForPlace(
  parts: MessengerParts,
  group: GroupRow,
  commit: PendingRow | UnprovenRow,
): Promise<Ordered> {
  const letter = letterOf(group.creator, commit)
  const ask = (sequencer: Uint8Array) =>
    parts.mail.postInOrder(letter, placeOf(commit), sequencer, callDeadline(parts))
  try {
    return await ask(group.sequencer)
  } catch (error) {
    const next = await nextSequencer(parts, group, error)
    if (next === undefined) throw error
    return ask(next)
  }
}

/** @returns undefined: nobody has taken the place of the group's own sequencer */
async function nextSequencer(
  parts: MessengerParts,
  { key, creator, sequencer, members }: GroupRow,
  error: unknown,
): Promise<Uint8Array | undefined> {
  const isRefused = isNotHome(error)
  const { transactions } = parts
  if (!(isRefused || isSilence(error))) return undefined
  const { homeNodes } = await parts.nameCache.ask(creator, callDeadline(parts), {
    isFresh: isRefused,
  })
  if (hasKey(homeNodes, sequencer)) return undefined
  // Earlier versions know only the first one, and would go another way.
  const isKnown = await transactions.step(async (transaction) => {
    const group = await openGroup(parts, transaction, key)
    return members.every(({ leafIndex }) => knowsTextStates(group, leafIndex))
  })
  return isKnown ? chosenOf(homeNodes, key) : undefined
}

/** The same for all members. It changes only when the chosen one leaves the list. */
function chosenOf(nodes: readonly Uint8Array[], group: string): Uint8Array | undefined {
  const rank = (node: Uint8Array) => bytesToHex(sha256(concatBytes(hexToBytes(group), node)))
  return [...nodes].sort((a, b) => (rank(a) < rank(b) ? -1 : 1))[0]
}

function isNotHome(error: unknown): boolean {
  return error instanceof ClientError && error.details.refusal?.code === 'not-home'
}

/** Nodes are switched off for hours, and come back. */
export function isGone(
  { timings, earliestTimeMs }: MessengerParts,
  sinceMs: number | undefined,
): sinceMs is number {
  return sinceMs !== undefined && earliestTimeMs() - sinceMs > timings.goneMs
}

/**
 * Believes the registration, and not the node that refuses or is silent.
 * @param error with which the sequencer has not taken a change
 * @param sinceMs for how long it has been silent
 * @returns whether the conversation goes on in a new group; if that cannot be made now, the change is tried again
 */
export async function goOnElsewhere(
  parts: MessengerParts,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): Promise<boolean> {
  const { key, conversation } = group
  const { transactions } = parts
  const row = transactions.find('conversations', conversation)
  const isPair = row?.kind === 'pair'
  const hasSuccessor = transactions.find('conversations', row?.successor ?? '') !== undefined
  try {
    const isOver = isPair ? isPairOver : isGroupOver
    const isReplaced = row?.continuedIn !== undefined
    if (!isReplaced && !(await isOver(parts, group, error, sinceMs))) return false
    // Another device may have done it: then the changes of the old group are all that is left to end.
    if (transactions.find('groups', key)?.isSuperseded === false && !hasSuccessor && !isReplaced)
      await recreate(parts, conversation, isPair ? '' : sequencerGoneReason)
  } catch (failure) {
    if (failure instanceof ClientError) return false
    throw failure
  }
  await parts.transactions.step(async (transaction) => dropChanges(transaction, key))
  return true
}

/**
 * Whether we have missed commits of a group that its sequencer will not show: it refuses for good, or has been silent for a day.
 * Only the members can help then.
 */
export function needsMembers(
  parts: MessengerParts,
  { key, conversation }: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): boolean {
  const { transactions } = parts
  if (conversation.startsWith('@') || transactions.find('doubts', key)?.isForgotten) return false
  const isLost = isNotHome(error) || isUnknownName(error) || isGone(parts, sinceMs)
  return isLost && isBehind(parts, transactions, key)
}

async function isPairOver(
  parts: MessengerParts,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): Promise<boolean> {
  const isRefused = isNotHome(error)
  if (!(isRefused || isSilence(error))) return false
  const turnMs = othersBefore(group, '', []) * anewTurnMs
  const { homeNodes } = await parts.nameCache.ask(group.creator, callDeadline(parts), {
    isFresh: isRefused,
  })
  return (
    !hasKey(homeNodes, group.sequencer) ||
    isGone(parts, sinceMs === undefined ? undefined : sinceMs + turnMs)
  )
}

async function isGroupOver(
  parts: MessengerParts,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): Promise<boolean> {
  const { transactions, timings, nameCache } = parts
  if (!knowsMembers(parts, group)) return false
  if (isNotHome(error) || isUnknownName(error)) {
    try {
      const { homeNodes } = await nameCache.ask(group.creator, callDeadline(parts), {
        isFresh: true,
      })
      return !hasKey(homeNodes, group.sequencer)
    } catch (failure) {
      if (isUnknownName(failure)) return true
      throw failure
    }
  }
  const isOfMembers = transactions
    .list('wishes')
    .some((change) => change.group === group.key && !['refresh', 'renew'].includes(change.want))
  const graceMs = isOfMembers ? 0 : timings.goneForRenewalsMs - timings.goneMs
  return isGone(parts, sinceMs === undefined ? undefined : sinceMs + graceMs)
}

function isUnknownName(error: unknown): boolean {
  return (
    error instanceof ClientError &&
    [error.code, error.details.refusal?.code].includes('unknown-name')
  )
}

/** A device that has missed a commit would bring removed members back, and one that is being removed has no say. */
function knowsMembers({ transactions }: MessengerParts, { key, conversation }: GroupRow): boolean {
  const unproven = transactions.find('unproven', key)
  return (
    transactions.find('conversations', conversation)?.standing === 'open' &&
    transactions.find('doubts', key) === undefined &&
    !transactions.list('waiting').some((row) => row.group === key) &&
    ![unproven, ...(unproven?.later ?? [])].some((row) => row?.isHeld)
  )
}
