/** Reads a passphrase from a file. The passphrase is the first line exactly as written, including spaces. */
import { FileError } from './errors.js'
import { findLineEnd, readPathBytesSync } from './read-bytes.js'
import { decodeTextStrictly, encodingFromByteOrderMark } from './text-encoding.js'

/** The maximum length of the first line. A longer one cannot be meant as a passphrase. */
const passphraseBytesMax = 65_536

export interface FilePassphrase {
  /** The passphrase. Undefined if the file is not valid text. */
  readonly text: string | undefined
  /**
   * Other strings that older versions derived from the same passphrase. They read every file as UTF-8, without handling
   * a byte order mark, and replaced invalid bytes with `�`. Keys that were encrypted with such a string must still
   * open.
   */
  readonly earlier: readonly string[]
  /** The error message if the file is not valid text, with advice on what to do. */
  readonly fault: string | undefined
}

/**
 * Returns the raw bytes of the file's first line, and any further bytes that were read with it.
 * @throws FileError `unreadable`, `too-long`
 */
export function readPassphraseBytes(path: string): Uint8Array {
  const what = `The passphrase file ${path}`
  return readPathBytesSync(path, { what, bytesMax: passphraseBytesMax, firstLine: true })
}

/**
 * Reads and decodes the passphrase in a file.
 * @throws FileError `unreadable`, `too-long`
 */
export function readPassphraseFile(path: string): FilePassphrase {
  const bytes = readPassphraseBytes(path)
  const end = findLineEnd(bytes)
  const line = end === -1 ? bytes : bytes.subarray(0, end)
  const [legacyReading = ''] = Buffer.from(bytes).toString('utf8').split(/\r?\n/, 1)
  try {
    const text = decodeTextStrictly(line, `The passphrase file ${path}`).replace(/\r$/, '')
    const earlier = new Set([
      legacyReading,
      ...legacyLatin1Readings(text, encodingFromByteOrderMark(bytes) === 'utf-8'),
    ])
    earlier.delete(text)
    earlier.delete('')
    return { text, earlier: [...earlier], fault: undefined }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return {
      text: undefined,
      earlier: legacyReading === '' ? [] : [legacyReading],
      fault: error.message,
    }
  }
}

/**
 * Returns the string that older versions read if the file was in Latin-1. Such files are refused, so the user may have
 * saved the same passphrase again as UTF-8.
 */
function legacyLatin1Readings(text: string, isUtf8: boolean): readonly string[] {
  const fits = [...text].every((character) => character <= '\u00ff')
  return isUtf8 && fits ? [Buffer.from(text, 'latin1').toString('utf8')] : []
}
