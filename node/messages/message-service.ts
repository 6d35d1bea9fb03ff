/**
 * Wires up the node's handling of messages: the mailboxes (mailboxes/mailboxes.ts), its role as a home node
 * (mailboxes/home-node.ts), and the relay to other home nodes (relay/relay.ts).
 */

import type { SenderTag } from '../../client/mixnet/transport.js'
import type { Suspensions } from '../../cluster/orders/order-book.js'
import type { NameLookupResult, StoredCertificate, Timers } from '../../cluster/ports.js'
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { keysAllowedToLogIn, type Registration } from '../../proto/names/registration.js'
import type { CommitOrder, SendOutcome } from '../../proto/requests/messages.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { SeniorityOf } from '../mailboxes/fair-share.js'
import { createHomeNode, type HomeNode, notHomeError } from '../mailboxes/home-node.js'
import { type MailboxCounts, type Mailboxes, openMailboxes } from '../mailboxes/mailboxes.js'
import type { MailboxSettings } from '../mailboxes/settings.js'
import { type ClockDoubt, openSteadyClock, type SteadyClock } from '../mailboxes/steady-clock.js'
import type { QueuedMessageArrival, SentMessage } from '../mailboxes/store-message.js'
import type { Federation } from '../membership/federation.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'
import type { DeferredOverlay } from '../peers/peering.js'
import type { PresenceTable } from '../peers/presences.js'
import { createRelay, type Relay } from '../relay/relay.js'
import type { RelayCounts } from '../relay/relay-port.js'
import { createSentTimes } from '../relay/sent-times.js'
import { startSweeping } from '../sweeping.js'
import { createArrivalHints } from './arrival-hints.js'
import { countedEnvelopeBytes } from './envelope-size.js'
import { createMailboxForwarder } from './mailbox-forwarding.js'
import { createMessageRates, enforceRateLimit, type MessageRates } from './message-rates.js'

export interface MessagesDeps {
  readonly database: MailboxDatabase
  readonly settings: MailboxSettings
  readonly federation: Federation
  readonly names: { newest(name: string): StoredCertificate | undefined }
  readonly look: (name: string) => NameLookupResult
  readonly orders: Suspensions
  readonly seniorityOf?: SeniorityOf
  readonly routes: ReplyRoutes
  readonly timers: Timers
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  readonly nodeKey: Uint8Array
  readonly presences: Pick<PresenceTable, 'of' | 'all'>
  readonly overlay: Pick<DeferredOverlay, 'peers' | 'relay'>
  readonly push: (senderTag: SenderTag, body: ResponseBody) => void
  readonly onFault: (fault: unknown) => void
}

export interface MessageCounts extends MailboxCounts {
  /** The number of messages stored in a mailbox since the node started, and the number refused. */
  readonly stored: number
  readonly refused: number
  readonly outbox: RelayCounts
}

export interface MessageService {
  readonly mailboxes: Mailboxes
  readonly home: HomeNode
  readonly relay: Relay
  readonly rates: MessageRates
  /** Returns the steady time, by which messages expire. It never jumps, and may be behind calendar time. */
  now(): number
  /** Returns the calendar time in milliseconds since 1970, as well as this node knows it. */
  date(): number
  /** Returns how far the system clock is ahead of `now`. Add this to a steady time before it is sent to a client. */
  lead(): number
  /** Returns why the system clock is distrusted, or undefined while it is trusted. */
  clockDoubt(): ClockDoubt | undefined
  /**
   * Accepts a message for a name: stores it if this is one of the name's home nodes, and otherwise queues it for relay.
   * @returns The outcome. Its `untilMs` is calendar time.
   * @throws RefusedError `unknown-name`, `not-ready`, `rate-limited`, `malformed`, `superseded`, `stale`,
   *   `mailbox-full`, `busy`; `not-home` if the name has no home node, or if a commit asks for a free slot at a node
   *   that is not a home node; `not-owner` if the name is suspended, unless the message is a commit
   */
  take(message: SentMessage, order?: CommitOrder): Promise<SendOutcome>
  /**
   * Sets the listener that is called with the name whenever a message was stored in its mailbox. Call this once, at
   * startup.
   */
  onStored(listener: (name: string) => void): void
  /** Sets a listener like that of `onStored`, which also gets the devices that the message was queued for. */
  onArrived(listener: (name: string, arrivals: readonly QueuedMessageArrival[]) => void): void
  /** Handles a newly certified registration: drops the data of unlisted devices, and follows changed home nodes. */
  onCertified(certificate: Certificate): void
  counts(): MessageCounts
  /** Stops the service, and resolves when no write or maintenance is running any more. */
  close(): Promise<void>
}

