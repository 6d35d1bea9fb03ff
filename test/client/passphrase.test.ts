/** Tests the passphrase prompt with typed and pasted input. */
import { PassThrough } from 'node:stream'
import t from 'tap'
import { createFeedback } from '../../client/cli/feedback.js'
import { createPassphraseSource } from '../../client/cli/passphrase.js'

/** Creates a fake terminal that answers each prompt with the next of `answers`. */
function terminal(...answers: string[]) {
  let shown = ''
  let isRaw = false
  const input = Object.assign(new PassThrough(), {
    isTTY: true,
    setRawMode(now: boolean) {
      isRaw = now
      return input
    },
  })
  const output = {
    isTTY: true,
    write(text: string) {
      shown += text
      if (!/: $/.test(text)) return
      if (!isRaw) throw new Error('What is typed would be shown')
      input.write(answers.shift() ?? '\u0003')
    },
  }
  const source = createPassphraseSource({
    file: undefined,
    feedback: createFeedback({ stream: output, verbose: false }),
    input: input as unknown as NodeJS.ReadStream,
    output,
  })
  return { source, shown: () => shown, isRaw: () => isRaw }
}

t.test('handles editing keys and pasted text', async (t) => {
  const table: readonly (readonly [typed: string, passphrase: string])[] = [
    ['correct horse\r', 'correct horse'],
    ['horse\n', 'horse'],
    ['wrong\u0015horse\r', 'horse'],
    ['correct wrong\u0017horse\r', 'correct horse'],
    ['hrse\u001b[D\u001b[D\u001b[Do\r', 'horse'],
    ['orse\u001b[Hh\u001b[F!\r', 'horse!'],
    ['horses\u007f\r', 'horse'],
    ['hors\u{1f469}\u200d\u{1f469}\u200d\u{1f467}\u007fe\r', 'horse'],
    ['schlüssel 漢字 a\u00adb\r', 'schlüssel 漢字 a\u00adb'],
    ['\u001b[200~horse\u001b[201~\r', 'horse'],
    ['\u001b[200~horse\n\u001b[201~', 'horse'],
    ['\r', ''],
  ]
  for (const [typed, passphrase] of table) {
    const { source, shown, isRaw } = terminal(typed)
    t.equal(await source(false), passphrase, JSON.stringify(typed))
    t.notMatch(shown(), /hors|schl/, 'nothing of it is shown')
    t.notOk(isRaw())
  }
})

t.test('the second of two pasted lines is ignored, with a warning', async (t) => {
  for (const pasted of ['one\rother\r', '\u001b[200~one\nother\u001b[201~']) {
    const { source, shown } = terminal(pasted, 'one\r')
    t.equal(await source(true), 'one')
    t.match(shown(), /New passphrase.*\n.*Only the first pasted line[\s\S]*Repeat the passphrase/)
    const differing = terminal(pasted, 'other\r')
    await t.rejects(differing.source(true), { code: 'passphrase', message: /do not match/ })
  }
})

t.test('Ctrl-C, and Ctrl-D on an empty line, end the command', async (t) => {
  for (const typed of ['\u0003', 'horse\u0003', '\u0004']) {
    const { source, isRaw } = terminal(typed)
    await t.rejects(source(false), { code: 'aborted' })
    t.notOk(isRaw())
  }
})
