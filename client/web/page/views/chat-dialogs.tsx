/** Renders the open dialog of the chat screen. This module is loaded when the user first opens a dialog. */
import type { Page, Session } from '../page.js'
import { BackupWindow } from './backup-window.js'
import { ChatMenu } from './chat-menu.js'
import { DeleteChat } from './delete-chat.js'
import type { Dialog } from './dialogs.js'
import { GroupCard } from './group-card.js'
import { JoinGroup } from './join-group.js'
import { later } from './later.js'
import { LifetimeDialog } from './lifetime-dialog.js'
import { NewGroup } from './new-group.js'
import { PersonCard } from './person-card.js'
import { SettingsScreen } from './settings-screen.js'
import { StartChat } from './start-chat.js'

const PaperWords = later(async () => (await import('./paper-words.js')).PaperWords)
const WordsCheck = later(async () => (await import('./paper-words.js')).WordsCheck)

export interface ChatDialogsProps {
  readonly page: Page
  readonly session: Session
  readonly dialog: Dialog
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
  /** Closes the dialog and opens the given conversation. */
  readonly onOpen: (conversation: string) => void
}

export function ChatDialogs(props: ChatDialogsProps) {
  const { page, session, dialog, onDialog, onClose, onOpen } = props
  const showWords = () => onDialog({ kind: 'words' })
  switch (dialog.kind) {
    case 'start': {
      const showGroup = () => onDialog({ kind: 'new-group' })
      const join = (link: string) => onDialog({ kind: 'join', link })
      return (
        <StartChat
          session={session}
          onClose={onClose}
          onOpen={onOpen}
          onGroup={showGroup}
          onJoin={join}
        />
      )
    }
    case 'new-group':
      return <NewGroup session={session} onClose={onClose} onOpen={onOpen} />
    case 'settings':
      return <SettingsScreen page={page} session={session} onClose={onClose} onWords={showWords} />
    case 'backup':
      return <BackupWindow session={session} onClose={onClose} onWords={showWords} />
    case 'words':
      return <PaperWords session={session} onClose={onClose} />
    case 'check-words':
      return <WordsCheck session={session} onClose={onClose} onWords={showWords} />
    case 'person':
      return <PersonCard session={session} name={dialog.name} onClose={onClose} />
    case 'join':
      return <JoinGroup session={session} link={dialog.link} onClose={onClose} onOpen={onOpen} />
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
        <LifetimeDialog session={session} conversation={dialog.conversation} onClose={onClose} />
      )
    case 'delete-chat':
      return <DeleteChat session={session} conversation={dialog.conversation} onClose={onClose} />
    case 'group': {
      const { conversation } = dialog
      return (
        <GroupCard
          session={session}
          conversation={conversation}
          onClose={onClose}
          onOpen={onOpen}
        />
      )
    }
  }
}
