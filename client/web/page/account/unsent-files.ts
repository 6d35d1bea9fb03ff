/**
 * Files that somebody has sent and the home has not saved yet. Each lies on the disk before the page says that it is sent: sealed
 * with a key of its own, which is in a sealed note, so that a lock takes it along. What a page leaves behind when it ends, the
 * next one sends.
 */
import { type Signal, signal } from '@preact/signals'
import { base64 } from '@scure/base'
import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import {
  type Message,
  type Rookery,
  type SendFileOptions,
  sealWithKey,
  unsealWithKey,
} from '../../../library/browser.js'
import { factsNamed, forgetFact, loadFact, saveFact } from './page-facts.js'
import { SavingInTurn } from './saving-in-turn.js'
import type { SealedNotes } from './sealed-notes.js'

/** What is told of a file with it. */
export type FileFacts = Pick<
  SendFileOptions,
  'preview' | 'width' | 'height' | 'durationMs' | 'replyTo'
> & {
  /** Empty: none. */
  readonly name: string
  /** Words beside it, or none. */
  readonly text: string
}

export interface UnsentFile extends FileFacts {
  /** By which it is sorted: rising. */
  readonly number: number
  readonly conversation: string
  readonly size: number
  /** Its speaker has not heard it yet: it waits for `release`. */
  readonly isHeld?: boolean
  /** When the home was last asked to save it, and may have done so. */
  readonly triedAtMs?: number
}

/** As it is noted, with the key of its content. */
interface Note extends Omit<UnsentFile, 'preview'> {
  readonly preview?: string
  readonly key: string
}

const noteName = 'unsent files'
const label = 'rookery unsent file'
const keyBytes = 32
const tryDelays = { firstMs: 2_000, longestMs: 60_000 }
/** A file that was tried is among so many of the last messages, or was not saved. */
const lookedThrough = 200

/** It ends with the home, by which a lock finds it. */
const factBegin = 'unsent file '
const factName = (number: number, home: string) => `${factBegin}${number} ${home}`

