/** Implements `rookery.profiles`: display names and profile pictures. */
import { normalName } from '../../core/names/lookup.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Profiles } from '../rookery.js'

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function profilesOf(
  messenger: () => Promise<Messenger>,
  reading: () => Promise<Messenger>,
): Profiles {
  return {
    own: async () => (await reading()).ownProfile(),
    set: async (change) => (await messenger()).setProfile(change ?? {}),
    list: async () => (await reading()).profiles(),
    picture: async (name) => (await reading()).profilePicture(normalName(name)),
  }
}
