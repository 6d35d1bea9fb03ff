/**
 * Maps names to the sender tags that reach them. The table exists only in memory, and is never logged or shown. Only a
 * successful registration or login sets a route. A `send` does not, because it proves who wrote the message, not who
 * transmitted it (docs/protocol/nymchat.md, "A node as server").
 */

import type { SenderTag } from '../../client/mixnet/transport.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { type ReplyBlockExpiry, replyBlockExpiry } from '../mixnet/reply-block-expiry.js'
import { namesPerTagMax } from './limits.js'
import type { SentReply } from './replies.js'

export interface PushedMessage extends SentReply {
  readonly messageId: Uint8Array
  readonly atMs: number
  readonly isRepeat: boolean
  /** The number of losses that had affected the route before this push. */
  readonly lossesBefore: number
}

export interface NymchatRoute {
  readonly name: string
  readonly ownerKey: Uint8Array
  readonly senderTag: SenderTag
  /** The time until which the transport is known to have valid reply blocks. */
  reachableUntilMs: number
  lastPushMs: number
  /** Whether the client has sent a frame, so that the pushes that may be lost can be repeated. */
  isRepeatDue: boolean
  /** Whether the last push was refused, so that the next frame must resume the delivery. */
  isStalled: boolean
  /** How often the transport has reported lost replies to this sender tag. */
  losses: number
  /** The position in the mailbox up to which every message was pushed, or is not a nymCHAT message. */
  place: number
  /** The messages that were pushed, but are not yet known to have arrived, by their position. */
  readonly pushed: Map<number, PushedMessage>
}

export class NymchatRoutes {
  readonly #byName: RecentEntries<string, NymchatRoute>
  readonly #byTag: RecentEntries<SenderTag, string[]>
  readonly #replyBlocksEndMs: ReplyBlockExpiry

  constructor(routesMax: number, replyBlocksEndMs: ReplyBlockExpiry = replyBlockExpiry) {
    this.#replyBlocksEndMs = replyBlocksEndMs
    // Twice the size, because `RecentEntries` guarantees to keep only the newer half of its entries.
    this.#byName = new RecentEntries(2 * routesMax)
    this.#byTag = new RecentEntries(2 * routesMax)
  }

  /** Sets the route to a name. If name, key and tag are unchanged, the existing route and its state are kept. */
  set(name: string, ownerKey: Uint8Array, senderTag: SenderTag, nowMs: number): NymchatRoute {
    const before = this.#byName.get(name)
    if (before?.senderTag === senderTag && equalBytes(before.ownerKey, ownerKey)) return before
    const reachableUntilMs = this.#replyBlocksEndMs(nowMs)
    const route: NymchatRoute = {
      name,
      ownerKey,
      senderTag,
      reachableUntilMs,
      lastPushMs: Number.NEGATIVE_INFINITY,
      isRepeatDue: false,
      isStalled: false,
      losses: 0,
      place: 0,
      pushed: new Map(),
    }
    this.#byName.set(name, route)
    const others = (this.#byTag.get(senderTag) ?? []).filter((one) => one !== name)
    for (const one of others.splice(0, others.length + 1 - namesPerTagMax)) {
      // The name may have been routed to another tag since.
      if (this.#byName.get(one)?.senderTag === senderTag) this.deleteRouteTo(one)
    }
    this.#byTag.set(senderTag, [...others, name])
    return route
  }

  routeTo(name: string): NymchatRoute | undefined {
    return this.#byName.get(name)
  }

  routesOfSenderTag(senderTag: SenderTag): NymchatRoute[] {
    return (this.#byTag.get(senderTag) ?? []).flatMap((name) => {
      const route = this.#byName.get(name)
      return route?.senderTag === senderTag ? route : []
    })
  }

  /**
   * Records a frame from a sender tag, which brings new reply blocks.
   * @returns The routes to that tag. `isBack` is true for those whose reply blocks had expired since the last frame.
   */
  refreshRoutesOfSenderTag(
    senderTag: SenderTag,
    nowMs: number,
  ): { readonly route: NymchatRoute; readonly isBack: boolean }[] {
    return this.routesOfSenderTag(senderTag).map((route) => {
      const isBack = nowMs >= route.reachableUntilMs
      route.reachableUntilMs = Math.max(route.reachableUntilMs, this.#replyBlocksEndMs(nowMs))
      return { route, isBack }
    })
  }

  deleteRouteTo(name: string): void {
    this.#byName.delete(name)
  }
}
