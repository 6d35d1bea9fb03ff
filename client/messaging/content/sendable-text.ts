/** Validates the text of an outgoing message, so that the user gets the error before any node is contacted. */

import { RefusedError } from '../../../proto/errors.js'
import { groupTitleLengthMax, textLengthMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { hasVisibleCharacter } from './group-title.js'
import { expectShowableText } from './showable.js'

/** Checks that a text can be sent. @throws ClientError `invalid-input` if it is empty, too long, or contains half an emoji */
export function expectSendable(text: string): void {
  if (text === '') throw new ClientError('invalid-input', { code: 'message-empty' })
  const half = describeLoneSurrogate(text)
  if (half !== undefined) throw new ClientError('invalid-input', `This text has ${half}.`)
  // The limit is in UTF-16 units, which is what `String.length` counts.
  if (text.length <= textLengthMax) return
  const characters = [...text].length
  const sizes = { characters: formatCount(characters), limit: formatCount(textLengthMax) }
  throw new ClientError(
    'invalid-input',
    characters === text.length
      ? { code: 'message-too-long', ...sizes }
      : { code: 'message-too-long-with-emoji', ...sizes, units: formatCount(text.length) },
  )
}

/**
 * Finds a lone surrogate, which appears when a program truncates a text in the middle of an emoji and which UTF-8
 * cannot encode.
 * @returns A description that completes the sentence "This text has …", or undefined if there is none.
 */
export function describeLoneSurrogate(text: string): string | undefined {
  const at = text.search(/\p{Surrogate}/u)
  if (at === -1) return undefined
  const unit = text.charCodeAt(at).toString(16)
  return `half an emoji at character ${formatCount(at + 1)}: \\u${unit} without its other half`
}

function formatCount(count: number): string {
  return count.toLocaleString('en')
}

/** Returns the title if a group can have it. @throws ClientError `invalid-input` */
export function validateGroupTitle(title: string): string {
  try {
    if (!hasVisibleCharacter(title)) throw new RefusedError('malformed', 'A group needs a title.')
    return expectShowableText(title, groupTitleLengthMax, 'line', 'Title')
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new ClientError('invalid-input', cause.message, {}, { cause })
  }
}
