/** The list of blocked contacts, and the controls for blocking and unblocking. */

import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

export function BlockedPeople({ session: { account, chats } }: { readonly session: Session }) {
  const said = words.value.blocked
  const task = useTask()
  const names = [...chats.contacts.value.values()]
    .flatMap(({ name, isBlocked }) => (isBlocked ? [name] : []))
    .sort()
  return (
    <section>
      <h3>{said.title}</h3>
      {names.length === 0 && <p class="hint">{said.none}</p>}
      <ul class="members">
        {names.map((name) => (
          <li key={name}>
            <span>{name}</span>
            <button
              type="button"
              aria-label={said.unblockOne(name)}
              disabled={task.isRunning}
              onClick={() =>
                task.run(async () => (await account.speaking()).contacts.unblock(name))
              }
            >
              {said.unblock}
            </button>
          </li>
        ))}
      </ul>
      <Problem text={task.problem} />
    </section>
  )
}

interface BlockingProps {
  readonly session: Session
  readonly name: string
}

/** The button that blocks or unblocks a person. It renders nothing for a name that is not a known contact. */
export function Blocking({ session: { account, chats }, name }: BlockingProps) {
  const said = words.value.blocked
  const task = useTask()
  const contact = chats.contacts.value.get(name)
  if (contact === undefined) return null
  const { isBlocked } = contact
  return (
    <section>
      <h3>{words.value.request.block}</h3>
      <p>{isBlocked ? said.text(name) : said.cardText(name)}</p>
      <p class="buttons">
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () => {
              const { contacts } = await account.speaking()
              await (isBlocked ? contacts.unblock(name) : contacts.block(name))
              await chats.refresh(`@${name}`)
            })
          }
        >
          {isBlocked ? said.unblockOne(name) : said.block(name)}
        </button>
      </p>
      <Problem text={task.problem} />
    </section>
  )
}
