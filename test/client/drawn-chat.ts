/** Renders the chat screen without a terminal, and feeds it keys as a terminal sends them. */
import { PassThrough } from 'node:stream'
import { readKeyboard } from '../../client/tui/terminal/keyboard.js'
import type { Row } from '../../client/tui/terminal/painter.js'
import { type ScreenProps, showChat, type Terminal } from '../../client/tui/terminal/screen.js'
import type { About, ChatItem, ChatPort, ChatView, Wish } from '../../client/tui/terminal/view.js'

const noonMs = Date.UTC(2026, 10, 29, 12)

export function said(number: number, text: string, more: Partial<ChatItem> = {}): ChatItem {
  return {
    key: `${number}`,
    kind: 'text',
    isOwn: false,
    sender: 'bob',
    text,
    atMs: noonMs + number * 60_000,
    isAlarming: false,
    ...more,
  }
}

interface Drawn {
  readonly frame: () => string
  readonly rows: () => string[]
  type(bytes: string): Promise<void>
  show(view: Partial<ChatView>): Promise<void>
  resize(columns: number, rows: number): Promise<void>
  readonly submitted: string[]
  readonly ended: string[]
  readonly olderAsked: () => number
  answer(how: () => Promise<Wish>): void
  /** Returns the selected or edited message that the last submission referred to. */
  readonly about: () => About | undefined
}

/** Waits until the screen has rendered the changes from the last event. */
export const drawn = () => new Promise<void>((resolve) => setImmediate(() => setImmediate(resolve)))

export function draw(
  t: { teardown(run: () => void): void },
  first: Partial<ChatView> = {},
  props: Partial<ScreenProps> = {},
): Drawn {
  let view: ChatView = { title: 'bob', status: 'online', items: [], hasOlder: false, ...first }
  let size = { columns: 40, rows: 12 }
  let olderAsked = 0
  let answering = async (): Promise<Wish> => 'stay'
  let about: About | undefined
  const changes = new Set<() => void>()
  const resizes = new Set<() => void>()
  const submitted: string[] = []
  const ended: string[] = []
  const port: ChatPort = {
    view: () => view,
    onChange(listener) {
      changes.add(listener)
      return () => changes.delete(listener)
    },
    submit(text, said) {
      submitted.push(text)
      about = said
      return answering()
    },
    async older() {
      olderAsked += 1
    },
  }
  const terminal: Terminal = {
    size: () => size,
    onResize(listener) {
      resizes.add(listener)
      return () => resizes.delete(listener)
    },
  }
  const input = new PassThrough()
  let painted: readonly Row[] = []
  const stop = new AbortController()
  t.teardown(() => stop.abort())
  showChat({
    port,
    terminal,
    keyboard: readKeyboard(input),
    timeZone: 'UTC',
    sentenceOf: (error) => (error instanceof RangeError ? error.message : undefined),
    onEnd: (text) => ended.push(text),
    signal: stop.signal,
    painter: {
      paint(rows) {
        painted = rows
      },
      forget() {},
    },
    ...props,
  })
  const rows = () =>
    painted.map((row) =>
      row
        .map(({ text }) => text)
        .join('')
        .trimEnd(),
    )
  return {
    rows,
    submitted,
    ended,
    olderAsked: () => olderAsked,
    about: () => about,
    frame: () => rows().join('\n'),
    async type(bytes) {
      await drawn()
      input.write(bytes)
      await drawn()
    },
    async show(next) {
      await drawn()
      view = { ...view, ...next }
      for (const listener of changes) listener()
      await drawn()
    },
    async resize(columns, rows) {
      await drawn()
      size = { columns, rows }
      for (const listener of resizes) listener()
      await drawn()
    },
    answer(how) {
      answering = how
    },
  }
}
