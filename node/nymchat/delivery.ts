/**
 * Pushes messages from mailboxes to the nymCHAT clients that can be reached.
 *
 * A nymCHAT client acknowledges nothing and never logs out, and a transport accepts replies even for a tag whose client
 * is gone. So a pushed message stays in its mailbox until another frame arrives from the same tag. A client that
 * returns under another tag gets the message again.
 *
 * When the reply blocks may have expired or run out (block-ledger.ts), a message is pushed anyway, since the transport
 * may get new ones without saying so. The next frame does not confirm such a push, but causes another.
 */

import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { RefusedError } from '../../proto/errors.js'
import { acknowledgedMax } from '../../proto/limits.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  decodeStoredMessage,
  isStoredMessage,
  serialiseForwardedContent,
  storedMessageId,
} from '../../proto/nymchat/message.js'
import { isSignedText } from '../../proto/nymchat/signature.js'
import type { BlockLedger } from './block-ledger.js'
import { blockWaitMs, directPushesMax } from './limits.js'
import type { NymchatDeps, WaitingMessage } from './ports.js'
import type { SentReply } from './replies.js'
import { type NymchatRoute, NymchatRoutes } from './routes.js'

type Parts = Pick<
  NymchatDeps,
  'federation' | 'signatures' | 'timers' | 'mailbox' | 'settings' | 'replyBlocksEndMs'
> & {
  /** Returns the current registration of a name, or undefined if the name is not in use. */
  readonly holderOf: (name: string) => Registration | undefined
  /** Signs an `incomingMessage` and hands it to the transport. Returns undefined if that refuses it. */
  readonly push: (senderTag: SenderTag, content: string) => Promise<SentReply | undefined>
  readonly ledgerOf: (senderTag: SenderTag) => BlockLedger
}

interface DeliveryRun {
  again: boolean
  done: Promise<void>
}

export class NymchatDelivery {
  readonly #deps: Parts
  readonly #routes: NymchatRoutes
  readonly #runs = new Map<string, DeliveryRun>()
  readonly #pushedDirectly = new RecentEntries<string, true>(directPushesMax)
  #lossesOfAllRoutes = 0
  #isStopped = false

  constructor(deps: Parts) {
    this.#deps = deps
    this.#routes = new NymchatRoutes(deps.settings.routesMax, deps.replyBlocksEndMs)
  }

