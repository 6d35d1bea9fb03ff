/** The one way in for every text that a user gives: a file, a pipe, or stdin. */
import { parseJson } from './json.js'
import { type ReadingOptions, readBytes, readStream } from './reading.js'
import { decodeText } from './text.js'

/** @throws FileError */
export function readText(path: string, options: ReadingOptions): string {
  return decodeText(readBytes(path, { ...options, isText: true }), options.what)
}

/** @throws FileError */
export function readJson(path: string, options: ReadingOptions): unknown {
  return parseJson(readText(path, options), options.what)
}

/** Of stdin; lines end as everywhere here. @throws FileError */
export async function readTextStream(
  stream: Parameters<typeof readStream>[0],
  options: ReadingOptions,
): Promise<string> {
  return decodeText(await readStream(stream, options), options.what).replaceAll('\r\n', '\n')
}
