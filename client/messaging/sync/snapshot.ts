/**
 * States the current settings of a conversation as ordinary contents. The recipient checks each against the table of who may
 * send what, and the later of two settings wins, so a snapshot can do nothing that its sender could not do anyway.
 */

import type { Content, DecisionContent } from '../content/content.js'
import { locallyDeletedMax } from '../content/own-device-content.js'
import { recentlyDeletedForMe } from '../conversations/deleted-for-me.js'
import { snapshotBlocksMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { deviceLabelsOf } from '../send/send-device-labels.js'
import { marksContentOf } from '../send/send-marks.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/** Whether a snapshot may contain this content. */
export function isSetting(content: Content): boolean {
  if (content.kind === 'group-note') return content.note === 'renamed'
  return [
    'lifetime',
    'group-link',
    'group-picture',
    'device-labels',
    'marks',
    'decision',
    'local-deletion',
  ].includes(content.kind)
}

/** Returns the settings that only the user's own devices may see. */
export async function privateSettingsOf(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<Content[]> {
  const row = transaction.find('conversations', key)
  if (row === undefined) return []
  const contents: Content[] = []
  const name = row.kind === 'pair' ? key.slice(1) : ''
  if (row.standing === 'open' && !row.isAssumed)
    contents.push({ kind: 'decision', decision: 'accepted', name, atMs: deps.timeMs() })
  if (row.kind === 'pair' && row.deletedUntilMs)
    contents.push({ kind: 'decision', decision: 'cleared', name, atMs: row.deletedUntilMs })
  if (row.markedAtMs) contents.push(await marksContentOf(deps, transaction, row))
  const deleted = await recentlyDeletedForMe(transaction, key)
  for (let from = 0; from < deleted.length; from += locallyDeletedMax)
    contents.push({
      kind: 'local-deletion',
      conversation: key,
      messages: deleted.slice(from, from + locallyDeletedMax),
    })
  for (const group of transaction.find('contacts', deps.name)?.deletedGroups ?? [])
    contents.push({ kind: 'local-deletion', messages: [], ...group })
  const labels = deviceLabelsOf(deps, transaction)
  if (labels.length > 0) contents.push({ kind: 'device-labels', labels })
  return [...contents, ...blockDecisionsOf(transaction)]
}

/** Returns the latest blocks and unblocks. Every snapshot has them, because a blocked stranger has no conversation. */
function blockDecisionsOf(reading: RowReader): DecisionContent[] {
  const decisions = reading
    .list('contacts')
    .flatMap(({ key: name, isBlocked, blockedAtMs, pinnedKey }): DecisionContent[] => {
      // Older versions stored and exported a block without its time. Any later decision outranks it.
      const atMs = blockedAtMs ?? (isBlocked ? 1 : 0)
      if (!atMs) return []
      const common = { kind: 'decision', name, atMs } as const
      return [
        isBlocked
          ? { ...common, decision: 'blocked', pinnedKey }
          : { ...common, decision: 'unblocked' },
      ]
    })
  return decisions.sort((a, b) => b.atMs - a.atMs).slice(0, snapshotBlocksMax)
}
