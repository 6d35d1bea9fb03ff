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
import { groupLinkTranslations } from '../i18n/group-link-translations.js'
import { hrefOfGroupLink } from '../links.js'
import type { AccountSession } from '../page.js'
import { ConfirmButton } from './confirm-button.js'
import { ShareableLink } from './own-link.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface GroupLinkProps {
  readonly session: AccountSession
  readonly facts: Conversation
}

export function GroupJoinLinkSection({ session, facts }: GroupLinkProps) {
  const { account, chats } = session
  const labels = groupLinkTranslations.value
  const { key, entry } = facts
  const task = useAsyncTaskState()
  const [link, setLink] = useState<string | undefined>(undefined)
  /** The option that the user has selected, shown until the change has been applied. */
  const [chosen, setChosen] = useState<GroupEntry | undefined>(undefined)
  const read = async () => setLink(await (await account.waitForSendableRookery()).groups.link(key))
  useEffect(() => {
    if (entry !== undefined) void task.run(read)
  }, [key, entry])
  const change = (wanted: LinkChange) =>
    task.run(async () => {
      setLink(await (await account.waitForSendableRookery()).groups.changeLink(key, wanted))
      await chats.refresh(key)
    })
  const shownLink = link !== undefined && (
    <ShareableLink session={session} title={labels.title} path={hrefOfGroupLink(link)} />
  )
  const entries = isInvitingRestricted(facts) ? labels.restrictedEntries : labels.entries
  if (!isAllowedTo(facts, account.name.value ?? '', 'manage')) {
    if (entry === undefined) return null
    return (
      <section>
        {shownLink}
        <p>
          {labels.who}: {entries[entry]}
        </p>
        <ErrorAlert text={task.problem} />
      </section>
    )
  }
  if (entry === undefined) {
    return (
      <section>
        <h3>{labels.title}</h3>
        <p>{labels.none}</p>
        <button type="button" disabled={task.isRunning} onClick={() => change({})}>
          {labels.make}
        </button>
        <ErrorAlert text={task.problem} />
      </section>
    )
  }
  return (
    <section>
      {shownLink}
      <fieldset>
        <legend>{labels.who}</legend>
        {groupEntries.map((option) => (
          <label key={option} class="check">
            <input
              type="radio"
              name="entry"
              checked={(chosen ?? entry) === option}
              onChange={async () => {
                setChosen(option)
                await change({ entry: option })
                setChosen(undefined)
              }}
            />
            {entries[option]}
          </label>
        ))}
      </fieldset>
      <div class="buttons">
        <ConfirmButton
          question={labels.renewSure}
          action={labels.renew}
          isDisabled={task.isRunning}
          onConfirm={() => change({ isNew: true })}
        >
          {labels.renew}
        </ConfirmButton>
        <ConfirmButton
          question={labels.endSure}
          action={labels.end}
          isDisabled={task.isRunning}
          onConfirm={() => change({ entry: 'nobody' })}
        >
          {labels.end}
        </ConfirmButton>
      </div>
      <ErrorAlert text={task.problem} />
    </section>
  )
}
