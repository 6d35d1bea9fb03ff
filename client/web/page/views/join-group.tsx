/**
 * The dialog for an opened group link: it shows which members receive the join request, and the state of that request.
 */
import { useEffect, useState } from 'preact/hooks'
import { ClientError, type Joining, previewGroupLink } from '../../../library/browser.js'
import { groupLinkWords } from '../i18n/group-link-words.js'
import type { Session } from '../page.js'
import { Icon } from './icon.js'
import { Modal } from './modal.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

/**
 * The time after which the user may repeat a join request. Before that, the members may simply not have seen it yet.
 */
const askAgainMs = 86_400_000

interface JoinGroupProps {
  readonly session: Session
  readonly link: string
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
}

export function JoinGroup({ session, link, onClose, onOpen }: JoinGroupProps) {
  const said = groupLinkWords.value
  const { account, chats } = session
  const task = useTask()
  const meant = previewGroupLink(session.invite.federationId, link)
  const [joining, setJoining] = useState<Joining | undefined>(undefined)
  const isMeant = ({ key }: Joining) => key === meant?.joiningKey
  useEffect(() => {
    const read = async () => {
      setJoining((await (await account.rookery()).groups.joining()).find(isMeant))
    }
    void read().catch(() => {})
    return account.onEvent((event) => {
      if (event.kind === 'joining-changed' && isMeant(event.joining)) setJoining(event.joining)
    })
  }, [link])
  const group = chats.ordered.value.find(({ conversation: { key, kind, standing } }) => {
    if (meant === undefined || kind !== 'group' || standing !== 'open') return false
    return meant.leadsTo(key)
  })
  useEffect(() => {
    if (group !== undefined) onOpen(group.conversation.key)
  }, [group?.conversation.key])
  const ask = async () => {
    const { groups } = await account.online()
    const { joining: asked } = await groups.join(link).catch((error: unknown) => {
      // None of the members named in the link is registered any more.
      const isOver = error instanceof ClientError && error.code === 'unknown-name'
      throw isOver ? new Error(said.states.withdrawn, { cause: error }) : error
    })
    setJoining(asked)
  }
  if (meant === undefined) {
    return (
      <Modal title={said.title} onClose={onClose}>
        <p role="alert">{said.broken}</p>
      </Modal>
    )
  }
  const own = account.name.value
  const isOld = joining?.state === 'asked' && joining.askedAtMs < Date.now() - askAgainMs
  const isToAsk = joining === undefined || joining.state === 'unanswered' || isOld
  const names = meant.names.filter((name) => name !== own).join(', ')
  return (
    <Modal title={said.join(meant.title)} onClose={onClose}>
      <p role="status">{joining === undefined ? said.whom(names) : said.states[joining.state]}</p>
      <Problem text={task.problem} />
      {isToAsk && (
        <button
          type="button"
          class="primary"
          disabled={task.isRunning}
          onClick={() => task.run(ask)}
        >
          {joining === undefined ? said.ask : said.askAgain}
        </button>
      )}
    </Modal>
  )
}

/** Lists the user's pending join requests, in the dialog for a new chat. */
export function JoiningList({ session }: { readonly session: Session }) {
  const said = groupLinkWords.value
  const { account } = session
  const task = useTask()
  const [all, setAll] = useState<readonly Joining[]>([])
  const read = async () => setAll(await (await account.rookery()).groups.joining())
  useEffect(() => {
    void read().catch(() => {})
  }, [])
  if (all.length === 0) return null
  const forget = (key: string) =>
    task.run(async () => {
      await (await account.speaking()).groups.forgetJoining(key)
      await read()
    })
  return (
    <section>
      <h3>{said.waiting}</h3>
      <ul class="members">
        {all.map(({ key, title, state }) => (
          <li key={key}>
            <span>
              {title}
              {state !== 'asked' && <small> {said.states[state]}</small>}
            </span>
            <button
              type="button"
              class="icon"
              aria-label={said.forget(title)}
              title={said.forget(title)}
              onClick={() => forget(key)}
            >
              <Icon name="close" />
            </button>
          </li>
        ))}
      </ul>
      <Problem text={task.problem} />
    </section>
  )
}
