/** Sends the messages that the user writes, and retries failed ones. */

import { messageIdBytes } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { acceptRowAndRequestWithheld } from '../account/requests-and-blocking.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { assertNotBlocked } from '../contacts/recipients.js'
import { assertNotSuspended, checkForLifts } from '../contacts/suspended-names.js'
import type { AttachedFile } from '../content/attached-file.js'
import { type Presentation, presentationOf } from '../content/message-presentation.js'
import {
  addMessageToHistory,
  nextSendTimeMs,
  recordDeliveryReport,
} from '../conversations/history.js'
import { newDirectConversation } from '../groups/new-direct-conversation.js'
import { activeGroupOf } from '../membership/group-states.js'
import { isDeliverableTo, readerNamesOf } from '../membership/removed-senders.js'
import { unsentMax } from '../runtime/limits.js'
import {
  directConversationKey,
  type MessengerDeps,
  messageKeyOf,
} from '../runtime/messenger-deps.js'
import { countUnsentMessages, mustQueueAsDraft, queueForLaterEncryption } from '../send/drafts.js'
import { encryptAndQueueMessage, requireWritableGroup } from '../send/outgoing-messages.js'
import { makePostponedWorkDueNow } from '../send/retry-now.js'
import { shareUnarchiving } from '../send/send-marks.js'
import { queueProfileIfNeeded } from '../send/send-profile.js'
import { shownMessageOf } from '../send/untracked-deliveries.js'
import { lastEdit } from '../store/message-versions.js'
import type { Delivery, HistoryRow, Upload } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'

export interface MessageInput extends Presentation {
  readonly text: string
  readonly replyTo?: Uint8Array | undefined
  readonly file?: AttachedFile | undefined
  readonly upload?: Upload | undefined
  /** The id of the message. Defaults to a random one. */
  readonly id?: Uint8Array | undefined
}

/**
 * Stores a new message of ours in the history, before its MLS group is chosen.
 * @throws ClientError `refused` if too many messages are unsent
 */
async function putOwnMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  names: readonly string[],
  input: MessageInput,
): Promise<HistoryRow> {
  const { text, replyTo, file, upload, id = deps.random(messageIdBytes) } = input
  if (countUnsentMessages(transaction) >= unsentMax) {
    throw new ClientError('refused', { code: 'too-many-unsent', limit: String(unsentMax) })
  }
  const waiting: Delivery = { state: 'waiting' }
  const before = transaction.find('conversations', conversation)
  const row = await addMessageToHistory(deps, transaction, {
    conversation,
    sender: deps.name,
    id,
    text,
    replyTo,
    file,
    upload,
    ...presentationOf(input),
    lifetime: before?.lifetime,
    sentAtMs: await nextSendTimeMs(deps, transaction, conversation),
    arrivedAtMs: deps.timeMs(),
    isWrittenHere: true,
    deliveries: Object.fromEntries(names.map((name) => [name, waiting])),
  })
  if (before) await shareUnarchiving(deps, transaction, before)
  return row
}

/**
 * Sends a message to one name. It is encrypted at once if the direct conversation has an MLS group, and otherwise
 * becomes a draft (`../send/drafts.ts`).
 */
export function sendDirectMessage(
  deps: MessengerDeps,
  peer: string,
  input: MessageInput,
): Promise<HistoryRow> {
  return deps.transactions.step(async (transaction) => {
    assertKeysTrusted(transaction, [peer])
    assertNotBlocked(transaction, peer)
    assertNotSuspended(deps, [peer])
    const key = directConversationKey(peer)
    const known = transaction.find('conversations', key)
    // Replying to a stranger accepts the message request, even one that the user has deleted.
    const conversation =
      known?.standing === 'open'
        ? known
        : acceptRowAndRequestWithheld(
            deps,
            transaction,
            known ?? newDirectConversation(deps, transaction, peer),
          )
    transaction.put('conversations', conversation)
    const row = await putOwnMessage(deps, transaction, key, [peer], input)
    const group = activeGroupOf(transaction, conversation)
    // A message must not overtake earlier drafts.
    const canSendNow = group !== undefined && !mustQueueAsDraft(transaction, group)
    if (canSendNow) {
      await encryptAndQueueMessage(deps, transaction, group, row, [peer])
      await queueProfileIfNeeded(deps, transaction, key)
    } else queueForLaterEncryption(deps, transaction, row)
    makePostponedWorkDueNow(deps, transaction, key)
    return row
  })
}

