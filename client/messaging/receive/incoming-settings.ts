/** Handles a title, picture or lifetime, after its sender's authority has been checked. */

import type { MessageContext } from '../account/message-context.js'
import { handleLifetime } from '../actions/set-lifetime.js'
import type { Content } from '../content/content.js'
import { applyGroupPicture } from '../groups/group-picture.js'
import { handleTitle } from '../groups/group-title.js'
import {
  statementOf,
  storeSettingSignature,
  verifyRelayedSetting,
} from '../membership/relayed-settings.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Transaction } from '../store/transactions.js'

/** @throws LookupNeeded */
export async function handleSetting(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  received: Content,
): Promise<void> {
  const { group, senderRights } = context
  const content =
    !statementOf(received)?.isUnverified &&
    senderRights.includes(received.kind === 'lifetime' ? 'timer' : 'rename')
      ? received
      : verifyRelayedSetting(deps, transaction, context, received)
  if (content?.kind === 'lifetime') await handleLifetime(deps, transaction, context, content)
  if (content?.kind === 'group-picture') applyGroupPicture(deps, transaction, context, content)
  if (content?.kind === 'group-note')
    await handleTitle(deps, transaction, context, content.text, content.titleVersion)
  storeSettingSignature(deps, transaction, group, received)
}

/** Whether a content sets a new title, picture or lifetime, and does not just pass one on. */
export function isSettingChange(content: Content): boolean {
  if (content.kind === 'lifetime') return !content.isKnown
  if (content.kind === 'group-picture') return !content.isReported
  return (
    content.kind === 'group-note' && content.note === 'renamed' && !content.titleVersion?.isReported
  )
}
