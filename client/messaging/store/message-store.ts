/**
 * The interface of a messenger's store, and the list of its tables. The types of the rows are in `rows/`.
 *
 * Each step of the messenger is one transaction, and its safety rests on that: the next state of a group is saved
 * together with the envelopes that it encrypted and the messages that it decrypted, before any byte is sent or any
 * envelope is acknowledged.
 */
import type { TextPage } from './bare-texts.js'
import type { ContactRow, ContactTokensRow, PictureRow, ProfileRow } from './rows/contact-rows.js'
import type { ConversationRow, JoiningRow } from './rows/conversation-rows.js'
import type {
  GroupChangeRow,
  GroupRecordRow,
  GroupRow,
  GroupStateRow,
  KeyPackageRow,
  PendingCommitRow,
  ResyncRow,
  UnprovenCommitRow,
} from './rows/group-rows.js'
import type {
  ChunkRow,
  ExpiryRow,
  FileRow,
  HistoryRow,
  SeenRow,
  TransferRow,
  UnreadRow,
} from './rows/history-rows.js'
import type { PassRow, PollDraftRow, PollRow } from './rows/poll-rows.js'
import type {
  DraftRow,
  HomeNodeRow,
  OutboxRow,
  PendingReceiptRow,
  WaitingRow,
} from './rows/queue-rows.js'
import type { JournalRow, StreamsRow } from './rows/stream-rows.js'

/** The row type of each table. The names of tables and of row properties are stored as they are, and must not change. */
export interface Tables {
  readonly conversations: ConversationRow
  readonly groups: GroupRow
  readonly states: GroupStateRow
  readonly pendings: PendingCommitRow
  readonly unproven: UnprovenCommitRow
  readonly wishes: GroupChangeRow
  readonly drafts: DraftRow
  readonly outbox: OutboxRow
  readonly waiting: WaitingRow
  readonly owed: PendingReceiptRow
  readonly packages: KeyPackageRow
  readonly contacts: ContactRow
  readonly homes: HomeNodeRow
  readonly doubts: ResyncRow
  readonly returns: GroupRecordRow
  readonly streams: StreamsRow
  readonly journal: JournalRow
  readonly history: HistoryRow
  readonly seen: SeenRow
  readonly news: UnreadRow
  readonly endings: ExpiryRow
  readonly files: FileRow
  readonly pieces: ChunkRow
  readonly transfers: TransferRow
  readonly profiles: ProfileRow
  readonly pictures: PictureRow
  readonly joining: JoiningRow
  readonly words: ContactTokensRow
  readonly polls: PollRow
  readonly pollDrafts: PollDraftRow
  readonly passes: PassRow
}

export type Table = keyof Tables

export type RowChange =
  | { readonly [T in Table]: { readonly table: T; readonly put: Tables[T] } }[Table]
  | { readonly table: Table; readonly remove: string }
  /** Removes the rows of a partition whose position is lower than `removeBelow`. */
  | { readonly table: Table; readonly shelf: string; readonly removeBelow: number }

/**
 * The storage of a messenger. A row that is read equals the one that was written, and is a new object each time. Rows
 * may contain only strings, finite numbers, booleans and bytes, in plain objects and arrays, because not every
 * implementation preserves other types.
 */
export interface MessageStore {
  /** Returns every row of a table, in any order. */
  all<T extends Table>(table: T): Promise<readonly Tables[T][]>
  get<T extends Table>(table: T, key: string): Promise<Tables[T] | undefined>
  /**
   * Returns the rows of a partition whose position is lower than `before`, highest first. `before` may be any number.
   */
  page<T extends Table>(
    table: T,
    shelf: string,
    before: number,
    limit: number,
  ): Promise<readonly Tables[T][]>
  /**
   * Returns a page of message texts, if the store has a faster way to them than reading the history rows.
   * `readTextPage` works with any store.
   */
  texts?(conversation: string, before: number): Promise<TextPage>
  /**
   * Saves changes atomically. It resolves when all are durable. If it rejects, either all or none were saved.
   * @throws NothingSavedError if it is certain that none were saved
   */
  commit(changes: readonly RowChange[]): Promise<void>
}

/**
 * Thrown when a commit has left the store unchanged. The same changes may succeed later, for example once the disk has
 * space again.
 */
export class NothingSavedError extends Error {
  override readonly name = 'NothingSavedError'
}
