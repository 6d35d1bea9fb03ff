/** Writes to stdout completely, or fails with an error. */
import { writeSync } from 'node:fs'
import { Socket } from 'node:net'
import type { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { PathError } from './disk-errors.js'

/** A command's output could not be written. */
export class OutputError extends PathError {
  override readonly name = 'OutputError'
  /** Whether the reader has closed the pipe, as `head` does. The error then need not be reported. */
  readonly isClosed: boolean

  constructor(cause?: unknown) {
    const reason = cause instanceof Error ? cause.message : 'nobody reads it'
    super(`The output could not be written: ${reason}.`, { cause })
    const code = cause instanceof Error && 'code' in cause ? cause.code : undefined
    this.isClosed = cause === undefined || code === 'EPIPE'
  }
}

/**
 * Writes all bytes to a descriptor. A disk that is filling up may accept only a part, which Node.js's own stream does
 * not notice.
 */
export function writeAllSync(file: number, bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at)
}

/**
 * Writes binary data to stdout.
 * @throws OutputError unless all of it was written.
 */
export async function pipeToStdout(content: Readable): Promise<void> {
  const stdout: Writable & { readonly fd: number } = process.stdout
  try {
    if (stdout instanceof Socket) await pipeline(content, stdout, { end: false })
    else for await (const bytes of content) writeAllSync(stdout.fd, bytes)
  } catch (error) {
    throw new OutputError(error)
  }
}
