/** Loads the code for push notifications on demand, because few users turn them on. */
import { loadFact } from './page-facts.js'
import { rungFact } from './rung-pages.js'
import type { Waking, WakingAccount } from './waking.js'

export class LateWaking {
  readonly #account: WakingAccount
  readonly #home: string
  #waking: Promise<Waking> | undefined
  #isClosed = false

  constructor(account: WakingAccount, home: string) {
    this.#account = account
    this.#home = home
    void this.#goOn().catch(() => {})
  }

  /**
   * Loads the push notification module, once.
   * @throws TypeError if its script cannot be fetched.
   */
  open(): Promise<Waking> {
    this.#waking ??= this.#open().catch((error: unknown) => {
      this.#waking = undefined
      throw error
    })
    return this.#waking
  }

  close(): void {
    this.#isClosed = true
    // A failed load is reported to the caller of `open`.
    void this.#waking?.then(
      (waking) => waking.close(),
      () => {},
    )
  }

  /**
   * Loads the module if push notifications were turned on in an earlier visit, because the subscription must be
   * renewed.
   */
  async #goOn(): Promise<void> {
    const isWanted = (await loadFact(rungFact(this.#home))) !== undefined
    if (isWanted && !this.#isClosed) await this.open()
  }

  async #open(): Promise<Waking> {
    const { Waking } = await import('./waking.js')
    const waking = new Waking(this.#account, this.#home)
    if (this.#isClosed) waking.close()
    return waking
  }
}
