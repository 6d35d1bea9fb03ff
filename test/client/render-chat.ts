/** Renders the chat screen without a terminal, and feeds it keys as a terminal sends them. */
import { PassThrough } from 'node:stream'
import type {
  ChatItem,
  ChatPort,
  ChatView,
  SubmissionTarget,
  SubmitResult,
} from '../../client/tui/terminal/chat-port.js'
import { createKeyboardReader } from '../../client/tui/terminal/keyboard.js'
import type { Row } from '../../client/tui/terminal/painter.js'
import {
  type ScreenProps,
  startChatScreen,
  type TerminalSizeSource,
} from '../../client/tui/terminal/screen.js'

const noonMs = Date.UTC(2026, 10, 29, 12)

export function chatItem(number: number, text: string, more: Partial<ChatItem> = {}): ChatItem {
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

interface RenderedChat {
  readonly frame: () => string
  readonly rows: () => string[]
  type(bytes: string): Promise<void>
  show(view: Partial<ChatView>): Promise<void>
  resize(columns: number, rows: number): Promise<void>
  readonly submitted: string[]
  readonly ended: string[]
  readonly olderAsked: () => number
  answer(how: () => Promise<SubmitResult>): void
  /** Returns the selected or edited message that the last submission referred to. */
  readonly about: () => SubmissionTarget | undefined
}

/** Waits until the screen has rendered the changes from the last event. */
export const untilRendered = () =>
  new Promise<void>((resolve) => setImmediate(() => setImmediate(resolve)))

export function renderChat(
  t: { teardown(run: () => void): void },
  first: Partial<ChatView> = {},
  props: Partial<ScreenProps> = {},
): RenderedChat {
  let view: ChatView = { title: 'bob', status: 'online', items: [], hasOlder: false, ...first }
  let size = { columns: 40, rows: 12 }
  let olderAsked = 0
  let answering = async (): Promise<SubmitResult> => 'stay'
  let about: SubmissionTarget | undefined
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
  const terminal: TerminalSizeSource = {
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
  startChatScreen({
    port,
    terminal,
    keyboard: createKeyboardReader(input),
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
      await untilRendered()
      input.write(bytes)
      await untilRendered()
    },
    async show(next) {
      await untilRendered()
      view = { ...view, ...next }
      for (const listener of changes) listener()
      await untilRendered()
    },
    async resize(columns, rows) {
      await untilRendered()
      size = { columns, rows }
      for (const listener of resizes) listener()
      await untilRendered()
    },
    answer(how) {
      answering = how
    },
  }
}
