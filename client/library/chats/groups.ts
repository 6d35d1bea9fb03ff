/** Implements `rookery.groups`. */

import type { CallOptions } from '../../core/connect.js'
import { throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import type { Conversation } from '../../messaging/events.js'
import { asManualReason } from '../../messaging/legacy/recreation-reasons.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Groups } from '../interface/groups.js'
import { withMessengerWithin } from '../messenger/call-limits.js'
import type { WaitLimits } from '../messenger/wait-for-condition.js'
import { changeGroupAndWait } from './group-changes.js'
import { createGroupLinksApi } from './group-links.js'

interface GroupDeps {
  readonly messenger: () => Promise<Messenger>
  /** Returns a messenger for read-only calls, which works even if the name does not list this device. */
  readonly reading: () => Promise<Messenger>
  readonly sendGroup: Groups['send']
  readonly sendFile: Groups['sendFile']
  readonly untilOf: (call?: CallOptions) => WaitLimits
}

export function createGroupsApi({
  messenger,
  reading,
  sendGroup,
  sendFile,
  untilOf,
}: GroupDeps): Groups {
  async function applyGroupChangeAndWait(
    key: string,
    call: CallOptions | undefined,
    change: (activeMessenger: Messenger) => Promise<(group: Conversation) => boolean>,
  ): Promise<Conversation> {
    // The timeout limits only the wait for the confirmation, because its error promises that the change continues.
    return withMessengerWithin(messenger, { signal: call?.signal }, async (activeMessenger) => {
      const request = () => change(activeMessenger)
      if (await changeGroupAndWait(activeMessenger, key, untilOf(call), request))
        return requireGroup(activeMessenger, activeMessenger.currentGroup(key))
      throwIfAborted(call?.signal)
      throw new ClientError('timeout', 'The change is not confirmed yet. Rookery keeps trying.')
    })
  }

  return {
    async list() {
      return (await reading()).conversations().filter(({ kind }) => kind === 'group')
    },
    async create(title, members, options) {
      const activeMessenger = await messenger()
      return requireGroup(
        activeMessenger,
        await activeMessenger.createGroup(title, members.map(normalizeName), options),
      )
    },
    send: sendGroup,
    sendFile,
    invite(key, names, call) {
      return applyGroupChangeAndWait(key, call, async (activeMessenger) => {
        const invited = names.map(normalizeName)
        await activeMessenger.invite(activeMessenger.currentGroup(key), invited)
        return ({ members }) => invited.every((name) => members.includes(name))
      })
    },
    letIn(key, text, call) {
      return applyGroupChangeAndWait(key, call, async (activeMessenger) => {
        const name = normalizeName(text)
        await activeMessenger.letIn(activeMessenger.currentGroup(key), name)
        return ({ members }) => members.includes(name)
      })
    },
    ...createGroupLinksApi(messenger, reading),
    remove(key, text, call) {
      return applyGroupChangeAndWait(key, call, async (activeMessenger) => {
        const name = normalizeName(text)
        await activeMessenger.remove(activeMessenger.currentGroup(key), name)
        return ({ members }) => !members.includes(name)
      })
    },
    changeRoles(key, change, call) {
      return applyGroupChangeAndWait(key, call, async (activeMessenger) => {
        const { allow = [], restrict = [] } = change ?? {}
        const promote = change?.promote?.map(normalizeName) ?? []
        const demote = change?.demote?.map(normalizeName) ?? []
        await activeMessenger.changeRoles(key, { promote, demote, allow, restrict })
        return ({ roles }) =>
          roles !== undefined &&
          promote.every((name) => roles.admins.includes(name)) &&
          !demote.some((name) => roles.admins.includes(name)) &&
          allow.every((right) => roles.rights.includes(right)) &&
          !restrict.some((right) => roles.rights.includes(right))
      })
    },
    rename(key, title, call) {
      return applyGroupChangeAndWait(key, call, async (activeMessenger) => {
        await activeMessenger.rename(activeMessenger.currentGroup(key), title)
        return (group) => group.title === title
      })
    },
    async setPicture(key, picture) {
      const activeMessenger = await messenger()
      const current = activeMessenger.currentGroup(key)
      await activeMessenger.setGroupPicture(current, picture)
      return requireGroup(activeMessenger, current)
    },
    picture: async (key) => (await reading()).groupPicture(key),
    async notes() {
      const activeMessenger = await messenger()
      return requireGroup(activeMessenger, await activeMessenger.openNotes())
    },
    // Unlike the other changes, this one is not redirected to a group that has replaced this one: the user may be
    // leaving the old group only to tidy up.
    leave: (key, call = {}) =>
      withMessengerWithin(messenger, call, async (activeMessenger) => {
        await activeMessenger.leave(key)
        return requireGroup(activeMessenger, key)
      }),
    async accept(key) {
      const activeMessenger = await messenger()
      await activeMessenger.acceptRequest(key)
      return requireGroup(activeMessenger, key)
    },
    async dismiss(key) {
      const activeMessenger = await messenger()
      const { standing, title } = requireGroup(activeMessenger, key)
      if (standing === 'request') return activeMessenger.dismissRequest(key)
      throw new ClientError('invalid-input', { code: 'still-group-member', title })
    },
    async recreate(key, reason) {
      const activeMessenger = await messenger()
      return requireGroup(
        activeMessenger,
        await activeMessenger.recreate(
          requireGroup(activeMessenger, key).key,
          asManualReason(reason),
        ),
      )
    },
  }
}

/**
 * Returns the group with this key.
 * @throws ClientError `unknown-name`
 */
function requireGroup(activeMessenger: Pick<Messenger, 'conversation'>, key: string): Conversation {
  const group = activeMessenger.conversation(key)
  if (group?.kind === 'group') return group
  throw new ClientError('unknown-name', 'Group not found.')
}
