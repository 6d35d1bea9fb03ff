import { asPlainUint8Array } from '../../proto/basics/bytes.js'

/** Reads a stream of arbitrarily sized chunks in portions of a requested length. */
export class ByteSource {
  readonly #parts: AsyncIterator<Uint8Array>
  #buffered: Uint8Array[] = []
  #length = 0
  #hasEnded = false

  constructor(parts: AsyncIterable<Uint8Array>) {
    this.#parts = parts[Symbol.asyncIterator]()
  }

  /**
   * Returns the next `length` bytes, or fewer at the end of the stream. The result may share memory with the stream's
   * chunks.
   */
  async readUpTo(length: number): Promise<Uint8Array> {
    await this.#bufferAtLeast(length)
    const all = joinBytes(this.#buffered)
    const rest = all.subarray(length)
    this.#buffered = rest.length === 0 ? [] : [rest]
    this.#length = rest.length
    return all.subarray(0, length)
  }

  async isAtEnd(): Promise<boolean> {
    await this.#bufferAtLeast(1)
    return this.#length === 0
  }

  async #bufferAtLeast(length: number): Promise<void> {
    while (this.#length < length && !this.#hasEnded) {
      const { value, done } = await this.#parts.next()
      if (done) this.#hasEnded = true
      else {
        this.#buffered.push(asPlainUint8Array(value))
        this.#length += value.length
      }
    }
  }
}

/**
 * Concatenates any number of arrays. `concatBytes` takes them as arguments, whose number JavaScript engines limit. A
 * single array is returned without copying.
 */
export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const [first] = parts
  if (first !== undefined && parts.length === 1) return first
  const joined = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    joined.set(part, at)
    at += part.length
  }
  return joined
}
