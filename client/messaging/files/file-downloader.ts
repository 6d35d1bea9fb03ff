import { ClientError } from '../../core/errors.js'
import { expectGoingOn } from '../../core/waiting.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Message } from '../events.js'
import { sentenceOf } from '../runtime/messenger-parts.js'
import type { FileNodes, FileTransfersParts } from './file-nodes.js'
import { inOrder } from './in-order.js'
import type { KeptFiles } from './kept-files.js'
import { downloadWindow } from './limits.js'
import { PieceTaker } from './piece-taker.js'
import type { FileProgress, ProgressTeller } from './progress.js'
import { openPiece } from './sealed-pieces.js'

export class FileDownloader {
  readonly #parts: FileTransfersParts
  readonly #kept: KeptFiles
  readonly #nodes: FileNodes
  readonly #progress: ProgressTeller

  constructor(
    parts: FileTransfersParts,
    kept: KeptFiles,
    nodes: FileNodes,
    progress: ProgressTeller,
  ) {
    this.#parts = parts
    this.#kept = kept
    this.#nodes = nodes
    this.#progress = progress
  }

  /**
   * Yields the decrypted chunks of a message's file, in order. Chunks that are not stored locally are downloaded and
   * saved.
   * @param stopping Is aborted when the download ends, which cancels its outstanding requests.
   * @param ended Must abort whenever `stopping` does.
   */
  async *download(
    message: Message & { readonly file: AttachedFile },
    stopping: AbortController,
    ended: AbortSignal,
    patienceMs: number,
  ): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
    const { key, file } = message
    const told = this.#progress.of(message, file, 'down')
    const taker = new PieceTaker({
      clock: this.#parts.clock,
      signal: ended,
      file,
      patienceMs,
      open: () => this.#nodes.openLane('down', ended),
      others: () => this.#nodes.otherNodesOf(message, ended),
      onWaiting: () => told.waiting(),
    })
    let isAsking = false
    const take = async (number: number) => {
      const here = await this.#kept.piece(key, number)
      const known = here && openPiece(file, number, here)
      if (known !== undefined) return known
      if (!isAsking) {
        isAsking = true
        told.waiting()
        // A listener that wants only local content aborts in response to the `waiting` event above.
        expectGoingOn(ended)
        await this.#keep(key, file)
      }
      const { sealed, content } = await taker.take(number)
      await this.#kept.addPiece(key, number, sealed).catch(expectNoRoom)
      return content
    }
    let outcome: FileProgress['state'] = 'stopped'
    let reason: string | undefined
    try {
      let doneBytes = 0
      for await (const content of inOrder(file.pieces, downloadWindow, take)) {
        doneBytes += content.length
        if (isAsking) told.going(doneBytes)
        yield new Uint8Array(content)
      }
      outcome = 'done'
    } catch (error) {
      if (!ended.aborted) {
        outcome = 'failed'
        reason = sentenceOf(error)
      }
      throw error
    } finally {
      stopping.abort()
      taker.close()
      if (isAsking) told.end(outcome, reason)
    }
  }

  /** Adds the file to the local store. If the disk is full, the download continues without saving it. */
  async #keep(key: string, { pieces }: AttachedFile): Promise<void> {
    if (this.#kept.get(key) !== undefined) return
    const row = { key, pieces, keptAtMs: this.#parts.clock.nowMs(), isLeaving: false }
    await this.#kept.put(row).catch(expectNoRoom)
  }
}

function expectNoRoom(error: unknown): void {
  if (!(error instanceof ClientError) || error.code !== 'memory') throw error
}
