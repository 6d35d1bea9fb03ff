/**
 * The dialog for an opened group link: it shows which members receive the join request, and the state of that request.
 */
import { useEffect, useState } from 'preact/hooks'
import { ClientError, type Joining, previewGroupLink } from '../../../library/browser.js'
import { groupLinkTranslations } from '../i18n/group-link-translations.js'
import { joinAskAgainMs } from '../limits.js'
import type { AccountSession } from '../page.js'
import { Icon } from './icon.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface JoinGroupProps {
  readonly session: AccountSession
  readonly link: string
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
}

export function JoinGroupDialog({ session, link, onClose, onOpen }: JoinGroupProps) {
  const labels = groupLinkTranslations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const parsedLink = previewGroupLink(session.invite.federationId, link)
  const [joining, setJoining] = useState<Joining | undefined>(undefined)
  const isForThisLink = ({ key }: Joining) => key === parsedLink?.joiningKey
  useEffect(() => {
    const read = async () => {
      setJoining((await (await account.rookery()).groups.joining()).find(isForThisLink))
    }
    void read().catch(() => {})
    return account.onEvent((event) => {
      if (event.kind === 'joining-changed' && isForThisLink(event.joining))
        setJoining(event.joining)
    })
  }, [link])
  const group = chats.ordered.value.find(({ conversation: { key, kind, standing } }) => {
    if (parsedLink === undefined || kind !== 'group' || standing !== 'open') return false
    return parsedLink.leadsTo(key)
  })
  useEffect(() => {
    if (group !== undefined) onOpen(group.conversation.key)
  }, [group?.conversation.key])
  const ask = async () => {
    const { groups } = await account.waitForOnlineRookery()
    const { joining: asked } = await groups.join(link).catch((error: unknown) => {
      // None of the members named in the link is registered any more.
      const isLinkDead = error instanceof ClientError && error.code === 'unknown-name'
      throw isLinkDead ? new Error(labels.states.withdrawn, { cause: error }) : error
    })
    setJoining(asked)
  }
  if (parsedLink === undefined) {
    return (
      <Modal title={labels.title} onClose={onClose}>
        <p role="alert">{labels.broken}</p>
      </Modal>
    )
  }
  const own = account.name.value
  const isOld = joining?.state === 'asked' && joining.askedAtMs < Date.now() - joinAskAgainMs
  const canAsk = joining === undefined || joining.state === 'unanswered' || isOld
  const names = parsedLink.names.filter((name) => name !== own).join(', ')
  return (
    <Modal title={labels.join(parsedLink.title)} onClose={onClose}>
      <p role="status">
        {joining === undefined ? labels.whom(names) : labels.states[joining.state]}
      </p>
      <ErrorAlert text={task.problem} />
      {canAsk && (
        <button
          type="button"
          class="primary"
          disabled={task.isRunning}
          onClick={() => task.run(ask)}
        >
          {joining === undefined ? labels.ask : labels.askAgain}
        </button>
      )}
    </Modal>
  )
}

/** Lists the user's pending join requests, in the dialog for a new chat. */
export function OwnJoinRequests({ session }: { readonly session: AccountSession }) {
  const labels = groupLinkTranslations.value
  const { account } = session
  const task = useAsyncTaskState()
  const [all, setAll] = useState<readonly Joining[]>([])
  const read = async () => setAll(await (await account.rookery()).groups.joining())
  useEffect(() => {
    void read().catch(() => {})
  }, [])
  if (all.length === 0) return null
  const forget = (key: string) =>
    task.run(async () => {
      await account.change((rookery) => rookery.groups.forgetJoining(key))
      await read()
    })
  return (
    <section>
      <h3>{labels.waiting}</h3>
      <ul class="members">
        {all.map(({ key, title, state }) => (
          <li key={key}>
            <span>
              {title}
              {state !== 'asked' && <small> {labels.states[state]}</small>}
            </span>
            <button
              type="button"
              class="icon"
              aria-label={labels.forget(title)}
              title={labels.forget(title)}
              onClick={() => forget(key)}
            >
              <Icon name="close" />
            </button>
          </li>
        ))}
      </ul>
      <ErrorAlert text={task.problem} />
    </section>
  )
}
