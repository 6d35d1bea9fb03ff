/** Puts together all parts that handle messages: mailboxes, this node as a home node, and the relay to others. */

import type { SenderTag } from '../../client/mixnet/carrier.js'
import type { Known, StoredCertificate, Timers } from '../../cluster/ports.js'
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { loginKeys, type Registration } from '../../proto/names/registration.js'
import type { CommitOrder, SendOutcome } from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import type { ResponseBody } from '../../proto/requests/requests.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { createHomeNode, type HomeNode, notHome } from '../mailboxes/home-node.js'
import { type MailboxCounts, type Mailboxes, openMailboxes } from '../mailboxes/mailboxes.js'
import type { MailboxSettings } from '../mailboxes/settings.js'
import { type ClockDoubt, openSteadyClock, type SteadyClock } from '../mailboxes/steady-clock.js'
import type { Arrival } from '../mailboxes/store-message.js'
import type { Federation } from '../membership/federation.js'
import type { ReplyRoutes } from '../mixnet/reply-routes.js'
import type { LateOverlay } from '../peers/peering.js'
import type { Presences } from '../peers/presences.js'
import { createRelay, type Relay } from '../relay/relay.js'
import type { RelayCounts } from '../relay/relay-port.js'
import { createSentTimes } from '../relay/sent-times.js'
import { startSweeping } from '../sweeping.js'
import { createArrivalHints } from './arrival-hints.js'
import { countedBytes } from './envelope-size.js'
import { createHandingOn } from './handing-on.js'
import { createMessageRates, expectRate, type MessageRates } from './message-rates.js'

export interface MessagesParts {
  readonly database: MailboxDatabase
  readonly settings: MailboxSettings
  readonly federation: Federation
  readonly names: { newest(name: string): StoredCertificate | undefined }
  readonly look: (name: string) => Known
  readonly routes: ReplyRoutes
  readonly timers: Timers
  /** Milliseconds since some moment, which no clock that is set changes. */
  readonly elapsedMs: () => number
  readonly nodeKey: Uint8Array
  readonly presences: Pick<Presences, 'of' | 'all'>
  readonly overlay: Pick<LateOverlay, 'peers' | 'relay'>
  readonly push: (senderTag: SenderTag, body: ResponseBody) => void
  readonly onFault: (fault: unknown) => void
}

export interface MessageCounts extends MailboxCounts {
  /** Since the start: messages that came into a mailbox, and those that were refused. */
  readonly stored: number
  readonly refused: number
  readonly outbox: RelayCounts
}

export interface MessageService {
  readonly mailboxes: Mailboxes
  readonly home: HomeNode
  readonly relay: Relay
  readonly rates: MessageRates
  /** The time by which messages expire. It never jumps, and may be behind the date. */
  now(): number
  /** Milliseconds since 1970, as well as this node knows. */
  date(): number
  /** How far the machine's clock is ahead of `now`: what clients are told is a date. */
  lead(): number
  /** Why the machine's clock is not used; undefined while it is. */
  clockDoubt(): ClockDoubt | undefined
  /**
   * Takes a message for a name: keeps it when this is one of its home nodes, else takes it for relay.
   * @returns until when, as a date
   * @throws RefusedError as Home.keep and RelaySide.take; `not-home` also for an order that is not ours to give
   */
  take(message: RelayedMessage, order?: CommitOrder): Promise<SendOutcome>
  /** Calls back with the name whenever something was stored in its mailbox here. Once, at the start. */
  onStored(listener: (name: string) => void): void
  /** The same with the devices that it came for. */
  onArrived(listener: (name: string, arrivals: readonly Arrival[]) => void): void
  /** Drops what is kept for devices that a name no longer lists. */
  onCertified(certificate: Certificate): void
  counts(): MessageCounts
  /** Resolves when nothing is being stored or swept any more. */
  close(): Promise<void>
}

