/** Readers for the fields that several kinds of content share. */
import { expectLength } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { messageIdBytes } from '../../../proto/limits.js'

/**
 * Reads a message id.
 * @throws RefusedError `malformed` unless the id has 16 bytes
 */
export function expectMessageId(id: Uint8Array | null | undefined, what: string): Uint8Array {
  return expectLength(id ?? new Uint8Array(), messageIdBytes, what)
}

export function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