  /** Records a frame from a sender tag. Messages that left for that tag at least `confirmMs` ago count as delivered. */
  async confirmDeliveriesOnFrame(senderTag: SenderTag): Promise<void> {
    const { timers, settings } = this.#deps
    const nowMs = timers.now()
    for (const { route, isBack } of this.#routes.refreshRoutesOfSenderTag(senderTag, nowMs)) {
      const arrived: Uint8Array[] = []
      let isAnyLost = false
      for (const [place, { messageId, outcome, atMs, lossesBefore }] of route.pushed) {
        // The ledger that would decide about this push may have been evicted.
        if (outcome.leftAtMs === undefined && nowMs - atMs > blockWaitMs.max)
          outcome.mayBeLost = true
        if (lossesBefore !== this.#lossesOf(route)) outcome.mayBeLost = true
        if (outcome.mayBeLost) {
          isAnyLost = true
          continue
        }
        if (outcome.leftAtMs === undefined || nowMs - outcome.leftAtMs < settings.confirmMs)
          continue
        arrived.push(messageId)
        route.pushed.delete(place)
      }
      await this.#acknowledgeInMailbox(route, arrived)
      if (!isBack && !isAnyLost && !route.isStalled) continue
      // Messages that arrived while there were no reply blocks are still waiting, and nymCHAT's clients never fetch.
      route.isRepeatDue = true
      await this.pushWaitingMessages(route.name)
    }
  }

  /** Records that a client has supplied reply blocks that last until `endMs`. This confirms no message. */
  recordRenewal(senderTag: SenderTag, endMs: number): void {
    const { timers, settings } = this.#deps
    const routes = this.#routes.routesOfSenderTag(senderTag)
    // Blocks that follow a push may only replace those that it has used. A renewal may yet discard them, and fail.
    if (routes.some(({ lastPushMs }) => timers.now() - lastPushMs < settings.confirmMs)) return
    for (const route of routes) route.reachableUntilMs = Math.max(route.reachableUntilMs, endMs)
  }

  /** Makes the next frame repeat the unconfirmed pushes to a sender tag, or to all, instead of confirming them. */
  recordLoss(senderTag: SenderTag | undefined): void {
    if (senderTag === undefined) this.#lossesOfAllRoutes += 1
    else for (const route of this.#routes.routesOfSenderTag(senderTag)) route.losses += 1
  }

  #lossesOf(route: NymchatRoute): number {
    return this.#lossesOfAllRoutes + route.losses
  }

  /** Routes a name's messages to a sender tag from now on. It does not deliver anything yet. */
  setRouteToName(name: string, ownerKey: Uint8Array, senderTag: SenderTag): void {
    this.#routes.set(name, ownerKey, senderTag, this.#deps.timers.now())
  }

  nameOf(senderTag: SenderTag): string | undefined {
    return this.#routes.routesOfSenderTag(senderTag)[0]?.name
  }

  deleteRouteTo(name: string): void {
    this.#routes.deleteRouteTo(name)
  }

  /** Pushes all messages that wait in a name's mailbox, if the name can be reached. */
  pushWaitingMessages(name: string): Promise<void> {
    const known = this.#runs.get(name)
    if (known !== undefined) {
      known.again = true
      return known.done
    }
    const one: DeliveryRun = { again: false, done: Promise.resolve() }
    this.#runs.set(name, one)
    one.done = this.#deliverWhileRequested(name, one)
    return one.done
  }

  /**
   * Pushes a message that is in no mailbox here. A repeated message is pushed only once.
   * @param content The content of the `incomingMessage`.
   * @returns Whether the transport has accepted the message, in this call or an earlier one.
   */
  async pushUnstoredMessage(
    name: string,
    messageId: Uint8Array,
    content: string,
  ): Promise<boolean> {
    const route = this.#routeIfOwnerUnchanged(name)
    const key = bytesToHex(messageId)
    const nowMs = this.#deps.timers.now()
    if (route === undefined || nowMs >= route.reachableUntilMs) return false
    if (this.#pushedDirectly.get(key)) return true
    route.lastPushMs = nowMs
    const isAccepted = (await this.#deps.push(route.senderTag, content)) !== undefined
    if (isAccepted) this.#pushedDirectly.set(key, true)
    return isAccepted
  }

  /** Stops reading and pushing messages from mailboxes. */
  stop(): void {
    this.#isStopped = true
  }

  /** Resolves when no push is in flight any more. Call this only after `stop`. */
  async waitForPushesInFlight(): Promise<void> {
    // Errors are reported by the caller that requested the push.
    await Promise.allSettled([...this.#runs.values()].map(({ done }) => done))
  }

  /** Returns the route to a name, as long as the name still has the owner that set the route. */
  #routeIfOwnerUnchanged(name: string): NymchatRoute | undefined {
    const route = this.#routes.routeTo(name)
    if (route === undefined) return undefined
    const holder = this.#deps.holderOf(name)
    if (holder !== undefined && equalBytes(holder.ownerKey, route.ownerKey)) return route
    this.#routes.deleteRouteTo(name)
    return undefined
  }

  async #acknowledgeInMailbox(
    route: NymchatRoute,
    messageIds: readonly Uint8Array[],
  ): Promise<void> {
    for (let i = 0; i < messageIds.length; i += acknowledgedMax) {
      const batch = messageIds.slice(i, i + acknowledgedMax)
      await this.#deps.mailbox.acknowledge(route.name, route.ownerKey, batch)
    }
  }

  async #deliverWhileRequested(name: string, one: DeliveryRun): Promise<void> {
    try {
      do {
        one.again = false
        await this.#pushMailboxPages(name)
      } while (one.again)
    } finally {
      this.#runs.delete(name)
    }
  }

  async #pushMailboxPages(name: string): Promise<void> {
    const { mailbox, settings } = this.#deps
    while (!this.#isStopped) {
      const route = this.#routeIfOwnerUnchanged(name)
      if (route === undefined || !this.#isThisNodeHomeNodeOf(name)) return
      if (route.isRepeatDue) {
        route.isRepeatDue = false
        await this.#repeatLostPushes(route)
        continue
      }
      const { place } = route
      const found = await mailbox.waiting(name, route.ownerKey, place, settings.fetchBytesMax)
      for (const message of found.messages) {
        // A new login in the meantime restarts from the front of the queue, on its own route.
        if (this.#isStopped || this.#routeIfOwnerUnchanged(name) !== route) break
        if (!(await this.#tryPushMessage(route, message))) return
      }
      if (this.#routeIfOwnerUnchanged(name) === route && !found.more) return
    }
  }

  async #repeatLostPushes(route: NymchatRoute): Promise<void> {
    const { mailbox, ledgerOf, timers } = this.#deps
    const { name, ownerKey, senderTag, pushed } = route
    for (const [place, { outcome, packets, isRepeat }] of [...pushed]) {
      if (this.#isStopped || this.#routeIfOwnerUnchanged(name) !== route) return
      if (!outcome.mayBeLost) continue
      // The third push waits for blocks. Otherwise, with a transport that reports no supplies, every frame would bring
      // most of a long queue again.
      if (isRepeat && !ledgerOf(senderTag).covers(packets, timers.now())) continue
      const [message] = (await mailbox.waiting(name, ownerKey, place - 1, 1)).messages
      if (message?.place !== place) pushed.delete(place)
      else if (this.#isStopped || !(await this.#tryPushMessage(route, message))) return
    }
  }

  #isThisNodeHomeNodeOf(name: string): boolean {
    const { federation, holderOf } = this.#deps
    const own = federation.nodeKey.publicKey
    return holderOf(name)?.homeNodes.some((key) => equalBytes(key, own)) ?? false
  }

  /** Pushes one message. Returns false if the transport accepts no more for this route. */
  async #tryPushMessage(route: NymchatRoute, message: WaitingMessage): Promise<boolean> {
    const { push, timers } = this.#deps
    const { place, messageId, envelope } = message
    // Envelopes in Rookery's own format are skipped: they wait for a Rookery client.
    if (isStoredMessage(envelope)) {
      const content = verifiedContentOf(this.#deps, route.name, message)
      if (content === undefined) await this.#acknowledgeInMailbox(route, [messageId])
      else {
        route.lastPushMs = timers.now()
        const hasValidBlocks = route.lastPushMs < route.reachableUntilMs
        const lossesBefore = this.#lossesOf(route)
        const sent = await push(route.senderTag, content)
        route.isStalled = sent === undefined
        if (sent === undefined) return false
        route.pushed.set(place, {
          messageId,
          atMs: timers.now(),
          packets: sent.packets,
          outcome: hasValidBlocks ? sent.outcome : { mayBeLost: true },
          isRepeat: route.pushed.has(place),
          lossesBefore,
        })
      }
    }
    route.place = Math.max(route.place, place)
    return true
  }
}

/**
 * Verifies a stored message again, because anyone can put an envelope into a mailbox. Returns the content to push, or
 * undefined if the envelope is not a valid message for this recipient.
 */
function verifiedContentOf(
  { holderOf, signatures }: Pick<Parts, 'holderOf' | 'signatures'>,
  recipient: string,
  { messageId, envelope }: WaitingMessage,
): string | undefined {
  try {
    const message = decodeStoredMessage(envelope)
    const sender = holderOf(message.sender)
    if (message.recipient !== recipient || sender === undefined) return undefined
    const { content, signature, fields } = message
    if (!isSignedText(signatures, sender.ownerKey, content, signature)) return undefined
    // Under any other id, the message is a replay by a third party that has seen it.
    const isOriginal = equalBytes(storedMessageId(content, signature), messageId)
    return isOriginal ? serialiseForwardedContent(fields) : undefined
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}
