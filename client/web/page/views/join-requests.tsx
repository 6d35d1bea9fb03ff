/** Shows the join requests of people who have the group's link, with buttons to approve or ignore them. */
import type { Conversation, Knocking } from '../../../library/browser.js'
import { groupLinkTranslations } from '../i18n/group-link-translations.js'
import type { AccountSession } from '../page.js'
import { LookAlikeWarning } from './look-alike-warning.js'
import { ErrorAlert } from './problem.js'
import { useLookAlikeWarnings } from './use-look-alike-warnings.js'
import { useAsyncTaskState } from './use-task.js'

/** The number of requests shown at once, to leave space for messages. Further ones appear as these are answered. */
const shownMax = 2

interface JoinRequestsProps {
  readonly session: AccountSession
  readonly group: Conversation
}

export function JoinRequests({ session, group }: JoinRequestsProps) {
  const labels = groupLinkTranslations.value
  const { knocks = [] } = group
  const hiddenCount = knocks.length - shownMax
  return (
    <section aria-label={labels.knocks}>
      {knocks.slice(0, shownMax).map((request) => (
        <JoinRequestRow key={request.name} session={session} group={group.key} knocking={request} />
      ))}
      {hiddenCount > 0 && <p class="notice">{labels.more(hiddenCount)}</p>}
    </section>
  )
}

interface JoinRequestRowProps {
  readonly session: AccountSession
  readonly group: string
  readonly knocking: Knocking
}

function JoinRequestRow({ session, group, knocking: { name, isComing } }: JoinRequestRowProps) {
  const labels = groupLinkTranslations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const lookAlikes = useLookAlikeWarnings(chats)
  const approve = async () => {
    if (lookAlikes.confirmNames([name]))
      await (await account.waitForOnlineRookery()).groups.letIn(group, name)
  }
  const ignore = async () => account.change((rookery) => rookery.groups.turnAway(group, name))
  if (isComing) {
    return (
      <p class="notice" role="status">
        {labels.comes(name)}
      </p>
    )
  }
  return (
    <div class="notice">
      <p role="status">{labels.asks(name)}</p>
      <button
        type="button"
        class="primary"
        disabled={task.isRunning}
        onClick={() => task.run(approve)}
      >
        {labels.letIn}
      </button>
      <button type="button" disabled={task.isRunning} onClick={() => task.run(ignore)}>
        {labels.notNow}
      </button>
      <LookAlikeWarning likenesses={lookAlikes} />
      <ErrorAlert text={task.problem} />
    </div>
  )
}
