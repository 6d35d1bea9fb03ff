/** The shelf of a running node: how fast it fills, and what is removed from it in time. */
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
  /** Of the node key. */
  readonly nodeSeed: Uint8Array
  /** The time by which files expire, and how far dates are ahead of it. */
  readonly clock: Pick<MessageService, 'now' | 'lead'>
  readonly retentionMs: () => number
  readonly timers: Pick<Timers, 'after'>
  readonly onFault: (fault: unknown) => void
}

export interface ShelfService {
  /**
   * @returns until when the file is kept, as a date, once the piece is on disk
   * @throws RefusedError `rate-limited`, and as Shelf.put
   */
  put(piece: NewPiece): Promise<number>
  /** @throws RefusedError as Shelf.take */
  take(fileId: Uint8Array, number: number): Uint8Array | undefined
  state(fileId: Uint8Array): FileOnShelf | undefined
  /** See Shelf.isFullOfContacts. */
  isFullOfContacts(name: string): boolean
  counts(): ShelfCounts
  /** Resolves when nothing is being stored or removed any more. */
  close(): Promise<void>
}

/** Names whose rates are known at once. */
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
