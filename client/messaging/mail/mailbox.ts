/** Opens and runs our own mailbox, at all home nodes of our name. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { WaitingMessage } from '../../../proto/requests/messages.js'
import type { RingPlace } from '../../../proto/requests/push.js'
import type { Context, OnlineLane } from '../../core/context.js'
import {
  backgroundDeadline,
  type Deadline,
  remainingMs,
  resultWithinTimeout,
  sleep,
  withRetries,
} from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { mostInformativeError } from '../../core/requests/failures.js'
import { readDirectEnvelope } from './direct-envelope.js'
import { HomeMailbox, type HomeMailboxDeps } from './home-mailbox.js'
import { createIncomingEnvelopes, type EnvelopeOutcome } from './incoming-envelopes.js'
import type { Mailbox, MailboxOptions, RecipientInfo } from './mail.js'
import type { PushSetting } from './published-push-token.js'
import {
  createRecipientDirectory,
  expectHomeNodes,
  type RecipientDirectory,
} from './recipient-directory.js'
import {
  type MailboxTimings,
  mailboxTimings,
  outageLookupRounds,
  recentNameChangeMs,
} from './timings.js'

/**
 * Opens the mailbox of one device of a name. It resolves once the name's home nodes are known. The logins continue in
 * the background, and are repeated whenever a home node has been unreachable.
 * @param context The result of `contextOf(client)`. Closing the client closes the mailbox too.
 * @param options Passing the `addressees` of the same context saves the sender another lookup of our own name.
 * @param deadline The deadline for looking the name up.
 * @throws ClientError `unknown-name`, `no-mailbox`, `not-owner` (the name does not list the device), and the errors of
 *   node requests
 */
export async function openMailbox(
  context: Context,
  options: MailboxOptions & { readonly addressees?: RecipientDirectory | undefined },
  deadline: Deadline,
  timings: MailboxTimings = mailboxTimings,
): Promise<Mailbox> {
  const online = await context.onlineAs(options.name, deadline)
  try {
    const shared = online.context === context ? options.addressees : undefined
    const recipients = shared ?? createRecipientDirectory(online.context)
    await prefetchLoginChallenges(online.context, options.name, deadline)
    const own = await withRetries(
      () => recipients.findOwn(options.name, deadline),
      retryWhilePending,
      deadline,
    )
    expectHomeNodes(own)
    if (!own.devices.some((key) => equalBytes(key, options.device.publicKey))) {
      const reason = `This device has not been added to '${own.name}' and has no mailbox.`
      throw new ClientError('not-owner', reason)
    }
    return new OpenMailbox(online, recipients, options, timings, own)
  } catch (error) {
    await online.leave()
    throw error
  }
}

/**
 * Requests login challenges from the name's last known home nodes, so that they arrive while the name is being looked
 * up.
 */
async function prefetchLoginChallenges(
  { federation, memory }: Context,
  name: string,
  deadline: Deadline,
): Promise<void> {
  const { homeNodes = [] } = (await memory.loadCertificate(name))?.registration ?? {}
  for (const address of homeNodes.map((nodeKey) => federation.introducedAddressOf(nodeKey))) {
    if (address !== undefined)
      federation.challenges.prefetch(address, 'login', federation.quickRequestDeadline(deadline))
  }
}

/**
 * The retry policy for our own lookup. A name that was registered a moment ago may still be `pending` at the node that
 * is asked.
 */
const retryWhilePending = {
  codes: ['pending'],
  delays: { firstMs: 250, longestMs: 2_000 },
} as const

class OpenMailbox implements Mailbox {
  readonly #online: OnlineLane
  readonly #context: Context
  readonly #recipients: RecipientDirectory
  readonly #timings: MailboxTimings
  readonly #deps: HomeMailboxDeps
  readonly #listeners = new Set<() => void>()
  readonly #stop = new AbortController()
  readonly #unsubscribe: readonly (() => void)[]
  readonly #watchingHomeNodes: Promise<void>
  /** One mailbox for each home node, in order of preference. */
  #homeMailboxes: readonly HomeMailbox[] = []
  /** Resolves when the mailboxes at home nodes that the name no longer lists have closed. */
  #closingFormerHomes: Promise<void> = Promise.resolve()
  #closing: Promise<void> | undefined
  #isFollowing = false
  #pushSetting: PushSetting | undefined
  #checkingSuspension: Promise<void> | undefined

