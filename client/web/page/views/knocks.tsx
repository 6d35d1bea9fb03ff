/** Shows the join requests of people who have the group's link, with buttons to approve or ignore them. */
import type { Conversation, Knocking } from '../../../library/browser.js'
import { groupLinkWords } from '../i18n/group-link-words.js'
import type { Session } from '../page.js'
import { LikenessWarning } from './likeness-warning.js'
import { Problem } from './problem.js'
import { useLikenesses } from './use-likenesses.js'
import { useTask } from './use-task.js'

/** The number of requests shown at once, to leave space for messages. Further ones appear as these are answered. */
const shownMax = 2

interface KnocksProps {
  readonly session: Session
  readonly group: Conversation
}

export function Knocks({ session, group }: KnocksProps) {
  const said = groupLinkWords.value
  const { knocks = [] } = group
  const left = knocks.length - shownMax
  return (
    <section aria-label={said.knocks}>
      {knocks.slice(0, shownMax).map((one) => (
        <Knock key={one.name} session={session} group={group.key} knocking={one} />
      ))}
      {left > 0 && <p class="notice">{said.more(left)}</p>}
    </section>
  )
}

interface KnockProps {
  readonly session: Session
  readonly group: string
  readonly knocking: Knocking
}

function Knock({ session, group, knocking: { name, isComing } }: KnockProps) {
  const said = groupLinkWords.value
  const { account, chats } = session
  const task = useTask()
  const likenesses = useLikenesses(chats)
  const letIn = async () => {
    if (likenesses.areHeeded([name])) await (await account.online()).groups.letIn(group, name)
  }
  const turnAway = async () => (await account.speaking()).groups.turnAway(group, name)
  if (isComing) {
    return (
      <p class="notice" role="status">
        {said.comes(name)}
      </p>
    )
  }
  return (
    <div class="notice">
      <p role="status">{said.asks(name)}</p>
      <button
        type="button"
        class="primary"
        disabled={task.isRunning}
        onClick={() => task.run(letIn)}
      >
        {said.letIn}
      </button>
      <button type="button" disabled={task.isRunning} onClick={() => task.run(turnAway)}>
        {said.notNow}
      </button>
      <LikenessWarning likenesses={likenesses} />
      <Problem text={task.problem} />
    </div>
  )
}
