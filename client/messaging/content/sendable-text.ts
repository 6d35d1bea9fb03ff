/** Validates the text of an outgoing message, so that the user gets the error before any node is contacted. */
import { textLengthMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'

/**
 * Checks that a text can be sent.
 * @throws ClientError `invalid-input` if the text is empty, too long, or contains half of a surrogate pair
 */
export function expectSendable(text: string): void {
  if (text === '') throw new ClientError('invalid-input', 'The message is empty.')
  const half = halfCharacterIn(text)
  if (half !== undefined) throw new ClientError('invalid-input', `This text has ${half}.`)
  // The limit is in UTF-16 units, which is what `String.length` counts.
  if (text.length <= textLengthMax) return
  const characters = [...text].length
  const counted = characters === text.length ? '' : ` (emoji count twice: ${shown(text.length)})`
  throw new ClientError(
    'invalid-input',
    `The message is too long: ${shown(characters)} characters${counted}, the limit is ${shown(textLengthMax)}. Send it in parts.`,
  )
}

/**
 * Finds a lone surrogate, which appears when a program truncates a text in the middle of an emoji and which UTF-8
 * cannot encode.
 * @returns A description that completes the sentence "This text has …", or undefined if there is none.
 */
export function halfCharacterIn(text: string): string | undefined {
  const at = text.search(/\p{Surrogate}/u)
  if (at === -1) return undefined
  const unit = text.charCodeAt(at).toString(16)
  return `half an emoji at character ${shown(at + 1)}: \\u${unit} without its other half`
}

function shown(count: number): string {
  return count.toLocaleString('en')
}
