/** Follows the links between a group and its automatic successors (`successors.ts`), which are shown as one chat. */

import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { RowReader } from '../store/transactions.js'

/** Returns the key of the group that has automatically taken over from `key`, or `key` itself. */
export function latestSuccessorKeyOf(reading: RowReader, key: string): string {
  return keyAndSuccessorsOf(reading, key).at(-1) ?? key
}

/** Whether one of the links from the group `key` to its latest successor is unverified. We must not vouch for it then. */
export function hasUnverifiedLink(reading: RowReader, key: string): boolean {
  const keys = keyAndSuccessorsOf(reading, key)
  return keys.some((one) => reading.find('conversations', one)?.isLinkUnverified)
}

/** Returns the latest successor of a group that we know of, if any. We may not have joined it. Of rivals, the lower id wins. */
export function knownSuccessorOf(reading: RowReader, key: string): string | undefined {
  const latest = latestSuccessorKeyOf(reading, key)
  const { successorOffers = [] } = reading.find('conversations', latest) ?? {}
  const [offered] = successorOffers.map((offer) => offer.key).sort()
  return offered ?? (latest === key ? undefined : latest)
}

/**
 * Returns `key`, and then the groups that have automatically taken over from it. A device that never joined `key` stores its
 * messages in one of those, and our other devices must name them accordingly.
 */
export function keyAndSuccessorsOf(reading: RowReader, key: string): string[] {
  const keys = [key]
  for (const current of keys) {
    const next = reading.find('conversations', current)?.continuedIn
    if (next !== undefined && !keys.includes(next) && reading.find('conversations', next))
      keys.push(next)
  }
  return keys
}

/** Returns the groups from which the group `key` has automatically taken over. They are shown as one chat with it. */
export function predecessorsOf(reading: RowReader, key: string): ConversationRow[] {
  return reading
    .list('conversations')
    .filter(
      (row) => row.continuedIn && row.key !== key && latestSuccessorKeyOf(reading, row.key) === key,
    )
}

/** Returns the keys of the other groups that are shown as one chat with the group `key`, the latest first. */
export function otherGroupsOfChat(reading: RowReader, key: string): string[] {
  if (key.startsWith('@')) return []
  const latest = latestSuccessorKeyOf(reading, key)
  const keys = [latest, ...predecessorsOf(reading, latest).map((row) => row.key)]
  return keys.filter((one) => one !== key)
}
