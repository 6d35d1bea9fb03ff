import { useEffect, useState } from 'preact/hooks'
import { type FederationInvite, parseInvite } from '../../../library/browser.js'
import type { AccountSession } from '../page.js'

/** Returns an invite with current members. Until the account knows some, it returns the page's own invite. */
export function useCurrentInvite({ account, invite }: AccountSession): FederationInvite {
  const [current, setCurrent] = useState(invite)
  useEffect(() => {
    account
      .rookery()
      .then(async (rookery) => setCurrent(parseInvite(await rookery.invite())))
      .catch(() => {})
  }, [account, account.turn.value])
  return current
}
