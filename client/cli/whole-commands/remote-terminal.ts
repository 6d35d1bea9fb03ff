/** A proxy for the terminal of a process of version 2cf1d87, whose command runs in this process. */
import { PassThrough, Writable } from 'node:stream'
import { ClientError, HomeError } from '../../library/helpers.js'
import type { PassphraseReadings } from '../../library/home.js'
import { OutputError } from '../../platform/files/stdout.js'
import { isObject, type RpcConnection } from '../../rpc/connection/rpc-connection.js'
import { UsageError } from '../../rpc/failures.js'
import type { ChatTtyStreams } from '../../tui/terminal/tty.js'
import type { Terminal } from '../terminal.js'

type TerminalDescription = Readonly<Record<string, unknown>>

/**
 * Creates the proxy, and starts handling key and resize notifications.
 * @param description The description of the terminal that the other process sent.
 */
export function createRemoteTerminal(
  connection: RpcConnection,
  description: TerminalDescription,
): Terminal {
  const { folder, isFeedbackTerminal, screen } = description
  let lastWrite: Promise<unknown> = Promise.resolve()
  return {
    folder: String(folder),
    isLent: true,
    write(text) {
      const written = connection.request('write', { text })
      lastWrite = lastWrite.then(() => written)
      // A failure is reported by `written()`.
      for (const one of [written, lastWrite]) one.catch(() => undefined)
    },
    async written() {
      try {
        await lastWrite
      } catch {
        // The other process prints the cause itself, because it owns the stream.
        throw new OutputError()
      }
    },
    feedback: {
      write: (text) => connection.notify('talk', { text }),
      isTTY: isFeedbackTerminal === true,
    },
    async readAll() {
      try {
        return String(await connection.request('readAll'))
      } catch (error) {
        throw new UsageError(error instanceof Error ? error.message : String(error))
      }
    },
    async passphrase(question) {
      try {
        return parsePassphraseAnswer(await connection.request('passphrase', question))
      } catch (error) {
        throw toLocalPassphraseError(error)
      }
    },
    screen: isObject(screen) ? createRemoteScreen(connection, screen) : undefined,
  }
}

function parsePassphraseAnswer(answer: unknown): string | PassphraseReadings {
  if (!isObject(answer)) return String(answer)
  const { text, earlier } = answer
  return { text: String(text), earlier: Array.isArray(earlier) ? earlier.map(String) : [] }
}

function toLocalPassphraseError(error: unknown): Error {
  if (!(error instanceof Error)) return new Error(String(error))
  const data = 'data' in error && isObject(error.data) ? error.data : {}
  if (data.code === 'aborted') return new ClientError('aborted', error.message)
  return new HomeError('passphrase', error.message)
}

/** Emulates as much of the TTY streams of Node.js as the chat uses. */
function createRemoteScreen(
  connection: RpcConnection,
  description: TerminalDescription,
): ChatTtyStreams {
  const sizeIn = ({ columns, rows }: TerminalDescription) => ({
    columns: Number(columns),
    rows: Number(rows),
  })
  const input = Object.assign(new PassThrough(), {
    isTTY: true,
    setRawMode(isRaw: boolean) {
      connection.notify('setRawMode', { isRaw })
      return input
    },
  })
  const output = Object.assign(
    new Writable({
      decodeStrings: false,
      write(text: Buffer | string, _encoding, done) {
        connection.notify('write', { text: text.toString() })
        done()
      },
    }),
    { isTTY: true, ...sizeIn(description) },
  )
  connection.registerMethod('keys', (params) => {
    if (isObject(params) && typeof params.text === 'string') input.write(params.text)
  })
  connection.registerMethod('resize', (params) => {
    if (isObject(params)) Object.assign(output, sizeIn(params)).emit('resize')
  })
  return {
    input: input as unknown as NodeJS.ReadStream,
    output: output as unknown as NodeJS.WriteStream,
    colourDepth: Number(description.colourDepth ?? 1),
  }
}
