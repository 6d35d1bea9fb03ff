/** Formats the top row of the chat: the title of the conversation and the state of the connection. */

import { displayTitleOf } from '../library/helpers.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { formatLifetime } from './text/lifetime.js'
import type { SuspensionData } from './text/suspension-lines.js'

type Conversation = ResultOf<'groups.list'>['groups'][number]

export interface HomeNodeState {
  readonly state: string
  readonly suspension?: SuspensionData
}

/**
 * @param conversation Undefined for a direct conversation that has no messages yet.
 * @param displayName The peer's display name, in a direct conversation.
 */
export function formatChatTitle(
  key: string,
  conversation: Conversation | undefined,
  displayName: string | undefined,
): string {
  const displayNameSuffix = displayName === undefined ? '' : ` (${displayName})`
  if (conversation === undefined) return key.slice(1) + displayNameSuffix
  const { kind, members, standing, isAwaited, lifetimeMs } = conversation
  const standings = {
    open: '',
    request: ' (message request: /accept, /dismiss or /block)',
    left: ' (you left)',
    removed: isAwaited ? ' (this device is not in it yet)' : ' (you were removed)',
  }
  const who =
    kind === 'pair' || members.length === 0 ? displayNameSuffix : ` (${members.join(', ')})`
  const ends = lifetimeMs > 0 ? ` (messages disappear after ${formatLifetime(lifetimeMs)})` : ''
  return displayTitleOf(conversation) + who + standings[standing] + ends
}

export function formatConnectionStatus(
  { isOnline }: Pick<HomeCalls, 'isOnline'>,
  homes: readonly HomeNodeState[],
): string {
  if (!isOnline) return 'offline: messages will be sent later'
  if (homes.some(({ suspension }) => suspension)) return 'your name is suspended'
  const live = homes.filter(({ state }) => state === 'live').length
  if (live === homes.length) return 'online'
  if (live > 0) return `online at ${live} of ${homes.length} home nodes`
  return homes.some(({ state }) => state === 'connecting') ? 'connecting' : 'no home node answers'
}
