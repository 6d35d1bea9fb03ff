/** What goes to stdout, to its last byte, or else an error. */
import { writeSync } from 'node:fs'
import { Socket } from 'node:net'
import type { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { PlacedError } from './disk.js'

/** What a command had to say could not be written. */
export class OutputError extends PlacedError {
  override readonly name = 'OutputError'
  /** Whoever read it has gone, as `head` does: there is nobody to tell. */
  readonly isClosed: boolean

  constructor(cause?: unknown) {
    const reason = cause instanceof Error ? cause.message : 'nobody reads it'
    super(`The output could not be written: ${reason}.`, { cause })
    const code = cause instanceof Error && 'code' in cause ? cause.code : undefined
    this.isClosed = cause === undefined || code === 'EPIPE'
  }
}

/** A disk that fills up takes a part of it, which Node's own stream does not see. */
export function writeWhole(file: number, bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length; ) at += writeSync(file, bytes, at)
}

/** Writes what is no text to stdout. @throws OutputError unless all of it was written */
export async function pipeToStdout(content: Readable): Promise<void> {
  const stdout: Writable & { readonly fd: number } = process.stdout
  try {
    if (stdout instanceof Socket) await pipeline(content, stdout, { end: false })
    else for await (const bytes of content) writeWhole(stdout.fd, bytes)
  } catch (error) {
    throw new OutputError(error)
  }
}
