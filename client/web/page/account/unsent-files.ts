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
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'
import {
  deletePageValue,
  loadPageValue,
  pageValuesWithPrefix,
  savePageValue,
} from './page-store.js'
import { SaveQueue } from './save-queue.js'
import { type PendingItem, SendOrder } from './send-order.js'

/** The metadata that is sent with a file. */
export type FileMetadata = Pick<
  SendFileOptions,
  'preview' | 'width' | 'height' | 'durationMs' | 'replyTo' | 'album'
> & {
  /** The file name, or an empty string if it has none. */
  readonly name: string
  /** The caption, which may be empty. */
  readonly text: string
}

/** A file that is ready to be queued. */
export interface OutgoingFile<Metadata = FileMetadata> {
  readonly content: Uint8Array
  readonly metadata: Metadata
}

export interface UnsentFile extends FileMetadata, PendingItem {
  /** An increasing sequence number that identifies and orders the files. */
  readonly number: number
  readonly size: number
  /** True for a voice recording that the user has not confirmed yet. It is not sent until `release` is called. */
  readonly isHeld?: boolean
  /** The time of the last attempt to save the file in the home database. That attempt may have succeeded. */
  readonly triedAtMs?: number
  /**
   * The position of the conversation's newest message before that attempt. The time alone would not do, because
   * messages carry the nodes' time if this device's clock is wrong.
   */
  readonly triedAfterPlace?: number
}

/** An unsent file as it is kept in local storage, with the key that encrypts its content. */
interface StoredFileEntry extends Omit<UnsentFile, 'preview'> {
  readonly preview?: string
  readonly key: string
}

const entryName = 'unsent files'
const label = 'rookery unsent file'
const keyBytes = 32
const tryDelays = { firstMs: 2_000, longestMs: 60_000 }
/**
 * The number of recent messages that are checked for a file whose earlier attempt may have succeeded. If it is not
 * among them, it counts as unsaved.
 */
const recentMessagesChecked = 200

/**
 * The prefix of the page store keys of file contents. Each key ends with the home's name, so that `lockWithPassphrase`
 * can move it to the new home.
 */
const contentKeyPrefix = 'unsent file '
const contentKeyOf = (number: number, home: string) => `${contentKeyPrefix}${number} ${home}`

