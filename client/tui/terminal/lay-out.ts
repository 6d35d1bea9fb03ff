/** Lays out a conversation as lines of a given width. Each message is laid out when it first becomes visible. */

import type { ChatItem } from './view.js'
import { cut, harmlessLine, harmlessText, widthOf } from './width.js'
import { cutRow, type Piece, wrap } from './wrap.js'

/** The style of a span of text. `painter.ts` maps the styles to colours. */
export type Look = 'plain' | 'quiet' | 'alarm' | 'own' | 'peer-0' | 'peer-1' | 'peer-2' | 'peer-3'

const peerLooks = ['peer-0', 'peer-1', 'peer-2', 'peer-3'] as const

export interface Line {
  /** A key that is unique among the lines of the conversation. */
  readonly key: string
  /** True for a line of an item, and false for the separator at the start of a day. */
  readonly isSaid: boolean
  readonly pieces: readonly Piece<Look>[]
}

/** The width of the time column, after which the text begins. */
const indent = 6

export interface Layout {
  readonly columns: number
  /** An IANA time zone. If undefined, this computer's. */
  readonly timeZone: string | undefined
}

export interface LaidOut {
  readonly items: readonly ChatItem[]
  /**
   * Returns the lines of the item at this index, of which there is at least one. The first item of a day is preceded by
   * a date separator.
   */
  linesAt(index: number): readonly Line[]
}

/** Creates the layout function. It caches the lines of each item until the item, the width or the time zone changes. */
export function createLayOut(): (items: readonly ChatItem[], layout: Layout) => LaidOut {
  let made = new WeakMap<ChatItem, readonly Line[]>()
  let madeFor: Layout | undefined
  return (items, layout) => {
    if (madeFor?.columns !== layout.columns || madeFor.timeZone !== layout.timeZone) {
      made = new WeakMap()
      madeFor = layout
    }
    const { dayOf, timeOf } = clocks(layout.timeZone)
    return {
      items,
      linesAt(index) {
        const item = items[index]
        if (item === undefined) return []
        const lines = made.get(item) ?? linesOf(item, layout, timeOf(item.atMs))
        made.set(item, lines)
        const before = items[index - 1]
        const day = dayOf(item.atMs)
        const isFirst = before === undefined || dayOf(before.atMs) !== day
        return isFirst ? [dayLine(day, layout), ...lines] : lines
      },
    }
  }
}

function linesOf(item: ChatItem, { columns }: Layout, time: string): readonly Line[] {
  const room = Math.max(1, columns - indent)
  const rows = wrap(piecesOf(item), room)
  return rows.map((row, i) => {
    const before = i === 0 ? time.padEnd(indent) : ' '.repeat(indent)
    return {
      key: `${item.key}/${i}`,
      isSaid: true,
      pieces: cutRow([{ text: before, look: 'quiet' as const }, ...row], columns),
    }
  })
}

function piecesOf({ kind, isOwn, sender, text, state, isAlarming }: ChatItem): Piece<Look>[] {
  if (kind !== 'text') return [{ text: harmlessText(text), look: isAlarming ? 'alarm' : 'quiet' }]
  const who = isOwn ? 'own' : peerLook(sender)
  // If the text has indented lines, start it on a new line, so that its first line aligns with the others.
  const gap = /\n[ \t]/.test(text) ? '\n' : ' '
  return [
    { text: harmlessLine(sender), look: who },
    { text: gap + harmlessText(text), look: 'plain' },
    ...(state === undefined
      ? []
      : [{ text: `  ${harmlessLine(state)}`, look: isAlarming ? 'alarm' : 'quiet' } as const]),
  ]
}

/** Derives a colour from a name, so that each sender always has the same one. */
function peerLook(name: string): Look {
  let sum = 0
  for (const unit of name) sum = (sum * 31 + (unit.codePointAt(0) ?? 0)) % 65_521
  return peerLooks[sum % peerLooks.length] ?? 'peer-0'
}

function dayLine(day: string, { columns }: Layout): Line {
  const text = cut(`── ${day} `, columns)
  const filled = text + '─'.repeat(Math.max(0, columns - widthOf(text)))
  return { key: `day ${day}`, isSaid: false, pieces: [{ text: filled, look: 'quiet' }] }
}

const clocksOf = new Map<string | undefined, ReturnType<typeof makeClocks>>()

function clocks(timeZone: string | undefined) {
  const known = clocksOf.get(timeZone) ?? makeClocks(timeZone)
  clocksOf.set(timeZone, known)
  return known
}

function makeClocks(timeZone: string | undefined) {
  const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone })
  const time = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short', timeZone })
  const shown = (format: Intl.DateTimeFormat) => (timeMs: number) =>
    Number.isNaN(new Date(timeMs).getTime()) ? '?' : format.format(timeMs)
  return { dayOf: shown(day), timeOf: shown(time) }
}
