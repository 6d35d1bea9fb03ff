/**
 * The notice above the composer, for things that the user should know before writing: a message request, a changed key,
 * a blocked contact, or a group that the user is not in.
 */

import { type Conversation, findLookAlikeContacts } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { navigateToConversation } from '../route.js'
import type { Dialog } from './dialogs.js'
import { keyChangeText } from './format-text.js'
import { ErrorAlert } from './problem.js'
import { contactLookupFromChats } from './use-look-alike-warnings.js'
import { useAsyncTaskState } from './use-task.js'

interface NoticeProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly facts: Conversation | undefined
  readonly onDialog: (dialog: Dialog) => void
}

export function ConversationNotice({ session, conversation, facts, onDialog }: NoticeProps) {
  const { request, changed, talk, blocked, notes } = translations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const isGroup = !conversation.startsWith('@')
  const members = facts?.members ?? [conversation.slice(1)]
  /** The person who started the conversation, or added the user to the group. */
  const initiator = isGroup ? (facts?.inviter ?? facts?.creator ?? '') : conversation.slice(1)
  const memberWithChangedKey = members.find(
    (name) => chats.contacts.value.get(name)?.state === 'changed',
  )
  const runAndRefresh = (work: () => Promise<unknown>) =>
    task.run(async () => {
      await work()
      await chats.refresh(conversation)
    })
  const accept = async () => {
    const rookery = await account.waitForSendableRookery()
    if (isGroup) await rookery.groups.accept(conversation)
    else await rookery.acceptRequest(conversation)
  }
  const dismiss = async () => {
    const rookery = await account.waitForSendableRookery()
    if (isGroup) await rookery.groups.dismiss(conversation)
    else await rookery.contacts.dismiss(conversation.slice(1))
    navigateToConversation(undefined)
  }
  const block = async () => {
    await account.change((rookery) => rookery.contacts.block(initiator))
    navigateToConversation(undefined)
  }
  if (!isGroup && chats.contacts.value.get(initiator)?.isBlocked) {
    return (
      <section class="notice">
        <p>{blocked.text(initiator)}</p>
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () => account.change((rookery) => rookery.contacts.unblock(initiator)))
          }
        >
          {blocked.unblock}
        </button>
        <ErrorAlert text={task.problem} />
      </section>
    )
  }
  if (memberWithChangedKey !== undefined) {
    const reason = chats.contacts.value.get(memberWithChangedKey)?.keyChange
    return (
      <section class="notice warning" role="alert">
        <p>
          {reason === undefined
            ? changed.text(memberWithChangedKey)
            : `${keyChangeText(notes.keyChanged(memberWithChangedKey), reason)} ${changed.before}`}
        </p>
        <button
          type="button"
          onClick={() => onDialog({ kind: 'person', name: memberWithChangedKey })}
        >
          {changed.compare}
        </button>
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            runAndRefresh(async () =>
              account.change((rookery) => rookery.contacts.accept(memberWithChangedKey)),
            )
          }
        >
          {changed.accept}
        </button>
        <ErrorAlert text={task.problem} />
      </section>
    )
  }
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
  if (facts?.standing === 'request') {
    return (
      <section class="notice request">
        <p>{isGroup ? request.group(initiator) : request.text(initiator)}</p>
        {lookAlikeWarning}
        <button
          type="button"
          class="primary"
          disabled={task.isRunning}
          onClick={() => runAndRefresh(accept)}
        >
          {request.accept}
        </button>
        <button type="button" disabled={task.isRunning} onClick={() => runAndRefresh(dismiss)}>
          {request.dismiss}
        </button>
        <button type="button" disabled={task.isRunning} onClick={() => runAndRefresh(block)}>
          {request.block}
        </button>
        {!isGroup && (
          <button type="button" onClick={() => onDialog({ kind: 'abuse-report', name: initiator })}>
            {request.report}
          </button>
        )}
        <dl>
          <dt>{request.dismiss}</dt>
          <dd>{isGroup ? request.declineText : request.dismissText(initiator)}</dd>
          <dt>{request.block}</dt>
          <dd>{isGroup ? request.blockInviterText(initiator) : request.blockText(initiator)}</dd>
        </dl>
        <ErrorAlert text={task.problem} />
      </section>
    )
  }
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
