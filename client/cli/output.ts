/**
 * Writes a command's output to stdout and tracks whether the writes succeeded. Only then can a message count as shown.
 */
import { Socket } from 'node:net'
import type { Writable } from 'node:stream'
import { OutputError, writeAllSync } from '../platform/files/stdout.js'

export interface OutputWriter {
  /** Writes text. After a failure nothing more is written, because output with a gap could be mistaken for complete. */
  write(text: string): void
  /**
   * Resolves when all output so far has been written.
   * @throws OutputError
   */
  written(): Promise<void>
  /** Aborts with an OutputError as soon as a write fails. */
  readonly failure: AbortSignal
}

/** @param stream The stdout of this process, which may be a file, a pipe or a terminal. */
export function createOutputWriter(stream: Writable & { readonly fd: number }): OutputWriter {
  const failing = new AbortController()
  let lastWrite = Promise.resolve()
  const recordFailure = (error: unknown) => {
    if (error && !failing.signal.aborted) failing.abort(new OutputError(error))
  }
  stream.on('error', recordFailure)
  return {
    failure: failing.signal,
    write(text) {
      if (failing.signal.aborted) return
      if (!(stream instanceof Socket)) return recordFailure(tryWriteSync(stream.fd, text))
      lastWrite = new Promise((resolve) => {
        stream.write(text, (error) => {
          recordFailure(error)
          resolve()
        })
      })
    },
    async written() {
      await lastWrite
      if (failing.signal.aborted) throw failing.signal.reason
    },
  }
}

/**
 * Writes text to a file descriptor synchronously.
 * @returns The error if the write failed, otherwise undefined.
 */
function tryWriteSync(file: number, text: string): unknown {
  try {
    writeAllSync(file, Buffer.from(text))
    return undefined
  } catch (error) {
    return error
  }
}
