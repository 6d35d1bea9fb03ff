/**
 * Downloads the chunks of a file from the nodes that may have it, even while the sender is still uploading. Each chunk
 * is authenticated, and a node that returns a wrong one is not asked again.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { DedicatedLane } from '../../core/context.js'
import { deadlineIn, remainingMs, sleep } from '../../core/deadlines.js'
import { ClientError, misbehaviour } from '../../core/errors.js'
import { mostInformativeError, rethrowUnlessNextNodeHelps } from '../../core/requests/failures.js'
import type { AttachedFile } from '../content/attached-file.js'
import { decryptChunk, encryptedChunkBytes } from './encrypted-chunks.js'
import { downloadRetryMs, stalledMs } from './limits.js'
import {
  askBlobStore,
  type Cancellation,
  findBlobStore,
  isConnectionLost,
  isTransientError,
  type RemoteBlobStore,
} from './remote-blob-store.js'

export interface ChunkFetcherDeps extends Cancellation {
  readonly signal: AbortSignal
  readonly file: AttachedFile
  /** Opens a lane with new sender tags. The fetcher closes it. */
  readonly open: () => Promise<DedicatedLane>
  /** Returns the keys of other nodes that may have the file. */
  readonly others: () => Promise<readonly Uint8Array[]>
  /** The download fails if no chunk arrives for this long. */
  readonly patienceMs: number
  /** Called when a chunk is not available yet. */
  readonly onWaiting: () => void
}

export interface FetchedChunk {
  readonly sealed: Uint8Array
  readonly content: Uint8Array
}

export class ChunkFetcher {
  readonly #deps: ChunkFetcherDeps
  #client: Promise<DedicatedLane> | undefined
  #blobStore: Promise<RemoteBlobStore> | undefined
  /** The nodes that returned a wrong chunk or refused for good, by node key (hex), each with its error. */
  readonly #excluded = new Map<string, ClientError>()
  /** True until the first search, which asks only the node that the sender has named. */
  #isFirstSearch = true
  #lastProgressMs: number | undefined

  constructor(deps: ChunkFetcherDeps) {
    this.#deps = deps
  }

  /**
   * Downloads and decrypts one chunk, retrying temporary failures.
   * @throws ClientError `timeout`, `misbehaviour`, `refused`, `aborted`
   */
  async fetchAndDecryptChunk(number: number): Promise<FetchedChunk> {
    for (let attempt = 0; ; attempt++) {
      this.#blobStore ??= this.#findBlobStore()
      const finding = this.#blobStore
      let blobStore: RemoteBlobStore | undefined
      try {
        blobStore = await finding
        const chunk = await this.#fetchFrom(blobStore, number)
        this.#lastProgressMs = this.#deps.clock.elapsedMs()
        return chunk
      } catch (error) {
        if (this.#blobStore === finding) this.#blobStore = undefined
        if (!isTransientError(error)) {
          if (blobStore === undefined) throw error
          this.#excluded.set(bytesToHex(blobStore.node), rethrowUnlessNextNodeHelps(error))
        }
        if (isConnectionLost(error) && blobStore !== undefined) this.#dropLane(blobStore.client)
        await this.#waitBeforeRetry(attempt, error)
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

  async #fetchFrom(blobStore: RemoteBlobStore, number: number): Promise<FetchedChunk> {
    const { file, clock, signal, onWaiting } = this.#deps
    const stalled = deadlineIn(clock, stalledMs, signal)
    const body = {
      kind: 'take-piece',
      fileId: file.id,
      number,
      bytesMax: encryptedChunkBytes,
    } as const
    for (;;) {
      const { piece: sealed } = await askBlobStore(blobStore, body, this.#deps)
      if (sealed !== undefined) {
        const content = decryptChunk(file, number, sealed)
        if (content !== undefined) return { sealed, content }
        throw misbehaviour(blobStore.address, 'answer', 'this is not the piece that was sent.')
      }
      onWaiting()
      if (remainingMs(stalled) === 0) throw notAvailableError()
      await sleep(downloadRetryMs.first, stalled)
    }
  }

  /**
   * Finds the node that has the most chunks: the one that the sender has named or, if that has none, another home node
   * of the same name.
   */
  async #findBlobStore(): Promise<RemoteBlobStore> {
    const { file, others, onWaiting } = this.#deps
    const client = await this.#getOrOpenLane()
    const isFirst = this.#isFirstSearch
    this.#isFirstSearch = false
    const named = bytesToHex(file.node)
    const further = isFirst ? [] : (await others()).filter((node) => bytesToHex(node) !== named)
    const asked = [file.node, ...further].filter((node) => !this.#excluded.has(bytesToHex(node)))
    const failures: ClientError[] = []
    let best: { readonly shelf: RemoteBlobStore; readonly count: number } | undefined
    for (const node of asked) {
      try {
        const blobStore = await findBlobStore(client, node, this.#deps)
        const count = blobStore === undefined ? 0 : await this.#countChunksAt(blobStore)
        if (blobStore !== undefined && count > (best?.count ?? 0))
          best = { shelf: blobStore, count }
        if (count === file.pieces) break
      } catch (error) {
        failures.push(rethrowUnlessNextNodeHelps(error))
      }
    }
    if (best !== undefined) return best.shelf
    if (asked.length === 0 && !isFirst) throw mostInformativeError([...this.#excluded.values()])
    onWaiting()
    if (failures.length === asked.length && failures.every(isConnectionLost)) this.#dropLane(client)
    throw failures.find(isTransientError) ?? notAvailableError()
  }

  async #countChunksAt(blobStore: RemoteBlobStore): Promise<number> {
    const body = { kind: 'shelf-state', fileId: this.#deps.file.id } as const
    const { file } = await askBlobStore(blobStore, body, this.#deps)
    return file?.isThere.filter((isThere) => isThere).length ?? 0
  }

  async #getOrOpenLane(): Promise<DedicatedLane> {
    const opening = this.#client ?? this.#deps.open()
    this.#client = opening
    try {
      const client = await opening
      this.#lastProgressMs ??= this.#deps.clock.elapsedMs()
      return client
    } catch (error) {
      if (this.#client === opening) this.#client = undefined
      throw error
    }
  }

  /** Closes a lane that seems broken, so that the next request opens a new one. */
  #dropLane(client: DedicatedLane): void {
    const { signal } = this.#deps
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
  async #waitBeforeRetry(attempt: number, cause: unknown): Promise<void> {
    const { clock, patienceMs } = this.#deps
    const nowMs = clock.elapsedMs()
    this.#lastProgressMs ??= nowMs
    const leftMs = this.#lastProgressMs + patienceMs - nowMs
    if (leftMs <= 0) {
      const reason =
        cause instanceof Error ? cause.message : ({ code: 'file-download-failed' } as const)
      throw new ClientError('timeout', reason, {}, { cause })
    }
    const pauseMs = Math.min(downloadRetryMs.max, downloadRetryMs.first * 2 ** attempt)
    await sleep(Math.min(pauseMs, leftMs), this.#deps)
  }
}

function notAvailableError(): ClientError {
  return new ClientError('pending', { code: 'file-not-available' })
}
