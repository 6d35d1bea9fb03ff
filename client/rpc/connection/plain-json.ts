/** Serializes JSON so that it is safe to show in a terminal. */

/** All that a terminal could obey, and what is invisible but for the two joiners. */
const strange = /[\p{Cc}\p{Zl}\p{Zp}]|(?![\u200c\u200d])\p{Cf}/gu

/** One line of JSON that a program reads to the same value, and a terminal shows unharmed. */
export function plainJson(data: object): string {
  return JSON.stringify(data).replace(strange, (character) =>
    character
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  )
}