export function createMessageService(given: MessagesParts): MessageService {
  const { database, settings, federation, names, look, routes, elapsedMs, push, onFault } = given
  const clock = openSteadyClock({ database, wallMs: () => given.timers.now(), elapsedMs })
  const timers = steadied(given.timers, clock)
  const parts = { ...given, timers }
  const mailboxes = openMailboxes({
    database,
    settings,
    devicesOf: (name) => {
      const newest = names.newest(name)
      return newest && listedDevices(newest.certificate.registration)
    },
  })
  const rates = createMessageRates(settings)
  const arrivals = createArrivalHints({ routes, push, clock: () => given.timers.now() })
  let onStored: (name: string) => void = () => undefined
  let onArrived: (name: string, arrivals: readonly Arrival[]) => void = () => undefined
  const home = createHomeNode({
    federation,
    look,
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
  const relay = relayOf(parts, home, clock)
  const handingOn = createHandingOn({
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
      if (clock.doubt() !== undefined && isClockConfirmed(parts)) clock.believe()
      await clock.keepMark()
      // What has expired or was dropped goes first: it is not handed on.
      return (await mailboxes.sweep(clock.now(), clock.date())) || handingOn.step()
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
      const taken = await take({ home, relay, rates, now: clock.now }, message, order)
      return taken.outcome === 'conflict' ? taken : { ...taken, untilMs: taken.untilMs + lead() }
    },
    onStored(listener) {
      onStored = listener
    },
    onArrived(listener) {
      onArrived = listener
    },
    onCertified({ registration }) {
      mailboxes.keepOnly(registration.name, listedDevices(registration)).catch(onFault)
      relay.registered(registration.name)
      handingOn.registered(registration.name).catch(onFault)
    },
    counts() {
      const outbox = relay.counts()
      const oldestMs = outbox.oldestMs && outbox.oldestMs + lead()
      return { ...mailboxes.counts(), ...home.counts, outbox: { ...outbox, oldestMs } }
    },
    async close() {
      await stopSweeping()
      await relay.close()
      await database.settled()
    },
  }
}

function steadied({ after, defer }: Timers, { now }: SteadyClock): Timers {
  return { now, after, defer }
}

async function take(
  { home, relay, rates, now }: Pick<MessageService, 'home' | 'relay' | 'rates' | 'now'>,
  message: RelayedMessage,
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
  if (registration.homeNodes.length === 0) {
    throw notHome('This name has no home node and cannot receive messages.')
  }
  if (order !== undefined) {
    // It was a home of the name when it gave places, and members may still ask which are taken.
    const known = home.placed(message, order)
    if (known !== undefined) return known
    throw notHome('Only a home node of the name accepts ordered messages.')
  }
  countedBytes(message.envelope)
  expectRate(
    rates.ofRecipient,
    recipient,
    nowMs,
    'Too many messages for this name. Try again later.',
  )
  return { outcome: 'queued', untilMs: (await relay.take(message)).untilMs }
}

/** The devices for which something is kept. */
function listedDevices(registration: Registration): readonly Uint8Array[] {
  return registration.action === 'retire' ? [] : loginKeys(registration)
}

function relayOf(parts: MessagesParts, home: HomeNode, clock: SteadyClock): Relay {
  const { database, federation, names, timers, nodeKey, presences, overlay, onFault } = parts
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
    deliverHere: (message) => home.takeRelayed(message),
    retentionMs,
    sentTimes: createSentTimes(clock, retentionMs),
  })
}

/**
 * Whether most members of the federation, this one included, have the time of the machine's clock: presences of other
 * times are not taken. So those that lie cannot make up a time.
 */
function isClockConfirmed({ federation, presences, nodeKey }: MessagesParts): boolean {
  const { members, quorum } = federation.current
  const agreeing = members.filter(
    (member) => equalBytes(member.nodeKey, nodeKey) || presences.of(member.nodeKey) !== undefined,
  )
  return members.length > 1 && agreeing.length >= quorum
}
