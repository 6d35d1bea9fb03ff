/** Keeps the last title and link that this device has sent, for `../send/outdated-messages.ts`. */
import { type Content, encodeContent } from '../content/content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow, RejoinRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/**
 * The kinds of content that are group settings. They get no receipts, so the last one of each kind is kept in the table
 * `returns`.
 */
const settings = ['renamed', 'group-link'] as const
const keyOf = (group: string, setting: string): string => `${group}/sent/${setting}`

/** Keeps a content that we send to the whole group, if it is a setting. */
export function recordSentSetting(
  { timeMs }: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  content: Content,
  names: readonly string[],
): void {
  const kind = content.kind === 'group-note' ? content.note : content.kind
  if (!settings.some((setting) => setting === kind)) return
  const setting = { content: encodeContent(content), names }
  transaction.put('returns', { key: keyOf(key, kind), shelf: key, atMs: timeMs(), epoch, setting })
}

export function sentSettingRowsOf(reading: RowReader, group: string): RejoinRow[] {
  return settings.flatMap((setting) => reading.find('returns', keyOf(group, setting)) ?? [])
}
