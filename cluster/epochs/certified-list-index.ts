/** Finds slots in the sorted list of an epoch close. The list may be on disk, where reading a page is expensive. */
import { compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedList, CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { partCertifiedMax } from '../../proto/limits.js'

/** Fetched certificates arrive roughly in slot order, in a few interleaved sequences. */
const cachedPagesMax = 4

export class CertifiedListIndex {
  readonly #list: CertifiedList
  readonly #firstOfPage = new Map<number, CertifiedSlot | undefined>()
  readonly #pages = new Map<number, readonly CertifiedSlot[]>()

  constructor(list: CertifiedList) {
    this.#list = list
  }

  /** Returns the id that the list has for a slot, if any. */
  idOf(slot: Uint8Array): Uint8Array | undefined {
    const pages = Math.ceil(this.#list.length / partCertifiedMax)
    const number = lastIndexUpTo(slot, pages, (i) => this.#firstOfPage.get(i) ?? this.#page(i)[0])
    const page = number < 0 ? [] : this.#page(number)
    const found = page[lastIndexUpTo(slot, page.length, (i) => page[i])]
    return found && equalBytes(found.slot, slot) ? found.id : undefined
  }

  #page(number: number): readonly CertifiedSlot[] {
    const cached = this.#pages.get(number)
    if (cached !== undefined) return cached
    const page = this.#list.slice(number * partCertifiedMax, (number + 1) * partCertifiedMax)
    const [first] = page
    // The copy lets the page's buffer be freed.
    this.#firstOfPage.set(number, first && { slot: first.slot.slice(), id: first.id.slice() })
    const [oldest] = this.#pages.keys()
    if (oldest !== undefined && this.#pages.size === cachedPagesMax) this.#pages.delete(oldest)
    this.#pages.set(number, page)
    return page
  }
}

/** Returns the index of the last entry whose slot is at most the given one, or -1, by binary search. */
function lastIndexUpTo(
  slot: Uint8Array,
  length: number,
  at: (index: number) => CertifiedSlot | undefined,
): number {
  let [from, to] = [0, length]
  while (from < to) {
    const middle = Math.floor((from + to) / 2)
    const entry = at(middle)
    if (entry !== undefined && compareBytes(entry.slot, slot) <= 0) from = middle + 1
    else to = middle
  }
  return from - 1
}
