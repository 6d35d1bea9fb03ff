/** A passphrase in a file: its first line, as it stands there, spaces included. */
import { FileError } from './errors.js'
import { lineEnd, readBytes } from './reading.js'
import { decodeText, encodingOf } from './text.js'

/** A longer line is none that somebody meant. */
const passphraseBytesMax = 65_536

export interface FilePassphrase {
  /** Undefined: the file is no text. */
  readonly text: string | undefined
  /**
   * What earlier versions took the same passphrase for, where that is something else: they read every file as UTF-8 without
   * a mark, with `�` for what is none. Whoever made keys with it must still be able to open them.
   */
  readonly earlier: readonly string[]
  /** What is wrong with a file that is no text, and what to do. */
  readonly fault: string | undefined
}

/** As they stand there, with the first line and what was read with it. @throws FileError `unreadable`, `too-long` */
export function passphraseBytesIn(path: string): Uint8Array {
  const what = `The passphrase file ${path}`
  return readBytes(path, { what, bytesMax: passphraseBytesMax, firstLine: true })
}

/** @throws FileError `unreadable`, `too-long` */
export function readPassphraseFile(path: string): FilePassphrase {
  const bytes = passphraseBytesIn(path)
  const end = lineEnd(bytes)
  const line = end === -1 ? bytes : bytes.subarray(0, end)
  const [before = ''] = Buffer.from(bytes).toString('utf8').split(/\r?\n/, 1)
  try {
    const text = decodeText(line, `The passphrase file ${path}`).replace(/\r$/, '')
    const earlier = new Set([before, ...asLatin1(text, encodingOf(bytes) === 'utf-8')])
    earlier.delete(text)
    earlier.delete('')
    return { text, earlier: [...earlier], fault: undefined }
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    return { text: undefined, earlier: before === '' ? [] : [before], fault: error.message }
  }
}

/** As it was read from a file in Latin-1, which is refused now, and has been saved anew since. */
function asLatin1(text: string, isPlain: boolean): readonly string[] {
  const fits = [...text].every((character) => character <= '\u00ff')
  return isPlain && fits ? [Buffer.from(text, 'latin1').toString('utf8')] : []
}
