/**
 * The notice above the composer, for things that the user should know before writing: a message request, a changed key,
 * a blocked contact, or a group that the user is not in.
 */

import { type Conversation, findLookAlikeContacts } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { navigateToConversation } from '../route.js'
import type { Dialog } from './dialogs.js'
import { lazyComponent } from './lazy-component.js'
import { contactLookupFromChats } from './use-look-alike-warnings.js'

const DecisionNotice = lazyComponent(
  async () => (await import('./decision-notice.js')).DecisionNotice,
)

interface NoticeProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly facts: Conversation | undefined
  readonly onDialog: (dialog: Dialog) => void
}

export function ConversationNotice({ session, conversation, facts, onDialog }: NoticeProps) {
  const { request, talk } = translations.value
  const { chats } = session
  const isGroup = !conversation.startsWith('@')
  const members = facts?.members ?? [conversation.slice(1)]
  /** The person who started the conversation, or added the user to the group. */
  const initiator = isGroup ? (facts?.inviter ?? facts?.creator ?? '') : conversation.slice(1)
  const memberWithChangedKey = members.find(
    (name) => chats.contacts.value.get(name)?.state === 'changed',
  )
  const [similarContact] = isGroup
    ? []
    : findLookAlikeContacts(contactLookupFromChats(chats), initiator)
  const lookAlikeWarning = similarContact !== undefined && (
    <>
      <p>{request.lookAlike(initiator, similarContact)}</p>
      <button type="button" onClick={() => navigateToConversation(`@${similarContact}`)}>
        {request.toKnown(similarContact)}
      </button>
    </>
  )
  const isBlocked = !isGroup && chats.contacts.value.get(initiator)?.isBlocked === true
  if (isBlocked || memberWithChangedKey !== undefined || facts?.standing === 'request')
    return (
      <DecisionNotice
        {...{
          session,
          conversation,
          onDialog,
          initiator,
          isBlocked,
          memberWithChangedKey,
          lookAlikeWarning,
        }}
      />
    )
  if (facts?.successor !== undefined) {
    const { successor } = facts
    return (
      <section class="notice">
        <p>{talk.successor}</p>
        <button type="button" onClick={() => navigateToConversation(successor)}>
          {talk.toSuccessor}
        </button>
      </section>
    )
  }
  if (facts?.standing === 'left' || facts?.standing === 'removed') {
    return <p class="notice">{talk[facts.isAwaited ? 'awaited' : facts.standing]}</p>
  }
  if (lookAlikeWarning !== false) {
    return (
      <section class="notice warning" role="alert">
        {lookAlikeWarning}
      </section>
    )
  }
  return null
}
