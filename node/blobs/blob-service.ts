/** Runs the blob store of a node: limits the upload rate for each name, and removes expired files. */

import type { Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { StoredFileState } from '../../proto/requests/files.js'
import { createKeyedTokenBuckets } from '../limits/token-buckets.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { SeniorityOf } from '../mailboxes/fair-share.js'
import type { MessageService } from '../messages/message-service.js'
import { startSweeping } from '../sweeping.js'
import { createOwnerKeyDeriver } from './blob-keys.js'
import { type BlobCounts, type NewChunk, openBlobStore } from './blob-store.js'
import type { BlobStoreSettings } from './settings.js'
import { blobServiceNamesMax } from './settings.js'

export interface BlobServiceParts {
  readonly database: MailboxDatabase
  readonly settings: BlobStoreSettings
  /** The secret seed of the node key. */
  readonly nodeSeed: Uint8Array
  /** The steady clock by which files expire (`now`), and how far calendar time is ahead of it (`lead`). */
  readonly clock: Pick<MessageService, 'now' | 'lead'>
  readonly seniorityOf: SeniorityOf
  readonly retentionMs: () => number
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export interface BlobService {
  /**
   * Stores a chunk. Once it is on disk, resolves with the file's expiry in calendar time.
   * @throws RefusedError `rate-limited`, and the errors of `BlobStore.put`
   */
  put(chunk: NewChunk): Promise<number>
  /**
   * Returns a chunk of a file, or undefined if it has not been uploaded yet.
   * @throws RefusedError `stale` if no file has this id, `malformed` if the file has fewer chunks
   */
  take(fileId: Uint8Array, number: number): Uint8Array | undefined
  state(fileId: Uint8Array): StoredFileState | undefined
  /** Whether files from the name's contacts exceed the part of its quota that is reserved for them. */
  isFullOfContacts(name: string): boolean
  /** Makes all files for a name unavailable. The next sweep removes them from the disk. */
  expireFilesOf(name: string): Promise<void>
  counts(): BlobCounts
  /** Stops removing expired files, and resolves when all pending writes have finished. */
  close(): Promise<void>
}

export function createBlobService(deps: BlobServiceParts): BlobService {
  const { database, settings, clock, retentionMs, timers, onFault } = deps
  const blobStore = openBlobStore({
    database,
    settings,
    seniorityOf: deps.seniorityOf,
    ownerKey: createOwnerKeyDeriver(deps.nodeSeed),
  })
  const createRateLimiter = (part: number) =>
    createKeyedTokenBuckets<string>(
      { perSecond: settings.nameBytesPerSecond * part, burst: settings.nameBytesBurst * part },
      blobServiceNamesMax,
    )
  const [nameLimiter, strangersLimiter] = [
    createRateLimiter(1),
    createRateLimiter(settings.strangersPart),
  ]
  const stopSweeping = startSweeping({
    timers,
    sweepMs: settings.sweepMs,
    sweep: () => blobStore.sweepOneStep(clock.now()),
    onFault,
  })

  async function storeChunkAndGetExpiryMs(chunk: NewChunk): Promise<number> {
    const nowMs = clock.now()
    const storedUntilMs = blobStore.expiryMsIfAlreadyStored(chunk, nowMs)
    if (storedUntilMs !== undefined) return storedUntilMs
    for (const rate of chunk.isByStranger ? [strangersLimiter, nameLimiter] : [nameLimiter]) {
      const waitMs = rate.take(chunk.name, nowMs, chunk.piece.length)
      if (waitMs === 0) continue
      throw new RefusedError(
        'rate-limited',
        'Too many files for this name. Try again later.',
        waitMs,
      )
    }
    return blobStore.storeChunkAndGetExpiryMs(chunk, nowMs, retentionMs())
  }

  return {
    put: async (chunk) => (await storeChunkAndGetExpiryMs(chunk)) + clock.lead(),
    take: (fileId, number) => blobStore.readChunk(fileId, number, clock.now()),
    state(fileId) {
      const file = blobStore.storedFileState(fileId, clock.now())
      return file && { ...file, untilMs: file.untilMs + clock.lead() }
    },
    isFullOfContacts: (name) => blobStore.isFullOfContacts(name),
    expireFilesOf: (name) => blobStore.expireFilesOf(name),
    counts: () => blobStore.counts(),
    async close() {
      await stopSweeping()
      await database.waitForQueuedWrites()
    },
  }
}
