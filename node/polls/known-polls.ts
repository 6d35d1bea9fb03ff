/** Reads and stores the polls in which this member takes part, and their poll files. */

import { bytesToMapKey } from '../../client/platform/native/byte-key.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../proto/basics/days.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { RefusedError } from '../../proto/errors.js'
import {
  decodePollFile,
  decodePollHead,
  keysPerMember,
  type PollFile,
  type PollHead,
  type PollKey,
} from '../../proto/polls/poll-file.js'
import type { LazyDatabase } from '../store/lazy-database.js'
import { cachedPollFilesMax } from './limits.js'
import { decodePollKeys } from './poll-keys.js'

export interface KnownPoll {
  readonly head: PollHead
  /** This member's keys for the poll. Empty if it missed the poll's creation. */
  readonly keys: readonly PollKey[]
  /** The number of days for which no more tickets are issued, whatever the clock says. */
  readonly daysOver: number
  /** The hash of the poll file. Undefined until the organiser has uploaded the file. */
  readonly fileHash: Uint8Array | undefined
}

export interface StoredPollFile {
  readonly file: PollFile
  /** This member's signature over all ballots that it holds. Once it exists, no further ballot is accepted. */
  readonly held: Uint8Array | undefined
}

interface PollRow {
  readonly head: Uint8Array
  readonly keys: Uint8Array
  readonly days_over: number
  readonly file_hash: Uint8Array | null
}

export class KnownPolls {
  readonly #tables: LazyDatabase
  readonly #files = new RecentEntries<string, PollFile>(cachedPollFilesMax)

  constructor(tables: LazyDatabase) {
    this.#tables = tables
  }

  byId(id: Uint8Array): KnownPoll | undefined {
    if (!this.#tables.exists) return undefined
    const columns = 'head, keys, days_over, file_hash'
    const [row] = this.#tables.all<PollRow>(`SELECT ${columns} FROM polls WHERE id = ?`, id)
    return (
      row && {
        head: decodePollHead(row.head),
        keys: decodePollKeys(row.keys),
        daysOver: row.days_over,
        fileHash: row.file_hash ?? undefined,
      }
    )
  }

  /**
   * Returns the poll file with this hash.
   * @throws RefusedError `no-ballot` if this node does not have it
   */
  requireFile(fileHash: Uint8Array): StoredPollFile {
    const [row] = this.#tables.exists
      ? this.#tables.all<{ held: Uint8Array | null }>(
          'SELECT held FROM polls WHERE file_hash = ?',
          fileHash,
        )
      : []
    if (row === undefined) {
      throw noBallotError('This node does not have this poll.')
    }
    return { file: this.#loadPollFileCached(fileHash), held: row.held ?? undefined }
  }

  #loadPollFileCached(fileHash: Uint8Array): PollFile {
    const known = this.#files.get(bytesToMapKey(fileHash))
    if (known !== undefined) return known
    const [row] = this.#tables.all<{ file: Uint8Array }>(
      'SELECT file FROM polls WHERE file_hash = ?',
      fileHash,
    )
    const file = decodePollFile(row?.file ?? new Uint8Array())
    this.#files.set(bytesToMapKey(fileHash), file)
    return file
  }

  /** Stores a poll's file unless it has one already. Returns whether the stored file is this one. */
  storeFileIfFirst({ head, hash, bytes }: PollFile): boolean {
    this.#tables.runAndCountChanges(
      'UPDATE polls SET file_hash = ?, file = ? WHERE id = ? AND file_hash IS NULL',
      hash,
      bytes,
      head.id,
    )
    const kept = this.byId(head.id)?.fileHash
    return kept !== undefined && equalBytes(kept, hash)
  }
}

export function noBallotError(reason: string): RefusedError {
  return new RefusedError('no-ballot', reason)
}

export function pollOverError({ lastDay }: Pick<PollHead, 'lastDay'>): RefusedError {
  return new RefusedError(
    'poll-over',
    `This poll is over. Its last day was ${formatDayAsIsoDate(lastDay)}.`,
  )
}

// ---------------------------------------------------------------- days

/** Returns how many of a poll's keys belong to days that are over. */
export function countKeysOfElapsedDays(head: PollHead, nowMs: number): number {
  const keys = keysPerMember(head)
  // A vote has a single key, which is valid until its last day.
  const firstOver = head.lastDay - keys + 1
  return Math.min(keys, Math.max(0, utcDayNumberOf(nowMs) - firstOver))
}
