/**
 * Runs the messenger's transactions ("steps") one at a time. A step reads rows and changes some, and its changes are
 * saved atomically before it resolves. Only then are its events emitted and the workers woken. A step that throws has
 * changed nothing.
 */
import { ClientError } from '../../core/errors.js'
import type { MessengerEvent } from '../events.js'
import { historyPageMax } from '../runtime/limits.js'
import type { TextPage } from './bare-texts.js'
import { type MessageStore, NothingSavedError, type RowChange } from './message-store.js'
import type { FileRow, HistoryRow } from './rows/history-rows.js'
import type { Row } from './rows/row.js'
import { type Rows, storedNameOf, type TableName } from './table-names.js'
import { readTextPage } from './text-pages.js'

/** The number of history pages that a transaction caches. */
const recentPagesMax = 16

/** The tables that are mirrored in memory. The others are large, and are read one row at a time. */
const mirroredTables = [
  'conversations',
  'groups',
  'pendingCommits',
  'unconfirmedCommits',
  'pendingChanges',
  'streams',
  'drafts',
  'outbox',
  'waiting',
  'pendingReceipts',
  'packages',
  'contacts',
  'homeNodes',
  'resyncs',
  'groupRecords',
  'profiles',
  'transfers',
  'joining',
  'contactTokens',
] as const
export type MirroredTable = (typeof mirroredTables)[number]

/** Reads the mirrored rows as the last completed step left them. */
export interface RowReader {
  find<T extends MirroredTable>(table: T, key: string): Rows[T] | undefined
  list<T extends MirroredTable>(table: T): Rows[T][]
}

/** Reads and changes rows within a step. Reads include the step's own changes, unless a method says otherwise. */
export interface Transaction extends RowReader {
  get<T extends TableName>(table: T, key: string): Promise<Rows[T] | undefined>
  /** Returns a page of a conversation's history, newest first. */
  readHistoryPage(
    conversation: string,
    before: number,
    limit: number,
  ): Promise<readonly HistoryRow[]>
  /** Returns the last page of a conversation's history, newest first. */
  readNewestHistory(conversation: string): Promise<readonly HistoryRow[]>
  /** Returns a page of a partition as it was before the step, from the highest position. */
  readPage<T extends TableName>(
    table: T,
    shelf: string,
    before: number,
    limit: number,
  ): Promise<readonly Rows[T][]>
  /** Returns the stored files as they were before the step. */
  readFileRows(): Promise<readonly FileRow[]>
  put<T extends TableName>(table: T, row: Rows[T]): void
  remove(table: TableName, key: string): void
  removeBelowPosition(table: TableName, shelf: string, place: number): void
  /** Queues an event, which is emitted once the step is saved. */
  emitAfterCommit(event: MessengerEvent): void
  /** Returns the next value of a rising counter. No stored row has had that number. */
  nextNumber(): number
}

export const seenPartition = 'seen'

export class TransactionRunner implements RowReader {
  readonly #store: MessageStore
  readonly #emit: (event: MessengerEvent) => void
  readonly #onStep: () => void
  readonly #rows = new Map<TableName, Map<string, Row>>()
  readonly #rowsByStoredName = new Map<string, Map<string, Row>>()
  #lastNumber = 0
  #tail: Promise<unknown> = Promise.resolve()
  #fault: unknown
  #isClosed = false

  /**
   * Loads the mirrored tables from the store.
   * @param emit Is called with the events of each step once it is saved.
   * @param onStep Is called after each step that changed rows, since there may be new work.
   */
  static async open(
    memory: MessageStore,
    emit: (event: MessengerEvent) => void,
    onStep: () => void,
  ): Promise<TransactionRunner> {
    const transactions = new TransactionRunner(memory, emit, onStep)
    for (const table of mirroredTables) {
      const rows = await memory.all(storedNameOf(table))
      const mirror = new Map(rows.map((row) => [row.key, row]))
      transactions.#rows.set(table, mirror)
      transactions.#rowsByStoredName.set(storedNameOf(table), mirror)
    }
    const [newest] = await memory.page('seen', seenPartition, Number.MAX_SAFE_INTEGER, 1)
    const numbered = (['outbox', 'drafts', 'waiting', 'packages'] as const).flatMap((table) =>
      transactions.list(table).map(({ place }: Row) => place ?? 0),
    )
    transactions.#lastNumber = numbered.reduce((a, b) => Math.max(a, b), newest?.place ?? 0)
    return transactions
  }

