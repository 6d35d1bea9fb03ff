/** Uploads a message's file, retries after temporary failures, and records the outcome in the message. */

import type { DedicatedLane } from '../../core/context.js'
import { sleep } from '../../core/deadlines.js'
import { ClientError, explainError } from '../../core/errors.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Message } from '../events.js'
import { defaultTimings, jitteredBackoffMs } from '../runtime/timings.js'
import type { Upload } from '../store/rows/history-rows.js'
import { isDiskFullError } from '../store/transactions.js'
import { chunkBytes } from './encrypted-chunks.js'
import {
  distinctNodeKeys,
  type FileLocation,
  type FileNodes,
  type FileTransfersDeps,
} from './file-nodes.js'
import { uploadRetryMs, uploadTimeoutMs } from './limits.js'
import type { LocalFiles } from './local-files.js'
import type { ProgressTracker, TransferReporter } from './progress.js'
import { isTransientError } from './remote-blob-store.js'
import { uploadChunks } from './upload-chunks.js'

export class FileUploader {
  readonly #deps: FileTransfersDeps
  readonly #localFiles: LocalFiles
  readonly #nodes: FileNodes
  readonly #progress: ProgressTracker
  readonly #closing: AbortSignal

  /** @param closing Aborts when the program ends. The upload then resumes in the next run. */
  constructor(
    deps: FileTransfersDeps,
    localFiles: LocalFiles,
    nodes: FileNodes,
    progress: ProgressTracker,
    closing: AbortSignal,
  ) {
    this.#deps = deps
    this.#localFiles = localFiles
    this.#nodes = nodes
    this.#progress = progress
    this.#closing = closing
  }

  async uploadAndSaveOutcome(
    message: Message,
    file: AttachedFile,
    stopped: AbortSignal,
  ): Promise<void> {
    const { key } = message
    const reporter = this.#progress.reporterFor(message, file, 'up')
    reporter.waiting()
    let failure: unknown
    try {
      const ended = AbortSignal.any([stopped, this.#closing])
      await this.#uploadWithRetries(message, file, ended, reporter)
    } catch (error) {
      failure = error
    }
    if (this.#closing.aborted) return reporter.end('stopped')
    const upload: Upload | undefined =
      failure === undefined ? undefined : { state: 'failed', ...explainError(failure) }
    const outcome = stopped.aborted ? 'stopped' : 'failed'
    try {
      await this.#saveOutcome(key, upload)
    } catch (error) {
      this.#deps.onProblem?.('upload', error)
      throw error
    } finally {
      reporter.end(upload === undefined ? 'done' : outcome, upload?.reason)
    }
    // A bug is thrown only now that the upload is marked as failed, so that the user can retry it.
    if (failure !== undefined && !(failure instanceof ClientError)) throw failure
  }

  /**
   * Records the outcome in the message, and retries while the disk is full. Otherwise the file would appear to be
   * waiting for ever.
   */
  async #saveOutcome(key: string, upload: Upload | undefined): Promise<void> {
    const { clock, messenger } = this.#deps
    for (;;) {
      try {
        const row = this.#localFiles.get(key)
        if (row !== undefined) await this.#localFiles.put({ ...row, isLeaving: false })
        return await messenger.noteUpload(key, upload)
      } catch (error) {
        if (!isDiskFullError(error)) throw error
      }
      await sleep(defaultTimings.noRoomMs, { clock, signal: this.#closing })
    }
  }

  async #uploadWithRetries(
    message: Message,
    file: AttachedFile,
    signal: AbortSignal,
    reporter: TransferReporter,
  ): Promise<void> {
    const { clock, random } = this.#deps
    for (let attempt = 1, mostChunks = 0; ; attempt++) {
      let client: DedicatedLane | undefined
      try {
        const lane = await this.#nodes.openLane('up', signal)
        client = lane
        const uploadTo = ({ owner: name, nodes }: FileLocation) =>
          uploadChunks(lane, {
            clock,
            signal,
            name,
            fileId: file.id,
            pieces: file.pieces,
            nodes: distinctNodeKeys([file.node, ...nodes]),
            piece: (number) => this.#readChunk(message.key, number),
            onPieces(count) {
              if (count > mostChunks) attempt = 0
              mostChunks = Math.max(mostChunks, count)
              reporter.going(Math.min(file.size, count * chunkBytes))
            },
          })
        const location = await this.#nodes.quotaOwnerAndHomeNodes(message, signal)
        await uploadTo(location).catch(async (error: unknown) =>
          uploadTo(await this.#nodes.locationAfterFailure(message, location.owner, error, signal)),
        )
        return
      } catch (error) {
        this.#deps.onProblem?.('upload', error)
        const { keptAtMs = 0 } = this.#localFiles.get(message.key) ?? {}
        if (!isTransientError(error) || clock.nowMs() - keptAtMs > uploadTimeoutMs) throw error
        reporter.waiting(error.message)
      } finally {
        client?.close().catch(() => {})
      }
      const delayMs = jitteredBackoffMs(attempt, uploadRetryMs.first, uploadRetryMs.max, random)
      await sleep(delayMs, { clock, signal })
    }
  }

  async #readChunk(key: string, number: number): Promise<Uint8Array> {
    const chunk = await this.#localFiles.readEncryptedChunk(key, number)
    if (chunk !== undefined) return chunk
    throw new ClientError('refused', { code: 'file-gone' })
  }
}
