/** Reminds of what brings a name back: words on paper, or a backup. Before it matters, and never before the first chat. */
import { isDiskFull } from '../account/disk.js'
import type { Reminder } from '../account/safe-keeping.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import type { Dialog } from './dialogs.js'

interface BannerProps {
  readonly session: Session
  readonly onDialog: (dialog: Dialog) => void
}

/** What a button of each reminder opens, the first one first. */
const ways: Readonly<Record<Reminder, readonly ('words' | 'check-words' | 'backup')[]>> = {
  words: ['words', 'backup'],
  'new-words': ['words', 'backup'],
  backup: ['backup'],
  check: ['check-words'],
}

/** @param isInChat it stands in the open chat, where a narrow screen hides the list of chats */
export function DiskFullBanner({
  onDialog,
  isInChat = false,
}: Pick<BannerProps, 'onDialog'> & { readonly isInChat?: boolean }) {
  const { diskFull, reminders } = words.value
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

export function ReminderBanner({ session: { chats, keeping }, onDialog }: BannerProps) {
  const { reminders } = words.value
  // With a button of its own: a click that begins on a reminder does not end there.
  if (isDiskFull.value) return <DiskFullBanner onDialog={onDialog} />
  const reminder = keeping.reminder.value
  if (reminder === undefined) return null
  // Nobody misses what he does not have yet.
  const hasTalked = chats.ordered.value.some(({ conversation, last }) => {
    return conversation.standing !== 'request' && last !== undefined
  })
  if (!hasTalked && reminder !== 'new-words' && reminder !== 'check') return null
  return (
    <aside class="banner">
      <p>{reminders.texts[reminder]}</p>
      <p class="buttons">
        {ways[reminder].map((kind) => (
          <button key={kind} type="button" class="link" onClick={() => onDialog({ kind })}>
            {reminders[kind]}
          </button>
        ))}
        <button type="button" class="link" onClick={() => keeping.later()}>
          {reminders.later}
        </button>
      </p>
    </aside>
  )
}
