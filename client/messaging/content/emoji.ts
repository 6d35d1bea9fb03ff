/** Recognises a single emoji as users perceive it (UTS 51, ED-17), including emoji of later Unicode versions. */

/** The maximum length of an emoji, in UTF-16 units. The longest are families and couples. */
const emojiLengthMax = 48

const flag = '\\p{Regional_Indicator}{2}'
const keycap = '[0-9#*]\\ufe0f?\\u20e3'
const pictograph =
  '\\p{Extended_Pictographic}(?:\\ufe0f|\\p{Emoji_Modifier})?(?:[\\u{e0030}-\\u{e007a}]{3,6}\\u{e007f})?'
/** The source of a Unicode regular expression that matches one emoji. */
export const emojiPattern: string = `${flag}|${keycap}|${pictograph}(?:\\u200d${pictograph})*`
const emoji = new RegExp(`^(?:${emojiPattern})$`, 'u')

export function isSingleEmoji(text: string): boolean {
  return text.length <= emojiLengthMax && emoji.test(text)
}

/** Matches a character that is drawn as text unless U+FE0F or a skin tone follows it. */
const textByDefault =
  /(?![\p{Emoji_Presentation}0-9#*])\p{Emoji}(?!\p{Emoji_Modifier})|[0-9#*](?=\u20e3)/gu

/**
 * Returns the fully qualified form of an emoji (UTS 51, ED-18). Keyboards differ in where they put variation selectors,
 * so two emoji are the same if this form is.
 */
export function qualifyEmoji(text: string): string {
  return text.replace(/\ufe0e|\ufe0f/g, '').replace(textByDefault, '$&\ufe0f')
}
