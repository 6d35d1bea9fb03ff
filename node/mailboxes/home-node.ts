/** This node's role as a home node: decides which messages it stores, whether they come from clients or other nodes. */

import type { Suspensions } from '../../cluster/orders/order-book.js'
import type { NameLookupResult } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { keysAllowedToLogIn, type Registration } from '../../proto/names/registration.js'
import type { ContactToken, ContactTokensAnswer } from '../../proto/requests/contact-tokens.js'
import type { CommitOrder, SendOutcome } from '../../proto/requests/messages.js'
import { RefusedWithReason } from '../../proto/requests/refusal-reasons.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import { toSendableRefusal } from '../../proto/requests/responses.js'
import type { Federation } from '../membership/federation.js'
import type { ArrivalHints } from '../messages/arrival-hints.js'
import { countedEnvelopeBytes } from '../messages/envelope-size.js'
import { enforceRateLimit, type MessageRates } from '../messages/message-rates.js'
import type { Mailboxes } from './mailboxes.js'
import { floodedNamesMax, undecidedRetryMs } from './settings.js'
import type { SteadyClock } from './steady-clock.js'
import type { QueuedMessageArrival, SentMessage } from './store-message.js'

export interface HomeNodeDeps {
  readonly federation: Federation
  readonly look: (name: string) => NameLookupResult
  readonly orders: Suspensions
  readonly mailboxes: Pick<
    Mailboxes,
    | 'store'
    | 'placed'
    | 'isByStranger'
    | 'isFullOfContacts'
    | 'storeContactTokens'
    | 'contactTokensOf'
  >
  readonly rates: Pick<MessageRates, 'ofRecipient' | 'ofStrangers'>
  readonly arrivals: ArrivalHints
  readonly clock: Pick<SteadyClock, 'now' | 'lead'>
  readonly onStored: (name: string, arrivals: readonly QueuedMessageArrival[]) => void
  readonly onFault: (fault: unknown) => void
}

export interface HomeNode {
  /**
   * Returns the newest registration of a name that is in use.
   * @throws RefusedError `unknown-name`, or `not-ready` while the name is being decided or this node may not know it
   *   yet
   */
  registration(name: string): Registration
  isHomeOf(registration: Registration): boolean
  /**
   * Stores a message for a name that has this node as a home node, and notifies the name's devices.
   * @throws RefusedError `rate-limited`, the refusal for a suspended name, and the codes of `Mailboxes.store`
   */
  keep(
    registration: Registration,
    message: SentMessage,
    nowMs: number,
    order?: CommitOrder,
  ): Promise<SendOutcome>
  /**
   * Looks up a commit's slot without storing anything. This also works for names that have moved to other home nodes.
   * @returns `stored` if this commit was stored before, `conflict` with the winner if another one has the slot, or
   *   undefined if the slot is free.
   * @throws RefusedError `malformed`, `superseded`
   */
  placed(message: RelayedMessage, order: CommitOrder): SendOutcome | undefined
  /**
   * Stores the contact tokens that a device uploads, if any. Returns the name's valid tokens, and whether senders who
   * hold the newest one have flooded the name.
   * @throws RefusedError `busy`
   */
  storeContactTokens(
    name: string,
    device: Uint8Array,
    uploaded: readonly ContactToken[],
  ): Promise<Omit<ContactTokensAnswer, 'kind'>>
  /** Returns the valid contact tokens of a name, latest first. */
  contactTokensOf(name: string): readonly ContactToken[]
  /**
   * Records that holders of the name's contact token have used up a quota. Its devices learn that when they next ask
   * for their tokens.
   */
  markFlooded(name: string): void
  /** Stores a message that another node has relayed. A refusal is returned in the outcome, not thrown. */
  handleRelayed(message: RelayedMessage): Promise<RelayOutcome>
  readonly counts: { readonly stored: number; readonly refused: number }
}

