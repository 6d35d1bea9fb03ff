/**
 * Offers a link that invites a friend. If registration needs an invitation, the link includes a code, of which each
 * name gets a few per month.
 */
import { useSignal } from '@preact/signals'
import { useCallback, useEffect } from 'preact/hooks'
import type { FriendInvites } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { friendTranslations } from '../i18n/friend-translations.js'
import { conversationHrefOf } from '../links.js'
import type { AccountSession } from '../page.js'
import { ShareableLink } from './own-link.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** Requests `count` invitations. A count of 0 only asks how many are left. */
async function requestFriendInvitations(
  account: Account,
  count: number,
): Promise<FriendInvites | undefined> {
  const { client, name = '' } = await account.waitForOnlineRookery()
  return client?.inviteFriends(name, { count })
}

export function InviteFriendSection({ session }: { readonly session: AccountSession }) {
  const labels = friendTranslations.value
  const { account, lastInvitation } = session
  const { run, isRunning, problem } = useAsyncTaskState()
  const answer = useSignal<FriendInvites | undefined>(undefined)
  const requestInvitations = useCallback(
    (count: number) =>
      run(async () => {
        answer.value = await requestFriendInvitations(account, count)
        lastInvitation.value = answer.value?.links[0] ?? lastInvitation.value
      }),
    [account, answer, lastInvitation, run],
  )
  useEffect(() => void requestInvitations(0), [requestInvitations])
  const left = answer.value?.left
  const isRegistrationOpen = answer.value !== undefined && left === undefined
  const invite = isRegistrationOpen ? '' : lastInvitation.value
  return (
    <>
      <section>
        <h3>{labels.title}</h3>
        {isRegistrationOpen && <p>{labels.open}</p>}
        {left !== undefined && <p role="status">{`${labels.needed} ${labels.left(left)}`}</p>}
        {answer.value === undefined && isRunning && <p role="status">{labels.asking}</p>}
        <ErrorAlert text={problem} />
        {left !== undefined && left > 0 && (
          <p class="buttons">
            <button type="button" disabled={isRunning} onClick={() => requestInvitations(1)}>
              {labels.create}
            </button>
          </p>
        )}
      </section>
      {invite !== '' && (
        <ShareableLink
          session={session}
          title={labels.last}
          text={labels.once}
          path={`${conversationHrefOf(`@${account.name.value}`)}?${invite}`}
        />
      )}
    </>
  )
}
