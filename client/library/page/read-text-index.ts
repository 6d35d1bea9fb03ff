/** Reads the blocks of `text-index.ts`, and builds the missing ones. The page loads this file for its first search. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { BareText, TextPage } from '../../messaging/store/bare-texts.js'
import type { HistoryRow } from '../../messaging/store/rows/history-rows.js'
import { toBareTexts } from '../../messaging/store/text-pages.js'
import { nonceBytes } from '../../store/cipher.js'
import {
  type MessageRow,
  type PageDatabase,
  runReadRequest,
  waitForTransactionCommit,
} from './database.js'
import { type BlindedPartitionId, keyRangeOfPositions, readLastRows } from './partitions.js'
import { deleteOverlappingBlocks, keyRangeOfBlocksBelow } from './text-index.js'
import type { PageVault } from './vault.js'

/** The texts of all rows of a partition at the positions from `first` to `last`. Blocks never overlap. */
interface TextBlock extends BlindedPartitionId {
  readonly first: number
  readonly last: number
  /** The number of rows from which the block was built. */
  readonly rows: number
  readonly sealed: Uint8Array
}

const blockRows = 1_000
/**
 * The number of rows in a conversation's newest block. It is small, because a search with many matches reads no further
 * in most conversations.
 */
const newestBlockRows = 50
/** A block with fewer rows than this is merged with the newer rows that follow it. */
const mergeBelowRows = 200

export interface TextIndexDeps {
  readonly database: PageDatabase
  readonly vault: PageVault
  readonly opened: (rows: readonly MessageRow[]) => Promise<readonly HistoryRow[]>
}

/** Returns the next page of texts below the position `before`, and builds its block if that is missing. */
export async function readIndexedTexts(
  deps: TextIndexDeps,
  shelf: BlindedPartitionId,
  before: number,
): Promise<TextPage> {
  if (!(before > 0)) return { texts: [], from: 0 }
  const { database, vault } = deps
  const block = await loadLastBlockBelow(database, shelf, before)
  if (block === undefined) return buildAndSaveTextBlock(deps, shelf, 0, before)
  const afterBlock = block.last + 1
  if (
    afterBlock < before &&
    (await readLastRows(database, shelf, afterBlock, before, 1)).length > 0
  ) {
    return buildAndSaveTextBlock(
      deps,
      shelf,
      block.rows < mergeBelowRows ? block.first : afterBlock,
      before,
    )
  }
  const [content] = await vault.unsealEach([{ sealed: block.sealed, label: sealingLabelOf(block) }])
  // A block that is damaged, or has an earlier format, is simply rebuilt.
  if (content === undefined) return buildAndSaveTextBlock(deps, shelf, block.first, before)
  const texts: BareText[] = JSON.parse(new TextDecoder().decode(content))
  return { texts: texts.filter(({ place }) => place < before), from: block.first }
}

/** Builds and saves a block of the last rows between the positions `lowest` and `before`, and returns its texts. */
async function buildAndSaveTextBlock(
  { database, vault, opened }: TextIndexDeps,
  shelf: BlindedPartitionId,
  lowest: number,
  before: number,
): Promise<TextPage> {
  const limit = before >= Number.MAX_SAFE_INTEGER ? newestBlockRows : blockRows
  const rows = await readLastRows(database, shelf, lowest, before, limit)
  const texts = toBareTexts(await opened(rows))
  const first = rows.length < limit ? lowest : (rows.at(-1)?.place ?? 0)
  const last = rows[0]?.place
  if (last !== undefined) {
    const range = { ...shelf, first, last }
    const sealed = await vault.sealLong(
      new TextEncoder().encode(JSON.stringify(texts)),
      sealingLabelOf(range),
    )
    // Ignore a failure, such as a full disk. Without the block, searching is only slower.
    await saveBlockIfRowsUnchanged(database, { ...range, rows: rows.length, sealed }, rows).catch(
      () => undefined,
    )
  }
  return { texts, from: first }
}

/** The label names the format of a block. The first format, `rookery texts`, had no file names. */
function sealingLabelOf({ space, shelf, first, last }: Omit<TextBlock, 'rows' | 'sealed'>): string {
  return `rookery texts and file names ${space} ${shelf} ${first} ${last}`
}

async function loadLastBlockBelow(
  database: PageDatabase,
  shelf: BlindedPartitionId,
  before: number,
): Promise<TextBlock | undefined> {
  const range = keyRangeOfBlocksBelow(shelf, before)
  return (await runReadRequest(database, 'texts', (blocks) => blocks.openCursor(range, 'prev')))
    ?.value
}

/**
 * Saves a block, unless its rows have changed since they were read.
 * @param rows The rows from which it was built, highest position first.
 */
function saveBlockIfRowsUnchanged(
  database: PageDatabase,
  block: TextBlock,
  rows: readonly MessageRow[],
): Promise<void> {
  const { first, last } = block
  const nonceOf = (row: MessageRow | undefined) =>
    row?.sealed.subarray(0, nonceBytes) ?? new Uint8Array()
  return database.withConnectionRetry((connection) => {
    const transaction = connection.transaction(['messages', 'texts'], 'readwrite')
    const range = keyRangeOfPositions(block, first, last + 1)
    const request = transaction.objectStore('messages').index('places').getAll(range)
    request.onsuccess = () => {
      const currentRows: MessageRow[] = request.result.reverse()
      if (currentRows.length !== rows.length) return
      if (!currentRows.every((row, i) => equalBytes(nonceOf(row), nonceOf(rows[i])))) return
      const blocks = transaction.objectStore('texts')
      deleteOverlappingBlocks(blocks, block, first, last, () => blocks.put(block))
    }
    return waitForTransactionCommit(transaction)
  })
}
