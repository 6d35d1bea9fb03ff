/** Decides which emoji a display name may have. Released clients hide a name that has any. */
import { emojiPattern } from '../content/emoji.js'

const emoji = new RegExp(`(${emojiPattern})`, 'gu')
/** Matches ticks, locks, keys and shields, which suggest verification, and the emoji that can stand in for a letter. */
const deceptive = /[✅✔☑🔏-🔓🗝🛡⭕❌©®\u{1f170}-\u{1f19a}]/u

function isAllowed(one: string): boolean {
  return /^(?![0-9#*])\p{Emoji}/u.test(one) && !deceptive.test(one)
}

/** Returns a display name without its allowed emoji. The other rules for display names apply to the result. */
export function withoutEmoji(text: string): string {
  return text
    .replace(emoji, (one) => (isAllowed(one) ? '' : one))
    .replace(/ +/g, ' ')
    .trim()
}

/** Applies `change` to the text between the allowed emoji, which keep their joiners and variation selectors. */
export function changeAroundEmoji(text: string, change: (part: string) => string): string {
  return text
    .split(emoji)
    .map((part, i) => (i % 2 === 1 && isAllowed(part) ? part : change(part)))
    .join('')
}
