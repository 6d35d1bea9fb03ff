/** Emoji shortcodes, for keyboards without emoji. They are the same as in common chat apps and code-hosting sites. */

const emojiByShortcode: Readonly<Record<string, string>> = {
  '+1': '👍',
  like: '👍',
  thumbsup: '👍',
  '-1': '👎',
  thumbsdown: '👎',
  heart: '❤️',
  love: '❤️',
  joy: '😂',
  laugh: '😂',
  smile: '😄',
  wow: '😮',
  cry: '😢',
  sad: '😢',
  pray: '🙏',
  thanks: '🙏',
  tada: '🎉',
  party: '🎉',
  fire: '🔥',
  eyes: '👀',
  ok: '👌',
  clap: '👏',
  check: '✅',
}

/** Returns the emoji for a shortcode such as `+1` or `:tada:`. Any other input is returned unchanged. */
export function expandEmojiShortcode(typed: string): string {
  const word = typed.toLowerCase().replace(/^:(.+):$/, '$1')
  return Object.hasOwn(emojiByShortcode, word) ? (emojiByShortcode[word] ?? typed) : typed
}
