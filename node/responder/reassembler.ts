/** Joins fragments into messages in bounded memory, and drops retransmissions. */
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { Fragment } from './fragments.js'
import {
  incomingMessageBytesMax,
  incompleteSetMsMax,
  linkedSetsMax,
  type ReassemblyLimits,
} from './limits.js'

/** The estimated memory of a stored fragment besides its body. */
const fragmentOverheadBytes = 512

interface FragmentSet {
  readonly id: number
  readonly total: number
  readonly fragments: Map<number, Fragment>
  previous?: number | undefined
  next?: number | undefined
  bytes: number
  addedAtMs: number
}

export class Reassembler {
  readonly #bytesMax: number
  /** The sets of incomplete messages. The one that has waited longest for a fragment comes first. */
  readonly #sets = new Map<number, FragmentSet>()
  /** The fingerprints of delivered sets, by id. */
  readonly #delivered: RecentEntries<number, number>
  #bytes = 0

  constructor({ bytesMax, idsMax }: ReassemblyLimits) {
    this.#bytesMax = bytesMax
    this.#delivered = new RecentEntries(idsMax)
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Returns the padded message that this fragment completes, if any. */
  add(fragment: Fragment, nowMs: number): Buffer | undefined {
    const { setId, total, link, body } = fragment
    if (this.#delivered.get(setId) === fingerprintOf(fragment)) return undefined
    if (total === 1 && link === undefined) {
      this.#delivered.set(setId, fingerprintOf(fragment))
      return body.length > incomingMessageBytesMax ? undefined : body
    }
    const set = this.#store(fragment, nowMs)
    const chain = set && this.#completeChainOf(set)
    if (chain !== undefined) {
      const bodies = chain.flatMap((one) => this.#deliver(one))
      const bytes = bodies.reduce((sum, { length }) => sum + length, 0)
      return bytes > incomingMessageBytesMax ? undefined : Buffer.concat(bodies)
    }
    if (this.#bytes > this.#bytesMax)
      this.#dropOldestWhile(() => this.#bytes > 0.95 * this.#bytesMax)
    return undefined
  }

  expire(nowMs: number): void {
    this.#dropOldestWhile(({ addedAtMs }) => nowMs - addedAtMs > incompleteSetMsMax)
  }

  /** Returns the fragment's set, or undefined if the fragment is a duplicate or contradicts that set. */
  #store(fragment: Fragment, nowMs: number): FragmentSet | undefined {
    const { setId: id, total, number, link, body } = fragment
    const set: FragmentSet = this.#sets.get(id) ?? {
      id,
      total,
      fragments: new Map(),
      bytes: 0,
      addedAtMs: nowMs,
    }
    if (set.total !== total || set.fragments.has(number)) return undefined
    this.#remove(set)
    set.fragments.set(number, fragment)
    if (link !== undefined) set[number === 1 ? 'previous' : 'next'] = link
    set.bytes += body.length + fragmentOverheadBytes
    set.addedAtMs = nowMs
    this.#sets.set(id, set)
    this.#bytes += set.bytes
    return set
  }

  /** Returns all sets of a message in order, if they are complete. The limit on their number also ends a cycle. */
  #completeChainOf(set: FragmentSet): FragmentSet[] | undefined {
    const chain = [set]
    while (chain.length <= linkedSetsMax && chain.every(isComplete)) {
      const [first = set, last = set] = [chain[0], chain.at(-1)]
      if (first.previous !== undefined) {
        const previous = this.#sets.get(first.previous)
        if (previous?.next !== first.id) return undefined
        chain.unshift(previous)
      } else if (last.next !== undefined) {
        const next = this.#sets.get(last.next)
        if (next?.previous !== last.id) return undefined
        chain.push(next)
      } else return chain
    }
    return undefined
  }

  #deliver(set: FragmentSet): Buffer[] {
    const fragments = [...set.fragments.values()].sort((a, b) => a.number - b.number)
    this.#remove(set)
    this.#delivered.set(set.id, fingerprintOf(fragments[0] as Fragment))
    return fragments.map(({ body }) => body)
  }

  #dropOldestWhile(shouldDrop: (set: FragmentSet) => boolean): void {
    for (const set of this.#sets.values()) {
      if (!shouldDrop(set)) return
      this.#remove(set)
    }
  }

  #remove(set: FragmentSet): void {
    this.#sets.delete(set.id)
    this.#bytes -= set.bytes
  }
}

function isComplete({ fragments, total }: FragmentSet): boolean {
  return fragments.size === total
}

/**
 * Returns a value that all fragments of a set share. Ids have only 31 bits, so two senders sometimes pick the same one.
 * The start of a short request, which is its sender tag, tells them apart.
 */
function fingerprintOf({ total, body }: Fragment): number {
  return total === 1 && body.length >= 4 ? body.readInt32BE(0) : total
}
