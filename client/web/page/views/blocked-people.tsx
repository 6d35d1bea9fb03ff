/** The list of blocked contacts, and the controls for blocking and unblocking. */

import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export function BlockedContactsList({
  session: { account, chats },
}: {
  readonly session: AccountSession
}) {
  const labels = { ...translations.value.blocked, ...chatToolTranslations.value.blocking }
  const task = useAsyncTaskState()
  const names = [...chats.contacts.value.values()]
    .flatMap(({ name, isBlocked }) => (isBlocked ? [name] : []))
    .sort()
  return (
    <section>
      <h3>{labels.title}</h3>
      {names.length === 0 && <p class="hint">{labels.none}</p>}
      <ul class="members">
        {names.map((name) => (
          <li key={name}>
            <span>{name}</span>
            <button
              type="button"
              aria-label={labels.unblockOne(name)}
              disabled={task.isRunning}
              onClick={() =>
                task.run(async () => account.change((rookery) => rookery.contacts.unblock(name)))
              }
            >
              {labels.unblock}
            </button>
          </li>
        ))}
      </ul>
      <ErrorAlert text={task.problem} />
    </section>
  )
}

interface BlockControlProps {
  readonly session: AccountSession
  readonly name: string
}

/** The button that blocks or unblocks a person. It renders nothing for a name that is not a known contact. */
export function BlockToggleButton({ session: { account, chats }, name }: BlockControlProps) {
  const labels = { ...translations.value.blocked, ...chatToolTranslations.value.blocking }
  const task = useAsyncTaskState()
  const contact = chats.contacts.value.get(name)
  if (contact === undefined) return null
  const { isBlocked } = contact
  return (
    <section>
      <h3>{translations.value.request.block}</h3>
      <p>{isBlocked ? labels.text(name) : labels.cardText(name)}</p>
      <p class="buttons">
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () => {
              const { contacts } = await account.waitForSendableRookery()
              await (isBlocked ? contacts.unblock(name) : contacts.block(name))
              await chats.refresh(`@${name}`)
            })
          }
        >
          {isBlocked ? labels.unblockOne(name) : labels.block(name)}
        </button>
      </p>
      <ErrorAlert text={task.problem} />
    </section>
  )
}
