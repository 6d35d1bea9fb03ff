/**
 * All files that are under way for one name. What is to be sent is saved here first and leaves beside the texts, on a lane of
 * its own, which says nothing of who we are; after a restart it goes on where it was.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { contactFileId } from '../../../proto/requests/contact-file-id.js'
import { ClientError } from '../../core/errors.js'
import { pause } from '../../core/waiting.js'
import type { AttachedFile } from '../content/attached-file.js'
import { messageOf } from '../conversations/history.js'
import type { Message, MessengerEvent } from '../events.js'
import type { WriteOptions } from '../messenger.js'
import { textKey } from '../runtime/messenger-parts.js'
import type { Upload } from '../store/message-store.js'
import { FileDownloader } from './file-downloader.js'
import { FileNodes, type FileTransfersParts } from './file-nodes.js'
import { expectSize } from './file-size.js'
import { FileUploader } from './file-uploader.js'
import { KeptFiles, orMemoryError } from './kept-files.js'
import { downloadTimeoutMs, prefetchBytesMax, prefetchDelayMs } from './limits.js'
import { mediaTypeOf } from './media-type.js'
import { type FileProgress, ProgressTeller } from './progress.js'
import { countPieces, fileSizeMax, sealPiece } from './sealed-pieces.js'

export type { FileTransfersParts }

export interface GivenFile
  extends Pick<AttachedFile, 'name' | 'preview' | 'width' | 'height' | 'durationMs'> {
  readonly content: Uint8Array
}

/** Saved here: it leaves as soon as a text is written with these options. */
export interface PreparedFile {
  /** Of the message to be. */
  readonly key: string
  readonly options: Pick<WriteOptions, 'id' | 'file' | 'upload'>
}

export interface FetchOptions {
  readonly signal?: AbortSignal | undefined
  /** So long nothing may come: five minutes when absent. */
  readonly patienceMs?: number | undefined
}

interface UnderWay {
  readonly message: string
  readonly stopping: AbortController
}

export class FileTransfers {
  readonly #parts: FileTransfersParts
  readonly #kept: KeptFiles
  readonly #progress: ProgressTeller
  readonly #underWay = new Set<UnderWay>()
  /** Keys of messages that are not written yet. */
  readonly #prepared = new Set<string>()
  /** By message. */
  readonly #uploading = new Map<string, Promise<void>>()
  readonly #tasks = new Set<Promise<void>>()
  readonly #closing = new AbortController()
  readonly #nodes: FileNodes
  readonly #uploader: FileUploader
  readonly #downloader: FileDownloader
  readonly #stopListening: () => void
  #resuming: Promise<void> | undefined

  static async open(parts: FileTransfersParts): Promise<FileTransfers> {
    const memory = orMemoryError(parts.memory)
    return new FileTransfers({ ...parts, memory }, await KeptFiles.open(memory))
  }