export class UnsentFiles {
  /** The pending files, in order. */
  readonly all: Signal<readonly UnsentFile[]>
  /** The error of each file that could not be saved, by its number. */
  readonly problems: Signal<ReadonlyMap<number, unknown>> = signal(new Map())
  readonly #account: { waitForSendableRookery(): Promise<Rookery> }
  readonly #localEntries: EncryptedLocalStorage
  readonly #home: string
  readonly #onSaved: (conversation: string) => void
  readonly #order: SendOrder
  readonly #queue = new SaveQueue<UnsentFile>({
    left: () => this.all.peek().filter((file) => isReadyToSend(file) && this.#order.isNext(file)),
    save: (file) => this.#submitFileToLibrary(file),
    tryDelays,
  })

  constructor(
    account: { waitForSendableRookery(): Promise<Rookery> },
    localEntries: EncryptedLocalStorage,
    home: string,
    onSaved: (conversation: string) => void,
    order: SendOrder = new SendOrder(),
  ) {
    this.#account = account
    this.#localEntries = localEntries
    this.#home = home
    this.#onSaved = onSaved
    const found = localEntries.listEntryNumbers(entryName).flatMap((number) => {
      const entry = this.#readEntry(number)
      return entry === undefined ? [] : [unsentFileFromEntry(entry)]
    })
    this.all = signal(found)
    this.#order = order
    order.addQueue({
      pending: () => this.all.peek().filter(isReadyToSend),
      resume: () => this.retrySending(),
    })
    void this.#removeOrphanedContents(Date.now()).catch(() => {})
    this.retrySending()
  }

  /** Stops saving. Pending files stay stored for the next page. */
  close(): void {
    this.#queue.close()
  }

  /**
   * Queues files for sending, in order. Resolves once they are stored durably.
   * @throws DOMException `QuotaExceededError` if storage is full. None of the files is kept or sent then.
   */
  async queueForSending(conversation: string, files: readonly OutgoingFile[]): Promise<void> {
    await this.#encryptAndStoreFiles(
      files.map(({ content, metadata }) => {
        const number = this.#nextEntryNumber()
        return { content, metadata: { ...metadata, number, conversation, size: content.length } }
      }),
    )
    this.retrySending()
  }

  /**
   * Stores a voice recording without sending it, until `release` or `discard` is called.
   * @param former The number of an earlier, shorter version of the same recording, which this one replaces.
   * @returns The number of the recording.
   * @throws DOMException as `add` does.
   */
  async storeWithoutSending(
    conversation: string,
    content: Uint8Array,
    metadata: FileMetadata,
    former?: number,
  ): Promise<number> {
    const number = former ?? this.#nextEntryNumber()
    const size = content.length
    await this.#encryptAndStoreFiles([
      { content, metadata: { ...metadata, number, conversation, size, isHeld: true } },
    ])
    return number
  }

  /** Sends a recording that was stored by `hold`. */
  sendHeldRecording({ isHeld: _, ...held }: UnsentFile): void {
    const file = { ...held, sentNumber: this.#nextEntryNumber() }
    const entry = this.#readEntry(file.number)
    if (entry === undefined) return
    this.#writeEntry(file, entry.key)
    this.all.value = this.all.peek().map((one) => (one.number === file.number ? file : one))
    this.retrySending()
  }

  /** Returns the decrypted content of a file, or undefined if it is missing or damaged. */
  async loadDecryptedContent({
    number,
  }: Pick<UnsentFile, 'number'>): Promise<Uint8Array | undefined> {
    const entry = this.#readEntry(number)
    const sealed = await loadPageValue<Uint8Array>(contentKeyOf(number, this.#home))
    return entry && sealed && unsealWithKey(hexToBytes(entry.key), sealed, label)
  }

  #nextEntryNumber(): number {
    return this.#order.nextNumber(this.#localEntries.listEntryNumbers(entryName))
  }

  /** Stores all contents first, and then all entries at once, so that a closing page leaves no partial album. */
  async #encryptAndStoreFiles(files: readonly OutgoingFile<UnsentFile>[]): Promise<void> {
    const keyed = files.map(({ content, metadata: file }) => {
      const former = this.#readEntry(file.number)
      // An update reuses the key, so that the stored key decrypts the stored content whenever the page closes.
      const key = former?.key ?? bytesToHex(crypto.getRandomValues(new Uint8Array(keyBytes)))
      return { content, file, key, isNew: former === undefined }
    })
    try {
      for (const { content, file, key } of keyed) {
        const sealed = sealWithKey(hexToBytes(key), content, label)
        await savePageValue(contentKeyOf(file.number, this.#home), sealed)
      }
      if (!keyed.every(({ file, key }) => this.#writeEntry(file, key))) {
        throw new DOMException('There is no room to note a file.', 'QuotaExceededError')
      }
    } catch (error) {
      // A content that cannot be deleted now has no entry, so the next page deletes it.
      await Promise.allSettled(
        keyed.filter(({ isNew }) => isNew).map(({ file }) => this.#remove(file)),
      )
      throw error
    }
    const stored = keyed.map(({ file }) => file)
    const others = this.all
      .peek()
      .filter((one) => stored.every(({ number }) => number !== one.number))
    this.all.value = [...others, ...stored].sort((a, b) => a.number - b.number)
  }

  retrySending(): void {
    this.#queue.startSavingIfIdle()
  }

  /** Removes a file without sending it. A file that the library is already saving is still sent, and then stays visible. */
  async discard(file: Pick<UnsentFile, 'number'>): Promise<void> {
    await this.#remove(file)
  }

  /** Removes all pending files of a conversation that is being deleted, without sending them. */
  async discardAllInConversation(conversation: string): Promise<void> {
    const all = this.all.peek().filter((file) => file.conversation === conversation)
    await Promise.all(all.map((file) => this.#remove(file)))
  }

  async #submitFileToLibrary(file: UnsentFile): Promise<void> {
    const { number, conversation } = file
    const instance = this.#account.waitForSendableRookery()
    try {
      await this.#sendUnlessAlreadySent(await instance, file)
    } catch (problem) {
      // If the Rookery instance was replaced meanwhile, the error is ignored and the file is retried with the new one.
      if (this.#queue.isClosed || instance !== this.#account.waitForSendableRookery()) return
      this.problems.value = new Map(this.problems.peek()).set(number, problem)
      return
    }
    await this.#remove(file)
    this.#onSaved(conversation)
  }

  async #sendUnlessAlreadySent(rookery: Rookery, file: UnsentFile): Promise<void> {
    const {
      number,
      conversation,
      size: _,
      triedAtMs,
      triedAfterPlace: __,
      sentNumber: ___,
      ...options
    } = file
    const entry = this.#readEntry(number)
    if (entry === undefined) return
    // The page may have closed, or the connection failed, just after the home database saved the file. It must not be
    // sent twice.
    const limit = triedAtMs === undefined ? 1 : recentMessagesChecked
    const last = await rookery.history(conversation, { limit })
    if (last.some((message) => isSentAs(entry, message))) return
    const content = await this.loadDecryptedContent(file)
    // The user may have discarded the file meanwhile.
    if (this.#readEntry(number) === undefined) return
    if (content === undefined) throw new LostFileError()
    const tried: UnsentFile = {
      ...file,
      size: content.length,
      triedAtMs: Date.now(),
      triedAfterPlace: last.at(-1)?.place ?? 0,
    }
    this.#writeEntry(tried, entry.key)
    this.all.value = this.all.peek().map((one) => (one.number === number ? tried : one))
    // Picture metadata was stripped before the file was stored here. The library must not change the file again,
    // because `isSentAs` recognises it by its size.
    const written = { ...options, wait: 'written', keepDetails: true } as const
    if (conversation.startsWith('@')) {
      await rookery.sendFile(conversation.slice(1), content, written)
    } else await rookery.groups.sendFile(conversation, content, written)
  }

  async #remove({ number }: Pick<UnsentFile, 'number'>): Promise<void> {
    this.#localEntries.remove(entryName, number)
    this.all.value = this.all.peek().filter((one) => one.number !== number)
    const problems = new Map(this.problems.peek())
    if (problems.delete(number)) this.problems.value = problems
    this.#order.resume()
    await deletePageValue(contentKeyOf(number, this.#home))
  }

  /**
   * Deletes file contents that have no entry in local storage, as happens if a page closes between the two writes.
   * @param beforeMs Newer files are spared, because this page may be about to write their entry.
   */
  async #removeOrphanedContents(beforeMs: number): Promise<void> {
    for (const { name } of await pageValuesWithPrefix(contentKeyPrefix)) {
      const number = Number.parseInt(name.slice(contentKeyPrefix.length), 10)
      const isOurs = name === contentKeyOf(number, this.#home)
      const hasEntry = this.#localEntries.listEntryNumbers(entryName).includes(number)
      if (isOurs && !hasEntry && number < beforeMs) await deletePageValue(name)
    }
  }

  #writeEntry({ preview, ...file }: UnsentFile, key: string): boolean {
    const entry: StoredFileEntry = {
      ...file,
      key,
      ...(preview && { preview: base64.encode(preview) }),
    }
    return this.#localEntries.tryWrite(entryName, JSON.stringify(entry), file.number)
  }

  #readEntry(number: number): StoredFileEntry | undefined {
    const text = this.#localEntries.read(entryName, number)
    return text === undefined ? undefined : JSON.parse(text)
  }
}

const isReadyToSend = ({ isHeld }: UnsentFile) => isHeld !== true

/** Thrown if the stored content of an unsent file is missing or damaged. */
class LostFileError extends Error {
  readonly code = 'lost-file'
}

function unsentFileFromEntry({ key: _, preview, ...file }: StoredFileEntry): UnsentFile {
  return { ...file, ...(preview !== undefined && { preview: base64.decode(preview) }) }
}

/**
 * Returns whether the message is the saved form of the unsent file, judging by conversation, size, time and preview.
 */
export function isSentAs(
  unsent: Pick<UnsentFile, 'conversation' | 'size' | 'album' | 'triedAtMs' | 'triedAfterPlace'> & {
    readonly preview?: string | Uint8Array
  },
  { direction, conversation, file, album, sentAtMs, place }: Message,
): boolean {
  const {
    preview,
    triedAtMs = Number.POSITIVE_INFINITY,
    triedAfterPlace = Number.POSITIVE_INFINITY,
  } = unsent
  if (direction !== 'out' || conversation !== unsent.conversation) return false
  // An album may contain the same picture twice.
  if (album?.index !== unsent.album?.index) return false
  if (file?.size !== unsent.size || (sentAtMs < triedAtMs && place <= triedAfterPlace)) return false
  const bytes = typeof preview === 'string' ? base64.decode(preview) : preview
  return equalBytes(file.preview ?? new Uint8Array(), bytes ?? new Uint8Array())
}
