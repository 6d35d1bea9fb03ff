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
import type { KnownNode, OverlayLog } from './options.js'

const retryDelays = { firstMs: 200, longestMs: 30_000 }
/** How long the node with the higher key waits to be dialled. */
const politeDelayMs = 1_000

export interface DialerParts {
  readonly self: NodeId
  /** Whether other nodes may know an address of this node. If not, it has no reason to wait to be dialled. */
  readonly isDialled: boolean
  readonly known: () => readonly KnownNode[]
  readonly isConnected: (node: NodeId) => boolean
  readonly isRefused: (node: NodeId) => boolean
  /**
   * Resolves when the connection is established.
   * @throws The error that prevented the connection.
   */
  readonly dial: (node: NodeId, multiaddrs: readonly string[]) => Promise<void>
  readonly random: () => number
  readonly log: OverlayLog
}

interface Kept {
  multiaddrs: readonly string[]
  attempts: number
  timer: NodeJS.Timeout | undefined
  isDialling: boolean
}

export class Dialer {
  readonly #parts: DialerParts
  readonly #kept = new Map<NodeId, Kept>()
  #closed = false

  constructor(parts: DialerParts) {
    this.#parts = parts
  }

  keeps(node: NodeId): boolean {
    return this.#kept.has(node)
  }

  /** Reloads the known nodes: dials new ones and changed addresses, and stops dialling nodes that were removed. */
  update(): void {
    if (this.#closed) return
    const known = new Map(
      this.#parts.known().map(({ nodeKey, multiaddrs }) => [bytesToHex(nodeKey), multiaddrs]),
    )
    known.delete(this.#parts.self)
    for (const [node, kept] of this.#kept) {
      if (known.has(node)) continue
      clearTimeout(kept.timer)
      this.#kept.delete(node)
    }
    for (const [node, multiaddrs] of known) {
      const kept = this.#kept.get(node)
      if (kept === undefined) {
        const fresh = { multiaddrs, attempts: 0, timer: undefined, isDialling: false }
        this.#kept.set(node, fresh)
        this.#schedule(node, fresh)
      } else if (kept.multiaddrs.join() !== multiaddrs.join()) {
        kept.multiaddrs = multiaddrs
        kept.attempts = 0
        this.#schedule(node, kept)
      }
    }
  }

  /**
   * Schedules a redial after a connection was lost.
   * @param wasOfUse Whether the connection was usable for a while. If so, the backoff is reset.
   */
  lost(node: NodeId, { wasOfUse }: { readonly wasOfUse: boolean }): void {
    const kept = this.#kept.get(node)
    if (kept === undefined) return
    if (wasOfUse) kept.attempts = 0
    this.#schedule(node, kept)
  }

  close(): void {
    this.#closed = true
    for (const { timer } of this.#kept.values()) clearTimeout(timer)
    this.#kept.clear()
  }

  #schedule(node: NodeId, kept: Kept): void {
    clearTimeout(kept.timer)
    if (this.#closed || this.#kept.get(node) !== kept) return
    const isPolite = this.#parts.isDialled && this.#parts.self > node
    const backoff = kept.attempts === 0 ? 0 : retryDelayMs(kept.attempts, retryDelays)
    const delay = (isPolite ? politeDelayMs : 0) + backoff
    const jittered = delay * (0.5 + this.#parts.random())
    kept.timer = setTimeout(() => void this.#dial(node, kept), jittered)
  }

  async #dial(node: NodeId, kept: Kept): Promise<void> {
    const { isConnected, isRefused, dial, log } = this.#parts
    if (kept.isDialling || isConnected(node)) return
    kept.attempts += 1
    if (kept.multiaddrs.length > 0 && !isRefused(node)) {
      kept.isDialling = true
      try {
        await dial(node, kept.multiaddrs)
        log.debug({ node }, 'dialled')
      } catch (error) {
        log.debug({ node, attempts: kept.attempts, error }, 'not reached')
      } finally {
        kept.isDialling = false
      }
    }
    if (!isConnected(node)) this.#schedule(node, kept)
  }
}
