/**
 * Lends this process's terminal over JSON-RPC to a process of version 2cf1d87, which has the home open and runs the
 * command.
 */

import { isObject, type RpcConnection } from '../../rpc/connection/rpc-connection.js'
import { leaveScreen } from '../../tui/terminal/alternate-screen.js'
import type { ChatTtyStreams } from '../../tui/terminal/tty.js'
import type { Terminal } from '../terminal.js'

const showCursor = '\u001b[?25h'

export interface TerminalService {
  /** The description of the terminal that is sent to the other process. */
  readonly facts: object
  /** Restores the screen if the other process left it in raw mode. */
  close(): void
}

export function serveTerminalOverRpc(
  connection: RpcConnection,
  terminal: Terminal,
): TerminalService {
  const textOf = (params: unknown) => (isObject(params) ? String(params.text) : '')
  connection.registerMethod('write', (params) => {
    terminal.write(textOf(params))
    return terminal.written()
  })
  connection.registerMethod('talk', (params) => {
    terminal.feedback.write(textOf(params))
  })
  connection.registerMethod('readAll', () => terminal.readAll())
  connection.registerMethod('passphrase', (params) => {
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
      screen: screen && { ...screenSizeOf(screen), colourDepth: screen.colourDepth },
    },
    close: screen === undefined ? () => {} : serveRawScreenOverRpc(connection, screen),
  }
}

function textOrNone(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

function screenSizeOf({ output }: ChatTtyStreams) {
  return { columns: output.columns || 80, rows: output.rows || 24 }
}

/**
 * Lets the other process switch to raw mode and receive keys and size changes.
 * @returns A function that restores the screen.
 */
function serveRawScreenOverRpc(connection: RpcConnection, screen: ChatTtyStreams): () => void {
  const { input, output } = screen
  const onKeys = (chunk: Buffer | string) => connection.notify('keys', { text: chunk.toString() })
  const onResize = () => connection.notify('resize', screenSizeOf(screen))
  const leaveRawMode = () => {
    input.setRawMode(false)
    input.off('data', onKeys)
    input.pause()
    output.off('resize', onResize)
  }
  let isLent = false
  connection.registerMethod('setRawMode', (params) => {
    const isRaw = isObject(params) && params.isRaw === true
    if (isRaw === isLent) return
    isLent = isRaw
    if (!isRaw) return leaveRawMode()
    input.setRawMode(true)
    input.setEncoding('utf8')
    input.on('data', onKeys)
    output.on('resize', onResize)
    input.resume()
  })
  return () => {
    // The other process exited while it was using the screen.
    if (isLent) {
      leaveRawMode()
      output.write(`${leaveScreen}${showCursor}`)
    }
    isLent = false
  }
}
