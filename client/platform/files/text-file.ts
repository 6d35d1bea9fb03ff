/** The single entry point for reading text that the user supplies in a file, a pipe or stdin. */
import { parseJson } from './json.js'
import { type ReadingOptions, readPathBytesSync, readStreamToEnd } from './read-bytes.js'
import { decodeTextStrictly } from './text-encoding.js'

/**
 * Reads a text file.
 * @throws FileError
 */
export function readTextFile(path: string, options: ReadingOptions): string {
  return decodeTextStrictly(readPathBytesSync(path, { ...options, isText: true }), options.what)
}

/**
 * Reads and parses a JSON file.
 * @throws FileError
 */
export function readJson(path: string, options: ReadingOptions): unknown {
  return parseJson(readTextFile(path, options), options.what)
}

/**
 * Reads text from a stream such as stdin, and converts CRLF line endings to LF.
 * @throws FileError
 */
export async function readTextStream(
  stream: Parameters<typeof readStreamToEnd>[0],
  options: ReadingOptions,
): Promise<string> {
  return decodeTextStrictly(await readStreamToEnd(stream, options), options.what).replaceAll(
    '\r\n',
    '\n',
  )
}
