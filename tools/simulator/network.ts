/**
 * The simulated links between nodes. They delay, lose, duplicate and reorder messages, and can be cut in one direction.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { VirtualTime } from '../clock/virtual-time.js'
import type { RandomStream } from './random-streams.js'
import type { WorldEventCounters } from './tally.js'
import { type DroppedKind, withoutDropped } from './targeted-drops.js'

export interface LinkQuality {
  readonly delayMinMs: number
  /** The mean of the exponentially distributed delay that is added to `delayMinMs`. */
  readonly delayMeanMs: number
  readonly loss: number
  readonly repetition: number
}

export interface NetworkDeps {
  readonly time: VirtualTime
  readonly chance: RandomStream
  readonly tally: WorldEventCounters
  readonly nodes: number
  /** Whether a node is running. */
  readonly isUp: (node: number) => boolean
  readonly deliver: (from: number, to: number, message: PeerMessage) => void
}

interface DropRule {
  readonly what: readonly DroppedKind[]
  readonly from: readonly number[]
  readonly to: readonly number[]
  /** The fraction of matching messages to drop, in [0, 1]. */
  readonly share: number
}

interface ActiveDrop {
  readonly what: ReadonlySet<DroppedKind>
  readonly from: ReadonlySet<number>
  readonly to: ReadonlySet<number>
  readonly share: number
}

export interface SimulatedNetwork {
  quality: LinkQuality
  send(from: number, to: number, message: PeerMessage): void
  canReach(from: number, to: number): boolean
  /**
   * Cuts a link in one direction.
   * @returns a function that restores it
   */
  cut(from: number, to: number): () => void
  /**
   * Starts dropping a share of selected messages between selected nodes.
   * @returns a function that stops it
   */
  drop(one: DropRule): () => void
  healAll(): void
}

export function createNetwork(deps: NetworkDeps, quality: LinkQuality): SimulatedNetwork {
  const { time, chance, tally, nodes } = deps
  /** The number of active cuts on each link. */
  const cuts = new Uint8Array(nodes * nodes)
  const drops = new Set<ActiveDrop>()
  const network: SimulatedNetwork = {
    quality,
    send,
    canReach,
    cut: cutLinkOneWay,
    drop: addDropRule,
    healAll,
  }

  function healAll(): void {
    cuts.fill(0)
    drops.clear()
  }

  function canReach(from: number, to: number): boolean {
    return cuts[from * nodes + to] === 0 && deps.isUp(to)
  }

  function addDropRule({ what, from, to, share }: DropRule): () => void {
    const one = { what: new Set(what), from: new Set(from), to: new Set(to), share }
    drops.add(one)
    return () => drops.delete(one)
  }

  function send(from: number, to: number, whole: PeerMessage): void {
    let message = whole
    for (const one of drops) {
      if (!one.from.has(from) || !one.to.has(to) || !chance.happens(one.share)) continue
      const left = withoutDropped(message, one.what)
      if (left !== message) tally.fault('message dropped on purpose')
      if (left === undefined) return
      message = left
    }
    const { loss, repetition } = network.quality
    if (loss > 0 && chance.happens(loss)) {
      tally.fault('message lost')
      return
    }
    deliverAfterDelay(from, to, message)
    if (repetition > 0 && chance.happens(repetition)) {
      tally.fault('message repeated')
      deliverAfterDelay(from, to, message)
    }
  }

  function deliverAfterDelay(from: number, to: number, message: PeerMessage): void {
    const { delayMinMs, delayMeanMs } = network.quality
    time.after(delayMinMs + chance.exponential(delayMeanMs), () => {
      if (canReach(from, to)) deps.deliver(from, to, message)
    })
  }

  function cutLinkOneWay(from: number, to: number): () => void {
    const link = from * nodes + to
    cuts[link] = (cuts[link] ?? 0) + 1
    return () => {
      cuts[link] = Math.max(0, (cuts[link] ?? 0) - 1)
    }
  }

  return network
}
