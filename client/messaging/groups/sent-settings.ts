/** Keeps the last title and link that this device has sent, for `../send/outdated-messages.ts`. */
import { type Content, encodeContent } from '../content/content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sentSettings } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** The kinds of content that are group settings. They get no receipts, so the last one of each kind is kept. */
export const settingKinds = ['renamed', 'group-link'] as const

/** Keeps a content that we send to the whole group, if it is a setting. */
export function recordSentSetting(
  { timeMs }: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  content: Content,
  names: readonly string[],
): void {
  const kind = content.kind === 'group-note' ? content.note : content.kind
  if (!settingKinds.some((setting) => setting === kind)) return
  const setting = { content: encodeContent(content), names }
  sentSettings.put(transaction, key, { atMs: timeMs(), epoch, setting }, kind)
}
