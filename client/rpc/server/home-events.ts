/** What happens in a home, as programs and commands are told of it: docs/serve.md has the table. */

import type { Messenger, Rookery, RookeryEvent } from '../../library/index.js'
import { contactData, historyData, homeData, pollData } from '../answers/answer-data.js'
import { conversationData, joiningData } from '../answers/message-data.js'
import { placedData, progressData } from './methods.js'

export type HomeEvent = NonNullable<ReturnType<typeof homeEventOf>>

/** By the names of their notifications: the compiler finds one that is missing here. */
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
  warning: true,
}

/** @returns undefined: it is about a request, and not about the home */
export function homeEventOf(event: RookeryEvent, messenger: Pick<Messenger, 'conversation'>) {
  switch (event.kind) {
    case 'message':
    case 'state-change':
    case 'message-changed':
      return { kind: event.kind, data: placedData(event.message) }
    case 'message-removed': {
      const { kind, conversation, key, id } = event
      return { kind, data: { conversation, key, id } }
    }
    case 'conversation-deleted':
      return { kind: event.kind, data: { conversation: event.conversation } }
    case 'contact-changed':
      return { kind: event.kind, data: contactData(messenger, event.contact) }
    case 'profile-changed':
      return { kind: event.kind, data: { name: event.name } }
    case 'group-changed':
      return { kind: event.kind, data: conversationData(event.conversation) }
    case 'joining-changed':
      return { kind: event.kind, data: joiningData(event.joining) }
    case 'home-state':
      return { kind: event.kind, data: { homes: event.homes.map(homeData) } }
    case 'file-progress':
      return { kind: event.kind, data: progressData(event) }
    case 'history-progress':
      return { kind: event.kind, data: historyData(event) }
    case 'poll-changed':
      return { kind: event.kind, data: pollData(event.poll) }
    case 'warning': {
      const { kind, code, sentence, conversation } = event
      return { kind, data: { code, sentence, conversation } }
    }
    default:
      return undefined
  }
}

/** Tells all that happens from now on. Messages stay new. @returns how to stop */
export async function followHome(
  rookery: Pick<Rookery, 'messenger' | 'onEvent'>,
  tell: (event: HomeEvent) => void,
): Promise<() => void> {
  const messenger = await rookery.messenger()
  return rookery.onEvent((event) => {
    const told = homeEventOf(event, messenger)
    if (told !== undefined) tell(told)
  })
}
