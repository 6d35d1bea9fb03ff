/** The section of the group details that shows the join link as text and QR code, and sets who may join with it. */
import { useEffect, useState } from 'preact/hooks'
import {
  type Conversation,
  type GroupEntry,
  groupEntries,
  isAllowedTo,
  isInvitingRestricted,
  type LinkChange,
} from '../../../library/browser.js'
import { groupLinkWords } from '../i18n/group-link-words.js'
import { hrefOfGroupLink } from '../links.js'
import type { Session } from '../page.js'
import { ConfirmButton } from './confirm-button.js'
import { ShownLink } from './own-link.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

interface GroupLinkProps {
  readonly session: Session
  readonly facts: Conversation
}

export function GroupLink({ session, facts }: GroupLinkProps) {
  const { account, chats } = session
  const said = groupLinkWords.value
  const { key, entry } = facts
  const task = useTask()
  const [link, setLink] = useState<string | undefined>(undefined)
  /** The option that the user has selected, shown until the change has been applied. */
  const [chosen, setChosen] = useState<GroupEntry | undefined>(undefined)
  const read = async () => setLink(await (await account.speaking()).groups.link(key))
  useEffect(() => {
    if (entry !== undefined) void task.run(read)
  }, [key, entry])
  const change = (wanted: LinkChange) =>
    task.run(async () => {
      setLink(await (await account.speaking()).groups.changeLink(key, wanted))
      await chats.refresh(key)
    })
  const shownLink = link !== undefined && (
    <ShownLink session={session} title={said.title} path={hrefOfGroupLink(link)} />
  )
  const entries = isInvitingRestricted(facts) ? said.restrictedEntries : said.entries
  if (!isAllowedTo(facts, account.name.value ?? '', 'manage')) {
    if (entry === undefined) return null
    return (
      <section>
        {shownLink}
        <p>
          {said.who}: {entries[entry]}
        </p>
        <Problem text={task.problem} />
      </section>
    )
  }
  if (entry === undefined) {
    return (
      <section>
        <h3>{said.title}</h3>
        <p>{said.none}</p>
        <button type="button" disabled={task.isRunning} onClick={() => change({})}>
          {said.make}
        </button>
        <Problem text={task.problem} />
      </section>
    )
  }
  return (
    <section>
      {shownLink}
      <fieldset>
        <legend>{said.who}</legend>
        {groupEntries.map((one) => (
          <label key={one} class="check">
            <input
              type="radio"
              name="entry"
              checked={(chosen ?? entry) === one}
              onChange={async () => {
                setChosen(one)
                await change({ entry: one })
                setChosen(undefined)
              }}
            />
            {entries[one]}
          </label>
        ))}
      </fieldset>
      <div class="buttons">
        <ConfirmButton
          question={said.renewSure}
          action={said.renew}
          isDisabled={task.isRunning}
          onConfirm={() => change({ isNew: true })}
        >
          {said.renew}
        </ConfirmButton>
        <ConfirmButton
          question={said.endSure}
          action={said.end}
          isDisabled={task.isRunning}
          onConfirm={() => change({ entry: 'nobody' })}
        >
          {said.end}
        </ConfirmButton>
      </div>
      <Problem text={task.problem} />
    </section>
  )
}
