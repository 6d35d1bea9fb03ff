/** A queue that saves pending items one at a time, and retries the failed ones with backoff. */
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'

export interface SavingDeps<Item> {
  /** Returns the items that are still to be saved, in order. */
  readonly left: () => readonly Item[]
  /** Saves an item. On success it must remove the item from the pending ones. */
  readonly save: (item: Item) => Promise<void>
  readonly tryDelays: { readonly firstMs: number; readonly longestMs: number }
}

export class SaveQueue<Item extends { readonly number: number }> {
  readonly #deps: SavingDeps<Item>
  #isSaving = false
  #isClosed = false
  /** The number of consecutive passes that left items unsaved. */
  #failures = 0
  #retryTimer: ReturnType<typeof setTimeout> | undefined

  constructor(deps: SavingDeps<Item>) {
    this.#deps = deps
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  close(): void {
    this.#isClosed = true
    clearTimeout(this.#retryTimer)
  }

  startSavingIfIdle(): void {
    if (this.#isSaving || this.#deps.left().length === 0) return
    this.#isSaving = true
    clearTimeout(this.#retryTimer)
    void this.#saveAllPending()
  }

  async #saveAllPending(): Promise<void> {
    const { left, save, tryDelays } = this.#deps
    const tried = new Set<number>()
    while (!this.#isClosed) {
      const next = left().find(({ number }) => !tried.has(number))
      if (next === undefined) break
      tried.add(next.number)
      await save(next)
    }
    this.#isSaving = false
    if (this.#isClosed) return
    if (left().length === 0) this.#failures = 0
    else
      this.#retryTimer = setTimeout(
        () => this.startSavingIfIdle(),
        retryDelayMs(this.#failures++, tryDelays),
      )
  }
}
