/** Parses the input of the chat as either a slash command or a message. */

export type ChatInput =
  | {
      readonly kind: 'command'
      readonly word: string
      readonly argument: string | undefined
      /** Everything after the command word. */
      readonly rest: string
    }
  | { readonly kind: 'text'; readonly text: string }

/** Matches the commands that take a text, which may have several lines. */
const multilineCommandPattern = /^\/(?:edit|file)\s/

/**
 * Parses the input. Apart from `/edit` and `/file`, a command is a single line. Its word has exactly one slash, so that
 * file paths and code comments are sent as messages.
 */
export function parseChatInput(typed: string): ChatInput {
  const whole = typed.trimEnd()
  const text = whole.replace(/^\n+/, '')
  if (text.includes('\n') && !multilineCommandPattern.test(text)) return { kind: 'text', text }
  const [word = '', argument] = text.split(/\s+/, 2)
  if (/^\/[^/]*$/.test(word)) {
    return { kind: 'command', word, argument, rest: text.slice(word.length).trim() }
  }
  return { kind: 'text', text: /^\/\/[^/]+$/.test(word) ? text.slice(1) : text }
}
