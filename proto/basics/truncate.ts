/** Shortens texts for previews and error messages. Lengths count UTF-16 units, and no character is cut in half. */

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

/** Returns the beginning of a text. It is one unit shorter than `lengthMax` if the cut would split a surrogate pair. */
export function truncateEnd(text: string, lengthMax: number): string {
  const isInsidePair = (text.codePointAt(lengthMax - 1) ?? 0) > 0xffff
  return text.slice(0, isInsidePair ? lengthMax - 1 : lengthMax)
}
