/** The notice that asks the user to decide about a blocked contact, a changed key or a message request. */
import type { ComponentChildren } from 'preact'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { navigateToConversation } from '../route.js'
import type { Dialog } from './dialogs.js'
import { keyChangeText } from './format-text.js'
import { IfReportsReceived } from './if-reports-received.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface DecisionProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly onDialog: (dialog: Dialog) => void
  /** The person who started the conversation, or added the user to the group. */
  readonly initiator: string
  readonly isBlocked: boolean
  readonly memberWithChangedKey: string | undefined
  readonly lookAlikeWarning: ComponentChildren
}

export function DecisionNotice({
  session,
  conversation,
  onDialog,
  initiator,
  isBlocked,
  memberWithChangedKey,
  lookAlikeWarning,
}: DecisionProps) {
  const { account, chats } = session
  const { request, changed, blocked, notes } = translations.value
  const task = useAsyncTaskState()
  const isGroup = !conversation.startsWith('@')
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
  if (isBlocked) {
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
        <IfReportsReceived session={session}>
          <button type="button" onClick={() => onDialog({ kind: 'abuse-report', name: initiator })}>
            {request.report}
          </button>
        </IfReportsReceived>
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
