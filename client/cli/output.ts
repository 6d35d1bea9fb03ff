/** What a command prints on stdout, and whether it was written: only then has anybody had a chance to read it. */
import { Socket } from 'node:net'
import type { Writable } from 'node:stream'
import { OutputError, writeWhole } from '../platform/files/stdout.js'

export interface Output {
  /** After a failure nothing more is written: a gap would be taken for the whole. */
  write(text: string): void
  /** Resolves when all of it is written. @throws OutputError */
  written(): Promise<void>
  /** Fires with an OutputError as soon as something cannot be written. */
  readonly failure: AbortSignal
}

/** @param stream of this process: a file, a pipe or a terminal */
export function openOutput(stream: Writable & { readonly fd: number }): Output {
  const failing = new AbortController()
  let last = Promise.resolve()
  const ended = (error: unknown) => {
    if (error && !failing.signal.aborted) failing.abort(new OutputError(error))
  }
  stream.on('error', ended)
  return {
    failure: failing.signal,
    write(text) {
      if (failing.signal.aborted) return
      if (!(stream instanceof Socket)) return ended(failureOfFile(stream.fd, text))
      last = new Promise((resolve) => {
        stream.write(text, (error) => {
          ended(error)
          resolve()
        })
      })
    },
    async written() {
      await last
      if (failing.signal.aborted) throw failing.signal.reason
    },
  }
}

/** @returns why it failed, if so */
function failureOfFile(file: number, text: string): unknown {
  try {
    writeWhole(file, Buffer.from(text))
    return undefined
  } catch (error) {
    return error
  }
}
