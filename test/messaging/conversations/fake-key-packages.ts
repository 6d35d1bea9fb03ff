/** The key packages that devices have published at the fake nodes of `post-office.ts`, by `name/device`. */
import type { MailboxOptions } from '../../../client/messaging/mail/mail.js'

interface Published {
  readonly bytes: Uint8Array
  readonly untilMs: number
}

/** The number of one-time key packages that a device publishes. */
const packagesFull = 3

export class FakeKeyPackages {
  readonly #packages = new Map<string, Published[]>()
  readonly #lastResorts = new Map<string, Uint8Array>()

  constructor(
    private readonly office: { readonly nowMs: number; readonly publishingAheadMs: number },
  ) {}

  /** Tops up the device's key packages, as a real mailbox does. */
  async supply(key: string, keyPackages: MailboxOptions['keyPackages']): Promise<void> {
    const live = this.#unexpired(key)
    const untilMs =
      this.office.nowMs + this.office.publishingAheadMs + keyPackages.lifetimeSeconds * 1_000
    const { packages, lastResort } = await keyPackages.make(packagesFull - live.length, {
      withLastResort: true,
    })
    this.#packages.set(key, [...live, ...packages.map((bytes) => ({ bytes, untilMs }))])
    if (lastResort === undefined) return
    this.#lastResorts.set(key, lastResort)
    await keyPackages.notePublished?.(new Uint8Array(32), lastResort)
  }

  take(key: string) {
    const [one, ...rest] = this.#unexpired(key)
    this.#packages.set(key, rest)
    const bytes = one?.bytes ?? this.#lastResorts.get(key)
    return bytes && { package: bytes, isLastResort: one === undefined }
  }

  lose(name: string): void {
    for (const queue of [...this.#packages.keys()]) {
      if (queue.startsWith(`${name}/`)) this.#packages.delete(queue)
    }
  }

  #unexpired(key: string): Published[] {
    return (this.#packages.get(key) ?? []).filter(({ untilMs }) => untilMs > this.office.nowMs)
  }
}
