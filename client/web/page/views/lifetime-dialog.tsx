/**
 * The dialog for disappearing messages. Any member of a chat can set their lifetime, unless a group's admins restrict
 * it.
 */
import { isAllowedTo } from '../../../library/browser.js'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { groupAdminTranslations } from '../i18n/group-admin-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { createSubmitHandler } from './form.js'
import { formatDuration } from './format-text.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const choicesMs: readonly number[] = [0, hourMs, dayMs, 7 * dayMs, 28 * dayMs]

interface LifetimeDialogProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly onClose: () => void
}

export function DisappearingMessagesDialog({
  session,
  conversation: key,
  onClose,
}: LifetimeDialogProps) {
  const { lifetime } = chatToolTranslations.value
  const { notes, talk } = translations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const info = chats.byKey.value.get(key)?.conversation
  if (info === undefined) return null
  if (!isAllowedTo(info, account.name.value ?? '', 'timer')) {
    return (
      <Modal title={lifetime.title} onClose={onClose}>
        <p>{notes.lifetimeIs(info.lifetimeMs > 0 ? formatDuration(info.lifetimeMs) : undefined)}</p>
        <p>{groupAdminTranslations.value.onlyAdmins(notes.actions.timer)}</p>
      </Modal>
    )
  }
  // The current lifetime is included, because other clients can set values that are not among the choices.
  const all = [...new Set([...choicesMs, info.lifetimeMs])].sort((a, b) => a - b)
  const save = async (chosen = '0') => {
    const isDone = await task.run(async () => {
      await account.change((rookery) => rookery.setLifetime(key, Number(chosen)))
    })
    if (isDone) onClose()
  }
  return (
    <Modal title={lifetime.title} onClose={onClose}>
      <p>{lifetime.text}</p>
      <form onSubmit={createSubmitHandler(({ chosen }) => save(chosen))}>
        <fieldset aria-label={lifetime.title}>
          {all.map((ms) => (
            <label key={ms} class="check">
              <input
                type="radio"
                name="chosen"
                value={ms}
                defaultChecked={ms === info.lifetimeMs}
              />
              {ms === 0 ? lifetime.off : formatDuration(ms)}
            </label>
          ))}
        </fieldset>
        <p class="hint">{lifetime.kept}</p>
        <ErrorAlert text={task.problem} />
        <button type="submit" class="primary" disabled={task.isRunning}>
          {talk.save}
        </button>
      </form>
    </Modal>
  )
}
