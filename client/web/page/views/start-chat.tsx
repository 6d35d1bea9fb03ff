/**
 * The dialog for a new chat. It opens a chat by name or link, leads to creating a group, and shows the user's own link.
 */

import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { notesTranslations } from '../i18n/notes-translations.js'
import { findChatLink, parseRoute } from '../links.js'
import type { AccountSession } from '../page.js'
import { isLinkToOtherFederation, parseTypedName, requirePossibleName } from '../typed-names.js'
import { ContactPicker } from './contact-picker.js'
import { createSubmitHandler } from './form.js'
import { OwnJoinRequests } from './join-group.js'
import { lazyComponent } from './lazy-component.js'
import { Modal } from './modal.js'
import { OwnChatLinkSection } from './own-link.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

const FriendInvitation = lazyComponent(
  async () => (await import('./friend-invitation.js')).InviteFriendSection,
)

interface StartChatProps {
  readonly session: AccountSession
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
  readonly onGroup: () => void
  /** Called if the input is a group's join link. */
  readonly onJoin: (link: string) => void
}

export function StartChatDialog({ session, onClose, onOpen, onGroup, onJoin }: StartChatProps) {
  const { start } = chatToolTranslations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const openNotes = async () => {
    const { key } = await account.change(({ groups }) => groups.notes())
    await chats.refresh(key)
    onOpen(key)
  }
  const open = async (typed: string) => {
    if (isLinkToOtherFederation(typed, session.invite.federationId))
      throw new Error(start.elsewhere)
    const groupLink = parseRoute(typed).groupLink
    if (groupLink !== undefined) return onJoin(groupLink)
    const linked = findChatLink(typed)?.conversation
    if (linked !== undefined && !linked.startsWith('@')) {
      if (!chats.byKey.value.has(linked)) throw new Error(start.noGroup)
      return onOpen(linked)
    }
    const name = requirePossibleName(parseTypedName(typed))
    if (name === account.name.value) return openNotes()
    const key = `@${name}`
    // The name cannot be looked up while offline. A message to it then waits, and its state later shows whether the
    // name exists.
    if (!chats.byKey.value.has(key) && account.reach.value.state === 'online') {
      const found = await (await account.waitForOnlineRookery()).lookup(name)
      if (found.status === 'absent' || found.status === 'retired')
        throw new Error(start.nobody(name))
      if (found.status === 'held' && found.suspension !== undefined) {
        const { suspensionText } = await import('./suspension-notices.js')
        throw new Error(suspensionText(name, found.suspension))
      }
    }
    onOpen(key)
  }
  return (
    <Modal title={start.title} onClose={onClose}>
      <form onSubmit={createSubmitHandler(({ typed }) => task.run(() => open(typed ?? '')))}>
        <ContactPicker
          session={session}
          label={start.name}
          onPick={(name) => task.run(() => open(name))}
        />
        <ErrorAlert text={task.problem} />
        <p class="buttons">
          <button type="submit" class="primary" disabled={task.isRunning}>
            {start.open}
          </button>
          <button type="button" onClick={onGroup}>
            {start.group}
          </button>
          <button type="button" disabled={task.isRunning} onClick={() => task.run(openNotes)}>
            {notesTranslations.value.title}
          </button>
        </p>
      </form>
      <OwnJoinRequests session={session} />
      <FriendInvitation session={session} />
      <OwnChatLinkSection session={session} />
    </Modal>
  )
}
