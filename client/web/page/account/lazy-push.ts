/** Loads the code for push notifications on demand, because few users turn them on. */
import { loadPageValue } from './page-store.js'
import type { PushAccount, PushNotifications } from './push-notifications.js'
import { pushRegistrationKey } from './push-to-pages.js'

export class LazyPushNotifications {
  readonly #account: PushAccount
  readonly #home: string
  #loading: Promise<PushNotifications> | undefined
  #isClosed = false

  constructor(account: PushAccount, home: string) {
    this.#account = account
    this.#home = home
    void this.#resumeIfEnabled().catch(() => {})
  }

  /**
   * Loads the push notification module, once.
   * @throws TypeError if its script cannot be fetched.
   */
  loadOnce(): Promise<PushNotifications> {
    this.#loading ??= this.#importAndCreate().catch((error: unknown) => {
      this.#loading = undefined
      throw error
    })
    return this.#loading
  }

  close(): void {
    this.#isClosed = true
    // A failed load is reported to the caller of `open`.
    void this.#loading?.then(
      (push) => push.close(),
      () => {},
    )
  }

  /**
   * Loads the module if push notifications were turned on in an earlier visit, because the subscription must be
   * renewed.
   */
  async #resumeIfEnabled(): Promise<void> {
    const isEnabled = (await loadPageValue(pushRegistrationKey(this.#home))) !== undefined
    if (isEnabled && !this.#isClosed) await this.loadOnce()
  }

  async #importAndCreate(): Promise<PushNotifications> {
    const { PushNotifications } = await import('./push-notifications.js')
    const push = new PushNotifications(this.#account, this.#home)
    if (this.#isClosed) push.close()
    return push
  }
}