export function createHomeNode(deps: HomeNodeDeps): HomeNode {
  const { federation, look, mailboxes, rates, arrivals, clock, onStored, onFault } = deps
  const counts = { stored: 0, refused: 0 }
  /**
   * Names that were flooded by senders with a valid contact token. The value is 0 until a device asks, and then the
   * number of the token that was current. The mark is cleared once a newer token arrives.
   */
  const flooded = new Map<string, number>()

  function recordIfFlood(name: string, { code }: RefusedError): void {
    const isFlood =
      code === 'rate-limited' || (code === 'mailbox-full' && mailboxes.isFullOfContacts(name))
    if (isFlood) markNameAsFlooded(name)
  }

  function markNameAsFlooded(name: string): void {
    if (!flooded.has(name) && flooded.size < floodedNamesMax) flooded.set(name, 0)
  }

  function listsThisNodeAsHomeNode({ homeNodes }: Registration): boolean {
    return homeNodes.some((one) => equalBytes(one, federation.nodeKey.publicKey))
  }

  async function storeMessage(
    registration: Registration,
    message: SentMessage,
    nowMs: number,
    order?: CommitOrder,
  ): Promise<SendOutcome> {
    const { name } = registration
    const isByStranger = mailboxes.isByStranger(message)
    try {
      // A suspended name still gets commits, or the groups that it has created could never remove it.
      if (order === undefined) deps.orders.assertNotSuspended(name)
      const reason = 'Too many messages for this name. Try again later.'
      if (isByStranger) enforceRateLimit(rates.ofStrangers, name, nowMs, reason)
      enforceRateLimit(rates.ofRecipient, name, nowMs, reason)
      const { outcome, arrivals: queued } = await mailboxes.store(message, {
        devices: keysAllowedToLogIn(registration),
        bytes: countedEnvelopeBytes(message.envelope),
        order,
        isByStranger,
        nowMs,
        leadMs: clock.lead().highestMs,
        retentionMs: federation.current.policy.retentionMs,
      })
      if (queued.length > 0) {
        counts.stored += 1
        arrivals.hint(message, queued)
        onStored(name, queued)
      }
      return outcome
    } catch (error) {
      if (error instanceof RefusedError) {
        counts.refused += 1
        if (!isByStranger) recordIfFlood(name, error)
      }
      throw error
    }
  }

  return {
    counts,
    registration: (name) => requireActiveRegistration(name, look(name)),
    isHomeOf: listsThisNodeAsHomeNode,
    keep: storeMessage,
    placed: (message, order) => mailboxes.placed(message, order),
    contactTokensOf: (name) => mailboxes.contactTokensOf(name),
    markFlooded: markNameAsFlooded,
    async storeContactTokens(name, device, uploaded) {
      const words = await mailboxes.storeContactTokens(name, device, uploaded)
      const number = words[0]?.number ?? 0
      const floodedNumber = flooded.get(name)
      if (floodedNumber === 0) flooded.set(name, number)
      else if (floodedNumber !== undefined && floodedNumber < number) flooded.delete(name)
      return { words, isFlooded: number > 0 && flooded.has(name) }
    },
    async handleRelayed(message) {
      const { recipient, messageId } = message
      try {
        const registration = requireActiveRegistration(recipient, look(recipient))
        if (!listsThisNodeAsHomeNode(registration))
          throw notHomeError('This node is not a home node of this name.')
        await storeMessage(registration, message, clock.now())
        return { recipient, messageId }
      } catch (error) {
        if (error instanceof RefusedError)
          return { recipient, messageId, refusal: toSendableRefusal(error) }
        onFault(error)
        throw error
      }
    },
  }
}

/**
 * Returns the registration of a name in use. While this node may not know the name yet, it refuses with `not-ready`, so
 * that the sender tries again.
 */
function requireActiveRegistration(name: string, known: NameLookupResult): Registration {
  switch (known.kind) {
    case 'certificate': {
      const { registration } = known.certificate
      if (registration.action !== 'retire') return registration
      throw new RefusedError('unknown-name', `The name '${name}' is retired.`)
    }
    case 'absent':
      throw new RefusedWithReason('unknown-name', { code: 'name-not-registered', name })
    case 'pending':
      throw new RefusedError(
        'not-ready',
        'The name is being registered right now.',
        undecidedRetryMs,
      )
    case 'unsettled':
      throw new RefusedError(
        'not-ready',
        'This node is still catching up and may not know the name yet.',
        undecidedRetryMs,
      )
  }
}

export function notHomeError(reason: string): RefusedError {
  return new RefusedError('not-home', reason)
}
