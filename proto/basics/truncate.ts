/** Shortens user input for error messages, keeping enough for the user to recognise it. */

const quotedLengthMax = 80
const messageLengthMax = 2_000

/** Returns a shortened value for an error message. A string is put in quotes, with control characters escaped. */
export function quoteTruncated(value: unknown): string {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? String(value))
  const shown = truncateMiddle(text, quotedLengthMax)
  return typeof value === 'string' ? JSON.stringify(shown) : shown
}

/** Limits the length of an error message, so that code that builds one need not guard against huge input. */
export function truncateErrorMessage(message: string): string {
  return truncateMiddle(message, messageLengthMax)
}

/** Shortens a text by replacing its middle with an ellipsis. A quarter of the result comes from the end of the text. */
export function truncateMiddle(text: string, lengthMax = quotedLengthMax): string {
  if (text.length <= lengthMax) return text
  const endLength = Math.floor(lengthMax / 4)
  const begin = text.slice(0, lengthMax - endLength - 1)
  return `${begin}…${text.slice(-endLength)}`.replace(/\p{Surrogate}/gu, '')
}
