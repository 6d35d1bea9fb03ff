/**
 * The relay: accepts clients' messages for names with other home nodes, and retries until a home node has stored them.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { carry } from './carrier.js'
import { homesOf, type NextHopParts } from './next-hops.js'
import { defaultOutboxLimits, type OutboxLimits, openOutbox } from './outbox.js'
import type { RelayPort } from './relay-port.js'
import { Sender } from './sender.js'
import type { SentTimes } from './sent-times.js'

/** The interval between sweeps of the outbox. An expired message is never sent, however late it is swept. */
export const sweepMs = 600_000

export interface RelayParts extends NextHopParts {
  readonly database: MailboxDatabase
  /** Sends a message to a connected node. Rejects if the outcome is unknown. */
  readonly relay: (to: NodeId, message: RelayedMessage) => Promise<RelayOutcome>
  /**
   * Stores a message in a local mailbox. The outcome is `not-home` if this is not a home node of the recipient. Rejects
   * only on a fault.
   */
  readonly deliverHere: (message: RelayedMessage) => Promise<RelayOutcome>
  readonly sentTimes: SentTimes
  /** Returns the message retention in the newest manifest's policy. */
  readonly retentionMs: () => number
  readonly timers: Timers
  readonly onFault: (fault: unknown) => void
  readonly limits?: OutboxLimits | undefined
}

export interface Relay extends RelayPort {
  /** Handles a message from another node: stores it in a local mailbox, or proxies it to a connected home node. */
  takeFromNode(from: NodeId, message: RelayedMessage): Promise<RelayOutcome>
  /**
   * Queues a message from a local mailbox whose name has moved away. Must run inside a transaction.
   * @throws RefusedError `malformed`, `mailbox-full`, `busy`. Nothing has changed in that case.
   */
  takeOver(message: RelayedMessage, expiresAtMs: number, state: 'stored' | 'fetched'): void
  /** Handles a newly connected node by trying at once the messages that wait for it. */
  connected(node: NodeId): void
  /** Handles a newly certified registration of a name, whose home nodes may have changed. */
  registered(name: string): void
}

/**
 * Creates the relay, and starts sending what is queued in its outbox.
 * @throws StoreFault
 */
export function createRelay(parts: RelayParts): Relay {
  const { database, deliverHere, sentTimes, retentionMs, timers, onFault } = parts
  const outbox = openOutbox(database, parts.limits ?? defaultOutboxLimits)
  const sender = new Sender({ ...parts, outbox })
  let isClosed = false
  let callOffSweep = () => {}

  function sweepLater(): void {
    callOffSweep = timers.after(sweepMs, () => {
      outbox.sweep(timers.now()).then(
        () => {
          if (!isClosed) sweepLater()
        },
        (fault: unknown) => {
          if (!isClosed) onFault(fault)
        },
      )
    })
  }
  sweepLater()

  function expectHomes(name: string): void {
    const homes = homesOf(parts, name)
    if (homes === undefined) throw new RefusedError('unknown-name', `${name} is not registered.`)
    if (homes.length > 0) return
    throw new RefusedError('not-home', `${name} has no home node and cannot receive messages.`)
  }

  return {
    async take(message) {
      expectHomes(message.recipient)
      const nowMs = timers.now()
      // A send time in the future must not extend the retention of the message.
      const expiresAtMs = Math.min(message.sentAtMs, nowMs) + retentionMs()
      if (expiresAtMs <= nowMs) throw new RefusedError('stale', 'The message has expired.')
      const taken = await outbox.take(message, expiresAtMs)
      sender.changed(message.recipient)
      return taken
    },
    takeOver(message, expiresAtMs, state) {
      outbox.takeOver(message, expiresAtMs, state)
      // The sender defers its work, so it reads the outbox only after this transaction.
      sender.changed(message.recipient)
    },
    stateOf: (...asked) => outbox.stateOf(...asked),
    counts: () => outbox.counts(),
    async takeFromNode(from, message) {
      try {
        const sentAtMs = sentTimes.ofDate(message.sentAtMs)
        const outcome = await deliverHere({ ...message, sentAtMs })
        const isElsewhere = outcome.refusal?.code === 'not-home' && message.carried !== true
        return isElsewhere ? await carry(parts, from, message) : outcome
      } catch (fault) {
        if (!isClosed) onFault(fault)
        throw fault
      }
    },
    connected: (node) => sender.connected(node),
    registered: (name) => sender.changed(name),
    async close() {
      isClosed = true
      callOffSweep()
      sender.close()
      await database.settled()
    },
  }
}
