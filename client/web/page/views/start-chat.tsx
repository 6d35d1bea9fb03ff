/**
 * The dialog for a new chat. It opens a chat by name or link, leads to creating a group, and shows the user's own link.
 */

import { words } from '../i18n/words.js'
import { linkIn, readRoute } from '../links.js'
import type { Session } from '../page.js'
import { expectPerson, isElsewhere, nameIn } from '../typed-names.js'
import { submitted } from './form.js'
import { JoiningList } from './join-group.js'
import { later } from './later.js'
import { Modal } from './modal.js'
import { NameField } from './name-field.js'
import { OwnLink } from './own-link.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

const FriendInvitation = later(
  async () => (await import('./friend-invitation.js')).FriendInvitation,
)

interface StartChatProps {
  readonly session: Session
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
  readonly onGroup: () => void
  /** Called if the input is a group's join link. */
  readonly onJoin: (link: string) => void
}

export function StartChat({ session, onClose, onOpen, onGroup, onJoin }: StartChatProps) {
  const { start } = words.value
  const { account, chats } = session
  const task = useTask()
  const open = async (typed: string) => {
    if (isElsewhere(typed, session.invite.federationId)) throw new Error(start.elsewhere)
    const groupLink = readRoute(typed).groupLink
    if (groupLink !== undefined) return onJoin(groupLink)
    const linked = linkIn(typed)?.conversation
    if (linked !== undefined && !linked.startsWith('@')) {
      if (!chats.byKey.value.has(linked)) throw new Error(start.noGroup)
      return onOpen(linked)
    }
    const name = expectPerson(nameIn(typed))
    const key = `@${name}`
    // The name cannot be looked up while offline. A message to it then waits, and its state later shows whether the
    // name exists.
    if (!chats.byKey.value.has(key) && account.reach.value.state === 'online') {
      const { status } = await (await account.online()).lookup(name)
      if (status === 'absent' || status === 'retired') throw new Error(start.nobody(name))
    }
    onOpen(key)
  }
  return (
    <Modal title={start.title} onClose={onClose}>
      <form onSubmit={submitted(({ name }) => task.run(() => open(name ?? '')))}>
        <NameField account={account} label={start.name} name="name" />
        <Problem text={task.problem} />
        <p class="buttons">
          <button type="submit" class="primary" disabled={task.isRunning}>
            {start.open}
          </button>
          <button type="button" onClick={onGroup}>
            {start.group}
          </button>
        </p>
      </form>
      <JoiningList session={session} />
      <FriendInvitation session={session} />
      <OwnLink session={session} />
    </Modal>
  )
}
