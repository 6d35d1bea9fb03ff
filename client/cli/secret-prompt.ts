/** Reads one secret line from the terminal without echo, with the usual line-editing keys. */
import { ClientError } from '../library/helpers.js'
import { applyEditingKey, type EditorState, emptyEditor } from '../tui/terminal/editor.js'
import { createKeyboardReader, type Key } from '../tui/terminal/keyboard.js'

export interface SecretQuestion {
  readonly input: NodeJS.ReadStream
  readonly output: { write(text: string): unknown; readonly isTTY?: boolean }
  readonly question: string
}

/** Enables bracketed paste, so that pasted text can be told from typed text up to its last line. */
const enableBracketedPaste = '\u001b[?2004h'
const disableBracketedPaste = '\u001b[?2004l'

/**
 * Prompts for a secret.
 * @throws ClientError `aborted` on Ctrl-C, or on Ctrl-D in an empty line
 */
export function promptForSecret({ input, output, question }: SecretQuestion): Promise<string> {
  return new Promise((resolve, reject) => {
    let editor = emptyEditor
    let isOver = false
    let hasExtraLines = false
    const finish = (end: () => void) => {
      isOver = true
      // Consume the input that arrived together with the last key, so that it does not answer the next prompt.
      setImmediate(() => {
        stop()
        input.off('data', onData)
        input.setRawMode(false)
        input.pause()
        output.write(`${output.isTTY ? disableBracketedPaste : ''}\n`)
        if (hasExtraLines) output.write('Only the first pasted line is used.\n')
        end()
      })
    }
    const enter = () => finish(() => resolve(editor.text))
    const abort = () => finish(() => reject(new ClientError('aborted', 'Stopped.')))
    const onKey = (key: Key) => {
      if (isOver) {
        hasExtraLines ||= key.kind === 'text'
      } else if (key.kind === 'text') {
        const [line = '', ...others] = key.text.split(/\r\n?|\n/)
        editor = insertWithoutControlCharacters(editor, line)
        hasExtraLines = others.some((other) => other !== '')
        if (others.length > 0) enter()
      } else if (key.name === 'send' || key.name === 'new-line') {
        enter()
      } else if (key.name === 'quit') {
        abort()
      } else {
        editor = applyEditingKey(editor, key) ?? editor
      }
    }
    const onData = (chunk: Buffer | string) => {
      if (!isOver && editor.text === '' && chunk.toString() === '\u0004') abort()
    }
    // Turn echo off before showing the prompt, so that even an immediate answer stays hidden.
    input.setRawMode(true)
    input.on('data', onData)
    const stop = createKeyboardReader(input).onKey(onKey)
    input.resume()
    output.write(`${output.isTTY ? enableBracketedPaste : ''}${question}`)
  })
}

/**
 * Inserts text as typed, dropping only control characters. Unlike the chat's editor, it must not sanitise a passphrase.
 */
function insertWithoutControlCharacters({ text, cursor }: EditorState, typed: string): EditorState {
  const kept = [...typed].filter((one) => one >= ' ' && one !== '\u007f').join('')
  return {
    text: text.slice(0, cursor) + kept + text.slice(cursor),
    cursor: cursor + kept.length,
  }
}
