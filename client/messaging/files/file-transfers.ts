/**
 * Manages all uploads and downloads of one name. An outgoing file is first saved locally, and is then uploaded in
 * parallel with its message, on a separate lane that does not identify us. Uploads resume after a restart.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { contactFileId } from '../../../proto/requests/contact-file-id.js'
import { sleep } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { randomBetween } from '../../core/random-between.js'
import type { AttachedFile } from '../content/attached-file.js'
import { messageFromRow } from '../conversations/history.js'
import type { Message, MessengerEvent } from '../events.js'
import type { WriteOptions } from '../messenger.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import type { Upload } from '../store/rows/history-rows.js'
import { countChunks, encryptChunk, fileSizeMax } from './encrypted-chunks.js'
import type { FileDownloader } from './file-downloader.js'
import type { FileNodes, FileTransfersDeps } from './file-nodes.js'
import { expectFileSize } from './file-size.js'
import type { FileUploader } from './file-uploader.js'
import { downloadTimeoutMs, prefetchBytesMax, prefetchDelayMs } from './limits.js'
import { LocalFiles, withStoreErrors } from './local-files.js'
import { mediaTypeOf } from './media-type.js'
import { type FileProgress, ProgressTracker } from './progress.js'

export type { FileTransfersDeps }

export interface OutgoingFile
  extends Pick<AttachedFile, 'name' | 'preview' | 'width' | 'height' | 'durationMs'> {
  readonly content: Uint8Array
}

/** A file that is saved locally. Its upload starts as soon as a message is sent with `options`. */
export interface PreparedFile {
  /** The key that the message will have. */
  readonly key: string
  readonly options: Pick<WriteOptions, 'id' | 'file' | 'upload'>
}

export interface DownloadOptions {
  readonly signal?: AbortSignal | undefined
  /** The download fails if no chunk arrives for this long. The default is five minutes. */
  readonly patienceMs?: number | undefined
}

interface ActiveTransfer {
  readonly message: string
  readonly stopping: AbortController
}

export class FileTransfers {
  readonly #deps: FileTransfersDeps
  readonly #localFiles: LocalFiles
  readonly #progress: ProgressTracker
  readonly #activeTransfers = new Set<ActiveTransfer>()
  /** The keys of messages whose file is prepared, but which have not been sent yet. */
  readonly #prepared = new Set<string>()
  /** The running uploads, by message key. */
  readonly #uploading = new Map<string, Promise<void>>()
  readonly #tasks = new Set<Promise<void>>()
  readonly #closing = new AbortController()
  /** These three are loaded on demand, so that the chat page opens sooner. */
  #nodes: FileNodes | undefined
  #uploader: FileUploader | undefined
  #downloader: FileDownloader | undefined
  readonly #stopListening: () => void
  #resuming: Promise<void> | undefined

  static async open(deps: FileTransfersDeps): Promise<FileTransfers> {
    const memory = withStoreErrors(deps.memory)
    return new FileTransfers({ ...deps, memory }, await LocalFiles.open(memory))
  }

  private constructor(deps: FileTransfersDeps, localFiles: LocalFiles) {
    this.#deps = deps
    this.#localFiles = localFiles
    this.#progress = new ProgressTracker(deps.clock)
    this.#stopListening = deps.messenger.onEvent((event) => this.#handleEvent(event))
  }

  /** Registers a listener for progress events, and returns a function that removes it. */
  onProgress(listener: (progress: FileProgress) => void): () => void {
    return this.#progress.listen(listener)
  }

  /** Returns the progress of all active transfers, including uploads that were resumed from an earlier run. */
  async listActiveProgress(): Promise<readonly FileProgress[]> {
    await this.#resuming
    return this.#progress.underWay
  }

