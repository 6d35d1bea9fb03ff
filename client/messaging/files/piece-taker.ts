/**
 * Downloads the chunks of a file from the nodes that may have it, even while the sender is still uploading. Each chunk
 * is authenticated, and a node that returns a wrong one is not asked again.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { FreshClient } from '../../core/context.js'
import { ClientError, misbehaviour } from '../../core/errors.js'
import { expectOtherHomeHelps, worstOf } from '../../core/requests/failures.js'
import { deadlineIn, pause, remainingMs } from '../../core/waiting.js'
import type { AttachedFile } from '../content/attached-file.js'
import { downloadRetryMs, stalledMs } from './limits.js'
import { openPiece, sealedPieceBytes } from './sealed-pieces.js'
import { askShelf, type Ending, isPassing, isWayLost, type Shelf, shelfAt } from './shelf.js'

export interface PieceTakerParts extends Ending {
  readonly signal: AbortSignal
  readonly file: AttachedFile
  /** Opens a lane with new sender tags. The fetcher closes it. */
  readonly open: () => Promise<FreshClient>
  /** Returns the keys of other nodes that may have the file. */
  readonly others: () => Promise<readonly Uint8Array[]>
  /** The download fails if no chunk arrives for this long. */
  readonly patienceMs: number
  /** Called when a chunk is not available yet. */
  readonly onWaiting: () => void
}

export interface TakenPiece {
  readonly sealed: Uint8Array
  readonly content: Uint8Array
}

export class PieceTaker {
  readonly #parts: PieceTakerParts
  #client: Promise<FreshClient> | undefined
  #shelf: Promise<Shelf> | undefined
  /** The nodes that returned a wrong chunk or refused for good, by node key (hex), each with its error. */
  readonly #excluded = new Map<string, ClientError>()
  /** True until the first search, which asks only the node that the sender has named. */
  #isFirst = true
  #lastMs: number | undefined

  constructor(parts: PieceTakerParts) {
    this.#parts = parts
  }

  /**
   * Downloads and decrypts one chunk, retrying temporary failures.
   * @throws ClientError `timeout`, `misbehaviour`, `refused`, `aborted`
   */
  async take(number: number): Promise<TakenPiece> {
    for (let attempt = 0; ; attempt++) {
      this.#shelf ??= this.#find()
      const finding = this.#shelf
      let shelf: Shelf | undefined
      try {
        shelf = await finding
        const taken = await this.#takeAt(shelf, number)
        this.#lastMs = this.#parts.clock.elapsedMs()
        return taken
      } catch (error) {
        if (this.#shelf === finding) this.#shelf = undefined
        if (!isPassing(error)) {
          if (shelf === undefined) throw error
          this.#excluded.set(bytesToHex(shelf.node), expectOtherHomeHelps(error))
        }
        if (isWayLost(error) && shelf !== undefined) this.#leave(shelf.client)
        await this.#pause(attempt, error)
      }
    }
  }

  /** Closes the lane, which also ends the requests in flight. */
  close(): void {
    const client = this.#client
    this.#client = undefined
    // If opening or closing fails, the lane is closed later, together with all others.
    client?.then((one) => one.close()).catch(() => {})
  }

  async #takeAt(shelf: Shelf, number: number): Promise<TakenPiece> {
    const { file, clock, signal, onWaiting } = this.#parts
    const stalled = deadlineIn(clock, stalledMs, signal)
    const body = {
      kind: 'take-piece',
      fileId: file.id,
      number,
      bytesMax: sealedPieceBytes,
    } as const
    for (;;) {
      const { piece: sealed } = await askShelf(shelf, body, this.#parts)
      if (sealed !== undefined) {
        const content = openPiece(file, number, sealed)
        if (content !== undefined) return { sealed, content }
        throw misbehaviour(shelf.address, 'answer', 'this is not the piece that was sent.')
      }
      onWaiting()
      if (remainingMs(stalled) === 0) throw notThere()
      await pause(downloadRetryMs.first, stalled)
    }
  }

  /**
   * Finds the node that has the most chunks: the one that the sender has named or, if that has none, another home node
   * of the same name.
   */
  async #find(): Promise<Shelf> {
    const { file, others, onWaiting } = this.#parts
    const client = await this.#connect()
    const isFirst = this.#isFirst
    this.#isFirst = false
    const named = bytesToHex(file.node)
    const further = isFirst ? [] : (await others()).filter((node) => bytesToHex(node) !== named)
    const asked = [file.node, ...further].filter((node) => !this.#excluded.has(bytesToHex(node)))
    const failures: ClientError[] = []
    let best: { readonly shelf: Shelf; readonly count: number } | undefined
    for (const node of asked) {
      try {
        const shelf = await shelfAt(client, node, this.#parts)
        const count = shelf === undefined ? 0 : await this.#countAt(shelf)
        if (shelf !== undefined && count > (best?.count ?? 0)) best = { shelf, count }
        if (count === file.pieces) break
      } catch (error) {
        failures.push(expectOtherHomeHelps(error))
      }
    }
    if (best !== undefined) return best.shelf
    if (asked.length === 0 && !isFirst) throw worstOf([...this.#excluded.values()])
    onWaiting()
    if (failures.length === asked.length && failures.every(isWayLost)) this.#leave(client)
    throw failures.find(isPassing) ?? notThere()
  }

  async #countAt(shelf: Shelf): Promise<number> {
    const body = { kind: 'shelf-state', fileId: this.#parts.file.id } as const
    const { file } = await askShelf(shelf, body, this.#parts)
    return file?.isThere.filter((isThere) => isThere).length ?? 0
  }

  async #connect(): Promise<FreshClient> {
    const opening = this.#client ?? this.#parts.open()
    this.#client = opening
    try {
      const client = await opening
      this.#lastMs ??= this.#parts.clock.elapsedMs()
      return client
    } catch (error) {
      if (this.#client === opening) this.#client = undefined
      throw error
    }
  }

  /** Closes a lane that seems broken, so that the next request opens a new one. */
  #leave(client: FreshClient): void {
    const { signal } = this.#parts
    if (signal.aborted) return
    const current = this.#client
    void current?.then((one) => {
      if (one !== client || this.#client !== current) return
      this.close()
    })
  }

  /**
   * Waits before the next attempt.
   * @throws ClientError `timeout` if no chunk has arrived for too long
   */
  async #pause(attempt: number, cause: unknown): Promise<void> {
    const { clock, patienceMs } = this.#parts
    const nowMs = clock.elapsedMs()
    this.#lastMs ??= nowMs
    const leftMs = this.#lastMs + patienceMs - nowMs
    if (leftMs <= 0) {
      const reason =
        cause instanceof Error ? cause.message : ({ code: 'file-download-failed' } as const)
      throw new ClientError('timeout', reason, {}, { cause })
    }
    const pauseMs = Math.min(downloadRetryMs.max, downloadRetryMs.first * 2 ** attempt)
    await pause(Math.min(pauseMs, leftMs), this.#parts)
  }
}

function notThere(): ClientError {
  return new ClientError('pending', { code: 'file-not-available' })
}
