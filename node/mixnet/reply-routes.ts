/**
 * The SURB routing table: which sender tag reaches which device. It exists only in this node's memory, and tags are
 * never logged, exported or shown. A route changes only through a fresh signed login. See docs/protocol/requests.md,
 * "Sessions".
 *
 * A session lasts for a fixed time from its login. The route back to its device may stop working earlier, when the
 * newest reply blocks expire. The device's next request brings new ones, and the session continues.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import { replyBudgetMax } from './limits.js'
import { type ReplyBlockExpiry, replyBlockExpiry } from './reply-block-expiry.js'

/** A hint to fetch may get lost. After this time, it is worth spending a reply block on another one. */
const hintSecondsMax = 60

export interface RouteSettings {
  /** The lifetime of a session from its login. Activity does not extend it. */
  readonly sessionSeconds: number
  readonly routesMax: number
  /** How long before its end a session is reported as expiring, which happens once. */
  readonly noticeSeconds: number
  /** Computes when reply blocks expire. By default, they are assumed to have the longest possible lifetime. */
  readonly replyBlocksEndMs?: ReplyBlockExpiry
}

/** The state of a device's session that may be shown to that device. */
export interface DeviceSessionInfo {
  readonly name: string
  readonly device: Uint8Array
  readonly sessionSeconds: number
  /** The number of reply packets handed to the transport since the login. */
  readonly repliesSpent: number
  /** The estimated number of reply blocks left: those that the client should have sent, minus those spent. */
  readonly budget: number
}

export interface SessionSweepResult {
  readonly ended: number
  readonly expiring: readonly { readonly senderTag: SenderTag; readonly sessionSeconds: number }[]
}

/**
 * An entry of the table. To save memory, it uses Latin-1 strings instead of byte arrays, and whole seconds, which V8
 * stores inline.
 */
interface SessionRouteEntry {
  readonly senderTag: SenderTag
  readonly name: string
  readonly device: string
  readonly loginSecond: number
  /** The second at which the newest reply blocks expire. */
  reachableUntilSecond: number
  repliesSpent: number
  budget: number
  isExpiryNotified: boolean
  /** The second at which the device was sent a hint to fetch, or -1 if it has fetched since. */
  hintedSecond: number
}

export class ReplyRoutes {
  readonly #settings: RouteSettings
  readonly #byTag = new Map<SenderTag, SessionRouteEntry>()
  readonly #byDevice = new Map<string, SessionRouteEntry>()
  readonly #originMs: number
  #lastPruneSecond = -1

  /** @param nowMs The time that counts as second 0, so that seconds stay small integers. */
  constructor(settings: RouteSettings, nowMs: number) {
    this.#settings = settings
    this.#originMs = nowMs
  }

  get size(): number {
    return this.#byTag.size
  }

