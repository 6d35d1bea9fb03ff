/** The interface of the relay that request handlers use. See docs/protocol/messages.md, "Relays". */
import type { DeliveryState } from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'

export interface RelayPort {
  /**
   * Queues a message for another home node. It is durable once this resolves. A repeat with the same recipient and id
   * changes nothing.
   * @returns The time until which the relay tries to deliver the message.
   * @throws RefusedError `unknown-name` (also for a retired name), `not-home` (the name lists no home node), `stale`
   *   (expired), `mailbox-full` (too much is queued for this recipient), `busy` (too much is queued in total)
   * @throws StoreFault
   */
  take(message: RelayedMessage): Promise<{ readonly untilMs: number }>
  /**
   * Returns the delivery state of a relayed message:
   * - `queued`, or `stored` once a home node has it.
   * - `expired` if its retention has ended, or the name was retired meanwhile.
   * - `fetched` only for a message that a device had fetched from a local mailbox. Otherwise only home nodes know that.
   * - `unknown` if this node did not relay the message, or the receipt key is wrong.
   */
  stateOf(recipient: string, messageId: Uint8Array, receiptKey: Uint8Array): DeliveryState
  counts(): RelayCounts
  /** Stops relaying. Queued messages are sent after the next start. */
  close(): Promise<void>
}

export interface RelayCounts {
  readonly queued: number
  /** The total size of the queued messages. */
  readonly bytes: number
  /** The percentage of the outbox's limit in use, by number of messages or by bytes, whichever is higher. */
  readonly percentFull: number
  /** The send time of the oldest queued message, in milliseconds since 1970. */
  readonly oldestMs: number | undefined
  /** The number of messages that home nodes have stored since this node started. */
  readonly delivered: number
  /** The number of messages given up since this node started. */
  readonly expired: number
}
