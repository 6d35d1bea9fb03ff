/** Returns whether a packet's replay tag has been seen before, and records it. */
export type ReplayFilter = (tag: Buffer) => boolean

/** The maximum number of tags in one generation. A filter keeps two generations, which take at most 4 MiB. */
export const replayGenerationTags = 131_072

/**
 * Creates the replay filter of one node.
 *
 * Tags are outputs of a KDF, so 64 bits of each are enough to tell them apart. They are stored in open-addressed hash
 * tables that grow as needed. When the younger of two generations is full, the older is discarded. So at least the last
 * 131,072 packets are remembered, and memory stays bounded.
 *
 * Filters are not persisted: after a restart, an old packet may pass once more.
 */
export function createReplayFilter(generationTags = replayGenerationTags): ReplayFilter {
  let young = createFingerprintSet(generationTags)
  let old = createFingerprintSet(generationTags)
  return (tag) => {
    const high = tag.readUInt32LE(0)
    // Avoid zero, which marks an empty slot.
    const low = tag.readUInt32LE(4) || 1
    if (young.has(high, low) || old.has(high, low)) return true
    if (young.size() === generationTags) {
      old = young
      young = createFingerprintSet(generationTags)
    }
    young.add(high, low)
    return false
  }
}

function createFingerprintSet(capacity: number) {
  let slots = 256
  let table = new Uint32Array(slots * 2)
  let size = 0
  /** Returns the slot that holds the fingerprint, or the empty slot where it would go. */
  const find = (high: number, low: number): number => {
    let slot = high & (slots - 1)
    while (table[slot * 2 + 1] !== 0) {
      if (table[slot * 2] === high && table[slot * 2 + 1] === low) return slot
      slot = (slot + 1) & (slots - 1)
    }
    return slot
  }
  const insert = (high: number, low: number): void => {
    const slot = find(high, low)
    table[slot * 2] = high
    table[slot * 2 + 1] = low
  }
  const grow = (): void => {
    const before = table
    slots *= 2
    table = new Uint32Array(slots * 2)
    for (let at = 0; at < before.length; at += 2) {
      const low = before[at + 1] ?? 0
      if (low !== 0) insert(before[at] ?? 0, low)
    }
  }
  return {
    size: () => size,
    has: (high: number, low: number): boolean => table[find(high, low) * 2 + 1] !== 0,
    add(high: number, low: number): void {
      if (size * 2 >= slots && slots < capacity * 2) grow()
      insert(high, low)
      size++
    },
  }
}
