/** Decodes text files as editors and shells write them: in UTF-8, or in UTF-16 with a byte order mark. */
import { FileError } from './errors.js'

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be'

/**
 * Detects the encoding from the byte order mark, which is not part of the text. Without a mark the encoding is UTF-8.
 */
export function encodingFromByteOrderMark(bytes: Uint8Array): Encoding {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  return 'utf-8'
}

/**
 * Decodes text strictly. It guesses no encoding and replaces no bytes, so two different texts never decode to the same
 * string.
 * @param what Names the source at the start of an error message.
 * @throws FileError `no-text`
 */
export function decodeTextStrictly(bytes: Uint8Array, what: string): string {
  const begin = Buffer.from(bytes.subarray(0, 16)).toString('latin1')
  const known = knownFormats.find(([text]) => begin.startsWith(text))?.[1]
  const text = known === undefined ? tryDecodeStrictly(bytes) : undefined
  if (text !== undefined) return text
  const description = known ?? guessContentType(bytes.subarray(0, sampleBytes))
  throw new FileError('no-text', `${what} is not plain text: it seems to be ${description}`)
}

function tryDecodeStrictly(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder(encodingFromByteOrderMark(bytes), { fatal: true }).decode(bytes)
    return text.includes('\0') ? undefined : text
  } catch (error) {
    if (error instanceof TypeError) return undefined
    throw error
  }
}

const saveAsUtf8Hint = 'Save it as plain text, in UTF-8.'

/**
 * The magic bytes of formats that users mistake for text files. Rich text is listed because it would decode without
 * error, and all such files begin alike.
 */
const knownFormats: readonly (readonly [begin: string, sentence: string])[] = [
  ['{\\rtf', `rich text, as word processors write it. ${saveAsUtf8Hint}`],
  ['%PDF', `a PDF. ${saveAsUtf8Hint}`],
  ['PK\u0003\u0004', `a document of a word processor, or a zip archive. ${saveAsUtf8Hint}`],
  ['\u00d0\u00cf\u0011\u00e0', `a document of a word processor. ${saveAsUtf8Hint}`],
  ['\u001f\u008b', 'compressed (gzip). Unpack it first.'],
  ['\u0089PNG', 'a picture. Is this the right file?'],
  ['\u00ff\u00d8\u00ff', 'a picture. Is this the right file?'],
  ['SQLite format 3', 'a database. Is this the right file?'],
  ['rookery backup 1\n', 'a backup of a home. Is this the right file?'],
]

const sampleBytes = 4_096
/** The control characters that occur in ordinary text: bell to carriage return, and escape. */
const ordinaryControls = [7, 8, 9, 10, 11, 12, 13, 27]

function guessContentType(sample: Uint8Array): string {
  const zeros = [0, 1, 2, 3].map((offset) => {
    return sample.filter((byte, i) => byte === 0 && i % 4 === offset).length
  })
  const mostlyZero = zeros.filter((count) => count > sample.length / 8).length
  if (mostlyZero === 4) return 'empty space. Is this the right file?'
  if (mostlyZero === 3) return `in UTF-32. ${saveAsUtf8Hint}`
  if (mostlyZero === 2) return `in UTF-16 without the mark that says so. ${saveAsUtf8Hint}`
  const isBinary = sample.some((byte) => byte < 32 && !ordinaryControls.includes(byte))
  if (isBinary) return 'something for programs only. Is this the right file?'
  return `in an older encoding, such as Windows-1252 or Latin-1. ${saveAsUtf8Hint}`
}
