import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { AccountSession } from '../page.js'
import { requirePossibleName } from '../typed-names.js'
import { ContactPicker, pickedNames } from './contact-picker.js'
import { createSubmitHandler } from './form.js'
import { LookAlikeWarning } from './look-alike-warning.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useLookAlikeWarnings } from './use-look-alike-warnings.js'
import { useAsyncTaskState } from './use-task.js'

interface NewGroupProps {
  readonly session: AccountSession
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
}

/** The dialog for creating a group, with a title and members chosen from the contacts or typed by name. */
export function NewGroupDialog({ session, onClose, onOpen }: NewGroupProps) {
  const { group } = dialogTranslations.value
  const task = useAsyncTaskState()
  const lookAlikes = useLookAlikeWarnings(session.chats)
  const createGroup = async (title: string, names: readonly string[]) => {
    if (!lookAlikes.confirmNames(names.map(requirePossibleName))) return
    const rookery = await session.account.waitForOnlineRookery()
    const { key } = await rookery.groups.create(title, names, { hasAdmins: true })
    await session.chats.refresh(key)
    onOpen(key)
  }
  return (
    <Modal title={group.create} onClose={onClose}>
      <form
        onSubmit={createSubmitHandler((values) =>
          task.run(() => createGroup(values.title ?? '', pickedNames(values))),
        )}
      >
        <label>
          {group.name}
          <input name="title" required autocomplete="off" />
        </label>
        <fieldset>
          <legend>{group.members}</legend>
          <ContactPicker session={session} label={group.invited} isRequired={false} />
        </fieldset>
        <LookAlikeWarning likenesses={lookAlikes} />
        <ErrorAlert text={task.problem} />
        {task.isRunning && <p role="status">{group.making}</p>}
        <button type="submit" class="primary" disabled={task.isRunning}>
          {group.make}
        </button>
      </form>
    </Modal>
  )
}
