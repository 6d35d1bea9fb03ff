/** Lends the terminal of this process to its command, which runs in one of version 2cf1d87. */

import { isObject, type RpcConnection } from '../../rpc/connection/rpc-connection.js'
import { leaveScreen } from '../../tui/terminal/other-screen.js'
import type { Screen } from '../../tui/terminal/tty.js'
import type { Terminal } from '../terminal.js'

const showCursor = '\u001b[?25h'

export interface TerminalService {
  /** What the other process is told of it. */
  readonly facts: object
  /** Gives the screen back. */
  close(): void
}

export function lendTerminal(connection: RpcConnection, terminal: Terminal): TerminalService {
  const textOf = (params: unknown) => (isObject(params) ? String(params.text) : '')
  connection.method('write', (params) => {
    terminal.write(textOf(params))
    return terminal.written()
  })
  connection.method('talk', (params) => {
    terminal.feedback.write(textOf(params))
  })
  connection.method('readAll', () => terminal.readAll())
  connection.method('passphrase', (params) => {
    const { file, question, newQuestion, isNew } = isObject(params) ? params : {}
    return terminal.passphrase({
      file: textOrNone(file),
      question: textOrNone(question),
      newQuestion: textOrNone(newQuestion),
      isNew: isNew === true,
    })
  })
  const { folder, feedback, screen } = terminal
  return {
    facts: {
      folder,
      isFeedbackTerminal: feedback.isTTY,
      screen: screen && { ...sizeOf(screen), colourDepth: screen.colourDepth },
    },
    close: screen === undefined ? () => {} : lendScreen(connection, screen),
  }
}

function textOrNone(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

function sizeOf({ output }: Screen) {
  return { columns: output.columns || 80, rows: output.rows || 24 }
}

/** @returns how to take it back */
function lendScreen(connection: RpcConnection, screen: Screen): () => void {
  const { input, output } = screen
  const onKeys = (chunk: Buffer | string) => connection.notify('keys', { text: chunk.toString() })
  const onResize = () => connection.notify('resize', sizeOf(screen))
  const giveBack = () => {
    input.setRawMode(false)
    input.off('data', onKeys)
    input.pause()
    output.off('resize', onResize)
  }
  let isLent = false
  connection.method('setRawMode', (params) => {
    const isRaw = isObject(params) && params.isRaw === true
    if (isRaw === isLent) return
    isLent = isRaw
    if (!isRaw) return giveBack()
    input.setRawMode(true)
    input.setEncoding('utf8')
    input.on('data', onKeys)
    output.on('resize', onResize)
    input.resume()
  })
  return () => {
    // The other process has ended in the middle of it.
    if (isLent) {
      giveBack()
      output.write(`${leaveScreen}${showCursor}`)
    }
    isLent = false
  }
}
