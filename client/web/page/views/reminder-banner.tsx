/** The banners about a full disk, backups and the recovery phrase. The first offer of the phrase is in `first-steps.tsx`. */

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

export function BackupOrDiskFullBanner({ session: { chats, reminders }, onDialog }: BannerProps) {
  // A separate component has its own button, so a click that began on a reminder cannot end on this banner's button.
  if (isDiskFull.value) return <DiskFullBanner onDialog={onDialog} />
  const reminder = reminders.reminder.value
  if (reminder === undefined || reminder === 'words') return null
  const hasNotes = chats.ordered.value.some(
    ({ conversation, last }) => conversation.isNotes && last,
  )
  if (reminder === 'backup' && !chats.hasChatted.value && !hasNotes) return null
  return (
    <section class="banner">
      <BackupReminder reminder={reminder} state={reminders} onDialog={onDialog} />
    </section>
  )
}