export class UnsentFiles {
  /** In their order. */
  readonly all: Signal<readonly UnsentFile[]>
  /** Why files are not saved, by their numbers. */
  readonly problems: Signal<ReadonlyMap<number, unknown>> = signal(new Map())
  readonly #account: { speaking(): Promise<Rookery> }
  readonly #notes: SealedNotes
  readonly #home: string
  readonly #onSaved: (conversation: string) => void
  #saved: Promise<void> = Promise.resolve()
  readonly #saving = new SavingInTurn<UnsentFile>({
    left: () => this.all.peek().filter(isLeaving),
    save: (file) => {
      this.#saved = this.#saveOne(file)
      return this.#saved
    },
    tryDelays,
  })

  constructor(
    account: { speaking(): Promise<Rookery> },
    notes: SealedNotes,
    home: string,
    onSaved: (conversation: string) => void,
  ) {
    this.#account = account
    this.#notes = notes
    this.#home = home
    this.#onSaved = onSaved
    const found = notes.numbers(noteName).flatMap((number) => {
      const note = this.#noteOf(number)
      return note === undefined ? [] : [fileOf(note)]
    })
    this.all = signal(found)
    void this.#removeUnnoted(Date.now()).catch(() => {})
    this.retry()
  }

  /** What is not saved then stays noted. */
  close(): void {
    this.#saving.close()
  }

  /** Resolves when it would outlive the page. @throws DOMException `QuotaExceededError`: there is no room, and nothing is left of it */
  async add(conversation: string, content: Uint8Array, facts: FileFacts): Promise<void> {
    const number = this.#newNumber()
    await this.#keep({ ...facts, number, conversation, size: content.length }, content)
    this.retry()
  }

  /**
   * Keeps a recording until `release` or `discard`.
   * @param former number of what it was before it went on
   * @returns its number
   * @throws as `add`
   */
  async hold(
    conversation: string,
    content: Uint8Array,
    facts: FileFacts,
    former?: number,
  ): Promise<number> {
    const number = former ?? this.#newNumber()
    const size = content.length
    await this.#keep({ ...facts, number, conversation, size, isHeld: true }, content)
    return number
  }

  /** Sends what was held. */
  release({ isHeld: _, ...file }: UnsentFile): void {
    const note = this.#noteOf(file.number)
    if (note === undefined) return
    this.#note(file, note.key)
    this.all.value = this.all.peek().map((one) => (one.number === file.number ? file : one))
    this.retry()
  }

  /** @returns undefined: it is gone, or damaged */
  async contentOf({ number }: Pick<UnsentFile, 'number'>): Promise<Uint8Array | undefined> {
    const note = this.#noteOf(number)
    const sealed = await loadFact<Uint8Array>(factName(number, this.#home))
    return note && sealed && unsealWithKey(hexToBytes(note.key), sealed, label)
  }

  #newNumber(): number {
    const last = Math.max(0, ...this.#notes.numbers(noteName), this.all.peek().at(-1)?.number ?? 0)
    return Math.max(Date.now(), last + 1)
  }

  async #keep(file: UnsentFile, content: Uint8Array): Promise<void> {
    const { number } = file
    const name = factName(number, this.#home)
    const former = this.#noteOf(number)
    // The same as before: whenever the page ends, the key that is noted opens what is there.
    const key = former?.key ?? bytesToHex(crypto.getRandomValues(new Uint8Array(keyBytes)))
    await saveFact(name, sealWithKey(hexToBytes(key), content, label))
    if (!this.#note(file, key)) {
      if (former === undefined) await forgetFact(name)
      throw new DOMException('There is no room to note a file.', 'QuotaExceededError')
    }
    const others = this.all.peek().filter((one) => one.number !== number)
    this.all.value = [...others, file].sort((a, b) => a.number - b.number)
  }

  retry(): void {
    this.#saving.retry()
  }

  /** It is not sent, unless it was a moment ago. */
  async discard(file: Pick<UnsentFile, 'number'>): Promise<void> {
    await this.#saved
    await this.#forget(file)
  }

  /** Their chat is being deleted: none of them is sent. */
  async discardAll(conversation: string): Promise<void> {
    const all = this.all.peek().filter((file) => file.conversation === conversation)
    await Promise.all(all.map((file) => this.#forget(file)))
  }

  async #saveOne(file: UnsentFile): Promise<void> {
    const { number, conversation } = file
    const asked = this.#account.speaking()
    try {
      await this.#send(await asked, file)
    } catch (problem) {
      // One that has ended meanwhile is followed by another.
      if (this.#saving.isClosed || asked !== this.#account.speaking()) return
      this.problems.value = new Map(this.problems.peek()).set(number, problem)
      return
    }
    await this.#forget(file)
    this.#onSaved(conversation)
  }

  async #send(rookery: Rookery, file: UnsentFile): Promise<void> {
    const { number, conversation, size: _, triedAtMs, ...options } = file
    const note = this.#noteOf(number)
    if (note === undefined) return
    // The page may have ended, or the connection, just after the home had it.
    if (triedAtMs !== undefined) {
      const last = await rookery.history(conversation, { limit: lookedThrough })
      if (last.some((message) => isSentAs(note, message))) return
    }
    const content = await this.contentOf(file)
    if (content === undefined) throw new LostFileError()
    const tried: UnsentFile = { ...file, size: content.length, triedAtMs: Date.now() }
    this.#note(tried, note.key)
    this.all.value = this.all.peek().map((one) => (one.number === number ? tried : one))
    // Removed before it was kept here: by its size it is found among what was sent.
    const written = { ...options, wait: 'written', keepDetails: true } as const
    if (conversation.startsWith('@')) {
      await rookery.sendFile(conversation.slice(1), content, written)
    } else await rookery.groups.sendFile(conversation, content, written)
  }

  async #forget({ number }: Pick<UnsentFile, 'number'>): Promise<void> {
    this.#notes.remove(noteName, number)
    this.all.value = this.all.peek().filter((one) => one.number !== number)
    const problems = new Map(this.problems.peek())
    if (problems.delete(number)) this.problems.value = problems
    await forgetFact(factName(number, this.#home))
  }

  /** A page may have ended between the two. @param beforeMs those of this page may be noted a moment later */
  async #removeUnnoted(beforeMs: number): Promise<void> {
    for (const { name } of await factsNamed(factBegin)) {
      const number = Number.parseInt(name.slice(factBegin.length), 10)
      const isOurs = name === factName(number, this.#home)
      const isNoted = this.#notes.numbers(noteName).includes(number)
      if (isOurs && !isNoted && number < beforeMs) await forgetFact(name)
    }
  }

  #note({ preview, ...file }: UnsentFile, key: string): boolean {
    const note: Note = { ...file, key, ...(preview && { preview: base64.encode(preview) }) }
    return this.#notes.write(noteName, JSON.stringify(note), file.number)
  }

  #noteOf(number: number): Note | undefined {
    const text = this.#notes.read(noteName, number)
    return text === undefined ? undefined : JSON.parse(text)
  }
}

const isLeaving = ({ isHeld }: UnsentFile) => isHeld !== true

/** Its content is gone, or damaged. */
class LostFileError extends Error {
  readonly code = 'lost-file'
}

function fileOf({ key: _, preview, ...file }: Note): UnsentFile {
  return { ...file, ...(preview !== undefined && { preview: base64.decode(preview) }) }
}

/** Whether this is the message that it has become. */
export function isSentAs(
  unsent: Pick<UnsentFile, 'conversation' | 'size' | 'triedAtMs'> & {
    readonly preview?: string | Uint8Array
  },
  { direction, conversation, file, sentAtMs }: Message,
): boolean {
  const { preview, triedAtMs = Number.POSITIVE_INFINITY } = unsent
  if (direction !== 'out' || conversation !== unsent.conversation) return false
  if (file?.size !== unsent.size || sentAtMs < triedAtMs) return false
  const bytes = typeof preview === 'string' ? base64.decode(preview) : preview
  return equalBytes(file.preview ?? new Uint8Array(), bytes ?? new Uint8Array())
}
