/** The dialog that explains the consequences of deleting a chat, and asks for confirmation. */
import { displayTitleOf, needsSuccessorAdminOnLeave } from '../../../library/browser.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { groupAdminTranslations } from '../i18n/group-admin-translations.js'
import { notesTranslations } from '../i18n/notes-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { navigateToConversation, route } from '../route.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface DeleteChatProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly onClose: () => void
}

export function DeleteChatDialog({ session, conversation: key, onClose }: DeleteChatProps) {
  const { chats, talk } = translations.value
  const { deleting } = dialogTranslations.value
  const task = useAsyncTaskState()
  const info = session.chats.byKey.value.get(key)?.conversation
  if (info === undefined) return null
  const { kind, standing, isNotes } = info
  const isGroup = kind === 'group'
  const title = displayTitleOf(info)
  const question = isGroup ? deleting.groupTitle(title) : deleting.title(title)
  const remove = async () => {
    const isDone = await task.run(async () => {
      // Unsent messages are discarded first, because one that was sent afterwards would recreate the chat.
      session.unsent.discardAllInConversation(key)
      await session.unsentFiles.discardAllInConversation(key)
      await session.chats.delete(key)
    })
    if (!isDone) return
    onClose()
    if (route.peek().conversation === key) navigateToConversation(undefined)
  }
  return (
    <Modal title={isNotes ? notesTranslations.value.deleteTitle : question} onClose={onClose}>
      {isGroup && !isNotes && standing === 'open' && <p>{deleting.leaving}</p>}
      {standing === 'open' &&
        needsSuccessorAdminOnLeave(info, session.account.name.value ?? '') && (
          <p>{groupAdminTranslations.value.succession}</p>
        )}
      <p>{deleting.text}</p>
      {!isNotes && <p>{isGroup ? deleting.groupLater : deleting.later(title)}</p>}
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        <button type="button" onClick={onClose}>
          {talk.cancel}
        </button>
        <button type="button" class="danger" disabled={task.isRunning} onClick={remove}>
          {chats.delete}
        </button>
      </p>
    </Modal>
  )
}
