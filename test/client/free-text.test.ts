/** Tests how the text of a message is extracted from the command line. */
import t from 'tap'
import { moveOptionsBeforeText } from '../../client/cli/free-text.js'
import { splitCommandLine } from '../../client/cli/send-options.js'
import { rookery } from './rookery.js'

t.test('the text is everything after the name, as it was typed', (t) => {
  const table: readonly (readonly [typed: string, text: string, forYargs?: string])[] = [
    ['send bob hello there', 'hello there'],
    ['send bob tea - or coffee', 'tea - or coffee'],
    ['send bob I know -- it is late', 'I know -- it is late'],
    ['send bob use --json for scripts', 'use --json for scripts'],
    ['send bob try --help or -h', 'try --help or -h'],
    ['send bob wait for it --', 'wait for it --'],
    ['send bob -1 degrees', '-1 degrees'],
    ['send bob --- important ---', '--- important ---'],
    ['send bob yours, --jon', 'yours, --jon'],
    ['send bob help', 'help'],
    ['send bob -', '-'],
    // Options before the text, and at the very end.
    ['send bob hello --json', 'hello', 'send bob --json'],
    ['send bob hello --wait delivered --json', 'hello', 'send bob --wait delivered --json'],
    ['send bob our tea --file tea.jpg', 'our tea', 'send bob --file tea.jpg'],
    ['send bob hello --wait=delivered', 'hello', 'send bob --wait=delivered'],
    ['send bob --wait delivered hello there', 'hello there', 'send bob --wait delivered'],
    ['send --json bob hello', 'hello', 'send bob --json'],
    ['--home x send bob hello --passphraseFile y', 'hello', '--home x send bob --passphraseFile y'],
    ['send bob - --json', '-', 'send bob --json'],
    ['send bob hello --json --as', 'hello', 'send bob --json --as'],
    ['send bob', ''],
    ['send bob I know -- it is late --json', 'I know -- it is late', 'send bob --json'],
    // Two dashes before the text, or before an option inside it.
    ['send bob -- use --json', 'use --json'],
    ['send bob -- -1 degrees', '-1 degrees'],
    ['send bob --json -- --', '--', 'send bob --json'],
    ['send bob hello -- --json', 'hello -- --json'],
    ['send bob both -- --json and --wait', 'both -- --json and --wait'],
    ['send bob -- it is late --json', 'it is late --json'],
    ['send -- bob hello --json', 'hello --json'],
    // A message to a group has no recipient name.
    ['send --group Friends tea - or coffee', 'tea - or coffee', 'send --group Friends'],
    ['send tea or coffee --group Friends', 'tea or coffee', 'send --group Friends'],
    ['send --group=Friends -', '-', 'send --group=Friends'],
    ['group rename Friends Tea - or --json', 'Tea - or', 'group rename Friends --json'],
    ['group recreate Friends it -- was stuck', 'it -- was stuck', 'group recreate Friends'],
    // Mistyped options and other commands are left to yargs.
    ['send bob --wiat delivered hello', 'delivered hello', 'send bob --wiat'],
    ['send bob -h', '', 'send bob -h'],
    ['send help I am lost', 'I am lost', 'send @help'],
    ['help send', '', 'send --help'],
    ['lookup alice -- bob', '', 'lookup alice -- bob'],
    ['group create Friends bob --json', '', 'group create Friends bob --json'],
    ['--nymchat A send bob tea - or coffee', 'tea - or coffee', '--nymchat A send bob'],
  ]
  for (const [typed, text, forYargs = 'send bob'] of table) {
    const line = splitCommandLine(typed.split(' '))
    t.strictSame([line.words.join(' '), line.text.join(' ')], [forYargs, text], typed)
    const again = splitCommandLine(moveOptionsBeforeText(typed.split(' '), line))
    t.strictSame([again.words, again.text], [line.words, line.text], 'for another process')
  }
  t.end()
})

t.test('a very long text is kept whole, and is not passed to yargs', (t) => {
  const book = Array.from({ length: 100_000 }, (_, i) => (i % 7 === 1 ? '--json' : `word${i}`))
  const { words, text } = splitCommandLine(['send', 'bob', ...book, 'end'])
  t.strictSame(words, ['send', 'bob'])
  t.strictSame(text, [...book, 'end'])
  const mistyped = splitCommandLine(['sned', 'bob', ...book, '--json'])
  t.ok(mistyped.words.length < 1_000)
  t.equal(mistyped.words.at(-1), '--json')
  t.end()
})

t.test('every option in the help of send is recognised after the text', async (t) => {
  const key = (seed: string) => seed.repeat(44).slice(0, 44)
  const server = ['--nymchat', `${key('2')}.${key('3')}@${key('4')}`]
  for (const before of [[], server]) {
    const { stdout } = await rookery([...before, 'send', '--help'])
    const names = [...stdout.matchAll(/^ +(?:-\w, )?--([a-z-]+)/gm)].map(([, name = '']) => name)
    t.ok(names.length > 10)
    for (const name of names.filter((name) => name !== 'group')) {
      t.strictSame(splitCommandLine(['send', 'bob', 'hello', `--${name}`]).text, ['hello'], name)
    }
  }
})
