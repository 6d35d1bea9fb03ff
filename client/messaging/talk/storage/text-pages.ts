/** The texts of a conversation without all else, page by page: what a search reads. */
import type { HistoryRow, MessageMemory } from './message-store.js'
import { rowsOf } from './row-pages.js'

/** What a search needs of a message. */
export interface BareText {
  /** Of its message. */
  readonly key: string
  readonly place: number
  readonly text: string
  /** When it disappears, by the nodes' clocks; absent: it stays. */
  readonly endsAtMs?: number
}

/** Some texts of a conversation that follow each other. */
export interface TextPage {
  /** The newest first. There may be none, although older ones follow. */
  readonly texts: readonly BareText[]
  /** Pass it as `before` to get the next page. 0: this is the last one. */
  readonly from: number
}

/** Which page `texts` gives: the newest when nothing is said. */
export interface TextsOptions {
  /** `from` of the previous page. */
  readonly before?: number
}

const pageRows = 200

export function bareTexts(rows: readonly HistoryRow[]): BareText[] {
  return rows
    .filter(({ kind, text }) => kind === 'text' && text !== '')
    .map(({ key, place = 0, text, endsAtMs }) => {
      return { key, place, text, ...(endsAtMs !== undefined && { endsAtMs }) }
    })
}

/** From the memory's index if it has one, else from its rows. */
export async function textPage(
  memory: MessageMemory,
  conversation: string,
  before: number,
): Promise<TextPage> {
  if (memory.texts !== undefined) return memory.texts(conversation, before)
  const rows: HistoryRow[] = []
  for await (const row of rowsOf(memory, 'history', conversation, pageRows + 1, before)) {
    const from = rows.at(-1)?.place ?? 0
    if (rows.length >= pageRows && row.place !== from) return { texts: bareTexts(rows), from }
    rows.push(row)
  }
  return { texts: bareTexts(rows), from: 0 }
}
