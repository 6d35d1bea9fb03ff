/** The files of messages: what they hold, and how far those are that come or leave just now. */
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
  /** By message. */
  readonly #progress = new Map<string, Signal<FileProgress | undefined>>()
  readonly #coming = new Map<string, Coming>()
  /** Messages whose file is looked for here alone. */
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

  /** Undefined: nothing is under way with it. @param key of the message */
  progressOf(key: string): ReadonlySignal<FileProgress | undefined> {
    return this.#signalOf(key)
  }

  /** Asks nobody. @returns undefined: it is not here, or not all of it */
  async here(key: string): Promise<FileParts | undefined> {
    if (this.#signalOf(key).peek()?.direction === 'down' || this.#lookedFor.has(key))
      return undefined
    this.#lookedFor.add(key)
    try {
      for (;;) {
        const asked = this.#account.rookery()
        const stopping = new AbortController()
        // The Rookery says so before it asks a node.
        const stopHearing = this.#account.onEvent((event) => {
          if (isComingFile(event) && event.message === key) stopping.abort()
        })
        try {
          return await allOf((await asked).fileOf(key, { signal: stopping.signal }))
        } catch {
          // One that has ended meanwhile is followed by another.
          if (stopping.signal.aborted || asked === this.#account.rookery()) return undefined
        } finally {
          stopHearing()
        }
      }
    } finally {
      this.#lookedFor.delete(key)
    }
  }

  /** From here or from nodes, as soon as they can be reached. @throws ClientError, also when it was stopped */
  fetch(key: string): Promise<FileParts> {
    const known = this.#coming.get(key)
    if (known !== undefined) return known.content
    const stopping = new AbortController()
    const content = this.#take(key, stopping.signal).finally(() => this.#coming.delete(key))
    this.#coming.set(key, { content, stopping })
    return content
  }

  /** What comes, or leaves. */
  async stop(key: string): Promise<void> {
    const coming = this.#coming.get(key)
    if (coming !== undefined) coming.stopping.abort()
    else await (await this.#account.rookery()).stopFile(key)
  }

  /** Sends one of ours again. @throws ClientError `refused`: it is not here any more */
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