  /**
   * Waits until the upload of our message's file has succeeded or failed. Returns its upload state, which is undefined
   * after success.
   */
  async waitForUploadOutcome(message: string): Promise<Upload | undefined> {
    await this.#uploading.get(message)
    return (await this.#loadMessage(message))?.upload
  }

  /**
   * Chooses a node for a file, encrypts the file, and saves it locally until it is uploaded.
   * @param conversation The key of the conversation, which need not exist yet.
   * @throws ClientError `invalid-input` (too large), `memory` (no local space), `refused` (no home node of the
   *   recipient stores files), `unknown-name`, `no-mailbox`, and the errors of node requests
   */
  async encryptAndStageUpload(
    conversation: string,
    { content, ...metadata }: OutgoingFile,
    signal?: AbortSignal,
  ): Promise<PreparedFile> {
    expectFileSize(content.length)
    if (this.#uploader === undefined) await this.#loadUploader()
    const { name, memory, random, clock } = this.#deps
    const fileNodes = this.#nodes ?? (await this.#loadNodes())
    const { owner, nodes } = await fileNodes.quotaOwnerAndHomeNodes(
      { conversation, sender: name },
      signal,
    )
    const node = await fileNodes.chooseUploadNode(owner, nodes, signal)
    const [token] = (await memory.get('words', owner))?.words ?? []
    const [messageId, id, key] = [
      random(messageIdBytes),
      contactFileId(random(32), owner, token),
      random(32),
    ]
    const pieces = countChunks(content.length)
    const type = mediaTypeOf(content)
    const file: AttachedFile = { ...metadata, id, key, node, pieces, type, size: content.length }
    const message = messageKeyOf(conversation, name, messageId)
    this.#prepared.add(message)
    const row = { key: message, pieces, keptAtMs: clock.nowMs(), isLeaving: true }
    await this.#localFiles.addCompleteFile(row, (number) => encryptChunk(file, number, content))
    const options = { id: bytesToHex(messageId), file, upload: { state: 'waiting' } } as const
    return { key: message, options }
  }

  /**
   * Deletes a prepared file, unless its message was saved. Only the store can tell: the messenger still saves messages
   * after `close`, when their events no longer arrive here. If the store fails, the next run decides.
   */
  async discardUnsentFile(message: string): Promise<void> {
    if (!this.#prepared.delete(message)) return
    await this.#runBackgroundTask(async () => {
      if ((await this.#loadMessage(message)) === undefined) await this.#localFiles.remove(message)
    })
  }

  /** Deletes all cached files, but no pending uploads. Returns whether any were deleted. */
  clearCache(): Promise<boolean> {
    return this.#localFiles.clearCache()
  }

  /** Resumes the uploads that an earlier run did not finish. */
  resumeUploads(): void {
    if (this.#deps.context !== undefined)
      this.#resuming = this.#runBackgroundTask(() => this.#resumeUploads())
  }

  async #resumeUploads(): Promise<void> {
    for (const { key, isLeaving } of this.#localFiles.list()) {
      if (this.#prepared.has(key) || this.#closing.signal.aborted) continue
      const message = await this.#loadMessage(key)
      // The file's message was never sent, or has been deleted.
      if (message?.file === undefined) await this.#localFiles.remove(key)
      else if (isLeaving || message.upload?.state === 'waiting') {
        // The upload must have reported its progress when resuming ends.
        await this.#loadUploader()
        this.#startUpload(message, message.file)
      }
    }
  }

  /**
   * Starts the uploads of those messages that are `waiting` although no upload runs. `resumeUploads` cannot find a
   * message whose local file is lost. Its upload succeeds if a node has the whole file, and otherwise fails.
   */
  resumeUploadsOf(messages: readonly Message[]): void {
    if (this.#resuming === undefined) return
    for (const { key, upload } of messages) {
      if (upload?.state !== 'waiting' || this.#uploading.has(key)) continue
      this.#runBackgroundTask(async () => {
        // The upload may have ended since the caller read the message.
        const message = await this.#loadMessage(key)
        if (message?.file && message.upload?.state === 'waiting')
          this.#startUpload(message, message.file)
      })
    }
  }

  /**
   * Uploads the file of one of our messages again.
   * @throws ClientError `unknown-name`, or `refused` if the file is no longer stored locally
   */
  async retryUpload(key: string): Promise<void> {
    const message = await this.#requireMessageWithFile(key)
    const row = this.#localFiles.get(key)
    if (row === undefined || message.direction === 'in') {
      throw new ClientError('refused', { code: 'file-not-on-device' })
    }
    await this.#localFiles.put({ ...row, keptAtMs: this.#deps.clock.nowMs(), isLeaving: true })
    await this.#deps.messenger.noteUpload(key, { state: 'waiting' })
    this.#startUpload(message, message.file)
  }

  /** Cancels the transfers of a message's file. */
  cancelTransfersOf(key: string): void {
    for (const { message, stopping } of this.#activeTransfers) if (message === key) stopping.abort()
  }

  /**
   * Yields the content of a file as it arrives. Each chunk is authenticated, and chunks that are stored locally are not
   * requested.
   * @throws ClientError `unknown-name` (no such file), `timeout`, `misbehaviour` (nodes return wrong chunks),
   *   `refused`, `unreachable`, `aborted`
   */
  async *streamFileContent(
    key: string,
    { signal, patienceMs: timeoutMs = downloadTimeoutMs }: DownloadOptions = {},
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
    const downloader = this.#downloader ?? (await this.#loadDownloader())
    const message = await this.#requireMessageWithFile(key)
    expectValidSizeAndChunkCount(message.file)
    const stopping = new AbortController()
    const ended = AbortSignal.any([
      stopping.signal,
      this.#closing.signal,
      ...(signal === undefined ? [] : [signal]),
    ])
    const underWay: ActiveTransfer = { message: key, stopping }
    this.#activeTransfers.add(underWay)
    try {
      yield* downloader.download(message, stopping, ended, timeoutMs)
    } finally {
      this.#activeTransfers.delete(underWay)
    }
  }

  async #loadNodes(): Promise<FileNodes> {
    const module = await import('./file-nodes.js')
    this.#nodes ??= new module.FileNodes(this.#deps)
    return this.#nodes
  }

  async #loadUploader(): Promise<FileUploader> {
    const [module, nodes] = await Promise.all([import('./file-uploader.js'), this.#loadNodes()])
    this.#uploader ??= new module.FileUploader(
      this.#deps,
      this.#localFiles,
      nodes,
      this.#progress,
      this.#closing.signal,
    )
    return this.#uploader
  }

  async #loadDownloader(): Promise<FileDownloader> {
    const [module, nodes] = await Promise.all([import('./file-downloader.js'), this.#loadNodes()])
    this.#downloader ??= new module.FileDownloader(
      this.#deps,
      this.#localFiles,
      nodes,
      this.#progress,
    )
    return this.#downloader
  }

  /** Stops all transfers. Unfinished uploads resume in the next run. */
  async close(): Promise<void> {
    this.#stopListening()
    this.#closing.abort()
    await Promise.all(this.#tasks)
  }

  #handleEvent(event: MessengerEvent): void {
    if (event.kind === 'message') {
      const { message } = event
      this.#prepared.delete(message.key)
      if (message.file === undefined) return
      if (this.#localFiles.get(message.key)?.isLeaving) this.#startUpload(message, message.file)
      else if (this.#deps.fetchesPictures) this.#schedulePicturePrefetch(message, message.file)
    }
    if (event.kind === 'message-changed' && event.message.note === 'deleted') {
      this.#deleteFile(event.message.key)
    }
    if (event.kind === 'conversation-deleted' || event.kind === 'message-removed') {
      this.#runBackgroundTask(() => this.#deleteOrphanedFiles(event.conversation))
    }
  }

  #deleteFile(key: string): void {
    this.cancelTransfersOf(key)
    if (this.#localFiles.get(key) !== undefined)
      this.#runBackgroundTask(() => this.#localFiles.remove(key))
  }

  /**
   * Deletes the files of a conversation whose messages no longer exist. Others stay: their messages may have arrived
   * since, or be hidden only for a while.
   */
  async #deleteOrphanedFiles(conversation: string): Promise<void> {
    const keyPrefix = `${conversation}/`
    const underWay = [...this.#activeTransfers].map(({ message }) => message)
    const keys = new Set([...this.#localFiles.list().map(({ key }) => key), ...underWay])
    for (const key of keys) {
      const isGone = key.startsWith(keyPrefix) && !this.#prepared.has(key)
      if (isGone && (await this.#loadMessage(key)) === undefined) this.#deleteFile(key)
    }
  }

  /**
   * Downloads a small picture after a random delay, unless the user has not accepted the conversation or the sender's
   * key.
   */
  #schedulePicturePrefetch(message: Message, { type, size }: AttachedFile): void {
    const { clock, random, messenger, context, fetchesPictures } = this.#deps
    const isWanted = type.startsWith('image/') && size <= prefetchBytesMax
    const { standing } = messenger.conversation(message.conversation) ?? {}
    if (!isWanted || message.isDoubtful || standing !== 'open' || context === undefined) return
    const delayMs = randomBetween(prefetchDelayMs.min, prefetchDelayMs.max, random)
    this.#runBackgroundTask(async () => {
      await sleep(delayMs, { clock, signal: this.#closing.signal })
      const conversation = messenger.conversation(message.conversation)
      if (conversation === undefined) return
      if (typeof fetchesPictures === 'function' && !fetchesPictures(conversation)) return
      for await (const _ of this.streamFileContent(message.key)) {
        // Reading the chunks saves them locally, so the picture appears at once when the user opens it.
      }
    })
  }

  #startUpload(message: Message, file: AttachedFile): void {
    const { context } = this.#deps
    const { key } = message
    if (context === undefined || this.#uploading.has(key)) return
    const underWay: ActiveTransfer = { message: key, stopping: new AbortController() }
    this.#activeTransfers.add(underWay)
    const sending = this.#runBackgroundTask(async () => {
      try {
        const uploader = this.#uploader ?? (await this.#loadUploader())
        await uploader.uploadAndSaveOutcome(message, file, underWay.stopping.signal)
      } finally {
        this.#uploading.delete(key)
        this.#activeTransfers.delete(underWay)
      }
    })
    this.#uploading.set(key, sending)
  }

  async #loadMessage(key: string): Promise<Message | undefined> {
    const row = await this.#deps.memory.get('history', key)
    return row && messageFromRow(row)
  }

  async #requireMessageWithFile(key: string): Promise<Message & { readonly file: AttachedFile }> {
    const message = await this.#loadMessage(key)
    if (message?.file !== undefined) return { ...message, file: message.file }
    throw new ClientError('unknown-name', 'File not found.')
  }

  #runBackgroundTask(work: () => Promise<void>): Promise<void> {
    const task = work()
      .catch((error: unknown) => {
        if (!(error instanceof ClientError)) throw error
      })
      .finally(() => this.#tasks.delete(task))
    this.#tasks.add(task)
    return task
  }
}

/**
 * Checks that the size and the number of chunks, which the sender may have set to anything, are consistent and within
 * the limit.
 * @throws ClientError `refused`
 */
function expectValidSizeAndChunkCount({ size, pieces }: AttachedFile): void {
  if (size >= 0 && size <= fileSizeMax && pieces === countChunks(size)) return
  throw new ClientError('refused', { code: 'file-needs-newer-version' })
}
