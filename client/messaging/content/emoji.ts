/** Recognises a single emoji as users perceive it (UTS 51, ED-17), including emoji of later Unicode versions. */

/** The maximum length of an emoji, in UTF-16 units. The longest are families and couples. */
const emojiLengthMax = 48

const flag = '\\p{Regional_Indicator}{2}'
const keycap = '[0-9#*]\\ufe0f?\\u20e3'
const pictograph =
  '\\p{Extended_Pictographic}(?:\\ufe0f|\\p{Emoji_Modifier})?(?:[\\u{e0030}-\\u{e007a}]{3,6}\\u{e007f})?'
const emoji = new RegExp(`^(?:${flag}|${keycap}|${pictograph}(?:\\u200d${pictograph})*)$`, 'u')

export function isSingleEmoji(text: string): boolean {
  return text.length <= emojiLengthMax && emoji.test(text)
}
