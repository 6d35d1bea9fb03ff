/** Runs the blob store of a node: limits the upload rate for each name, and removes expired files. */
import type { Timers } from '../../cluster/ports.js'
import { RefusedError } from '../../proto/errors.js'
import type { FileOnShelf } from '../../proto/requests/files.js'
import { createKeyedTokenBuckets } from '../limits/token-buckets.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import type { MessageService } from '../messages/message-service.js'
import { startSweeping } from '../sweeping.js'
import type { ShelfSettings } from './settings.js'
import { type NewPiece, openShelf, type ShelfCounts } from './shelf.js'
import { ownerKeys } from './shelf-keys.js'

export interface ShelfServiceParts {
  readonly database: MailboxDatabase
  readonly settings: ShelfSettings
  /** The secret seed of the node key. */
  readonly nodeSeed: Uint8Array
  /** The steady clock by which files expire (`now`), and how far calendar time is ahead of it (`lead`). */
  readonly clock: Pick<MessageService, 'now' | 'lead'>
  readonly retentionMs: () => number
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export interface ShelfService {
  /**
   * Stores a chunk. Once it is on disk, resolves with the file's expiry in calendar time.
   * @throws RefusedError `rate-limited`, and the errors of `BlobStore.put`
   */
  put(piece: NewPiece): Promise<number>
  /**
   * Returns a chunk of a file, or undefined if it has not been uploaded yet.
   * @throws RefusedError `stale` if no file has this id, `malformed` if the file has fewer chunks
   */
  take(fileId: Uint8Array, number: number): Uint8Array | undefined
  state(fileId: Uint8Array): FileOnShelf | undefined
  /** Whether files from the name's contacts exceed the part of its quota that is reserved for them. */
  isFullOfContacts(name: string): boolean
  counts(): ShelfCounts
  /** Stops removing expired files, and resolves when all pending writes have finished. */
  close(): Promise<void>
}

/** The maximum number of names whose upload rates are tracked at once. */
const namesMax = 100_000

export function createShelfService(parts: ShelfServiceParts): ShelfService {
  const { database, settings, clock, retentionMs, timers, onFault } = parts
  const shelf = openShelf({ database, settings, ownerKey: ownerKeys(parts.nodeSeed) })
  const rateOf = (part: number) =>
    createKeyedTokenBuckets<string>(
      { perSecond: settings.nameBytesPerSecond * part, burst: settings.nameBytesBurst * part },
      namesMax,
    )
  const [ofName, ofStrangers] = [rateOf(1), rateOf(settings.strangersPart)]
  const stopSweeping = startSweeping({
    timers,
    sweepMs: settings.sweepMs,
    sweep: () => shelf.sweep(clock.now()),
    onFault,
  })

  async function keep(piece: NewPiece): Promise<number> {
    const nowMs = clock.now()
    const earlier = shelf.earlier(piece, nowMs)
    if (earlier !== undefined) return earlier
    for (const rate of piece.isByStranger ? [ofStrangers, ofName] : [ofName]) {
      const waitMs = rate.take(piece.name, nowMs, piece.piece.length)
      if (waitMs === 0) continue
      throw new RefusedError(
        'rate-limited',
        'Too many files for this name. Try again later.',
        waitMs,
      )
    }
    return shelf.put(piece, nowMs, retentionMs())
  }

  return {
    put: async (piece) => (await keep(piece)) + clock.lead(),
    take: (fileId, number) => shelf.take(fileId, number, clock.now()),
    state(fileId) {
      const file = shelf.state(fileId, clock.now())
      return file && { ...file, untilMs: file.untilMs + clock.lead() }
    },
    isFullOfContacts: (name) => shelf.isFullOfContacts(name),
    counts: () => shelf.counts(),
    async close() {
      await stopSweeping()
      await database.settled()
    },
  }
}