export function createMessageService(given: MessagesDeps): MessageService {
  const { database, settings, federation, names, look, routes, elapsedMs, push, onFault } = given
  const clock = openSteadyClock({ database, wallMs: () => given.timers.now(), elapsedMs })
  const timers = withSteadyClock(given.timers, clock)
  const parts = { ...given, timers }
  const mailboxes = openMailboxes({
    database,
    settings,
    seniorityOf: given.seniorityOf,
    devicesOf: (name) => {
      const newest = names.newest(name)
      return newest && devicesUnlessRetired(newest.certificate.registration)
    },
  })
  const rates = createMessageRates(settings)
  const arrivals = createArrivalHints({ routes, push, clock: () => given.timers.now() })
  let onStored: (name: string) => void = () => undefined
  let onArrived: (name: string, arrivals: readonly QueuedMessageArrival[]) => void = () => undefined
  const home = createHomeNode({
    federation,
    look,
    orders: given.orders,
    mailboxes,
    rates,
    arrivals,
    onFault,
    clock,
    onStored(name, arrivals) {
      onStored(name)
      onArrived(name, arrivals)
    },
  })
  const relay = createNodeRelay(parts, home, clock)
  const forwarder = createMailboxForwarder({
    database,
    mailboxes,
    relay,
    names,
    elapsedMs,
    isHomeOf: home.isHomeOf,
    retentionMs: () => federation.current.policy.retentionMs,
    leftMs: settings.leftMs,
  })
  const stopSweeping = startSweeping({
    timers,
    sweepMs: settings.sweepMs,
    async sweep() {
      if (clock.doubt() !== undefined && isClockConfirmed(parts)) clock.trustSystemClock()
      await clock.saveIfDue()
      // Sweep first, so that expired and dropped messages are not forwarded.
      return (await mailboxes.sweepOneStep(clock.now(), clock.date())) || forwarder.step()
    },
    onFault,
  })
  const lead = () => clock.lead().byClockMs
  return {
    mailboxes,
    home,
    relay,
    rates,
    now: clock.now,
    date: clock.date,
    lead,
    clockDoubt: clock.doubt,
    async take(message, order) {
      const outcome = await storeOrRelayMessage(
        { home, relay, rates, now: clock.now },
        given.orders,
        message,
        order,
      )
      return outcome.outcome === 'conflict'
        ? outcome
        : { ...outcome, untilMs: outcome.untilMs + lead() }
    },
    onStored(listener) {
      onStored = listener
    },
    onArrived(listener) {
      onArrived = listener
    },
    onCertified({ registration }) {
      mailboxes
        .dropDataOfUnlistedDevices(registration.name, devicesUnlessRetired(registration))
        .catch(onFault)
      relay.registered(registration.name)
      forwarder.registered(registration.name).catch(onFault)
    },
    counts() {
      const outbox = relay.counts()
      const oldestMs = outbox.oldestMs && outbox.oldestMs + lead()
      return { ...mailboxes.counts(), ...home.counts, outbox: { ...outbox, oldestMs } }
    },
    async close() {
      await stopSweeping()
      await relay.close()
      await database.waitForQueuedWrites()
    },
  }
}

function withSteadyClock({ after, defer }: Timers, { now }: SteadyClock): Timers {
  return { now, after, defer }
}

async function storeOrRelayMessage(
  { home, relay, rates, now }: Pick<MessageService, 'home' | 'relay' | 'rates' | 'now'>,
  orders: Suspensions,
  message: SentMessage,
  order: CommitOrder | undefined,
): Promise<SendOutcome> {
  const { recipient } = message
  const nowMs = now()
  let registration: Registration
  try {
    registration = home.registration(recipient)
  } catch (error) {
    // Members who were away still need the commits of a group whose creator has retired her name.
    const isGone = error instanceof RefusedError && error.code === 'unknown-name'
    const known = isGone && order !== undefined ? home.placed(message, order) : undefined
    if (known === undefined) throw error
    return known
  }
  if (home.isHomeOf(registration)) return home.keep(registration, message, nowMs, order)
  if (order === undefined) orders.assertNotSuspended(recipient)
  if (registration.homeNodes.length === 0) {
    throw notHomeError('This name has no home node and cannot receive messages.')
  }
  if (order !== undefined) {
    // This node may have been the group's sequencer before the name moved. Members may still ask which slots are taken.
    const known = home.placed(message, order)
    if (known !== undefined) return known
    throw notHomeError('Only a home node of the name accepts ordered messages.')
  }
  countedEnvelopeBytes(message.envelope)
  enforceRateLimit(
    rates.ofRecipient,
    recipient,
    nowMs,
    'Too many messages for this name. Try again later.',
  )
  return { outcome: 'queued', untilMs: (await relay.take(message)).untilMs }
}

/** Returns the devices for which this node stores data. A retired name has none. */
function devicesUnlessRetired(registration: Registration): readonly Uint8Array[] {
  return registration.action === 'retire' ? [] : keysAllowedToLogIn(registration)
}

function createNodeRelay(deps: MessagesDeps, home: HomeNode, clock: SteadyClock): Relay {
  const { database, federation, names, timers, nodeKey, presences, overlay, onFault } = deps
  const retentionMs = () => federation.current.policy.retentionMs
  return createRelay({
    database,
    names,
    timers,
    onFault,
    random: Math.random,
    self: bytesToHex(nodeKey),
    peers: () => overlay.peers(),
    members: () => federation.current.members.map((member) => bytesToHex(member.nodeKey)),
    isPresent: (node) => presences.of(hexToBytes(node)) !== undefined,
    present: () => presences.all().map(({ presence }) => bytesToHex(presence.nodeKey)),
    relay: (to, message) => overlay.relay(to, message),
    deliverHere: (message) => home.handleRelayed(message),
    retentionMs,
    sentTimes: createSentTimes(clock, retentionMs),
  })
}

/**
 * Returns whether a quorum of members, including this one, agrees with the system clock. A member that is present
 * agrees, because presences with a very different time are ignored. So dishonest members alone cannot confirm a wrong
 * time.
 */
function isClockConfirmed({ federation, presences, nodeKey }: MessagesDeps): boolean {
  const { members, quorum } = federation.current
  const agreeing = members.filter(
    (member) => equalBytes(member.nodeKey, nodeKey) || presences.of(member.nodeKey) !== undefined,
  )
  return members.length > 1 && agreeing.length >= quorum
}
