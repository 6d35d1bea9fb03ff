/** Loads the banner about a federation recovery once there is a reason to. */
import { parseInvitationCodeOrFault } from '../invitation-link.js'
import type { AccountSession } from '../page.js'
import { route } from '../route.js'
import { lazyComponent } from './lazy-component.js'

const Banner = lazyComponent(
  async () => (await import('./federation-recovery.js')).FederationRecoveryBanner,
)

export function FederationRecoveryNotice({ session }: { readonly session: AccountSession }) {
  const { invite } = route.value
  const link = parseInvitationCodeOrFault(invite, session.invite).recoveryId && invite
  return link || session.account.recoveryEvents.value > 0 ? (
    <Banner account={session.account} link={link} />
  ) : null
}
