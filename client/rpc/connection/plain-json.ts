/** Serializes JSON so that it is safe to show in a terminal. */

/**
 * Matches control characters that a terminal could act on, and invisible characters other than the two zero-width
 * joiners.
 */
const strange = /[\p{Cc}\p{Zl}\p{Zp}]|(?![\u200c\u200d])\p{Cf}/gu

/**
 * Serialises to one line of JSON with unsafe characters escaped. It parses to the same value and is safe to show in a
 * terminal.
 */
export function toTerminalSafeJson(data: object): string {
  return JSON.stringify(data).replace(strange, (character) =>
    character
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  )
}
