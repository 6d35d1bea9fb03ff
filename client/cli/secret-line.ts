/** Reads one line that nobody is to see, with the keys that an editor has. */
import { ClientError } from '../library/helpers.js'
import { type Editor, edit, emptyEditor } from '../tui/terminal/editor.js'
import { type Key, readKeyboard } from '../tui/terminal/keyboard.js'

export interface SecretQuestion {
  readonly input: NodeJS.ReadStream
  readonly output: { write(text: string): unknown; readonly isTTY?: boolean }
  readonly question: string
}

/** So that what is pasted is told from what is typed, to its last line. */
const beginPasting = '\u001b[?2004h'
const endPasting = '\u001b[?2004l'

/** @throws ClientError `aborted` for Ctrl-C, and for Ctrl-D in an empty line */
export function readSecret({ input, output, question }: SecretQuestion): Promise<string> {
  return new Promise((resolve, reject) => {
    let editor = emptyEditor
    let isOver = false
    let isLonger = false
    const finish = (end: () => void) => {
      isOver = true
      // What came with the last key belongs to it, and not to the next question.
      setImmediate(() => {
        stop()
        input.off('data', onData)
        input.setRawMode(false)
        input.pause()
        output.write(`${output.isTTY ? endPasting : ''}\n`)
        if (isLonger) output.write('Only the first pasted line is used.\n')
        end()
      })
    }
    const enter = () => finish(() => resolve(editor.text))
    const abort = () => finish(() => reject(new ClientError('aborted', 'Stopped.')))
    const onKey = (key: Key) => {
      if (isOver) {
        isLonger ||= key.kind === 'text'
      } else if (key.kind === 'text') {
        const [line = '', ...others] = key.text.split(/\r\n?|\n/)
        editor = insert(editor, line)
        isLonger = others.some((other) => other !== '')
        if (others.length > 0) enter()
      } else if (key.name === 'send' || key.name === 'new-line') {
        enter()
      } else if (key.name === 'quit') {
        abort()
      } else {
        editor = edit(editor, key) ?? editor
      }
    }
    const onData = (chunk: Buffer | string) => {
      if (!isOver && editor.text === '' && chunk.toString() === '\u0004') abort()
    }
    // First no echo, then the question: whoever answers fast is not shown either.
    input.setRawMode(true)
    input.on('data', onData)
    const stop = readKeyboard(input).onKey(onKey)
    input.resume()
    output.write(`${output.isTTY ? beginPasting : ''}${question}`)
  })
}

/** As it is typed, to the last character: a passphrase is not to be made presentable. */
function insert({ text, cursor }: Editor, typed: string): Editor {
  const kept = [...typed].filter((one) => one >= ' ' && one !== '\u007f').join('')
  return {
    text: text.slice(0, cursor) + kept + text.slice(cursor),
    cursor: cursor + kept.length,
  }
}
