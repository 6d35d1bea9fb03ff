/**
 * Validates names at a nymCHAT server. Its rule is wider than Rookery's, and it is case-sensitive: `Bob` and `bob` are
 * two names.
 */

import { trimCopiedName } from '../../../proto/basics/pasted-text.js'
import { inputLimits } from '../../library/helpers.js'
import { UsageError } from '../failures.js'

const nymchatNamePattern = /^[A-Za-z0-9_-]{1,64}$/

/**
 * Validates a name as the user typed it, and drops a leading `@`.
 * @throws UsageError
 */
export function parseNymchatName(typed: string): string {
  const name = trimCopiedName(typed)
  if (nymchatNamePattern.test(name)) return name
  throw new UsageError('A name at a nymCHAT server can have up to 64 letters, digits, _ and -.')
}

/**
 * Returns the known name that matches the input, ignoring letter case if exactly one matches that way. Otherwise it
 * returns the input.
 */
export function matchKnownName(typed: string, known: readonly string[]): string {
  if (known.includes(typed)) return typed
  const [only, ...others] = known.filter((one) => one.toLowerCase() === typed.toLowerCase())
  return only !== undefined && others.length === 0 ? only : typed
}

/**
 * Checks that a text fits into a nymCHAT frame.
 * @throws UsageError
 */
export function assertNymchatTextLength(text: string): void {
  const bytesMax = inputLimits.nymchatTextBytesMax
  if (Buffer.byteLength(text) <= bytesMax) return
  const [characters, most] = [[...text].length, bytesMax].map((n) => n.toLocaleString('en'))
  throw new UsageError(
    `This text is too long: ${characters} characters, the limit is ${most}. Send it in parts.`,
  )
}
