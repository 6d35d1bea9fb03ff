/**
 * Keeps connections to the known nodes: dials them at the start, and again after a disconnect, with growing delays and
 * jitter. The backoff resets only after a connection has been usable for a while, because a node that is refused also
 * gets a connection before it is dropped.
 *
 * If two nodes know each other's address, the one with the lower key dials and the other waits, so that they seldom end
 * up with two connections.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import type { NodeId } from '../ports.js'
import { higherKeyDelayMs } from './limits.js'
import type { KnownNode, OverlayLog } from './options.js'

const retryDelays = { firstMs: 200, longestMs: 30_000 }

export interface DialerDeps {
  readonly self: NodeId
  /** Whether other nodes may know an address of this node. If not, it has no reason to wait to be dialled. */
  readonly isDialled: boolean
  readonly known: () => readonly KnownNode[]
  readonly isConnected: (node: NodeId) => boolean
  readonly isBlockedOrBanned: (node: NodeId) => boolean
  /**
   * Resolves when the connection is established.
   * @throws The error that prevented the connection.
   */
  readonly dial: (node: NodeId, multiaddrs: readonly string[]) => Promise<void>
  readonly random: () => number
  readonly log: OverlayLog
}

interface DialTarget {
  multiaddrs: readonly string[]
  attempts: number
  timer: NodeJS.Timeout | undefined
  isDialling: boolean
}

export class Dialer {
  readonly #deps: DialerDeps
  readonly #targets = new Map<NodeId, DialTarget>()
  #closed = false

  constructor(deps: DialerDeps) {
    this.#deps = deps
  }

  isTarget(node: NodeId): boolean {
    return this.#targets.has(node)
  }

  /** Reloads the known nodes: dials new ones and changed addresses, and stops dialling nodes that were removed. */
  refreshTargets(): void {
    if (this.#closed) return
    const known = new Map(
      this.#deps.known().map(({ nodeKey, multiaddrs }) => [bytesToHex(nodeKey), multiaddrs]),
    )
    known.delete(this.#deps.self)
    for (const [node, target] of this.#targets) {
      if (known.has(node)) continue
      clearTimeout(target.timer)
      this.#targets.delete(node)
    }
    for (const [node, multiaddrs] of known) {
      const target = this.#targets.get(node)
      if (target === undefined) {
        const fresh = { multiaddrs, attempts: 0, timer: undefined, isDialling: false }
        this.#targets.set(node, fresh)
        this.#scheduleDial(node, fresh)
      } else if (target.multiaddrs.join() !== multiaddrs.join()) {
        target.multiaddrs = multiaddrs
        target.attempts = 0
        this.#scheduleDial(node, target)
      }
    }
  }

  /**
   * Schedules a redial after a connection was lost.
   * @param wasOfUse Whether the connection was usable for a while. If so, the backoff is reset.
   */
  redialAfterLostConnection(node: NodeId, { wasOfUse }: { readonly wasOfUse: boolean }): void {
    const target = this.#targets.get(node)
    if (target === undefined) return
    if (wasOfUse) target.attempts = 0
    this.#scheduleDial(node, target)
  }

  close(): void {
    this.#closed = true
    for (const { timer } of this.#targets.values()) clearTimeout(timer)
    this.#targets.clear()
  }

  #scheduleDial(node: NodeId, target: DialTarget): void {
    clearTimeout(target.timer)
    if (this.#closed || this.#targets.get(node) !== target) return
    const waitsToBeDialled = this.#deps.isDialled && this.#deps.self > node
    const backoff = target.attempts === 0 ? 0 : retryDelayMs(target.attempts, retryDelays)
    const delay = (waitsToBeDialled ? higherKeyDelayMs : 0) + backoff
    const jittered = delay * (0.5 + this.#deps.random())
    target.timer = setTimeout(() => void this.#dial(node, target), jittered)
  }

  async #dial(node: NodeId, target: DialTarget): Promise<void> {
    const { isConnected, isBlockedOrBanned, dial, log } = this.#deps
    if (target.isDialling || isConnected(node)) return
    target.attempts += 1
    if (target.multiaddrs.length > 0 && !isBlockedOrBanned(node)) {
      target.isDialling = true
      try {
        await dial(node, target.multiaddrs)
        log.debug({ node }, 'dialled')
      } catch (error) {
        log.debug({ node, attempts: target.attempts, error }, 'not reached')
      } finally {
        target.isDialling = false
      }
    }
    if (!isConnected(node)) this.#scheduleDial(node, target)
  }
}
