/**
 * The relay: accepts clients' messages for names with other home nodes, and retries until a home node has stored them.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { outboxSweepMs } from './limits.js'
import { homeNodesOf, type NextHopDeps } from './next-hops.js'
import { defaultOutboxLimits, type OutboxLimits, openOutbox } from './outbox.js'
import { OutboxSender } from './outbox-sender.js'
import { proxyToHomeNode } from './proxy.js'
import type { RelayPort } from './relay-port.js'
import type { SentTimes } from './sent-times.js'

export interface RelayDeps extends NextHopDeps {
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
export function createRelay(deps: RelayDeps): Relay {
  const { database, deliverHere, sentTimes, retentionMs, timers, onFault } = deps
  const outbox = openOutbox(database, deps.limits ?? defaultOutboxLimits)
  const sender = new OutboxSender({ ...deps, outbox })
  let isClosed = false
  let cancelSweep = () => {}

  function scheduleSweep(): void {
    cancelSweep = timers.after(outboxSweepMs, () => {
      outbox.expireOverdueAndPruneTraces(timers.now()).then(
        () => {
          if (!isClosed) scheduleSweep()
        },
        (fault: unknown) => {
          if (!isClosed) onFault(fault)
        },
      )
    })
  }
  scheduleSweep()

  function assertHasHomeNodes(name: string): void {
    const homes = homeNodesOf(deps, name)
    if (homes === undefined) throw new RefusedError('unknown-name', `${name} is not registered.`)
    if (homes.length > 0) return
    throw new RefusedError('not-home', `${name} has no home node and cannot receive messages.`)
  }

  return {
    async take(message) {
      assertHasHomeNodes(message.recipient)
      const nowMs = timers.now()
      // A send time in the future must not extend the retention of the message.
      const expiresAtMs = Math.min(message.sentAtMs, nowMs) + retentionMs()
      if (expiresAtMs <= nowMs) throw new RefusedError('stale', 'The message has expired.')
      const taken = await outbox.enqueue(message, expiresAtMs)
      sender.rescheduleRecipient(message.recipient)
      return taken
    },
    takeOver(message, expiresAtMs, state) {
      outbox.enqueueFromMovedMailbox(message, expiresAtMs, state)
      // The sender defers its work, so it reads the outbox only after this transaction.
      sender.rescheduleRecipient(message.recipient)
    },
    stateOf: (...asked) => outbox.deliveryStateOf(...asked),
    counts: () => outbox.counts(),
    async takeFromNode(from, message) {
      try {
        const sentAtMs = sentTimes.ofDate(message.sentAtMs)
        const outcome = await deliverHere({ ...message, sentAtMs })
        const isElsewhere = outcome.refusal?.code === 'not-home' && message.carried !== true
        return isElsewhere ? await proxyToHomeNode(deps, from, message) : outcome
      } catch (fault) {
        if (!isClosed) onFault(fault)
        throw fault
      }
    },
    connected: (node) => sender.handleNodeConnected(node),
    registered: (name) => sender.rescheduleRecipient(name),
    async close() {
      isClosed = true
      cancelSweep()
      sender.close()
      await database.waitForQueuedWrites()
    },
  }
}
