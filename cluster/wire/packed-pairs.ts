/**
 * A list of certified (slot, id) pairs packed into a few large buffers, so that each takes 64 bytes instead of about
 * 300.
 */
import type { CertifiedList, CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { hashBytes } from '../../proto/limits.js'

const pairBytes = 2 * hashBytes
const pairsPerChunk = 8_192

export class PackedPairs implements CertifiedList {
  readonly #chunks: Uint8Array[] = []
  #length = 0

  get length(): number {
    return this.#length
  }

  add(pairs: readonly CertifiedSlot[]): void {
    for (const { slot, id } of pairs) {
      const at = this.#length % pairsPerChunk
      if (at === 0) this.#chunks.push(new Uint8Array(pairsPerChunk * pairBytes))
      const chunk = this.#chunks.at(-1)
      chunk?.set(slot, at * pairBytes)
      chunk?.set(id, at * pairBytes + hashBytes)
      this.#length += 1
    }
  }

  slice(from: number, to: number): readonly CertifiedSlot[] {
    const count = Math.max(0, Math.min(to, this.#length) - from)
    return Array.from({ length: count }, (_, i) => this.#at(from + i))
  }

  *[Symbol.iterator](): Iterator<CertifiedSlot> {
    for (let i = 0; i < this.#length; i++) yield this.#at(i)
  }

  #at(index: number): CertifiedSlot {
    const chunk = this.#chunks[Math.floor(index / pairsPerChunk)]
    if (chunk === undefined) throw new RangeError(`No pair ${index}`)
    const at = (index % pairsPerChunk) * pairBytes
    return {
      slot: chunk.subarray(at, at + hashBytes),
      id: chunk.subarray(at + hashBytes, at + pairBytes),
    }
  }
}
