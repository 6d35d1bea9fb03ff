/** Holds the contacts' display names, and the pictures of contacts and groups as object URLs. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals'
import type { Conversation, Profile, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'

/** The debounce delay for reloading. Many events can arrive at once, for example when the page opens. */
const debounceMs = 50

type PictureSource = 'profiles' | 'groups'
type PictureUrl = ReadonlySignal<string | undefined> | undefined

interface ShownPicture {
  readonly version: string
  readonly url: Signal<string | undefined>
}

export class ProfileStore {
  readonly byName: Signal<ReadonlyMap<string, Profile>> = signal(new Map())
  readonly #account: Account
  readonly #pictures = new Map<string, ShownPicture>()
  readonly #stop: () => void
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(account: Account) {
    this.#account = account
    const unsubscribeReload = account.turn.subscribe(() => this.#scheduleReload())
    const unsubscribeEvents = account.onEvent((event) => this.#handleEvent(event))
    this.#stop = () => {
      unsubscribeReload()
      unsubscribeEvents()
    }
  }

  close(): void {
    this.#stop()
    clearTimeout(this.#timer)
    for (const name of this.#pictures.keys()) this.#revokePictureUrl(name)
  }

  /**
   * Returns a signal with the URL of a contact's picture, or undefined if there is no picture. The signal's value is
   * undefined while the picture loads.
   */
  pictureUrlSignalOf(name: string): PictureUrl {
    return this.#urlOf('profiles', name, this.byName.value.get(name)?.picture)
  }

  groupPictureUrlSignalOf({ key, picture }: Conversation): PictureUrl {
    return this.#urlOf('groups', key, picture)
  }

  #urlOf(source: PictureSource, name: string, version: string | undefined): PictureUrl {
    if (version === undefined) return undefined
    const known = this.#pictures.get(name)
    if (known?.version === version) return known.url
    this.#revokePictureUrl(name)
    const url = signal<string | undefined>(undefined)
    this.#pictures.set(name, { version, url })
    void this.#loadPicture(source, name, url).catch(() => {})
    return url
  }

  async #loadPicture(
    source: PictureSource,
    name: string,
    url: Signal<string | undefined>,
  ): Promise<void> {
    const content = await (await this.#account.rookery())[source].picture(name)
    if (content === undefined) return
    // The picture was validated when it arrived: it is a small JPEG and nothing else.
    const picture = new Blob([new Uint8Array(content)], { type: 'image/jpeg' })
    // Decoding throws for a damaged picture, so the avatar keeps showing the initial.
    const bitmap = await createImageBitmap(picture)
    bitmap.close()
    if (this.#pictures.get(name)?.url === url) url.value = URL.createObjectURL(picture)
  }

  #revokePictureUrl(name: string): void {
    const url = this.#pictures.get(name)?.url.peek()
    if (url !== undefined) URL.revokeObjectURL(url)
    this.#pictures.delete(name)
  }

  #handleEvent({ kind }: RookeryEvent): void {
    // Accepting or blocking a contact also changes how the profile is shown.
    if (['profile-changed', 'contact-changed', 'group-changed'].includes(kind))
      this.#scheduleReload()
  }

  #scheduleReload(): void {
    const read = async () => {
      const { name, profiles } = await this.#account.rookery()
      const all = name === undefined ? [] : await profiles.list()
      this.byName.value = new Map(all.map((profile) => [profile.name, profile]))
    }
    clearTimeout(this.#timer)
    // If the Rookery instance closes during the load, its successor triggers another load.
    this.#timer = setTimeout(() => void read().catch(() => {}), debounceMs)
  }
}
