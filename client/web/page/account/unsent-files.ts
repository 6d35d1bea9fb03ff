/**
 * Files that the user has sent and the home database has not saved yet. Each is on disk before the page shows it as
 * sent. It is encrypted with its own key, which is kept in encrypted local storage, so that setting a passphrase
 * protects the file too. If the page closes first, the next page sends the file.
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

/** The metadata that is sent with a file. */
export type FileFacts = Pick<
  SendFileOptions,
  'preview' | 'width' | 'height' | 'durationMs' | 'replyTo'
> & {
  /** The file name, or an empty string if it has none. */
  readonly name: string
  /** The caption, which may be empty. */
  readonly text: string
}

export interface UnsentFile extends FileFacts {
  /** An increasing sequence number that identifies and orders the files. */
  readonly number: number
  readonly conversation: string
  readonly size: number
  /** True for a voice recording that the user has not confirmed yet. It is not sent until `release` is called. */
  readonly isHeld?: boolean
  /** The time of the last attempt to save the file in the home database. That attempt may have succeeded. */
  readonly triedAtMs?: number
}

/** An unsent file as it is kept in local storage, with the key that encrypts its content. */
interface Note extends Omit<UnsentFile, 'preview'> {
  readonly preview?: string
  readonly key: string
}

const noteName = 'unsent files'
const label = 'rookery unsent file'
const keyBytes = 32
const tryDelays = { firstMs: 2_000, longestMs: 60_000 }
/**
 * The number of recent messages that are checked for a file whose earlier attempt may have succeeded. If it is not
 * among them, it counts as unsaved.
 */
const lookedThrough = 200

/**
 * The prefix of the page store keys of file contents. Each key ends with the home's name, so that `lockWithPassphrase`
 * can move it to the new home.
 */
const factBegin = 'unsent file '
const factName = (number: number, home: string) => `${factBegin}${number} ${home}`

export class UnsentFiles {
  /** The pending files, in order. */
  readonly all: Signal<readonly UnsentFile[]>
  /** The error of each file that could not be saved, by its number. */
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

  /** Stops saving. Pending files stay stored for the next page. */
  close(): void {
    this.#saving.close()
  }

  /**
   * Queues a file for sending. Resolves once the file is stored durably.
   * @throws DOMException `QuotaExceededError` if storage is full. Nothing of the file is kept then.
   */
  async add(conversation: string, content: Uint8Array, facts: FileFacts): Promise<void> {
    const number = this.#newNumber()
    await this.#keep({ ...facts, number, conversation, size: content.length }, content)
    this.retry()
  }

  /**
   * Stores a voice recording without sending it, until `release` or `discard` is called.
   * @param former The number of an earlier, shorter version of the same recording, which this one replaces.
   * @returns The number of the recording.
   * @throws DOMException as `add` does.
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

  /** Sends a recording that was stored by `hold`. */
  release({ isHeld: _, ...file }: UnsentFile): void {
    const note = this.#noteOf(file.number)
    if (note === undefined) return
    this.#note(file, note.key)
    this.all.value = this.all.peek().map((one) => (one.number === file.number ? file : one))
    this.retry()
  }

  /** Returns the decrypted content of a file, or undefined if it is missing or damaged. */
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
    // An update reuses the key, so that the stored key decrypts the stored content whenever the page closes.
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

  /**
   * Removes a file without sending it. A save that is already running completes first, so the file may still be sent.
   */
  async discard(file: Pick<UnsentFile, 'number'>): Promise<void> {
    await this.#saved
    await this.#forget(file)
  }

  /** Removes all pending files of a conversation that is being deleted, without sending them. */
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
      // If the Rookery instance was replaced meanwhile, the error is ignored and the file is retried with the new one.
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
    // The page may have closed, or the connection failed, just after the home database saved the file. It must not be
    // sent twice.
    if (triedAtMs !== undefined) {
      const last = await rookery.history(conversation, { limit: lookedThrough })
      if (last.some((message) => isSentAs(note, message))) return
    }
    const content = await this.contentOf(file)
    if (content === undefined) throw new LostFileError()
    const tried: UnsentFile = { ...file, size: content.length, triedAtMs: Date.now() }
    this.#note(tried, note.key)
    this.all.value = this.all.peek().map((one) => (one.number === number ? tried : one))
    // Picture metadata was stripped before the file was stored here. The library must not change the file again,
    // because `isSentAs` recognises it by its size.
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

  /**
   * Deletes file contents that have no entry in local storage, as happens if a page closes between the two writes.
   * @param beforeMs Newer files are spared, because this page may be about to write their entry.
   */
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

/** Thrown if the stored content of an unsent file is missing or damaged. */
class LostFileError extends Error {
  readonly code = 'lost-file'
}

function fileOf({ key: _, preview, ...file }: Note): UnsentFile {
  return { ...file, ...(preview !== undefined && { preview: base64.decode(preview) }) }
}

/**
 * Returns whether the message is the saved form of the unsent file, judging by conversation, size, time and preview.
 */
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
