/**
 * Reminds the user to write down the recovery phrase or save a backup. The reminder appears right after registration
 * if the browser's storage is not persistent, and otherwise after the first chat.
 */

import { isDiskFull } from '../account/disk-full.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { Dialog } from './dialogs.js'
import { lazyComponent } from './lazy-component.js'

interface BannerProps {
  readonly session: AccountSession
  readonly onDialog: (dialog: Dialog) => void
}

const BackupReminder = lazyComponent(
  async () => (await import('./backup-reminder.js')).BackupReminder,
)

/**
 * Warns that the disk is full. With `isInChat`, it is the copy in the open chat, for narrow screens that hide the chat
 * list.
 */
export function DiskFullBanner({
  onDialog,
  isInChat = false,
}: Pick<BannerProps, 'onDialog'> & { readonly isInChat?: boolean }) {
  const { diskFull } = translations.value
  if (!isDiskFull.value) return null
  return (
    <aside class={isInChat ? 'banner in-chat' : 'banner'}>
      <p role="alert">{diskFull.text}</p>
      <p class="buttons">
        <button type="button" class="link" onClick={() => onDialog({ kind: 'backup' })}>
          {diskFull.backup}
        </button>
      </p>
    </aside>
  )
}

/**
 * With `isInChat`, this is the copy in the open chat. It shows a reminder only until the first message, for a new user
 * whose link leads past the chat list.
 */
export function BackupOrDiskFullBanner({
  session: { chats, reminders: keeping },
  onDialog,
  isInChat = false,
}: BannerProps & { readonly isInChat?: boolean }) {
  // A separate component has its own button, so a click that began on a reminder cannot end on this banner's button.
  if (isDiskFull.value) return <DiskFullBanner onDialog={onDialog} isInChat={isInChat} />
  const reminder = keeping.reminder.value
  if (reminder === undefined) return null
  const hasChatted = chats.ordered.value.some(({ conversation, last }) => {
    return conversation.standing !== 'request' && last !== undefined
  })
  const isNameAtRisk = reminder === 'words' && !keeping.isStoragePersistent.value
  const isDue = isInChat
    ? isNameAtRisk && chats.isRead.value && !hasChatted
    : isNameAtRisk || hasChatted || reminder === 'new-words' || reminder === 'check'
  if (!isDue) return null
  return (
    <BackupReminder
      reminder={reminder}
      isNameAtRisk={isNameAtRisk}
      isInChat={isInChat}
      onDialog={onDialog}
      onLater={() => keeping.postponeReminder()}
    />
  )
}
