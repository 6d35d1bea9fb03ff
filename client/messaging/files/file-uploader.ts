/** Uploads a message's file, retries after temporary failures, and records the outcome in the message. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { FreshClient } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import { pause } from '../../core/waiting.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Message } from '../events.js'
import { sentenceOf } from '../runtime/messenger-parts.js'
import { backoffMs, defaultTimings } from '../runtime/timings.js'
import type { Upload } from '../store/message-store.js'
import { isForNow } from '../store/transactions.js'
import type { FileNodes, FileTransfersParts } from './file-nodes.js'
import type { KeptFiles } from './kept-files.js'
import { uploadRetryMs, uploadTimeoutMs } from './limits.js'
import type { ProgressTeller, Told } from './progress.js'
import { pieceBytes } from './sealed-pieces.js'
import { isPassing } from './shelf.js'
import { upload } from './upload.js'

export class FileUploader {
  readonly #parts: FileTransfersParts
  readonly #kept: KeptFiles
  readonly #nodes: FileNodes
  readonly #progress: ProgressTeller
  readonly #closing: AbortSignal

  /** @param closing Aborts when the program ends. The upload then resumes in the next run. */
  constructor(
    parts: FileTransfersParts,
    kept: KeptFiles,
    nodes: FileNodes,
    progress: ProgressTeller,
    closing: AbortSignal,
  ) {
    this.#parts = parts
    this.#kept = kept
    this.#nodes = nodes
    this.#progress = progress
    this.#closing = closing
  }

  async send(message: Message, file: AttachedFile, stopped: AbortSignal): Promise<void> {
    const { key } = message
    const told = this.#progress.of(message, file, 'up')
    told.waiting()
    let failure: unknown
    try {
      const ended = AbortSignal.any([stopped, this.#closing])
      await this.#sendUntilThere(message, file, ended, told)
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      failure = error
    }
    if (this.#closing.aborted) return told.end('stopped')
    const upload: Upload | undefined =
      failure === undefined ? undefined : { state: 'failed', reason: sentenceOf(failure) }
    const outcome = stopped.aborted ? 'stopped' : 'failed'
    try {
      await this.#saveOutcome(key, upload)
    } finally {
      told.end(upload === undefined ? 'done' : outcome, upload?.reason)
    }
  }

  /**
   * Records the outcome in the message, and retries while the disk is full. Otherwise the file would appear to be
   * waiting for ever.
   */
  async #saveOutcome(key: string, upload: Upload | undefined): Promise<void> {
    const { clock, messenger } = this.#parts
    for (;;) {
      try {
        const row = this.#kept.get(key)
        if (row !== undefined) await this.#kept.put({ ...row, isLeaving: false })
        return await messenger.noteUpload(key, upload)
      } catch (error) {
        if (!isForNow(error)) throw error
      }
      await pause(defaultTimings.noRoomMs, { clock, signal: this.#closing })
    }
  }

  async #sendUntilThere(
    message: Message,
    file: AttachedFile,
    signal: AbortSignal,
    told: Told,
  ): Promise<void> {
    const { clock, random } = this.#parts
    for (let attempt = 1, most = 0; ; attempt++) {
      let client: FreshClient | undefined
      try {
        client = await this.#nodes.openLane('up', signal)
        const { owner: name, nodes } = await this.#nodes.roomOf(message, signal)
        await upload(client, {
          clock,
          signal,
          name,
          fileId: file.id,
          pieces: file.pieces,
          nodes: distinct([file.node, ...nodes]),
          piece: (number) => this.#expectPiece(message.key, number),
          onPieces(count) {
            if (count > most) attempt = 0
            most = Math.max(most, count)
            told.going(Math.min(file.size, count * pieceBytes))
          },
        })
        return
      } catch (error) {
        const { keptAtMs = 0 } = this.#kept.get(message.key) ?? {}
        if (!isPassing(error) || clock.nowMs() - keptAtMs > uploadTimeoutMs) throw error
        told.waiting(error.message)
      } finally {
        client?.close().catch(() => {})
      }
      const delayMs = backoffMs(attempt, uploadRetryMs.first, uploadRetryMs.max, random)
      await pause(delayMs, { clock, signal })
    }
  }

  async #expectPiece(key: string, number: number): Promise<Uint8Array> {
    const piece = await this.#kept.piece(key, number)
    if (piece !== undefined) return piece
    throw new ClientError('refused', { code: 'file-gone' })
  }
}

function distinct(nodes: readonly Uint8Array[]): readonly Uint8Array[] {
  return [...new Map(nodes.map((node) => [bytesToHex(node), node])).values()]
}
