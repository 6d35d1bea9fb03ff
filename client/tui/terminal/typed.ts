/** What was typed into a chat: a command, or a text as it was written. */

export type Typed =
  | {
      readonly kind: 'command'
      readonly word: string
      readonly argument: string | undefined
      /** All that follows the word. */
      readonly rest: string
    }
  | { readonly kind: 'text'; readonly text: string }

/** These take a text, which may have several lines. */
const withText = /^\/(?:edit|file)\s/

/** Other commands are one line, and their word has one slash: paths and comments of programs are texts. */
export function readTyped(typed: string): Typed {
  const whole = typed.trimEnd()
  const text = whole.replace(/^\n+/, '')
  if (text.includes('\n') && !withText.test(text)) return { kind: 'text', text }
  const [word = '', argument] = text.split(/\s+/, 2)
  if (/^\/[^/]*$/.test(word)) {
    return { kind: 'command', word, argument, rest: text.slice(word.length).trim() }
  }
  return { kind: 'text', text: /^\/\/[^/]+$/.test(word) ? text.slice(1) : text }
}
