/**
 * Orders the MLS groups of a direct conversation by the creation times that their Welcomes state. So all devices choose the same
 * group, in whatever order they join.
 */

import type { GroupDescription, Member } from '../mls/group.js'
import { pairGroupsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { commitClockSkewMsMax } from '../runtime/timings.js'
import { creationTimes } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { mlsGroupRowKeysOf } from './group-states.js'

export interface DirectWelcome {
  readonly description: GroupDescription
  readonly inviter: Member
  readonly storedAtMs: number
  readonly createdAtMs: number | undefined
}

/** A time in the future comes from a wrong clock, and would outrank every later group. */
function isPlausible({ timeMs }: MessengerDeps, atMs: number | undefined): atMs is number {
  return atMs !== undefined && atMs < timeMs() + commitClockSkewMsMax
}

/** Returns the creation time for a new group, which is later than that of all known ones. */
export function nextCreationTimeMs(
  deps: MessengerDeps,
  reading: RowReader,
  conversation: string,
): number {
  const known = mlsGroupRowKeysOf(reading, conversation)
    .map((key) => creationTimes.find(reading, key)?.atMs)
    .filter((atMs) => isPlausible(deps, atMs))
  return Math.max(Math.floor(deps.timeMs()), ...known.map((atMs) => atMs + 1))
}

/** Whether a Welcome's group replaces a known one. Returns undefined if it states no time, both times are equal, or a client ignores them. */
export function isLaterGroup(
  deps: MessengerDeps,
  reading: RowReader,
  { description, createdAtMs }: DirectWelcome,
  known: GroupRow,
): boolean | undefined {
  // A group without a time was created before its members had upgraded.
  const knownAtMs = creationTimes.find(reading, known.key)?.atMs ?? 0
  if (!description.upkeep || !isPlausible(deps, createdAtMs) || !isPlausible(deps, knownAtMs))
    return undefined
  return createdAtMs === knownAtMs ? undefined : createdAtMs > knownAtMs
}

/**
 * Returns the former groups of a direct conversation that may be deleted. The last one in which the other name has written
 * stays, because that name may be away, and know none of the later ones.
 * @param keys The former groups, oldest first.
 */
export function expendableGroupsOf(reading: RowReader, keys: readonly string[]): string[] {
  const lastUsed = keys.filter((key) => reading.find('groups', key)?.isConfirmed).at(-1)
  return keys.filter((key) => key !== lastUsed)
}

/** Returns the expendable groups that exceed the limit. */
export function surplusGroupsOf(reading: RowReader, keys: readonly string[]): string[] {
  return expendableGroupsOf(reading, keys).slice(0, Math.max(0, keys.length - pairGroupsMax))
}
