/** Implements `rookery.groups`. */
import type { CallOptions } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { normalName } from '../../core/names/lookup.js'
import { expectGoingOn } from '../../core/waiting.js'
import type { Conversation } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Until } from '../messenger/waiting-for.js'
import type { Groups } from '../rookery.js'
import { changeGroup } from './group-changes.js'
import { groupLinksOf } from './group-links.js'

interface GroupParts {
  readonly messenger: () => Promise<Messenger>
  /** Returns a messenger for read-only calls, which works even if the name does not list this device. */
  readonly reading: () => Promise<Messenger>
  readonly sendGroup: Groups['send']
  readonly sendFile: Groups['sendFile']
  readonly untilOf: (call?: CallOptions) => Until
}

export function groupsOf({ messenger, reading, sendGroup, sendFile, untilOf }: GroupParts): Groups {
  async function changed(
    key: string,
    call: CallOptions | undefined,
    change: (one: Messenger) => Promise<(group: Conversation) => boolean>,
  ): Promise<Conversation> {
    const one = await messenger()
    if (await changeGroup(one, key, untilOf(call), () => change(one)))
      return groupIn(one, one.currentGroup(key))
    expectGoingOn(call?.signal)
    throw new ClientError('timeout', 'The change is not confirmed yet. Rookery keeps trying.')
  }

  return {
    async list() {
      return (await reading()).conversations().filter(({ kind }) => kind === 'group')
    },
    async create(title, members, options) {
      const one = await messenger()
      return groupIn(one, await one.createGroup(title, members.map(normalName), options))
    },
    send: sendGroup,
    sendFile,
    invite(key, names, call) {
      return changed(key, call, async (one) => {
        const invited = names.map(normalName)
        await one.invite(one.currentGroup(key), invited)
        return ({ members }) => invited.every((name) => members.includes(name))
      })
    },
    letIn(key, text, call) {
      return changed(key, call, async (one) => {
        const name = normalName(text)
        await one.letIn(one.currentGroup(key), name)
        return ({ members }) => members.includes(name)
      })
    },
    ...groupLinksOf(messenger, reading),
    remove(key, text, call) {
      return changed(key, call, async (one) => {
        const name = normalName(text)
        await one.remove(one.currentGroup(key), name)
        return ({ members }) => !members.includes(name)
      })
    },
    changeRoles(key, change, call) {
      return changed(key, call, async (one) => {
        const { allow = [], restrict = [] } = change ?? {}
        const promote = change?.promote?.map(normalName) ?? []
        const demote = change?.demote?.map(normalName) ?? []
        await one.changeRoles(key, { promote, demote, allow, restrict })
        return ({ roles }) =>
          roles !== undefined &&
          promote.every((name) => roles.admins.includes(name)) &&
          !demote.some((name) => roles.admins.includes(name)) &&
          allow.every((right) => roles.rights.includes(right)) &&
          !restrict.some((right) => roles.rights.includes(right))
      })
    },
    rename(key, title, call) {
      return changed(key, call, async (one) => {
        await one.rename(one.currentGroup(key), title)
        return (group) => group.title === title
      })
    },
    // Unlike the other changes, this one is not redirected to a group that has replaced this one: the user may be
    // leaving the old group only to tidy up.
    async leave(key) {
      const one = await messenger()
      await one.leave(key)
      return groupIn(one, key)
    },
    async accept(key) {
      const one = await messenger()
      await one.acceptRequest(key)
      return groupIn(one, key)
    },
    async dismiss(key) {
      const one = await messenger()
      const { standing, title } = groupIn(one, key)
      if (standing === 'request') return one.dismissRequest(key)
      throw new ClientError('invalid-input', { code: 'still-group-member', title })
    },
    async recreate(key, reason) {
      const one = await messenger()
      return groupIn(one, await one.recreate(groupIn(one, key).key, reason))
    },
  }
}

/**
 * Returns the group with this key.
 * @throws ClientError `unknown-name`
 */
function groupIn(one: Pick<Messenger, 'conversation'>, key: string): Conversation {
  const group = one.conversation(key)
  if (group?.kind === 'group') return group
  throw new ClientError('unknown-name', 'Group not found.')
}
