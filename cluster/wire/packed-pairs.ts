/**
 * A list of certified (slot, id) pairs packed into a few large buffers, so that each takes 64 bytes instead of about
 * 300.
 */
import type { CertifiedList, CertifiedSlot } from '../../proto/decisions/closing.js'
import { hashBytes } from '../../proto/limits.js'

const pairBytes = 2 * hashBytes
const pairsOfPiece = 8_192

export class PackedPairs implements CertifiedList {
  readonly #pieces: Uint8Array[] = []
  #length = 0

  get length(): number {
    return this.#length
  }

  add(pairs: readonly CertifiedSlot[]): void {
    for (const { slot, id } of pairs) {
      const at = this.#length % pairsOfPiece
      if (at === 0) this.#pieces.push(new Uint8Array(pairsOfPiece * pairBytes))
      const piece = this.#pieces.at(-1)
      piece?.set(slot, at * pairBytes)
      piece?.set(id, at * pairBytes + hashBytes)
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
    const piece = this.#pieces[Math.floor(index / pairsOfPiece)]
    if (piece === undefined) throw new RangeError(`No pair ${index}`)
    const at = (index % pairsOfPiece) * pairBytes
    return {
      slot: piece.subarray(at, at + hashBytes),
      id: piece.subarray(at + hashBytes, at + pairBytes),
    }
  }
}
