/** `profiles` of a Rookery: what people call themselves, and how they look. */
import { normalName } from '../../core/names/lookup.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Profiles } from '../rookery.js'

/** @param reading gives one for what is only read */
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
