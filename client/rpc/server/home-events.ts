/** The events of a home, as programs and commands receive them. docs/serve.md lists them. */

import type { Messenger, Rookery, RookeryEvent } from '../../library/index.js'
import {
  contactToJson,
  historyTransferData,
  homeStateData,
  pollToJson,
} from '../answers/json-results.js'
import {
  conversationToJson,
  fileProgressData,
  joinRequestData,
  messageDataWithPosition,
} from '../answers/message-data.js'
import { freshnessToJson } from '../answers/notice-data.js'

export type HomeEvent = NonNullable<ReturnType<typeof toHomeNotification>>

/** The method names of all event notifications. The type makes the compiler report a missing one. */
export const homeEventKinds: Readonly<Record<HomeEvent['kind'], true>> = {
  message: true,
  'state-change': true,
  'message-changed': true,
  'message-removed': true,
  'conversation-deleted': true,
  'contact-changed': true,
  'profile-changed': true,
  'group-changed': true,
  'joining-changed': true,
  'home-state': true,
  'file-progress': true,
  'history-progress': true,
  'poll-changed': true,
  'freshness-changed': true,
  warning: true,
}

/**
 * Converts a library event to a notification. Returns undefined for an event that reports the progress of a request.
 * @param ownName The user's name, whose mentions are reported.
 */
export function toHomeNotification(
  event: RookeryEvent,
  messenger: Pick<Messenger, 'conversation'>,
  ownName?: string,
) {
  switch (event.kind) {
    case 'message':
    case 'state-change':
    case 'message-changed':
      return { kind: event.kind, data: messageDataWithPosition(event.message, ownName) }
    case 'message-removed': {
      const { kind, conversation, key, id } = event
      return { kind, data: { conversation, key, id } }
    }
    case 'conversation-deleted':
      return { kind: event.kind, data: { conversation: event.conversation } }
    case 'contact-changed':
      return { kind: event.kind, data: contactToJson(messenger, event.contact) }
    case 'profile-changed':
      return { kind: event.kind, data: { name: event.name } }
    case 'group-changed':
      return { kind: event.kind, data: conversationToJson(event.conversation) }
    case 'joining-changed':
      return { kind: event.kind, data: joinRequestData(event.joining) }
    case 'home-state':
      return { kind: event.kind, data: { homes: event.homes.map(homeStateData) } }
    case 'file-progress':
      return { kind: event.kind, data: fileProgressData(event) }
    case 'history-progress':
      return { kind: event.kind, data: historyTransferData(event) }
    case 'poll-changed':
      return { kind: event.kind, data: pollToJson(event.poll) }
    case 'warning': {
      const { kind, code, sentence, conversation } = event
      return { kind, data: { code, sentence, conversation } }
    }
    case 'freshness-changed':
      return { kind: event.kind, data: freshnessToJson(event.freshness) }
    // These are warnings, because older commands ignore a notification that they do not know.
    case 'name-warning':
    case 'federation-recovery':
    case 'name-conflict': {
      const { sentence } = event.kind === 'name-warning' ? event.warning : event
      const data = { code: event.kind, sentence, conversation: undefined }
      return { kind: 'warning' as const, data }
    }
    default:
      return undefined
  }
}

/**
 * Subscribes to all further events of the home, without marking messages as read. If the name is suspended, the
 * listener first gets the current `home-state`, which would otherwise not change until a lift.
 * @returns A function that unsubscribes.
 */
export async function subscribeToHome(
  rookery: Pick<Rookery, 'messenger' | 'onEvent' | 'name'>,
  listener: (event: HomeEvent) => void,
): Promise<() => void> {
  const messenger = await rookery.messenger()
  const { homes } = messenger
  if (homes.some(({ suspension }) => suspension))
    listener({ kind: 'home-state', data: { homes: homes.map(homeStateData) } })
  return rookery.onEvent((event) => {
    const homeEvent = toHomeNotification(event, messenger, rookery.name)
    if (homeEvent !== undefined) listener(homeEvent)
  })
}
