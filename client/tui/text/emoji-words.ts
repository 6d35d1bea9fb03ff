/** Emoji by words, for keyboards that have none. Chats and code sites know them by the same ones. */

const emojiByWord: Readonly<Record<string, string>> = {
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

/** @returns what was typed, where it is no such word */
export function typedEmoji(typed: string): string {
  const word = typed.toLowerCase().replace(/^:(.+):$/, '$1')
  return Object.hasOwn(emojiByWord, word) ? (emojiByWord[word] ?? typed) : typed
}
