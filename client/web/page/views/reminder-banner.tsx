/**
 * Reminds the user to write down the recovery phrase or save a backup, before either is needed but not before the first
 * chat.
 */

import type { Reminder } from '../account/backup-reminders.js'
import { isDiskFull } from '../account/disk-full.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { Dialog } from './dialogs.js'

interface BannerProps {
  readonly session: AccountSession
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

/**
 * Warns that the disk is full. With `isInChat`, it is the copy in the open chat, for narrow screens that hide the chat
 * list.
 */
export function DiskFullBanner({
  onDialog,
  isInChat = false,
}: Pick<BannerProps, 'onDialog'> & { readonly isInChat?: boolean }) {
  const { diskFull, reminders } = translations.value
  if (!isDiskFull.value) return null
  return (
    <aside class={isInChat ? 'banner in-chat' : 'banner'}>
      <p role="alert">{diskFull.text}</p>
      <p class="buttons">
        <button type="button" class="link" onClick={() => onDialog({ kind: 'backup' })}>
          {reminders.backup}
        </button>
      </p>
    </aside>
  )
}

export function BackupOrDiskFullBanner({
  session: { chats, reminders: keeping },
  onDialog,
}: BannerProps) {
  const { reminders } = translations.value
  // A separate component has its own button, so a click that began on a reminder cannot end on this banner's button.
  if (isDiskFull.value) return <DiskFullBanner onDialog={onDialog} />
  const reminder = keeping.reminder.value
  if (reminder === undefined) return null
  // A user who has not chatted yet has nothing to lose, and needs no reminder.
  const hasChatted = chats.ordered.value.some(({ conversation, last }) => {
    return conversation.standing !== 'request' && last !== undefined
  })
  if (!hasChatted && reminder !== 'new-words' && reminder !== 'check') return null
  return (
    <aside class="banner">
      <p>{reminders.texts[reminder]}</p>
      <p class="buttons">
        {dialogsByReminder[reminder].map((kind) => (
          <button key={kind} type="button" class="link" onClick={() => onDialog({ kind })}>
            {reminders[kind]}
          </button>
        ))}
        <button type="button" class="link" onClick={() => keeping.postponeReminder()}>
          {reminders.later}
        </button>
      </p>
    </aside>
  )
}
