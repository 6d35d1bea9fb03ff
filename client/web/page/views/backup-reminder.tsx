/** The text and buttons of a reminder, for a banner or one of the first steps. */
import type { BackupReminders, Reminder } from '../account/backup-reminders.js'
import { reminderTranslations } from '../i18n/reminder-translations.js'
import type { Dialog } from './dialogs.js'

interface ReminderProps {
  readonly reminder: Reminder
  readonly state: BackupReminders
  readonly onDialog: (dialog: Dialog) => void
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

export function BackupReminder({ reminder, state, onDialog }: ReminderProps) {
  const { reminders } = reminderTranslations.value
  const isNameAtRisk = reminder === 'words' && !state.isStoragePersistent.value
  return (
    <>
      <p>{isNameAtRisk ? reminders.notPersistent : reminders.texts[reminder]}</p>
      <p class="buttons">
        {dialogsByReminder[reminder].map((kind) => (
          <button key={kind} type="button" class="link" onClick={() => onDialog({ kind })}>
            {reminders[kind]}
          </button>
        ))}
        <button type="button" class="link" onClick={() => state.postponeReminder()}>
          {reminders.later}
        </button>
      </p>
    </>
  )
}