  private constructor(
    memory: MessageStore,
    emit: (event: MessengerEvent) => void,
    onStep: () => void,
  ) {
    this.#store = memory
    this.#emit = emit
    this.#onStep = onStep
  }

  find<T extends MirroredTable>(table: T, key: string): Rows[T] | undefined {
    return this.#rows.get(table)?.get(key) as Rows[T] | undefined
  }

  list<T extends MirroredTable>(table: T): Rows[T][] {
    return [...(this.#rows.get(table)?.values() ?? [])] as Rows[T][]
  }

  /** Returns a page of a conversation's history, newest first. */
  page(conversation: string, before: number, limit: number): Promise<readonly HistoryRow[]> {
    return this.#store.page('history', conversation, before, limit)
  }

  texts(conversation: string, before: number): Promise<TextPage> {
    return readTextPage(this.#store, conversation, before)
  }

  /**
   * Runs `work` as one transaction, after all steps that were requested earlier. Never call it from within a step.
   *
   * If saving fails, and it is not certain that nothing was saved, every later step fails too: only a messenger that
   * reloads the store may continue.
   * @throws any error of `work`, with nothing changed; ClientError `closed`, or `memory` if saving fails
   */
  step<Result>(work: (transaction: Transaction) => Promise<Result>): Promise<Result> {
    const result = this.#tail.then(() => this.#run(work))
    this.#tail = result.catch(() => undefined)
    return result
  }

  /**
   * Waits for all steps that were requested earlier. No step begins afterwards, because another messenger may then own
   * the store.
   */
  async close(): Promise<void> {
    await this.#tail
    this.#isClosed = true
  }

  async #run<Result>(work: (transaction: Transaction) => Promise<Result>): Promise<Result> {
    if (this.#isClosed) throw new ClientError('closed', 'The messenger is closed.')
    if (this.#fault !== undefined) throw storeFailedError(this.#fault)
    const transaction = new RunningTransaction(this, this.#store, () => ++this.#lastNumber)
    const result = await work(transaction)
    if (transaction.changes.length > 0) await this.#commit(transaction.changes)
    for (const event of withoutOvertakenStates(transaction.events)) this.#emit(event)
    if (transaction.changes.length > 0) this.#onStep()
    return result
  }

  async #commit(changes: readonly RowChange[]): Promise<void> {
    try {
      await this.#store.commit(changes)
    } catch (fault) {
      if (fault instanceof NothingSavedError) throw nothingSavedError(fault)
      this.#fault = fault
      throw storeFailedError(fault)
    }
    for (const change of changes) {
      const rows = this.#rowsByStoredName.get(change.table)
      if (rows === undefined) continue
      if ('put' in change) rows.set(change.put.key, change.put)
      else if ('remove' in change) rows.delete(change.remove)
    }
  }
}

class RunningTransaction implements Transaction {
  /** A gap answer has hundreds of messages, each of which is compared with the same newest rows. */
  readonly #recentPages = new Map<string, readonly HistoryRow[]>()
  readonly changes: RowChange[] = []
  readonly events: MessengerEvent[] = []
  readonly #overlay = new Map<TableName, Map<string, Row | undefined>>()

  constructor(
    readonly transactions: RowReader,
    readonly memory: MessageStore,
    readonly nextNumber: () => number,
  ) {}

  find<T extends MirroredTable>(table: T, key: string): Rows[T] | undefined {
    const changed = this.#overlay.get(table)
    return changed?.has(key)
      ? (changed.get(key) as Rows[T] | undefined)
      : this.transactions.find(table, key)
  }

  list<T extends MirroredTable>(table: T): Rows[T][] {
    const changed = this.#overlay.get(table)
    if (changed === undefined) return this.transactions.list(table)
    const kept = this.transactions.list(table).filter(({ key }) => !changed.has(key))
    const put = [...changed.values()].filter((row) => row !== undefined)
    return [...kept, ...(put as Rows[T][])]
  }

  async get<T extends TableName>(table: T, key: string): Promise<Rows[T] | undefined> {
    const changed = this.#overlay.get(table)
    return (
      changed?.has(key) ? changed.get(key) : await this.memory.get(storedNameOf(table), key)
    ) as Rows[T] | undefined
  }

  async readHistoryPage(
    conversation: string,
    before: number,
    limit: number,
  ): Promise<readonly HistoryRow[]> {
    const changed = this.#overlay.get('history') ?? new Map<string, Row | undefined>()
    const query = `${conversation} ${before} ${limit}`
    const rows =
      this.#recentPages.get(query) ??
      (await this.memory.page('history', conversation, before, limit))
    if (this.#recentPages.size >= recentPagesMax) this.#recentPages.clear()
    if (limit > 1) this.#recentPages.set(query, rows)
    const kept = rows.filter(({ key }) => !changed.has(key))
    const put = [...changed.values()].filter((row) => {
      return row?.shelf === conversation && (row.place ?? 0) < before
    })
    return [...kept, ...(put as HistoryRow[])]
      .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
      .slice(0, limit)
  }

  readNewestHistory(conversation: string): Promise<readonly HistoryRow[]> {
    return this.readHistoryPage(conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  }

  readPage<T extends TableName>(
    table: T,
    shelf: string,
    before: number,
    limit: number,
  ): Promise<readonly Rows[T][]> {
    return this.memory.page(storedNameOf(table), shelf, before, limit) as Promise<
      readonly Rows[T][]
    >
  }

  readFileRows(): Promise<readonly FileRow[]> {
    return this.memory.all('files')
  }

  put<T extends TableName>(table: T, row: Rows[T]): void {
    // A step often changes these large rows several times, and only the last version needs to be saved.
    const earlier =
      table === 'streams' || table === 'groups' ? this.#overlay.get(table)?.get(row.key) : undefined
    const index = earlier
      ? this.changes.findLastIndex((one) => 'put' in one && one.put === earlier)
      : this.changes.length
    this.changes[index] = { table: storedNameOf(table), put: row } as RowChange
    this.#setOverlay(table, row.key, row)
  }

  remove(table: TableName, key: string): void {
    this.changes.push({ table: storedNameOf(table), remove: key })
    this.#setOverlay(table, key, undefined)
  }

  removeBelowPosition(table: TableName, shelf: string, place: number): void {
    this.changes.push({ table: storedNameOf(table), shelf, removeBelow: place })
  }

  emitAfterCommit(event: MessengerEvent): void {
    this.events.push(event)
  }

  #setOverlay(table: TableName, key: string, row: Row | undefined): void {
    const changed = this.#overlay.get(table) ?? new Map<string, Row | undefined>()
    this.#overlay.set(table, changed)
    changed.set(key, row)
  }
}

function nothingSavedError(cause: NothingSavedError): ClientError {
  const message = `Could not save: ${cause.message}`
  return new ClientError('memory', message, {}, { cause })
}

/** Whether a step failed only because the disk was full, so that a later one may succeed. */
export function isDiskFullError(error: unknown): boolean {
  return error instanceof ClientError && error.cause instanceof NothingSavedError
}

function storeFailedError(cause: unknown): ClientError {
  const message = 'Saving messages failed, and the last ones may be lost. Restart Rookery.'
  return new ClientError('memory', message, {}, { cause })
}

/** Drops the delivery states that the same step has changed again, because they were never saved. */
function withoutOvertakenStates(events: readonly MessengerEvent[]): MessengerEvent[] {
  const latest = new Map<string, MessengerEvent>()
  for (const event of events)
    if (event.kind === 'state-change') latest.set(event.message.key, event)
  return events.filter((one) => one.kind !== 'state-change' || latest.get(one.message.key) === one)
}
