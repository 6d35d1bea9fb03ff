/** Splits a byte stream into UTF-8 lines of limited length. */
import type { Readable } from 'node:stream'

export interface LineEvents {
  readonly onLine: (line: string) => void
  /** Called for a line that is too long or is not UTF-8. The line is skipped, and reading continues with the next. */
  readonly onBadLine: (reason: string) => void
}

/**
 * Starts reading lines.
 * @param bytesMax The maximum length of a line, without its line ending.
 * @returns A function that stops reading.
 */
export function readLines(
  input: Readable,
  bytesMax: number,
  { onLine, onBadLine }: LineEvents,
): () => void {
  const decoder = new TextDecoder('utf-8', { fatal: true })
  let parts: Buffer[] = []
  let length = 0
  const add = (part: Buffer) => {
    length += part.length
    if (length <= bytesMax) parts.push(part)
    else parts = []
  }
  const finishLine = () => {
    const [whole, isTooLong] = [Buffer.concat(parts), length > bytesMax]
    parts = []
    length = 0
    if (isTooLong) return onBadLine(`This line is too long: the limit is ${bytesMax} bytes.`)
    let line: string
    try {
      line = decoder.decode(whole)
    } catch {
      return onBadLine('This line is not UTF-8.')
    }
    if (line.trim() !== '') onLine(line)
  }
  const onData = (chunk: Buffer) => {
    let from = 0
    for (let at = chunk.indexOf(0x0a); at !== -1; at = chunk.indexOf(0x0a, from)) {
      add(chunk.subarray(from, at))
      finishLine()
      from = at + 1
    }
    add(chunk.subarray(from))
  }
  // The last line may have no line ending.
  const onEnd = () => {
    if (length > 0) finishLine()
  }
  input.on('data', onData)
  input.on('end', onEnd)
  return () => {
    input.off('data', onData)
    input.off('end', onEnd)
  }
}
