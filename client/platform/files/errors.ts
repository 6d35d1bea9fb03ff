import { PathError } from './disk-errors.js'

export type FileFault =
  /** The path does not exist, is not a file, or may not be read. */
  | 'unreadable'
  | 'too-long'
  /** The content cannot be decoded as text. */
  | 'no-text'
  | 'no-json'

/**
 * A file or stream that the user supplied cannot be used. The message names it, and says what is wrong and what to do.
 */
export class FileError extends PathError {
  override readonly name = 'FileError'
  constructor(
    readonly fault: FileFault,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}
