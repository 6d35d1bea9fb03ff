/** Renders the open dialog of the chat screen. This module is loaded when the user first opens a dialog. */
import type { AccountSession, PageController } from '../page.js'
import { BackupDialog } from './backup-dialog.js'
import { ChatMenu } from './chat-menu.js'
import { ContactDetailsDialog } from './contact-details.js'
import { DeleteChatDialog } from './delete-chat.js'
import type { Dialog } from './dialogs.js'
import { GroupDetailsDialog } from './group-details.js'
import { JoinGroupDialog } from './join-group.js'
import { lazyComponent } from './lazy-component.js'
import { DisappearingMessagesDialog } from './lifetime-dialog.js'
import { NewGroupDialog } from './new-group.js'
import { SettingsScreen } from './settings-screen.js'
import { StartChatDialog } from './start-chat.js'

const AbuseReportDialog = lazyComponent(
  async () => (await import('./abuse-report.js')).AbuseReportDialog,
)
const RecoveryPhraseDialog = lazyComponent(
  async () => (await import('./recovery-phrase.js')).RecoveryPhraseDialog,
)
const RecoveryPhraseCheck = lazyComponent(
  async () => (await import('./recovery-phrase.js')).RecoveryPhraseCheck,
)

export interface ChatDialogsProps {
  readonly page: PageController
  readonly session: AccountSession
  readonly dialog: Dialog
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
  /** Closes the dialog and opens the given conversation. */
  readonly onOpen: (conversation: string) => void
}

export function ActiveChatDialog(props: ChatDialogsProps) {
  const { page, session, dialog, onDialog, onClose, onOpen } = props
  const showPhrase = () => onDialog({ kind: 'words' })
  switch (dialog.kind) {
    case 'start': {
      const showGroup = () => onDialog({ kind: 'new-group' })
      const join = (link: string) => onDialog({ kind: 'join', link })
      return (
        <StartChatDialog
          session={session}
          onClose={onClose}
          onOpen={onOpen}
          onGroup={showGroup}
          onJoin={join}
        />
      )
    }
    case 'new-group':
      return <NewGroupDialog session={session} onClose={onClose} onOpen={onOpen} />
    case 'settings':
      return (
        <SettingsScreen
          firstSection={dialog.section}
          page={page}
          session={session}
          onClose={onClose}
          onShowPhrase={showPhrase}
        />
      )
    case 'backup':
      return <BackupDialog session={session} onClose={onClose} onShowPhrase={showPhrase} />
    case 'words':
      return <RecoveryPhraseDialog session={session} onClose={onClose} />
    case 'check-words':
      return <RecoveryPhraseCheck session={session} onClose={onClose} onWords={showPhrase} />
    case 'person':
      return (
        <ContactDetailsDialog
          session={session}
          name={dialog.name}
          onDialog={onDialog}
          onClose={onClose}
        />
      )
    case 'abuse-report':
      return (
        <AbuseReportDialog session={session} subject={dialog} onClose={onClose} onOpen={onOpen} />
      )
    case 'join':
      return (
        <JoinGroupDialog session={session} link={dialog.link} onClose={onClose} onOpen={onOpen} />
      )
    case 'chat-menu': {
      const { conversation, title, spot } = dialog
      return (
        <ChatMenu
          session={session}
          conversation={conversation}
          title={title}
          spot={spot}
          onDialog={onDialog}
          onClose={onClose}
        />
      )
    }
    case 'lifetime':
      return (
        <DisappearingMessagesDialog
          session={session}
          conversation={dialog.conversation}
          onClose={onClose}
        />
      )
    case 'delete-chat':
      return (
        <DeleteChatDialog session={session} conversation={dialog.conversation} onClose={onClose} />
      )
    case 'group': {
      const { conversation } = dialog
      return (
        <GroupDetailsDialog
          session={session}
          conversation={conversation}
          onClose={onClose}
          onOpen={onOpen}
        />
      )
    }
  }
}
