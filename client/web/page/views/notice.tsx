/**
 * The notice above the composer, for things that the user should know before writing: a message request, a changed key,
 * a blocked contact, or a group that the user is not in.
 */

import { type Conversation, lookAlikesOf } from '../../../library/browser.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { goTo } from '../route.js'
import type { Dialog } from './dialogs.js'
import { Problem } from './problem.js'
import { keyChangeText } from './titles.js'
import { acquaintancesIn } from './use-likenesses.js'
import { useTask } from './use-task.js'

interface NoticeProps {
  readonly session: Session
  readonly conversation: string
  readonly facts: Conversation | undefined
  readonly onDialog: (dialog: Dialog) => void
}

export function Notice({ session, conversation, facts, onDialog }: NoticeProps) {
  const { request, changed, talk, blocked, notes } = words.value
  const { account, chats } = session
  const task = useTask()
  const isGroup = !conversation.startsWith('@')
  const members = facts?.members ?? [conversation.slice(1)]
  /** The person who started the conversation, or added the user to the group. */
  const stranger = isGroup ? (facts?.inviter ?? facts?.creator ?? '') : conversation.slice(1)
  const suspect = members.find((name) => chats.contacts.value.get(name)?.state === 'changed')
  const afterwards = (work: () => Promise<unknown>) =>
    task.run(async () => {
      await work()
      await chats.refresh(conversation)
    })
  const accept = async () => {
    const rookery = await account.speaking()
    if (isGroup) await rookery.groups.accept(conversation)
    else await rookery.acceptRequest(conversation)
  }
  const dismiss = async () => {
    const rookery = await account.speaking()
    if (isGroup) await rookery.groups.dismiss(conversation)
    else await rookery.contacts.dismiss(conversation.slice(1))
    goTo(undefined)
  }
  const block = async () => {
    await (await account.speaking()).contacts.block(stranger)
    goTo(undefined)
  }
  if (!isGroup && chats.contacts.value.get(stranger)?.isBlocked) {
    return (
      <section class="notice">
        <p>{blocked.text(stranger)}</p>
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () => (await account.speaking()).contacts.unblock(stranger))
          }
        >
          {blocked.unblock}
        </button>
        <Problem text={task.problem} />
      </section>
    )
  }
  if (suspect !== undefined) {
    const reason = chats.contacts.value.get(suspect)?.keyChange
    return (
      <section class="notice warning" role="alert">
        <p>
          {reason === undefined
            ? changed.text(suspect)
            : `${keyChangeText(notes.keyChanged(suspect), reason)} ${changed.before}`}
        </p>
        <button type="button" onClick={() => onDialog({ kind: 'person', name: suspect })}>
          {changed.compare}
        </button>
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            afterwards(async () => (await account.speaking()).contacts.accept(suspect))
          }
        >
          {changed.accept}
        </button>
        <Problem text={task.problem} />
      </section>
    )
  }
  const [meant] = isGroup ? [] : lookAlikesOf(acquaintancesIn(chats), stranger)
  const likeness = meant !== undefined && (
    <>
      <p>{request.lookAlike(stranger, meant)}</p>
      <button type="button" onClick={() => goTo(`@${meant}`)}>
        {request.toKnown(meant)}
      </button>
    </>
  )
  if (facts?.standing === 'request') {
    return (
      <section class="notice request">
        <p>{isGroup ? request.group(stranger) : request.text(stranger)}</p>
        {likeness}
        <button
          type="button"
          class="primary"
          disabled={task.isRunning}
          onClick={() => afterwards(accept)}
        >
          {request.accept}
        </button>
        <button type="button" disabled={task.isRunning} onClick={() => afterwards(dismiss)}>
          {request.dismiss}
        </button>
        <button type="button" disabled={task.isRunning} onClick={() => afterwards(block)}>
          {request.block}
        </button>
        <dl>
          <dt>{request.dismiss}</dt>
          <dd>{isGroup ? request.declineText : request.dismissText(stranger)}</dd>
          <dt>{request.block}</dt>
          <dd>{isGroup ? request.blockInviterText(stranger) : request.blockText(stranger)}</dd>
        </dl>
        <Problem text={task.problem} />
      </section>
    )
  }
  if (facts?.successor !== undefined) {
    const { successor } = facts
    return (
      <section class="notice">
        <p>{talk.successor}</p>
        <button type="button" onClick={() => goTo(successor)}>
          {talk.toSuccessor}
        </button>
      </section>
    )
  }
  if (facts?.standing === 'left' || facts?.standing === 'removed') {
    return <p class="notice">{talk[facts.isAwaited ? 'awaited' : facts.standing]}</p>
  }
  if (likeness !== false) {
    return (
      <section class="notice warning" role="alert">
        {likeness}
      </section>
    )
  }
  return null
}
