/**
 * Offers a link that invites a friend. If registration needs an invitation, the link includes a code, of which each
 * name gets a few per month.
 */
import { useSignal } from '@preact/signals'
import { useCallback, useEffect } from 'preact/hooks'
import type { FriendInvites } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { friendWords } from '../i18n/friend-words.js'
import { hrefOf } from '../links.js'
import type { Session } from '../page.js'
import { ShownLink } from './own-link.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

/** Requests `count` invitations. A count of 0 only asks how many are left. */
async function inviteFriends(account: Account, count: number): Promise<FriendInvites | undefined> {
  const { client, name = '' } = await account.online()
  return client?.inviteFriends(name, { count })
}

export function FriendInvitation({ session }: { readonly session: Session }) {
  const said = friendWords.value
  const { account, lastInvitation } = session
  const { run, isRunning, problem } = useTask()
  const answer = useSignal<FriendInvites | undefined>(undefined)
  const ask = useCallback(
    (count: number) =>
      run(async () => {
        answer.value = await inviteFriends(account, count)
        lastInvitation.value = answer.value?.links[0] ?? lastInvitation.value
      }),
    [account, answer, lastInvitation, run],
  )
  useEffect(() => void ask(0), [ask])
  const left = answer.value?.left
  const isOpen = answer.value !== undefined && left === undefined
  const invite = isOpen ? '' : lastInvitation.value
  return (
    <>
      <section>
        <h3>{said.title}</h3>
        {isOpen && <p>{said.open}</p>}
        {left !== undefined && <p role="status">{`${said.needed} ${said.left(left)}`}</p>}
        {answer.value === undefined && isRunning && <p role="status">{said.asking}</p>}
        <Problem text={problem} />
        {left !== undefined && left > 0 && (
          <p class="buttons">
            <button type="button" disabled={isRunning} onClick={() => ask(1)}>
              {said.create}
            </button>
          </p>
        )}
      </section>
      {invite !== '' && (
        <ShownLink
          session={session}
          title={said.last}
          text={said.once}
          path={`${hrefOf(`@${account.name.value}`)}?${invite}`}
        />
      )}
    </>
  )
}
