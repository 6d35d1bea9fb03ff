/** The settings that a home has saved about its federation and its mixnet. */

import type { CarrierConfiguration } from '../../mixnet/open-carrier.js'
import type { Home } from '../../store/home.js'
import { parseStoredMixnet } from './mixnet.js'

/** Returns the stored invite and mixnet configuration of a home. */
export function storedInviteAndMixnetOf(home: Home) {
  return { invite: home.setting('invite'), mixnet: home.setting('mixnet') }
}

/** Returns the mixnet configuration that the home has saved, if any. @throws CarrierError `configuration` */
export function savedMixnetConfigOf(home: Home): CarrierConfiguration | undefined {
  const stored = home.setting('mixnet')
  return stored === undefined ? undefined : parseStoredMixnet(stored)
}
