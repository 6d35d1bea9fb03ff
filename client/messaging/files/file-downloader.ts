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
   * @param stopping is aborted when the download ends, which cancels its outstanding requests
   * @param ended must follow `stopping`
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
        // Whoever wants only what is here stops at this word.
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

  /** Where the disk is full it is only shown. */
  async #keep(key: string, { pieces }: AttachedFile): Promise<void> {
    if (this.#kept.get(key) !== undefined) return
    const row = { key, pieces, keptAtMs: this.#parts.clock.nowMs(), isLeaving: false }
    await this.#kept.put(row).catch(expectNoRoom)
  }
}

function expectNoRoom(error: unknown): void {
  if (!(error instanceof ClientError) || error.code !== 'memory') throw error
}
