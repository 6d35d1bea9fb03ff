/** Decides whether an incoming message gets the lifetime that it states, or that of its conversation. */

import type { MessageContext } from '../account/message-context.js'
import type { TextContent } from '../content/content.js'
import { isLaterLifetime, type MessageLifetime } from '../content/message-lifetime.js'
import { applicableLifetime } from '../conversations/message-expiry.js'
import { isBackAfterAbsence } from '../membership/own-absence.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { firstMessagesUnderLifetime, unconfirmedLifetimes } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'

type Dated = Pick<TextContent, 'sentAtMs' | 'lifetime'>

export function chooseLifetime(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  content: Dated,
): {
  readonly lifetime: MessageLifetime | undefined
  readonly unconfirmedLifetime?: MessageLifetime
} {
  const {
    lifetime: current,
    lifetimeSinceMs = 0,
    isLifetimeUnconfirmed,
  } = transaction.find('conversations', context.conversation.key) ?? {}
  // A message can be read after an announcement that arrived later, at another home node.
  const known = context.arrivedAtMs >= lifetimeSinceMs ? current : undefined
  // Until an admin has told us the lifetime, each member's messages get the lifetime that they state.
  const isBelieved =
    isLifetimeUnconfirmed ||
    isBackAfterAbsence(deps, transaction) ||
    known !== current ||
    context.senderRights.includes('timer') ||
    (current && recordAndCheckIsEarlier(deps, transaction, context, content, current))
  // The conversation's lifetime is the fallback, because older clients and new members state none.
  const { lifetime: stated, sentAtMs } = content
  const lifetime = (isBelieved ? stated : known) ?? applicableLifetime(known, sentAtMs)
  // The author may know of a change that we have missed.
  if (!stated || stated.seconds === (lifetime?.seconds ?? 0) || !isLaterLifetime(stated, current))
    return { lifetime }
  if (!unconfirmedLifetimes.find(transaction, context.group.key))
    unconfirmedLifetimes.put(transaction, context.group.key, { atMs: context.arrivedAtMs })
  return { lifetime, unconfirmedLifetime: stated }
}

/**
 * Whether a late message counts as written before the setting. A time limit keeps a member from backdating messages for good.
 * It starts with her first message after the setting, because she may have been away.
 */
function recordAndCheckIsEarlier(
  { timings }: MessengerDeps,
  transaction: Transaction,
  { group, sender, arrivedAtMs }: MessageContext,
  { sentAtMs }: Dated,
  { setAtMs, seconds }: MessageLifetime,
): boolean {
  let first = firstMessagesUnderLifetime.find(transaction, group.key, sender.name)
  // A member can make an admin state the same lifetime again, which must not renew the limit.
  const isRestated =
    first?.seconds === seconds && !transaction.find('conversations', group.conversation)?.lifetimeBy
  if (first === undefined || (first.setAtMs !== setAtMs && !isRestated)) {
    first = { atMs: arrivedAtMs, setAtMs, seconds }
    firstMessagesUnderLifetime.put(transaction, group.key, first, sender.name)
  }
  return sentAtMs < setAtMs && arrivedAtMs < first.atMs + timings.outboxMs
}
