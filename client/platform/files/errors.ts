import { PlacedError } from './disk.js'

export type FileFault =
  /** It is not there, is no file, or is closed to us. */
  | 'unreadable'
  | 'too-long'
  /** Its bytes are no text. */
  | 'no-text'
  | 'no-json'

/** What a user gave cannot be used. The sentence names it, what is wrong with it, and what to do. */
export class FileError extends PlacedError {
  override readonly name = 'FileError'
  constructor(
    readonly fault: FileFault,
    sentence: string,
    options?: ErrorOptions,
  ) {
    super(sentence, options)
  }
}
