/**
 * Holds the challenges that were issued and await a response, one for each sender tag. Their number and age are
 * limited.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { NymchatSettings } from './ports.js'

export interface PendingChallenges<Value> {
  set(senderTag: SenderTag, value: Value, nowMs: number): void
  get(senderTag: SenderTag, nowMs: number): Value | undefined
  delete(senderTag: SenderTag): void
}

export function createPendingChallenges<Value>({
  pendingMax,
  challengeMs,
}: Pick<NymchatSettings, 'pendingMax' | 'challengeMs'>): PendingChallenges<Value> {
  const entries = new RecentEntries<SenderTag, { readonly value: Value; readonly atMs: number }>(
    pendingMax,
  )
  return {
    set: (senderTag, value, nowMs) => entries.set(senderTag, { value, atMs: nowMs }),
    get(senderTag, nowMs) {
      const entry = entries.get(senderTag)
      if (entry === undefined || nowMs - entry.atMs <= challengeMs) return entry?.value
      entries.delete(senderTag)
      return undefined
    },
    delete: (senderTag) => entries.delete(senderTag),
  }
}
