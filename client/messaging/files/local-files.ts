/**
 * Stores files on this device, as encrypted chunks. It holds pending uploads until they finish, and caches the most
 * recently sent or downloaded files so that they can be shown again.
 */
import { ClientError } from '../../core/errors.js'
import { type MessageStore, NothingSavedError, type RowChange } from '../store/message-store.js'
import type { FileRow } from '../store/rows/history-rows.js'
import { encryptedChunkBytes } from './encrypted-chunks.js'
import { fileCacheBytesMax } from './limits.js'

/** The number of chunks that are written in one transaction. */
const chunksPerCommit = 16

/**
 * Wraps a store so that its failures become ClientError `memory`. The caller is not at fault and only gets that error;
 * the messenger tells the user what to do.
 */
export function withStoreErrors(store: MessageStore): MessageStore {
  const wrapErrors = async <Value>(work: Promise<Value>): Promise<Value> => {
    try {
      return await work
    } catch (cause) {
      if (cause instanceof NothingSavedError) throw cause
      throw new ClientError('memory', 'Could not read or write the saved messages.', {}, { cause })
    }
  }
  return {
    all: (table) => wrapErrors(store.all(table)),
    get: (table, key) => wrapErrors(store.get(table, key)),
    page: (table, shelf, before, limit) => wrapErrors(store.page(table, shelf, before, limit)),
    commit: (changes) => wrapErrors(store.commit(changes)),
  }
}

export class LocalFiles {
  readonly #store: MessageStore
  /** The stored files, by message key. */
  readonly #rows: Map<string, FileRow>

  static async open(store: MessageStore): Promise<LocalFiles> {
    return new LocalFiles(store, await store.all('files'))
  }

  private constructor(store: MessageStore, rows: readonly FileRow[]) {
    this.#store = store
    this.#rows = new Map(rows.map((row) => [row.key, row]))
  }

  get(message: string): FileRow | undefined {
    return this.#rows.get(message)
  }

  list(): readonly FileRow[] {
    return [...this.#rows.values()]
  }

  /**
   * Saves a complete file for upload. If the disk is full, it clears the cache and tries again, since an upload matters
   * more.
   * @throws ClientError `memory` if the disk is still full. No part of the file remains then.
   */
  async addCompleteFile(row: FileRow, piece: (number: number) => Uint8Array): Promise<void> {
    try {
      await this.#addCompleteFile(row, piece)
    } catch (error) {
      const isFull = error instanceof ClientError && error.code === 'memory'
      if (!isFull || !(await this.clearCache())) throw error
      await this.#addCompleteFile(row, piece)
    }
  }

  /** Deletes all cached files, but no pending uploads. Returns true if there were any and all were deleted. */
  async clearCache(): Promise<boolean> {
    const cached = this.list().filter(({ isLeaving }) => !isLeaving)
    try {
      for (const { key } of cached) await this.remove(key)
      return cached.length > 0
    } catch (error) {
      if (error instanceof ClientError) return false
      throw error
    }
  }

  async #addCompleteFile(row: FileRow, piece: (number: number) => Uint8Array): Promise<void> {
    try {
      await this.put(row)
      for (let from = 0; from < row.pieces; from += chunksPerCommit) {
        const count = Math.min(chunksPerCommit, row.pieces - from)
        const numbers = Array.from({ length: count }, (_, i) => from + i)
        await this.#commit(
          numbers.map((number) => {
            return { table: 'pieces', put: chunkRow(row.key, number, piece(number)) }
          }),
        )
      }
    } catch (error) {
      await this.remove(row.key).catch(() => {})
      throw error
    }
  }

  /**
   * Adds or updates the row of a file, and evicts cached files if necessary.
   * @throws ClientError `memory`
   */
  async put(row: FileRow): Promise<void> {
    await this.#evictCachedFilesToFit(row)
    await this.#commit([{ table: 'files', put: row }])
    this.#rows.set(row.key, row)
  }

  /**
   * Saves one encrypted chunk, unless the file has no row.
   * @throws ClientError `memory`
   */
  async saveEncryptedChunk(message: string, number: number, sealed: Uint8Array): Promise<void> {
    if (!this.#rows.has(message)) return
    await this.#commit([{ table: 'pieces', put: chunkRow(message, number, sealed) }])
  }

  async readEncryptedChunk(message: string, number: number): Promise<Uint8Array | undefined> {
    if (!this.#rows.has(message)) return undefined
    return (await this.#store.get('pieces', chunkKey(message, number)))?.piece
  }

  async remove(message: string): Promise<void> {
    this.#rows.delete(message)
    await this.#commit([
      { table: 'files', remove: message },
      { table: 'pieces', shelf: message, removeBelow: Number.MAX_SAFE_INTEGER },
    ])
  }

  async #commit(changes: readonly RowChange[]): Promise<void> {
    try {
      await this.#store.commit(changes)
    } catch (cause) {
      if (!(cause instanceof NothingSavedError)) throw cause
      throw new ClientError(
        'memory',
        { code: 'file-no-space', detail: cause.message },
        {},
        { cause },
      )
    }
  }

  /** Evicts cached files, oldest first, until the added file fits within `fileCacheBytesMax`. */
  async #evictCachedFilesToFit(added: FileRow): Promise<void> {
    const others = this.list().filter(({ key, isLeaving }) => key !== added.key && !isLeaving)
    others.sort((a, b) => a.keptAtMs - b.keptAtMs)
    let usedBytes = [added, ...others].reduce(
      (sum, { pieces }) => sum + pieces * encryptedChunkBytes,
      0,
    )
    for (const { key, pieces } of others) {
      if (usedBytes <= fileCacheBytesMax) return
      await this.remove(key)
      usedBytes -= pieces * encryptedChunkBytes
    }
  }
}

const chunkKey = (message: string, number: number) => `${message} ${number}`

function chunkRow(message: string, number: number, piece: Uint8Array) {
  return { key: chunkKey(message, number), shelf: message, place: number, piece }
}

/**
 * Wraps a store so that messages have priority: if a commit finds the disk full, the file cache is cleared and the
 * commit is retried.
 */
export function withCacheEviction(
  store: MessageStore,
  clearCache: () => Promise<boolean>,
): MessageStore {
  return {
    ...store,
    async commit(changes) {
      try {
        await store.commit(changes)
      } catch (error) {
        if (!(error instanceof NothingSavedError) || !(await clearCache())) throw error
        await store.commit(changes)
      }
    },
  }
}
