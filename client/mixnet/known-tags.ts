import { senderTagsMax } from './settings.js'
import type { SenderTag } from './transport.js'

/**
 * A bounded set of the sender tags that a transport has received, which evicts the least recently seen tag. We must
 * track them ourselves, because the Nym client silently drops replies to unknown tags (docs/protocol/nym.md, "Addresses
 * and sender tags").
 */
export class KnownTags {
  readonly #tags = new Set<string>()
  readonly #max: number

  constructor(max: number = senderTagsMax) {
    this.#max = max
  }

  remember(text: string): SenderTag {
    this.#tags.delete(text)
    this.#tags.add(text)
    if (this.#tags.size > this.#max) {
      for (const oldest of this.#tags) {
        this.#tags.delete(oldest)
        break
      }
    }
    return text as SenderTag
  }

  has(tag: string): boolean {
    return this.#tags.has(tag)
  }

  clear(): void {
    this.#tags.clear()
  }
}