  /**
   * Starts a session for a device under a sender tag, and ends any earlier session of that device or tag.
   * @param replyBlocks The number of reply blocks that came with the login.
   * @returns False if the table is full. Nothing has changed in that case.
   */
  login(
    senderTag: SenderTag,
    name: string,
    device: Uint8Array,
    replyBlocks: number,
    nowMs: number,
  ): boolean {
    const key = mapKeyOfDevice(name, device)
    const before = this.#byDevice.get(key)
    const replaces = before !== undefined || this.#byTag.has(senderTag)
    if (!replaces && this.#byTag.size >= this.#settings.routesMax) {
      this.#pruneExpired(nowMs)
      if (this.#byTag.size >= this.#settings.routesMax) return false
    }
    this.#deleteRoute(before)
    this.#deleteRoute(this.#byTag.get(senderTag))
    const second = this.#secondsSinceOrigin(nowMs)
    const route: SessionRouteEntry = {
      senderTag,
      name,
      device: bytesToMapKey(device),
      loginSecond: second,
      reachableUntilSecond: this.#replyBlocksEndSecond(nowMs),
      repliesSpent: 0,
      budget: Math.min(replyBudgetMax, replyBlocks),
      isExpiryNotified: false,
      hintedSecond: -1,
    }
    this.#byTag.set(senderTag, route)
    this.#byDevice.set(key, route)
    return true
  }

  /**
   * Records a request from a sender, which brings one reply block for the response.
   * @param replyBlocksKept The number of that sender's reply blocks that this node can assume to have at least.
   */
  recordRequest(senderTag: SenderTag, replyBlocksKept: number, nowMs: number): void {
    const route = this.#findUnexpiredRoute(senderTag, nowMs)
    if (route === undefined) return
    // Expired reply blocks are useless, although their sender may still count on them.
    const left = this.#hasValidReplyBlocks(route, nowMs)
      ? Math.max(replyBlocksKept, route.budget)
      : 0
    route.budget = Math.min(replyBudgetMax, left + 1)
    route.reachableUntilSecond = this.#replyBlocksEndSecond(nowMs)
  }

  /** Records that packets of a response or push were handed to the transport. Each uses up one reply block. */
  spent(senderTag: SenderTag, packets: number): void {
    const route = this.#byTag.get(senderTag)
    if (route === undefined) return
    route.repliesSpent += packets
    route.budget = Math.max(0, route.budget - packets)
  }

  /** Returns whether a sender tag has a session. */
  hasSession(senderTag: SenderTag, nowMs: number): boolean {
    return this.#findUnexpiredRoute(senderTag, nowMs) !== undefined
  }

  session(senderTag: SenderTag, nowMs: number): DeviceSessionInfo | undefined {
    const route = this.#findUnexpiredRoute(senderTag, nowMs)
    if (route === undefined) return undefined
    return {
      name: route.name,
      device: Buffer.from(route.device, 'latin1'),
      sessionSeconds: this.#sessionSecondsLeft(route, nowMs),
      repliesSpent: route.repliesSpent,
      budget: route.budget,
    }
  }

  /** Records that a session was sent a hint to fetch. */
  hint(senderTag: SenderTag, nowMs: number): void {
    const route = this.#byTag.get(senderTag)
    if (route !== undefined) route.hintedSecond = this.#secondsSinceOrigin(nowMs)
  }

  /** Returns whether a session was recently sent a hint to fetch, and has not fetched since. */
  isHinted(senderTag: SenderTag, nowMs: number): boolean {
    const { hintedSecond } = this.#byTag.get(senderTag) ?? { hintedSecond: -1 }
    const passed = this.#secondsSinceOrigin(nowMs) - hintedSecond
    // A negative age means that the clock was set back. The device must not wait for a hint until the clock has caught
    // up.
    return hintedSecond >= 0 && passed >= 0 && passed < hintSecondsMax
  }

  /** Records that a session has fetched, so that it can be sent another hint. */
  clearFetchHint(senderTag: SenderTag): void {
    const route = this.#byTag.get(senderTag)
    if (route !== undefined) route.hintedSecond = -1
  }

  /** Returns the sender tag that reaches a device. Undefined if it has no session, or its reply blocks have expired. */
  tagOf(name: string, device: Uint8Array, nowMs: number): SenderTag | undefined {
    const known = this.#byDevice.get(mapKeyOfDevice(name, device))
    const route = known && this.#findUnexpiredRoute(known.senderTag, nowMs)
    return route && this.#hasValidReplyBlocks(route, nowMs) ? route.senderTag : undefined
  }

  /** Ends a device's session, under whichever sender tag. Returns whether there was one. */
  endDeviceSession(name: string, device: Uint8Array): boolean {
    const route = this.#byDevice.get(mapKeyOfDevice(name, device))
    this.#deleteRoute(route)
    return route !== undefined
  }

  /** Ends the sessions of all devices of a name. It scans the whole table. */
  endSessionsOf(name: string): void {
    for (const route of this.#byTag.values()) if (route.name === name) this.#deleteRoute(route)
  }

  /** Returns the sender tags of all sessions that have usable reply blocks, those with the latest logins first. */
  reachableTags(nowMs: number): SenderTag[] {
    return [...this.#byTag.values()]
      .filter((route) => route.budget > 0 && this.#hasValidReplyBlocks(route, nowMs))
      .map(({ senderTag }) => senderTag)
      .reverse()
  }

  /** Removes expired sessions, and returns those that expire soon and have not been reported yet. */
  pruneAndListExpiringSessions(nowMs: number): SessionSweepResult {
    const before = this.#byTag.size
    const expiring: { senderTag: SenderTag; sessionSeconds: number }[] = []
    for (const route of this.#byTag.values()) {
      const sessionSeconds = this.#sessionSecondsLeft(route, nowMs)
      const needsNotice = !route.isExpiryNotified && sessionSeconds <= this.#settings.noticeSeconds
      if (sessionSeconds <= 0) this.#deleteRoute(route)
      else if (needsNotice && this.#hasValidReplyBlocks(route, nowMs)) {
        route.isExpiryNotified = true
        expiring.push({ senderTag: route.senderTag, sessionSeconds })
      }
    }
    return { ended: before - this.#byTag.size, expiring }
  }

  /** Removes expired sessions. It scans at most once a second, so that refusing a login stays cheap. */
  #pruneExpired(nowMs: number): void {
    const second = this.#secondsSinceOrigin(nowMs)
    if (second === this.#lastPruneSecond) return
    this.#lastPruneSecond = second
    for (const route of this.#byTag.values()) {
      if (this.#sessionSecondsLeft(route, nowMs) <= 0) this.#deleteRoute(route)
    }
  }

  #findUnexpiredRoute(senderTag: SenderTag, nowMs: number): SessionRouteEntry | undefined {
    const route = this.#byTag.get(senderTag)
    if (route === undefined || this.#sessionSecondsLeft(route, nowMs) > 0) return route
    this.#deleteRoute(route)
    return undefined
  }

  #sessionSecondsLeft(route: SessionRouteEntry, nowMs: number): number {
    return route.loginSecond + this.#settings.sessionSeconds - this.#secondsSinceOrigin(nowMs)
  }

  #hasValidReplyBlocks(route: SessionRouteEntry, nowMs: number): boolean {
    return this.#secondsSinceOrigin(nowMs) < route.reachableUntilSecond
  }

  #replyBlocksEndSecond(receivedAtMs: number): number {
    const { replyBlocksEndMs = replyBlockExpiry } = this.#settings
    return this.#secondsSinceOrigin(replyBlocksEndMs(receivedAtMs))
  }

  #deleteRoute(route: SessionRouteEntry | undefined): void {
    if (route === undefined) return
    this.#byTag.delete(route.senderTag)
    this.#byDevice.delete(route.name + route.device)
  }

  #secondsSinceOrigin(nowMs: number): number {
    return Math.floor((nowMs - this.#originMs) / 1_000)
  }
}

/** Returns the map key of a name's device. It is unambiguous, because device keys have a fixed length. */
function mapKeyOfDevice(name: string, device: Uint8Array): string {
  return name + bytesToMapKey(device)
}
