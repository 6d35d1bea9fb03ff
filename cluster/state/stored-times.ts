/**
 * Collects the times at which members say that they first stored a certificate. A member that fetched it late takes the (f+1)-th
 * earliest, so at least one honest member has had it for that long. docs/protocol/names.md, "Retired names" and
 * "The age of a name".
 */
import type { NodeId } from '../ports.js'
import type { Hex } from '../rules/slot.js'

/** The maximum number of slots about which members are asked at once. The oldest is evicted first. */
const askedMax = 1_024

/** The members whose times count, and how many of them may lie. */
export interface StoredTimeWitnesses {
  readonly nodes: readonly NodeId[]
  readonly faults: number
}

export class StoredTimes {
  readonly #times = new Map<Hex, Map<NodeId, number>>()

  /** Starts to accept times for this slot. @returns false if it already did */
  startCollectingIfNew(key: Hex): boolean {
    if (this.#times.has(key)) return false
    this.#times.set(key, new Map())
    const [oldest] = this.#times.keys()
    if (this.#times.size > askedMax && oldest !== undefined) this.#times.delete(oldest)
    return true
  }

  /** Records a member's time. @returns false if the slot was not asked about */
  addTimeIfCollecting(key: Hex, member: NodeId, storedAtMs: number): boolean {
    return this.#times.get(key)?.set(member, storedAtMs) !== undefined
  }

  /** Returns the time that counts, in ms since 1970, or infinity while too few witnesses have answered. */
  agreedStoredAtMs(key: Hex, { nodes, faults }: StoredTimeWitnesses): number {
    const times = nodes.flatMap((node) => this.#times.get(key)?.get(node) ?? [])
    return times.sort((a, b) => a - b)[faults] ?? Number.POSITIVE_INFINITY
  }
}
