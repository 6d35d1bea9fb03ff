/**
 * Tracks how much each name has stored since the node started. The rows on disk do not reveal their name, so after a
 * restart they count towards the total only.
 */
import { randomBytes } from 'node:crypto'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { sha256OfParts } from '../../proto/signatures/sha256.js'

export interface StorageUsage {
  readonly count: number
  readonly bytes: number
}

const noUsage: StorageUsage = { count: 0, bytes: 0 }

/** Maps names to pseudonymous owner numbers with a random secret, so the mapping lasts only while this process runs. */
export class OwnerPseudonyms {
  readonly #secret = randomBytes(16)

  pseudonymOf(name: string): number {
    const [a = 0, b = 0, c = 0, d = 0] = sha256OfParts(this.#secret, asciiBytes(name))
    return ((a << 24) | (b << 16) | (c << 8) | d) >>> 2
  }
}

export class UsageByOwner {
  #all: StorageUsage
  readonly #ofOwner = new Map<number, StorageUsage>()

  constructor(all: StorageUsage = noUsage) {
    this.#all = all
  }

  get all(): StorageUsage {
    return this.#all
  }

  usageOf(owner: number): StorageUsage {
    return this.#ofOwner.get(owner) ?? noUsage
  }

  add(owner: number, change: StorageUsage): void {
    this.#all = addUsage(this.#all, change)
    const before = this.#ofOwner.get(owner)
    // The removed row was stored before the node started, so it counts against no owner.
    if (before === undefined && change.count <= 0) return
    const usage = addUsage(before ?? noUsage, change)
    if (usage.count === 0) this.#ofOwner.delete(owner)
    else this.#ofOwner.set(owner, usage)
  }
}

function addUsage(one: StorageUsage, other: StorageUsage): StorageUsage {
  return { count: one.count + other.count, bytes: one.bytes + other.bytes }
}
