/** Implements `rookery.profiles`: display names and profile pictures. */
import { normalizeName } from '../../core/names/lookup.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Profiles } from '../interface/contacts.js'

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function createProfilesApi(
  messenger: () => Promise<Messenger>,
  readOnlyMessenger: () => Promise<Messenger>,
): Profiles {
  return {
    own: async () => (await readOnlyMessenger()).ownProfile(),
    set: async (change) => (await messenger()).setProfile(change ?? {}),
    list: async () => (await readOnlyMessenger()).profiles(),
    picture: async (name) => (await readOnlyMessenger()).profilePicture(normalizeName(name)),
  }
}