  private constructor(parts: FileTransfersParts, kept: KeptFiles) {
    this.#parts = parts
    this.#kept = kept
    this.#progress = new ProgressTeller(parts.clock)
    this.#nodes = new FileNodes(parts)
    this.#uploader = new FileUploader(
      parts,
      kept,
      this.#nodes,
      this.#progress,
      this.#closing.signal,
    )
    this.#downloader = new FileDownloader(parts, kept, this.#nodes, this.#progress)
    this.#stopListening = parts.messenger.onEvent((event) => this.#follow(event))
  }

  /** @returns how to stop */
  onProgress(listener: (progress: FileProgress) => void): () => void {
    return this.#progress.listen(listener)
  }

  /** What is under way now, also from before this was opened. */
  async underWay(): Promise<readonly FileProgress[]> {
    await this.#resuming
    return this.#progress.underWay
  }

  /** Resolves when the file of a text of ours is at a node, or was given up, and gives what there is to say of it. */
  async settled(message: string): Promise<Upload | undefined> {
    await this.#uploading.get(message)
    return (await this.#messageOf(message))?.upload
  }

  /**
   * Saves a file until it has left. @param conversation its key; it need not be there yet
   * @throws ClientError `invalid-input` (too large), `memory` (no room here), `refused` (nobody keeps files for the recipient),
   *   `unknown-name`, `no-mailbox`, and those of asking nodes
   */
  async prepare(
    conversation: string,
    { content, ...facts }: GivenFile,
    signal?: AbortSignal,
  ): Promise<PreparedFile> {
    expectSize(content.length)
    const { name, memory, random, clock } = this.#parts
    const { owner, nodes } = await this.#nodes.roomOf({ conversation, sender: name }, signal)
    const node = await this.#nodes.chooseNode(owner, nodes, signal)
    const [token] = (await memory.get('words', owner))?.words ?? []
    const [messageId, id, key] = [
      random(messageIdBytes),
      contactFileId(random(32), owner, token),
      random(32),
    ]
    const pieces = countPieces(content.length)
    const type = mediaTypeOf(content)
    const file: AttachedFile = { ...facts, id, key, node, pieces, type, size: content.length }
    const message = textKey(conversation, name, messageId)
    this.#prepared.add(message)
    const row = { key: message, pieces, keptAtMs: clock.nowMs(), isLeaving: true }
    await this.#kept.addWhole(row, (number) => sealPiece(file, number, content))
    const options = { id: bytesToHex(messageId), file, upload: { state: 'waiting' } } as const
    return { key: message, options }
  }

  /** Forgets what was prepared, unless its text was written. */
  async discard(message: string): Promise<void> {
    if (this.#prepared.delete(message)) await this.#kept.remove(message)
  }

  /** Removes what is only kept to be shown again. @returns whether there was anything */
  makeRoom(): Promise<boolean> {
    return this.#kept.makeRoom()
  }

  /** Sends what a program before this one has not finished. */
  goOn(): void {
    if (this.#parts.context !== undefined) this.#resuming = this.#task(() => this.#goOn())
  }

  async #goOn(): Promise<void> {
    for (const { key, isLeaving } of this.#kept.list()) {
      if (this.#prepared.has(key) || this.#closing.signal.aborted) continue
      const message = await this.#messageOf(key)
      // Its text was never written, or is deleted.
      if (message?.file === undefined) await this.#kept.remove(key)
      else if (isLeaving || message.upload?.state === 'waiting') this.#begin(message, message.file)
    }
  }

  /** Sends the file of a text of ours again. @throws ClientError `unknown-name`, `refused` (it is not here any more) */
  async retry(key: string): Promise<void> {
    const message = await this.#expectFile(key)
    const row = this.#kept.get(key)
    if (row === undefined || message.direction === 'in') {
      throw new ClientError(
        'refused',
        'This file is no longer on this device. Send it in a new message.',
      )
    }
    await this.#kept.put({ ...row, keptAtMs: this.#parts.clock.nowMs(), isLeaving: true })
    await this.#parts.messenger.noteUpload(key, { state: 'waiting' })
    this.#begin(message, message.file)
  }

  /** Ends what is under way with the file of a message. */
  stop(key: string): void {
    for (const { message, stopping } of this.#underWay) if (message === key) stopping.abort()
  }

  /**
   * What a file holds, as it comes; each piece was checked. What is here is not asked for.
   * @throws ClientError `unknown-name` (no such file), `timeout`, `misbehaviour` (nodes give something else), `refused`,
   *   `unreachable`, `aborted`
   */
  async *contentOf(
    key: string,
    { signal, patienceMs = downloadTimeoutMs }: FetchOptions = {},
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
    const message = await this.#expectFile(key)
    expectReadable(message.file)
    const stopping = new AbortController()
    const ended = AbortSignal.any([
      stopping.signal,
      this.#closing.signal,
      ...(signal === undefined ? [] : [signal]),
    ])
    const underWay: UnderWay = { message: key, stopping }
    this.#underWay.add(underWay)
    try {
      yield* this.#downloader.download(message, stopping, ended, patienceMs)
    } finally {
      this.#underWay.delete(underWay)
    }
  }

  /** What has not left goes on another time. */
  async close(): Promise<void> {
    this.#stopListening()
    this.#closing.abort()
    await Promise.all(this.#tasks)
  }

  #follow(event: MessengerEvent): void {
    if (event.kind === 'message') {
      const { message } = event
      this.#prepared.delete(message.key)
      if (message.file === undefined) return
      if (this.#kept.get(message.key)?.isLeaving) this.#begin(message, message.file)
      else if (this.#parts.fetchesPictures) this.#fetchLater(message, message.file)
    }
    if (event.kind === 'message-changed' && event.message.note === 'deleted') {
      this.#forget(event.message.key)
    }
    if (event.kind === 'conversation-deleted' || event.kind === 'message-removed') {
      this.#task(() => this.#forgetOf(event.conversation))
    }
  }

  #forget(key: string): void {
    this.stop(key)
    if (this.#kept.get(key) !== undefined) this.#task(() => this.#kept.remove(key))
  }

  /** Only those whose texts are gone: some may have come since, or be hidden for a while. */
  async #forgetOf(conversation: string): Promise<void> {
    const begin = `${conversation}/`
    const underWay = [...this.#underWay].map(({ message }) => message)
    const keys = new Set([...this.#kept.list().map(({ key }) => key), ...underWay])
    for (const key of keys) {
      const isGone = key.startsWith(begin) && !this.#prepared.has(key)
      if (isGone && (await this.#messageOf(key)) === undefined) this.#forget(key)
    }
  }

  /** Unless it is of somebody whom the user has not accepted, or does not trust now. */
  #fetchLater(message: Message, { type, size }: AttachedFile): void {
    const { clock, random, messenger, context } = this.#parts
    const isWanted = type.startsWith('image/') && size <= prefetchBytesMax
    const { standing } = messenger.conversation(message.conversation) ?? {}
    if (!isWanted || message.isDoubtful || standing !== 'open' || context === undefined) return
    const [drawn = 0] = random(1)
    const delayMs =
      prefetchDelayMs.min + ((prefetchDelayMs.max - prefetchDelayMs.min) * drawn) / 255
    this.#task(async () => {
      await pause(delayMs, { clock, signal: this.#closing.signal })
      for await (const _ of this.contentOf(message.key)) {
        // It is kept, and shown when somebody looks.
      }
    })
  }

  #begin(message: Message, file: AttachedFile): void {
    const { context } = this.#parts
    const { key } = message
    if (context === undefined || this.#uploading.has(key)) return
    const underWay: UnderWay = { message: key, stopping: new AbortController() }
    this.#underWay.add(underWay)
    const sending = this.#task(async () => {
      try {
        await this.#uploader.send(message, file, underWay.stopping.signal)
      } finally {
        this.#uploading.delete(key)
        this.#underWay.delete(underWay)
      }
    })
    this.#uploading.set(key, sending)
  }

  async #messageOf(key: string): Promise<Message | undefined> {
    const row = await this.#parts.memory.get('history', key)
    return row && messageOf(row)
  }

  async #expectFile(key: string): Promise<Message & { readonly file: AttachedFile }> {
    const message = await this.#messageOf(key)
    if (message?.file !== undefined) return { ...message, file: message.file }
    throw new ClientError('unknown-name', 'File not found.')
  }

  #task(work: () => Promise<void>): Promise<void> {
    const task = work()
      .catch((error: unknown) => {
        if (!(error instanceof ClientError)) throw error
      })
      .finally(() => this.#tasks.delete(task))
    this.#tasks.add(task)
    return task
  }
}

/** What others say of a file may be anything. @throws ClientError `refused` */
function expectReadable({ size, pieces }: AttachedFile): void {
  if (size >= 0 && size <= fileSizeMax && pieces === countPieces(size)) return
  throw new ClientError(
    'refused',
    'This file was sent with a newer version of Rookery. Update Rookery to open it.',
  )
}
