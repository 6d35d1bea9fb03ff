/**
 * Makes a search quick: a page takes some 70 µs to open one row, so the texts of many rows are sealed once more, together, as a
 * block. Whoever reads texts writes the blocks that are missing. A transaction that changes a row deletes its block, so no block
 * has a text that was edited or removed.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { BareText, TextPage } from '../../messaging/store/bare-texts.js'
import type { HistoryRow } from '../../messaging/store/message-store.js'
import { bareTexts } from '../../messaging/store/text-pages.js'
import { nonceBytes } from '../../store/cipher.js'
import { completed, type MessageRow, type PageDatabase, read } from './database.js'
import type { PageVault } from './sealing.js'
import { lastRows, placesOf, type Shelf } from './shelves.js'

/** The texts of all rows of a shelf from the place `first` to `last`. No two overlap. */
interface TextBlock extends Shelf {
  readonly first: number
  readonly last: number
  /** How many rows it was made of. */
  readonly rows: number
  readonly sealed: Uint8Array
}

type BlockKey = [space: string, shelf: string, first: number, last: number]

const blockRows = 1_000
/** Of the newest block: most conversations are searched no further when there is much to find. */
const newestRows = 50
/** A smaller block joins the rows behind it. */
const smallRows = 200

export interface TextIndexParts {
  readonly database: PageDatabase
  readonly vault: PageVault
  readonly opened: (rows: readonly MessageRow[]) => Promise<readonly HistoryRow[]>
}

/** The next texts below a place. */
export async function indexedTexts(
  parts: TextIndexParts,
  shelf: Shelf,
  before: number,
): Promise<TextPage> {
  if (!(before > 0)) return { texts: [], from: 0 }
  const { database, vault } = parts
  const block = await blockBelow(database, shelf, before)
  if (block === undefined) return makeBlock(parts, shelf, 0, before)
  const behind = block.last + 1
  if (behind < before && (await lastRows(database, shelf, behind, before, 1)).length > 0) {
    return makeBlock(parts, shelf, block.rows < smallRows ? block.first : behind, before)
  }
  const [content] = await vault.unsealEach([{ sealed: block.sealed, label: labelOf(block) }])
  // A damaged one is no loss.
  if (content === undefined) return makeBlock(parts, shelf, block.first, before)
  const texts: BareText[] = JSON.parse(new TextDecoder().decode(content))
  return { texts: texts.filter(({ place }) => place < before), from: block.first }
}

/** Of the last rows from the place `lowest` on. */
async function makeBlock(
  { database, vault, opened }: TextIndexParts,
  shelf: Shelf,
  lowest: number,
  before: number,
): Promise<TextPage> {
  const limit = before >= Number.MAX_SAFE_INTEGER ? newestRows : blockRows
  const rows = await lastRows(database, shelf, lowest, before, limit)
  const texts = bareTexts(await opened(rows))
  const first = rows.length < limit ? lowest : (rows.at(-1)?.place ?? 0)
  const last = rows[0]?.place
  if (last !== undefined) {
    const range = { ...shelf, first, last }
    const sealed = await vault.sealLong(
      new TextEncoder().encode(JSON.stringify(texts)),
      labelOf(range),
    )
    // Without room on the disk, a search is only slower.
    await saveBlock(database, { ...range, rows: rows.length, sealed }, rows).catch(() => undefined)
  }
  return { texts, from: first }
}

function labelOf({ space, shelf, first, last }: Omit<TextBlock, 'rows' | 'sealed'>): string {
  return `rookery texts ${space} ${shelf} ${first} ${last}`
}

/** Those that begin below a place. */
function blocksBelow({ space, shelf }: Shelf, before: number): IDBKeyRange {
  return IDBKeyRange.bound([space, shelf], [space, shelf, before])
}

async function blockBelow(
  database: PageDatabase,
  shelf: Shelf,
  before: number,
): Promise<TextBlock | undefined> {
  const range = blocksBelow(shelf, before)
  return (await read(database, 'texts', (blocks) => blocks.openCursor(range, 'prev')))?.value
}

/** Saves nothing if the rows have changed since they were read. @param rows by falling place */
function saveBlock(
  database: PageDatabase,
  block: TextBlock,
  rows: readonly MessageRow[],
): Promise<void> {
  const { first, last } = block
  const nonceOf = (row: MessageRow | undefined) =>
    row?.sealed.subarray(0, nonceBytes) ?? new Uint8Array()
  return database.use((connection) => {
    const transaction = connection.transaction(['messages', 'texts'], 'readwrite')
    const range = placesOf(block, first, last + 1)
    const request = transaction.objectStore('messages').index('places').getAll(range)
    request.onsuccess = () => {
      const now: MessageRow[] = request.result.reverse()
      if (now.length !== rows.length) return
      if (!now.every((row, i) => equalBytes(nonceOf(row), nonceOf(rows[i])))) return
      const blocks = transaction.objectStore('texts')
      dropBlocks(blocks, block, first, last, () => blocks.put(block))
    }
    return completed(transaction)
  })
}

/** Makes room on a full disk. @returns whether that has freed any */
export function clearIndex(database: PageDatabase): Promise<boolean> {
  const clearing = database.use(async (connection) => {
    const transaction = connection.transaction('texts', 'readwrite')
    const count = transaction.objectStore('texts').count()
    transaction.objectStore('texts').clear()
    await completed(transaction)
    return count.result > 0
  })
  return clearing.catch(() => false)
}

/** Deletes the blocks that have a place from `first` to `last`. */
function dropBlocks(
  blocks: IDBObjectStore,
  shelf: Shelf,
  first: number,
  last: number,
  then: () => void = () => {},
): void {
  const request = blocks.openKeyCursor(blocksBelow(shelf, last + 1), 'prev')
  request.onsuccess = () => {
    const { result: cursor } = request
    if (cursor === null || (cursor.key as BlockKey)[3] < first) return then()
    blocks.delete(cursor.key)
    cursor.continue()
  }
}

/** What a transaction is about to change in the history. */
export type ChangedRows =
  /** The row with this key, wherever it is now. */
  | { readonly key: IDBValidKey }
  | { readonly shelf: Shelf; readonly first: number; readonly last: number }

/** Call it before a transaction changes rows: the browser answers requests in their order. */
export function forgetTexts(transaction: IDBTransaction, changed: readonly ChangedRows[]): void {
  if (changed.length === 0) return
  const blocks = transaction.objectStore('texts')
  // Without blocks, as while a backup is restored, most requests can be spared.
  const any = blocks.getAllKeys(null, 1)
  any.onsuccess = () => {
    if (any.result.length === 0) return
    for (const one of changed)
      if ('shelf' in one) dropBlocks(blocks, one.shelf, one.first, one.last)
  }
  for (const one of changed) {
    if (!('key' in one)) continue
    const request = transaction.objectStore('messages').get(one.key)
    request.onsuccess = () => {
      const row: MessageRow | undefined = request.result
      if (any.result.length === 0 || row?.shelf === undefined || row.place === undefined) return
      dropBlocks(blocks, { space: row.space, shelf: row.shelf }, row.place, row.place)
    }
  }
}
