/** Loads the files attached to messages, and tracks the progress of downloads and uploads. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals'
import type { FileProgress, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'

export type FileParts = Uint8Array<ArrayBuffer>[]

interface Coming {
  readonly content: Promise<FileParts>
  readonly stopping: AbortController
}

export class MessageFiles {
  readonly #account: Account
  readonly #stop: () => void
  /** The progress of each transfer, by message key. */
  readonly #progress = new Map<string, Signal<FileProgress | undefined>>()
  readonly #coming = new Map<string, Coming>()
  /** The keys of messages whose file is being read from local storage only. */
  readonly #lookedFor = new Set<string>()

  constructor(account: Account) {
    this.#account = account
    const stopHearing = account.onEvent((event) => this.#follow(event))
    const stopReading = account.turn.subscribe(() => void this.#read().catch(() => {}))
    this.#stop = () => {
      stopHearing()
      stopReading()
    }
  }

  close(): void {
    this.#stop()
    for (const { stopping } of this.#coming.values()) stopping.abort()
  }

  /**
   * Returns a signal with the progress of a file's transfer. Its value is undefined if no transfer is running.
   * @param key The key of the message.
   */
  progressOf(key: string): ReadonlySignal<FileProgress | undefined> {
    return this.#signalOf(key)
  }

  /**
   * Reads a file from local storage without contacting a node. Returns undefined if the file is missing or incomplete.
   */
  async here(key: string): Promise<FileParts | undefined> {
    if (this.#signalOf(key).peek()?.direction === 'down' || this.#lookedFor.has(key))
      return undefined
    this.#lookedFor.add(key)
    try {
      for (;;) {
        const asked = this.#account.rookery()
        const stopping = new AbortController()
        // The library emits a download event before it contacts a node, so aborting here prevents the request.
        const stopHearing = this.#account.onEvent((event) => {
          if (isComingFile(event) && event.message === key) stopping.abort()
        })
        try {
          return await allOf((await asked).fileOf(key, { signal: stopping.signal }))
        } catch {
          // If the Rookery instance was replaced in the meantime, the loop tries again with the new one.
          if (stopping.signal.aborted || asked === this.#account.rookery()) return undefined
        } finally {
          stopHearing()
        }
      }
    } finally {
      this.#lookedFor.delete(key)
    }
  }

  /**
   * Returns a file from local storage, or downloads it once nodes are reachable.
   * @throws ClientError, also if the download was stopped.
   */
  fetch(key: string): Promise<FileParts> {
    const known = this.#coming.get(key)
    if (known !== undefined) return known.content
    const stopping = new AbortController()
    const content = this.#take(key, stopping.signal).finally(() => this.#coming.delete(key))
    this.#coming.set(key, { content, stopping })
    return content
  }

  /** Stops the download or upload of a message's file. */
  async stop(key: string): Promise<void> {
    const coming = this.#coming.get(key)
    if (coming !== undefined) coming.stopping.abort()
    else await (await this.#account.rookery()).stopFile(key)
  }

  /**
   * Uploads the file of one of the user's messages again.
   * @throws ClientError `refused` if the file is no longer on this device.
   */
  async retry(key: string): Promise<void> {
    await (await this.#account.speaking()).retryFile(key)
  }

  async #take(key: string, signal: AbortSignal): Promise<FileParts> {
    const stopped = new Promise<never>((_, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), { once: true })
    })
    for (;;) {
      const asked = this.#account.online()
      const rookery = await Promise.race([asked, stopped])
      try {
        return await allOf(rookery.fileOf(key, { signal }))
      } catch (error) {
        if (signal.aborted || asked === this.#account.online()) throw error
      }
    }
  }

  #signalOf(key: string): Signal<FileProgress | undefined> {
    const known = this.#progress.get(key)
    if (known !== undefined) return known
    const made = signal<FileProgress | undefined>(undefined)
    this.#progress.set(key, made)
    return made
  }

  #follow(event: RookeryEvent): void {
    if (event.kind !== 'file-progress') return
    if (event.direction === 'down' && this.#lookedFor.has(event.message)) return
    const isUnderWay = event.state === 'waiting' || event.state === 'going'
    this.#signalOf(event.message).value = isUnderWay ? event : undefined
  }

  async #read(): Promise<void> {
    const all = await (await this.#account.rookery()).filesUnderWay()
    const byMessage = new Map(all.map((one) => [one.message, one]))
    for (const [key, progress] of this.#progress) progress.value = byMessage.get(key)
    for (const [key, progress] of byMessage) this.#signalOf(key).value = progress
  }
}

function isComingFile(event: RookeryEvent): event is FileProgress {
  return event.kind === 'file-progress' && event.direction === 'down'
}

async function allOf(content: AsyncIterable<Uint8Array<ArrayBuffer>>): Promise<FileParts> {
  const parts: FileParts = []
  for await (const part of content) parts.push(part)
  return parts
}