export function sendGroupMessage(
  deps: MessengerDeps,
  key: string,
  input: MessageInput,
): Promise<HistoryRow> {
  return deps.transactions.step(async (transaction) => {
    const conversation = transaction.find('conversations', key)
    if (conversation?.kind !== 'group') {
      throw new ClientError('unknown-name', 'Group not found.')
    }
    const group = requireWritableGroup(transaction, conversation)
    const names = readerNamesOf(transaction, group).filter((name) => name !== deps.name)
    assertKeysTrusted(transaction, names)
    assertNotSuspended(deps)
    const row = await putOwnMessage(deps, transaction, key, names, input)
    if (mustQueueAsDraft(transaction, group)) queueForLaterEncryption(deps, transaction, row)
    else {
      await encryptAndQueueMessage(deps, transaction, group, row, names)
      await queueProfileIfNeeded(deps, transaction, key)
    }
    makePostponedWorkDueNow(deps, transaction, key)
    return row
  })
}

/**
 * Sends a failed or expired message, or its latest edit, again to the recipients that it did not reach.
 * @throws ClientError `unknown-name` if there is no such message of ours, `refused` if it needs no retry or cannot be
 *   retried
 */
export async function retryFailedMessage(deps: MessengerDeps, key: string): Promise<void> {
  const stored = await deps.transactions.step((transaction) => transaction.get('history', key))
  await checkForLifts(deps, [deps.name, ...failedRecipientsOf(deps, stored)])
  await deps.transactions.step(async (transaction) => {
    const text = await transaction.get('history', key)
    if (text?.deliveries === undefined) {
      throw new ClientError('unknown-name', 'Message not found.')
    }
    const row =
      failedRecipientsOf(deps, text).length > 0
        ? text
        : await latestLocalEditRowOf(transaction, text)
    const lost = failedRecipientsOf(deps, row)
    if (row === undefined || lost.length === 0) {
      throw new ClientError('refused', 'This message has not failed.')
    }
    const conversation = transaction.find('conversations', row.conversation)
    if (conversation === undefined)
      throw new ClientError('refused', { code: 'conversation-deleted' })
    assertNotSuspended(deps)
    const group =
      conversation.kind === 'pair' ? undefined : requireWritableGroup(transaction, conversation)
    const names = lost.filter((name) => !group || isDeliverableTo(transaction, group, name))
    if (names.length === 0) throw new ClientError('refused', { code: 'recipients-left' })
    assertKeysTrusted(transaction, names)
    await recordDeliveryReport(transaction, row.key, names, { state: 'waiting' }, 'user')
    if (group === undefined) queueForLaterEncryption(deps, transaction, row)
    else await encryptAndQueueMessage(deps, transaction, group, row, names)
  })
}

/** Returns the recipients for which a message has failed or expired. */
function failedRecipientsOf(deps: MessengerDeps, row: HistoryRow | undefined): string[] {
  return Object.entries((row && shownMessageOf(deps, row).deliveries) ?? {})
    .filter(([, { state }]) => state === 'failed' || state === 'expired')
    .map(([name]) => name)
}

/** Returns the row of a message's latest edit, if that edit was made on this device. */
async function latestLocalEditRowOf(
  transaction: Transaction,
  text: HistoryRow,
): Promise<HistoryRow | undefined> {
  const edit = lastEdit(text)
  return edit && transaction.get('history', messageKeyOf(text.conversation, text.sender, edit.id))
}
