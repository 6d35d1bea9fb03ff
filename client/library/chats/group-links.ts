/** Implements the methods of `rookery.groups` for join links and join requests. */
import { normalName } from '../../core/names/lookup.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Groups } from '../rookery.js'

type GroupLinks = Pick<
  Groups,
  'link' | 'changeLink' | 'join' | 'joining' | 'forgetJoining' | 'turnAway'
>

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function groupLinksOf(
  messenger: () => Promise<Messenger>,
  reading: () => Promise<Messenger>,
): GroupLinks {
  return {
    link: async (group) => (await reading()).link(group),
    async changeLink(group, change) {
      const one = await messenger()
      await one.changeLink(group, change ?? {})
      return one.link(group)
    },
    async join(link) {
      const one = await messenger()
      const joined = await one.join(link)
      if (typeof joined !== 'string') return { joining: joined }
      const group = one.conversation(joined)
      return group ? { group } : {}
    },
    joining: async () => (await reading()).joining(),
    forgetJoining: async (key) => (await messenger()).forgetJoining(key),
    turnAway: async (group, name) => (await messenger()).turnAway(group, normalName(name)),
  }
}
