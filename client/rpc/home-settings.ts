/** Reads the settings that a home has saved about its federation and its mixnet. */
import type { Home } from '../library/home.js'

/** Returns the stored invite and mixnet configuration of a home, as texts. */
export function storedInviteAndMixnetOf(home: Home) {
  return { invite: home.setting('invite'), mixnet: home.setting('mixnet') }
}
