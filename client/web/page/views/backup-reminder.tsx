/** Shows a reminder that `reminder-banner.tsx` has found to be due. */
import type { Reminder } from '../account/backup-reminders.js'
import { reminderTranslations } from '../i18n/reminder-translations.js'
import type { Dialog } from './dialogs.js'

interface ReminderProps {
  readonly reminder: Reminder
  readonly isNameAtRisk: boolean
  readonly isInChat: boolean
  readonly onDialog: (dialog: Dialog) => void
  readonly onLater: () => void
}

/** The dialogs that each reminder's buttons open, in the order of the buttons. */
const dialogsByReminder: Readonly<
  Record<Reminder, readonly ('words' | 'check-words' | 'backup')[]>
> = {
  words: ['words', 'backup'],
  'new-words': ['words', 'backup'],
  backup: ['backup'],
  check: ['check-words'],
}

export function BackupReminder({
  reminder,
  isNameAtRisk,
  isInChat,
  onDialog,
  onLater,
}: ReminderProps) {
  const { reminders } = reminderTranslations.value
  return (
    <section class={isInChat ? 'banner in-chat' : 'banner'}>
      <p>{isNameAtRisk ? reminders.notPersistent : reminders.texts[reminder]}</p>
      <p class="buttons">
        {dialogsByReminder[reminder].map((kind) => (
          <button key={kind} type="button" class="link" onClick={() => onDialog({ kind })}>
            {reminders[kind]}
          </button>
        ))}
        <button type="button" class="link" onClick={onLater}>
          {reminders.later}
        </button>
      </p>
    </section>
  )
}
