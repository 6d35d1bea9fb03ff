/** Keeps the rows of an open device in memory, and writes only their last versions to its real store when it closes. */
import type {
  MessageStore,
  RowChange,
  Table,
  Tables,
} from '../../client/messaging/store/message-store.js'
import { normalizePageLimit, positionInPartition } from '../../client/messaging/store/positions.js'
import type { Row } from '../../client/messaging/store/rows/row.js'

export interface BufferedStore extends MessageStore {
  flush(): Promise<void>
}

class BufferedTable {
  readonly rows = new Map<string, Row>()
  /** The keys of the rows that differ from the real store. */
  readonly changed = new Set<string>()
  readonly #partitions = new Map<string | undefined, Set<Row>>()

  constructor(stored: readonly Row[]) {
    for (const row of stored) this.#put(row)
    this.changed.clear()
  }

  below(partition: string, before: number): Row[] {
    return [...(this.#partitions.get(partition) ?? [])].filter(({ place = 0 }) => place < before)
  }

  apply(change: RowChange): void {
    if ('put' in change) this.#put(change.put)
    else if ('remove' in change) this.#remove(change.remove)
    else for (const { key } of this.below(change.shelf, change.removeBelow)) this.#remove(key)
  }

  #put(row: Row): void {
    this.#remove(row.key)
    this.rows.set(row.key, row)
    this.changed.add(row.key)
    this.#partitions.set(row.shelf, (this.#partitions.get(row.shelf) ?? new Set<Row>()).add(row))
  }

  #remove(key: string): void {
    const row = this.rows.get(key)
    if (row === undefined) return
    this.#partitions.get(row.shelf)?.delete(row)
    this.rows.delete(key)
    this.changed.add(key)
  }
}

/**
 * Rows are not copied, because the messenger treats them as immutable.
 * @param yields Whether other work runs during a commit, as it does with IndexedDB.
 */
export function bufferStore(
  store: MessageStore,
  { yields }: { readonly yields: boolean },
): BufferedStore {
  const tables = new Map<Table, Promise<BufferedTable>>()
  const load = (table: Table): Promise<BufferedTable> => {
    const loading = tables.get(table) ?? store.all(table).then((rows) => new BufferedTable(rows))
    tables.set(table, loading)
    return loading
  }
  return {
    all: async <T extends Table>(table: T) => [...(await load(table)).rows.values()] as Tables[T][],
    get: async <T extends Table>(table: T, key: string) =>
      (await load(table)).rows.get(key) as Tables[T] | undefined,
    page: async <T extends Table>(table: T, partition: string, before: number, limit: number) =>
      (await load(table))
        .below(partition, before)
        .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
        .slice(0, normalizePageLimit(limit)) as Tables[T][],
    async commit(changes) {
      for (const change of changes) if ('put' in change) positionInPartition(change.put)
      const loaded = await Promise.all(changes.map(({ table }) => load(table)))
      for (const [index, change] of changes.entries()) loaded[index]?.apply(change)
      if (yields) await new Promise((resolve) => setImmediate(resolve))
    },
    async flush() {
      for (const [table, loading] of tables) {
        const { rows, changed } = await loading
        const changes = [...changed].map((key) =>
          rows.has(key) ? ({ table, put: rows.get(key) } as RowChange) : { table, remove: key },
        )
        changed.clear()
        for (let from = 0; from < changes.length; from += flushedRowsMax)
          await store.commit(changes.slice(from, from + flushedRowsMax))
      }
    },
  }
}

/** The page store of 0.3.0 recurses once for each change of a commit. */
const flushedRowsMax = 500
