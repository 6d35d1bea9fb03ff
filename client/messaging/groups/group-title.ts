/** Keeps the title of a group alike on all devices. The later title wins, regardless of the order of arrival. */

import type { MessageContext } from '../account/message-context.js'
import type { Content } from '../content/content.js'
import type { TitleVersion } from '../content/content-extensions.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { addSystemMessage } from '../conversations/history.js'
import { peekMlsState } from '../membership/group-states.js'
import { describeGroup } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { isFromFuture } from '../runtime/messenger-deps.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** How far a title or picture may be dated ahead. Without a limit, a member could set one that no later one replaces. */
export const titleAheadMsMax = 86_400_000

/** Returns the content that passes on the group's title, if it has changed. */
export async function reportedTitleOf(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<Content | undefined> {
  const row = transaction.find('conversations', group.conversation)
  if (row?.kind !== 'group') return undefined
  const setAtMs = await titleSetAtMs(deps, transaction, group, row)
  if (setAtMs === 0) return undefined
  return {
    kind: 'group-note',
    note: 'renamed',
    text: row.title,
    titleVersion: {
      setAtMs,
      isReported: true,
      ...(row.isTitleUnverified && { isUnverified: true }),
    },
  }
}

/** Returns 0 for the first title, and 1 for a later one that an earlier version has stored without its time. */
async function titleSetAtMs(
  deps: MessengerDeps,
  transaction: Transaction,
  { key }: GroupRow,
  row: ConversationRow,
): Promise<number> {
  return (
    row.titleSetAtMs ??
    Number(describeGroup(await peekMlsState(deps, transaction, key)).title !== row.title)
  )
}

/** Handles a title from a member who may set it. A title of an older client has no version, and is dated by its arrival. */
export async function handleTitle(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, conversation, sender, arrivedAtMs }: MessageContext,
  title: string,
  version: TitleVersion | undefined,
): Promise<void> {
  const knownMs = conversation.isTitleUnverified
    ? 0
    : await titleSetAtMs(deps, transaction, group, conversation)
  const setAtMs = Math.floor(
    Math.min(version?.setAtMs ?? Math.max(arrivedAtMs, knownMs + 1), arrivedAtMs + titleAheadMsMax),
  )
  const isLater =
    setAtMs > knownMs ||
    (setAtMs === knownMs && setAtMs > 1 && title > conversation.title) ||
    isFromFuture(deps, knownMs)
  if (!version?.isReported || (isLater && title !== conversation.title)) {
    addSystemMessage(deps, transaction, {
      conversation: conversation.key,
      note: 'renamed',
      text: title,
      atMs: arrivedAtMs,
      sender: sender.name,
      names: version?.isReported ? [] : [sender.name],
    })
  }
  if (isLater)
    putConversationAndEmit(deps, transaction, {
      ...conversation,
      title,
      titleSetAtMs: setAtMs,
      isTitleUnverified: version?.isUnverified === true,
    })
}
