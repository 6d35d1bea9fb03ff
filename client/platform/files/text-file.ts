/** The single entry point for reading text that the user supplies in a file, a pipe or stdin. */
import { parseJson } from './json.js'
import { type ReadingOptions, readBytes, readStream } from './read-bytes.js'
import { decodeText } from './text-encoding.js'

/**
 * Reads a text file.
 * @throws FileError
 */
export function readText(path: string, options: ReadingOptions): string {
  return decodeText(readBytes(path, { ...options, isText: true }), options.what)
}

/**
 * Reads and parses a JSON file.
 * @throws FileError
 */
export function readJson(path: string, options: ReadingOptions): unknown {
  return parseJson(readText(path, options), options.what)
}

/**
 * Reads text from a stream such as stdin, and converts CRLF line endings to LF.
 * @throws FileError
 */
export async function readTextStream(
  stream: Parameters<typeof readStream>[0],
  options: ReadingOptions,
): Promise<string> {
  return decodeText(await readStream(stream, options), options.what).replaceAll('\r\n', '\n')
}