  constructor(
    online: OnlineLane,
    recipients: RecipientDirectory,
    { name, device, take, keyPackages, words, positions, onRead = async () => {} }: MailboxOptions,
    timings: MailboxTimings,
    own: RecipientInfo,
  ) {
    const { context } = online
    this.#online = online
    this.#context = context
    this.#recipients = recipients
    this.#timings = timings
    const onChange = () => this.#emitChange()
    const incoming = createIncomingEnvelopes(take, context.tell)
    const ring = () => this.#pushSetting
    const isOnlyDevice = own.sequence === 0 && own.devices.length === 1
    const isNameChangeRecent = () => context.federation.timeMs - own.issuedAtMs < recentNameChangeMs
    const ofDevice = { name, device, keyPackages, words, isOnlyDevice, isNameChangeRecent }
    const checkSuspension = () => this.#checkSuspension()
    this.#deps = {
      onGap: () => {
        for (const home of this.#homeMailboxes) home.replaceKeyPackages()
      },
      ...ofDevice,
      context,
      incoming,
      timings,
      onChange,
      onRead,
      positions,
      ring,
      checkSuspension,
    }
    this.#unsubscribe = [
      context.suspensions.onChange((changed) => {
        if (changed === name) for (const home of this.#homeMailboxes) home.onSuspensionChanged()
      }),
      context.onPushed('arrived', ({ message }) => {
        // Anybody can push, so the age of an old envelope is believed only if its home node states it in a fetch.
        const isOffered =
          message !== undefined &&
          this.#homeMailboxes.every((home) => message.storedAtMs >= home.arrivalFloorMs) &&
          incoming.offer(message, (outcome) => this.#arrangePushAcknowledgement(message, outcome))
        if (!isOffered) for (const home of this.#homeMailboxes) home.scheduleFetch()
      }),
      context.onPushed('decided', ({ certificate: { registration } }) => {
        if (registration.name === name) this.#followPushedHomeNodes(registration.homeNodes)
      }),
      context.onPushed('expiring', () => {
        for (const home of this.#homeMailboxes) home.scheduleSessionPing()
      }),
      context.onReconnected(() => {
        for (const home of this.#homeMailboxes) home.onReconnected()
      }),
      context.onForeign((bytes) => {
        const envelope = readDirectEnvelope(bytes)
        if (envelope !== undefined) incoming.offer(envelope, () => {})
      }),
    ]
    this.#updateHomeNodes(own)
    this.#watchingHomeNodes = this.#watchHomeNodes()
    this.#watchingHomeNodes.catch(() => {})
    const end = () => {
      // A later call of `close` rethrows the error.
      this.close().catch(() => {})
    }
    if (context.closed.aborted) end()
    else context.closed.addEventListener('abort', end, { once: true, signal: this.#stop.signal })
  }

  get homes(): Mailbox['homes'] {
    return this.#homeMailboxes.map(({ state }) => state)
  }

  async fetch(deadline: Deadline): Promise<number> {
    // The suspension may have been lifted since the last regular lookup.
    if (this.#context.suspensions.of(this.#deps.name)) await this.#checkSuspension()
    const outcomes = await Promise.allSettled(
      this.#homeMailboxes.map((home) =>
        resultWithinTimeout(home.fetch(), remainingMs(deadline), deadline),
      ),
    )
    const counts = outcomes.flatMap((one) =>
      one.status === 'fulfilled' && one.value !== undefined ? [one.value] : [],
    )
    if (counts.length > 0) return counts.reduce((sum, count) => sum + count, 0)
    const failures = outcomes.flatMap((one) => (one.status === 'rejected' ? [one.reason] : []))
    const [fault] = failures.filter(
      (one) => !(one instanceof ClientError) || isAbortedOrClosed(one),
    )
    if (fault !== undefined) throw fault
    if (this.#closing !== undefined) throw new ClientError('closed', 'The mailbox is closed.')
    const reason = 'No home node answered in time.'
    throw failures.length > 0 ? mostInformativeError(failures) : new ClientError('timeout', reason)
  }

  async follow(deadline: Deadline): Promise<void> {
    const own = await this.#recipients.findNewest(this.#deps.name, deadline)
    if (this.#closing === undefined) this.#updateHomeNodes(own)
  }

  ringAt(target: RingPlace | undefined): void {
    this.#pushSetting = { place: target }
    for (const home of this.#homeMailboxes) home.onPushTargetChanged()
  }

  onChange(listener: () => void): () => void {
    const entry = () => listener()
    this.#listeners.add(entry)
    return () => {
      this.#listeners.delete(entry)
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    for (const stop of this.#unsubscribe) stop()
    // The envelope that is being processed finishes first, so that it is still acknowledged.
    await this.#deps.incoming.close()
    this.#stop.abort()
    await this.#watchingHomeNodes
    const ended = await Promise.allSettled(this.#homeMailboxes.map((home) => home.close()))
    await this.#closingFormerHomes
    await this.#online.leave()
    for (const one of ended) if (one.status === 'rejected') throw one.reason
  }

  /** Looks our name up. The sessions at all home nodes share one lookup. */
  #checkSuspension(): Promise<void> {
    const { clock } = this.#context
    const deadline = backgroundDeadline(clock, this.#timings.requestMs, this.#stop.signal)
    this.#checkingSuspension ??= this.#recipients
      .findNewest(this.#deps.name, deadline)
      .then(
        () => {},
        (error: unknown) => {
          if (!(error instanceof ClientError)) throw error
        },
      )
      .finally(() => {
        this.#checkingSuspension = undefined
      })
    return this.#checkingSuspension
  }

  /** Follows a move that another of our devices has made. Anybody can push, so a lookup decides, one at a time. */
  #followPushedHomeNodes(pushed: readonly Uint8Array[]): void {
    const current = this.#homeMailboxes.map(({ node }) => bytesToHex(node))
    if (this.#isFollowing || pushed.every((node) => current.includes(bytesToHex(node)))) return
    this.#isFollowing = true
    const deadline = backgroundDeadline(
      this.#context.clock,
      this.#timings.requestMs,
      this.#stop.signal,
    )
    // After a failure, the regular lookup follows the move.
    void Promise.allSettled([this.follow(deadline)]).then(() => {
      this.#isFollowing = false
    })
  }

  #emitChange(): void {
    for (const listener of this.#listeners) listener()
  }

  /**
   * Arranges the acknowledgement of a pushed envelope.
   *
   * A push does not say which home node sent it, and need not be what a home node stores under that id. So with several
   * home nodes, the envelope is acknowledged only if its position proves its origin, or after it was fetched.
   * Otherwise a home node that has learned the id could push anything under it, and the real envelope at another would
   * be deleted unread.
   *
   * Senders prefer the first home node that answers, so the others are fetched from only if that one lacks the
   * envelope.
   */
  #arrangePushAcknowledgement(message: WaitingMessage, outcome: EnvelopeOutcome): void {
    const homes = this.#homeMailboxes
    const first = homes.find(({ state }) => state.state === 'live')
    const origin = homes.length === 1 ? homes[0] : homes.find((home) => home.hasPushed(message))
    const hintOthers = () => {
      for (const home of homes) if (home !== first) home.scheduleFetch()
    }
    if (outcome === 'rejected') for (const home of homes) home.scheduleFetchAfterRejection()
    else if (origin !== undefined) origin.acknowledgePushedEnvelope(message, outcome === 'taken')
    else if (first === undefined || outcome === 'known')
      for (const home of homes) home.scheduleFetch()
    else first.fetchPushedEnvelope(message.messageId, hintOthers)
  }

  /** Opens the mailboxes at new home nodes, and closes those at former ones. */
  #updateHomeNodes({ homeNodes }: RecipientInfo): void {
    const former = new Map(this.#homeMailboxes.map((home) => [bytesToHex(home.node), home]))
    this.#homeMailboxes = homeNodes.map((node) => {
      const key = bytesToHex(node)
      const home = former.get(key) ?? new HomeMailbox(node, this.#deps)
      former.delete(key)
      return home
    })
    const gone = [...former.values()].map((home) => home.close())
    this.#closingFormerHomes = Promise.all([this.#closingFormerHomes, ...gone]).then(() => {})
    this.#closingFormerHomes.catch(() => {})
    if (gone.length > 0) this.#emitChange()
  }

  async #watchHomeNodes(): Promise<void> {
    const { clock } = this.#context
    const { signal } = this.#stop
    let failedRounds = 0
    for (;;) {
      try {
        await sleep(this.#timings.homesMs, { clock, signal })
        const isOutage = this.homes.every(({ state }) => state === 'unreachable')
        if (isOutage && failedRounds++ % outageLookupRounds > 0) continue
        await this.follow(backgroundDeadline(clock, this.#timings.requestMs, signal))
        failedRounds = 0
      } catch (error) {
        if (!(error instanceof ClientError)) throw error
        if (isAbortedOrClosed(error)) return
        // After a failed lookup the known home nodes stay in use. They refuse a device that is no longer listed anyway.
      }
    }
  }
}

function isAbortedOrClosed({ code }: ClientError): boolean {
  return code === 'aborted' || code === 'closed'
}
