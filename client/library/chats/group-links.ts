/** Implements the methods of `rookery.groups` for join links and join requests. */
import { normalizeName } from '../../core/names/lookup.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Groups } from '../interface/groups.js'

type GroupLinks = Pick<
  Groups,
  'link' | 'changeLink' | 'join' | 'joining' | 'forgetJoining' | 'turnAway'
>

/**
 * @param readOnlyMessenger Returns a messenger for read-only calls, which works even if the name does not list this
 *   device.
 */
export function createGroupLinksApi(
  messenger: () => Promise<Messenger>,
  readOnlyMessenger: () => Promise<Messenger>,
): GroupLinks {
  return {
    link: async (group) => (await readOnlyMessenger()).link(group),
    async changeLink(group, change) {
      const activeMessenger = await messenger()
      await activeMessenger.changeLink(group, change ?? {})
      return activeMessenger.link(group)
    },
    async join(link) {
      const activeMessenger = await messenger()
      const joined = await activeMessenger.join(link)
      if (typeof joined !== 'string') return { joining: joined }
      const group = activeMessenger.conversation(joined)
      return group ? { group } : {}
    },
    joining: async () => (await readOnlyMessenger()).joining(),
    forgetJoining: async (key) => (await messenger()).forgetJoining(key),
    turnAway: async (group, name) => (await messenger()).turnAway(group, normalizeName(name)),
  }
}
