/** Limits the work that each peer can cause by comparing sets. A new instance serves each interval. */

import type { NodeId } from '../ports.js'
import type { RangeMessage } from '../rules/reconciliation.js'
import { rangesPerIntervalMax, reservedRanges } from './settings.js'

export class RangeAllowances {
  readonly #used = new Map<NodeId, number>()
  readonly #connected: ReadonlySet<NodeId>

  /** @param connected The peers at the start of the interval. The limit on connections bounds their reserved ranges. */
  constructor(connected: readonly NodeId[]) {
    this.#connected = new Set(connected)
  }

  /** Charges ranges to a peer. Returns false if its allowance is used up. */
  charge(peer: NodeId, ranges: number, { isMember }: { readonly isMember: boolean }): boolean {
    const used = (key: NodeId) => this.#used.get(key) ?? 0
    const isReserved = this.#connected.has(peer) && used(peer) < reservedRanges
    const keys = isMember || isReserved ? [peer] : [peer, 'strangers']
    if (keys.some((key) => used(key) + ranges > rangesPerIntervalMax)) return false
    for (const key of keys) this.#used.set(key, used(key) + ranges)
    return true
  }
}

/** Returns the number of ranges that a request counts as. A node that catches up asks about all ranges, as empty ones. */
export function costOfRequest({ ranges }: RangeMessage): number {
  const empty = ranges.filter((one) => one.kind === 'summary' && one.count === 0).length
  return ranges.length - empty + Math.ceil(empty / 4)
}
