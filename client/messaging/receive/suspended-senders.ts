/**
 * Hides what a suspended name sends. Senders are anonymous to nodes, so only recipients can do that. Commits never pass
 * through here: members learn of a suspension at different times, and a group would fork if some of them ignored one.
 */
import { isSenderSuspended } from '../contacts/suspended-names.js'
import type { Content } from '../content/content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { rememberForRequest } from '../send/receipts.js'
import type { Transaction } from '../store/transactions.js'

/** The kinds of content that their sender can resend by id. */
const resendableKinds: readonly Content['kind'][] = [
  'text',
  'edit',
  'reaction',
  'deletion',
  'lifetime',
  'profile',
]

/**
 * Drops the content if its sender is suspended. It is not stored and gets no receipt. Only its id is kept, so that it
 * can be requested again after a lift.
 * @param content A string stands for a content that cannot be decoded.
 * @returns Whether the content was dropped.
 * @throws LookupNeeded
 */
export function dropIfSenderSuspended(
  deps: MessengerDeps,
  transaction: Transaction,
  from: { readonly conversation: string; readonly sender: string },
  content: Content | string,
): boolean {
  if (typeof content === 'string') return isSenderSuspended(deps, from.sender)
  if (keepsStateTrue(content) || !isSenderSuspended(deps, from.sender)) return false
  if (resendableKinds.includes(content.kind) && 'id' in content)
    rememberForRequest(transaction, { ...from, id: content.id }, 'suspended')
  return true
}

/** Whether the content only reports on our own messages, or belongs to a change of the group's members. */
function keepsStateTrue(content: Content): boolean {
  if (content.kind === 'group-note') return content.note === 'left' || content.note === 'removed'
  return content.kind === 'receipt' || (content.kind === 'text-state' && content.state !== 'wanted')
}
