/** Reads what a home has saved about its federation and its mixnet. */
import { currentInviteOf, type Home, type OpenedHome } from '../library/home.js'

/** Returns an invite with current members, and the stored mixnet configuration of a home, as texts. */
export async function inviteAndMixnetOf(home: Home, client?: OpenedHome['client']) {
  return { invite: await currentInviteOf(home, client), mixnet: home.setting('mixnet') }
}
