/** What contacts call themselves, and their pictures as addresses that the page can show. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals'
import type { Profile, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'

/** Much may happen at once, as when the page opens. */
const togetherMs = 50

interface ShownPicture {
  readonly version: string
  readonly url: Signal<string | undefined>
}

export class Profiles {
  readonly byName: Signal<ReadonlyMap<string, Profile>> = signal(new Map())
  readonly #account: Account
  readonly #pictures = new Map<string, ShownPicture>()
  readonly #stop: () => void
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(account: Account) {
    this.#account = account
    const stopReading = account.turn.subscribe(() => this.#read())
    const stopHearing = account.onEvent((event) => this.#follow(event))
    this.#stop = () => {
      stopReading()
      stopHearing()
    }
  }

  close(): void {
    this.#stop()
    clearTimeout(this.#timer)
    for (const name of this.#pictures.keys()) this.#forget(name)
  }

  /** Undefined: there is none, or it is being read. */
  pictureOf(name: string): ReadonlySignal<string | undefined> | undefined {
    const version = this.byName.value.get(name)?.picture
    if (version === undefined) return undefined
    const known = this.#pictures.get(name)
    if (known?.version === version) return known.url
    this.#forget(name)
    const url = signal<string | undefined>(undefined)
    this.#pictures.set(name, { version, url })
    void this.#show(name, url).catch(() => {})
    return url
  }

  async #show(name: string, url: Signal<string | undefined>): Promise<void> {
    const content = await (await this.#account.rookery()).profiles.picture(name)
    if (content === undefined) return
    // It was looked through when it came: it is a small JPEG, and nothing else.
    const picture = new Blob([new Uint8Array(content)], { type: 'image/jpeg' })
    // One that is damaged leaves the letter in its place.
    const bitmap = await createImageBitmap(picture)
    bitmap.close()
    if (this.#pictures.get(name)?.url === url) url.value = URL.createObjectURL(picture)
  }

  #forget(name: string): void {
    const url = this.#pictures.get(name)?.url.peek()
    if (url !== undefined) URL.revokeObjectURL(url)
    this.#pictures.delete(name)
  }

  #follow({ kind }: RookeryEvent): void {
    // Whom somebody has accepted or blocked is shown otherwise.
    if (['profile-changed', 'contact-changed', 'group-changed'].includes(kind)) this.#read()
  }

  #read(): void {
    const read = async () => {
      const { name, profiles } = await this.#account.rookery()
      const all = name === undefined ? [] : await profiles.list()
      this.byName.value = new Map(all.map((one) => [one.name, one]))
    }
    clearTimeout(this.#timer)
    // A Rookery that ends meanwhile is followed by another one, which is read then.
    this.#timer = setTimeout(() => void read().catch(() => {}), togetherMs)
  }
}
