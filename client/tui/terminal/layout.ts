/** Lays out a conversation as lines of a given width. Each message is laid out when it first becomes visible. */

import type { ChatItem } from './chat-port.js'
import { type Emphasis, formattedSpansOf } from './formatted-text.js'
import { textWidthInColumns, toSafeLine, toSafeText, truncateToWidth } from './width.js'
import { type StyledSpan, truncateRow, wrapSpansIntoLines } from './wrap.js'

/** The style of a span of text. `painter.ts` maps the styles to colours. */
export type TextStyle = NamedTextStyle | Emphasis

export type NamedTextStyle =
  'plain' | 'quiet' | 'alarm' | 'own' | 'peer-0' | 'peer-1' | 'peer-2' | 'peer-3'

const peerStyles = ['peer-0', 'peer-1', 'peer-2', 'peer-3'] as const

export interface ChatScreenLine {
  /** A key that is unique among the lines of the conversation. */
  readonly key: string
  /** True for a line of an item, and false for the separator at the start of a day. */
  readonly isSaid: boolean
  readonly pieces: readonly StyledSpan<TextStyle>[]
}

/** The width of the time column, after which the text begins. */
const indent = 6

export interface LayoutOptions {
  readonly columns: number
  /** An IANA time zone. If undefined, this computer's. */
  readonly timeZone: string | undefined
  /** Whether the terminal shows styles. If not, messages keep their formatting markers. It never changes. */
  readonly hasStyles?: boolean | undefined
}

export interface ConversationLayout {
  readonly items: readonly ChatItem[]
  /**
   * Returns the lines of the item at this index, of which there is at least one. The first item of a day is preceded by
   * a date separator.
   */
  linesAt(index: number): readonly ChatScreenLine[]
}

/** Creates the layout function. It caches the lines of each item until the item, the width or the time zone changes. */
export function createLayoutCache(): (
  items: readonly ChatItem[],
  layout: LayoutOptions,
) => ConversationLayout {
  let cache = new WeakMap<ChatItem, readonly ChatScreenLine[]>()
  let cachedFor: LayoutOptions | undefined
  return (items, layout) => {
    if (cachedFor?.columns !== layout.columns || cachedFor.timeZone !== layout.timeZone) {
      cache = new WeakMap()
      cachedFor = layout
    }
    const { dayOf, timeOf } = getDateFormatters(layout.timeZone)
    return {
      items,
      linesAt(index) {
        const item = items[index]
        if (item === undefined) return []
        const lines = cache.get(item) ?? layOutChatItem(item, layout, timeOf(item.atMs))
        cache.set(item, lines)
        const before = items[index - 1]
        const day = dayOf(item.atMs)
        const isFirst = before === undefined || dayOf(before.atMs) !== day
        return isFirst ? [daySeparatorLine(day, layout), ...lines] : lines
      },
    }
  }
}

function layOutChatItem(
  item: ChatItem,
  layout: LayoutOptions,
  time: string,
): readonly ChatScreenLine[] {
  const { columns } = layout
  const textColumns = Math.max(1, columns - indent)
  const rows = wrapSpansIntoLines(styledSpansOfChatItem(item, layout), textColumns)
  return rows.map((row, i) => {
    const before = i === 0 ? time.padEnd(indent) : ' '.repeat(indent)
    return {
      key: `${item.key}/${i}`,
      isSaid: true,
      pieces: truncateRow([{ text: before, look: 'quiet' as const }, ...row], columns),
    }
  })
}

function styledSpansOfChatItem(
  { kind, isOwn, sender, text, typed, isForwarded, state, isAlarming }: ChatItem,
  { hasStyles }: LayoutOptions,
): StyledSpan<TextStyle>[] {
  if (kind !== 'text') return [{ text: toSafeText(text), look: isAlarming ? 'alarm' : 'quiet' }]
  const senderStyle = isOwn ? 'own' : colourStyleForName(sender)
  // If the text has indented lines, start it on a new line, so that its first line aligns with the others.
  const gap = /\n[ \t]/.test(text) ? '\n' : ' '
  const formatted = hasStyles ? typed : undefined
  return [
    { text: toSafeLine(sender), look: senderStyle },
    ...(isForwarded ? [{ text: ' (forwarded)', look: 'quiet' } as const] : []),
    { text: gap + toSafeText(text.slice(0, formatted?.from)), look: 'plain' },
    ...(formatted ? formattedSpansOf(text.slice(formatted.from), formatted) : []),
    ...(state === undefined
      ? []
      : [{ text: `  ${toSafeLine(state)}`, look: isAlarming ? 'alarm' : 'quiet' } as const]),
  ]
}

/** Derives a colour from a name, so that each sender always has the same one. */
function colourStyleForName(name: string): TextStyle {
  let sum = 0
  for (const unit of name) sum = (sum * 31 + (unit.codePointAt(0) ?? 0)) % 65_521
  return peerStyles[sum % peerStyles.length] ?? 'peer-0'
}

function daySeparatorLine(day: string, { columns }: LayoutOptions): ChatScreenLine {
  const text = truncateToWidth(`── ${day} `, columns)
  const filled = text + '─'.repeat(Math.max(0, columns - textWidthInColumns(text)))
  return { key: `day ${day}`, isSaid: false, pieces: [{ text: filled, look: 'quiet' }] }
}

const formattersByZone = new Map<string | undefined, ReturnType<typeof createDateFormatters>>()

function getDateFormatters(timeZone: string | undefined) {
  const known = formattersByZone.get(timeZone) ?? createDateFormatters(timeZone)
  formattersByZone.set(timeZone, known)
  return known
}

function createDateFormatters(timeZone: string | undefined) {
  const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone })
  const time = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short', timeZone })
  const shown = (format: Intl.DateTimeFormat) => (timeMs: number) =>
    Number.isNaN(new Date(timeMs).getTime()) ? '?' : format.format(timeMs)
  return { dayOf: shown(day), timeOf: shown(time) }
}
