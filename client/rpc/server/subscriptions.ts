/** Sends the events of a home to the programs that have subscribed. */

import type { Message, MessagesOptions, Rookery, RookeryEvent } from '../../library/index.js'
import type { RpcConnection } from '../connection/rpc-connection.js'
import { homeEventOf } from './home-events.js'
import { messageDataWithPosition } from './methods.js'

export interface Subscriptions {
  add(connection: RpcConnection): void
  remove(connection: RpcConnection): void
}

/** The source of events and messages: the library instance of one name. */
interface MessageSource extends Pick<Rookery, 'messenger' | 'onEvent'> {
  readonly messages: (options: MessagesOptions) => AsyncIterable<Message>
}

/**
 * Creates the subscriptions of one name. All subscribers receive the same events. A message that arrived while there
 * was no subscriber goes to the next one. Once a message has been written to any subscriber, it is marked as read, as
 * it would be by `rookery inbox`.
 */
export function createSubscriptions(rookery: MessageSource): Subscriptions {
  const subscribed = new Set<RpcConnection>()
  let listening: AbortController | undefined

  function broadcast(event: string, data: object): void {
    for (const connection of subscribed) connection.notify(event, data)
  }

  async function forwardMessages(signal: AbortSignal): Promise<void> {
    for await (const message of rookery.messages({ notes: true, signal })) {
      // Leaving the loop keeps this message unread for the next subscriber.
      if (signal.aborted || !(await deliverMessage(messageDataWithPosition(message)))) return
    }
  }

  /**
   * Sends a message to all subscribers.
   * @returns False if it could not be written to any, and none is left.
   */
  async function deliverMessage(message: object): Promise<boolean> {
    const told = new Set<RpcConnection>()
    for (;;) {
      const others = [...subscribed].filter((one) => !told.has(one))
      if (others.length === 0) return false
      for (const one of others) told.add(one)
      try {
        await Promise.any(others.map((one) => one.tell('message', message)))
        return true
      } catch {
        // All of these connections have closed.
        for (const one of others) remove(one)
      }
    }
  }

  function startListening(): void {
    const controller = new AbortController()
    listening = controller
    const stop = rookery.onEvent((event) => void forwardEvent(event))
    controller.signal.addEventListener('abort', stop)
    forwardMessages(controller.signal).catch((error: unknown) => {
      const sentence = error instanceof Error ? error.message : String(error)
      broadcast('warning', { code: 'trouble', sentence })
    })
  }

  async function forwardEvent(event: RookeryEvent): Promise<void> {
    // Messages are sent by `forwardMessages` instead, which keeps each one until a subscriber has received it.
    const told =
      event.kind === 'message' ? undefined : homeEventOf(event, await rookery.messenger())
    if (told !== undefined) broadcast(told.kind, told.data)
  }

  function remove(connection: RpcConnection): void {
    subscribed.delete(connection)
    if (subscribed.size > 0) return
    listening?.abort()
    listening = undefined
  }

  return {
    remove,
    add(connection) {
      if (subscribed.has(connection) || connection.signal.aborted) return
      subscribed.add(connection)
      connection.signal.addEventListener('abort', () => remove(connection))
      if (listening === undefined) startListening()
    },
  }
}
