/** Tests pictures in terminals. Terminals that support pictures are sent them, and others are left unchanged. */
import { randomBytes } from 'node:crypto'
import { PassThrough, Writable } from 'node:stream'
import xterm from '@xterm/headless'
import t from 'tap'
import { showPictureUntilKeypress } from '../../client/tui/terminal/picture-screen.js'
import { containing, matches } from '../support/matches.js'

/** @param answer Returns the terminal's response to the text that is written to it. */
function terminalOf(answer: (written: string) => string | undefined) {
  const input = new PassThrough()
  let all = ''
  const output = Object.assign(
    new Writable({
      decodeStrings: false,
      write(text: string, _encoding, done) {
        all += text
        const said = answer(text)
        if (said !== undefined) input.write(said)
        done()
      },
    }),
    { isTTY: true, columns: 80, rows: 24 },
  )
  const ends = {
    input: input as unknown as NodeJS.ReadStream,
    output: output as unknown as NodeJS.WriteStream,
  }
  return { ends, input, written: () => all }
}

const named = (name: string) =>
  terminalOf((written) =>
    written.includes('\u001b[c') ? `\u001bP>|${name}\u001b\\\u001b[?62;4c` : undefined,
  )

/** A PNG that is 300 pixels wide and 100 high. */
const png = Buffer.concat([
  Buffer.from('89504e470d0a1a0a0000000d494844520000012c00000064', 'hex'),
  randomBytes(5_000),
])
const jpeg = Buffer.concat([Buffer.from('ffd8ff', 'hex'), randomBytes(100)])

t.test('iTerm2 and compatible terminals show any picture until a key is pressed', async (t) => {
  const { ends, input, written } = named('iTerm2 3.5.1')
  const showing = showPictureUntilKeypress(ends, jpeg)
  while (!written().includes('Press any key')) await new Promise((resolve) => setImmediate(resolve))
  matches(
    t,
    written(),
    containing(
      `]1337;File=inline=1;size=103;width=80;height=22;preserveAspectRatio=1:${jpeg.toString('base64')}\u0007`,
    ),
  )
  input.write('x')
  await showing
  t.equal(input.listenerCount('data'), 0)
})

t.test('a picture leaves the screen when its message is gone', async (t) => {
  const { ends, input, written } = named('kitty(0.35.2)')
  const gone = new AbortController()
  const showing = showPictureUntilKeypress(ends, png, gone.signal)
  while (!written().includes('Press any key')) await new Promise((resolve) => setImmediate(resolve))
  gone.abort()
  await showing
  t.ok(written().endsWith('\u001b_Ga=d,q=2\u001b\\'), 'Kitty is told to delete it')
  t.equal(input.listenerCount('data'), 0)
  const late = named('kitty(0.35.2)')
  await showPictureUntilKeypress(late.ends, png, gone.signal)
  t.notMatch(late.written(), /Press any key/, 'one that is gone already is not drawn')
})

t.test('Kitty gets PNG in chunks, as wide as the screen', async (t) => {
  const { ends, input, written } = named('kitty(0.35.2)')
  const showing = showPictureUntilKeypress(ends, png)
  while (!written().includes('Press any key')) await new Promise((resolve) => setImmediate(resolve))
  const chunks = written()
    .split('\u001b_G')
    .slice(1)
    .map((one) => one.split('\u001b\\')[0] ?? '')
  t.match(chunks[0], /^a=T,f=100,q=2,c=80,m=1;/)
  t.match(chunks.at(-1), /^m=0;/)
  const data = chunks.map((chunk) => chunk.slice(chunk.indexOf(';') + 1))
  t.ok(data.every(({ length }) => length <= 4_096))
  t.ok(png.equals(Buffer.from(data.join(''), 'base64')))
  input.write('x')
  await showing
  await t.rejects(showPictureUntilKeypress(named('kitty(0.35.2)').ends, jpeg), {
    message: /only show PNG pictures/,
  })
})

t.test('querying another terminal leaves nothing on its screen', async (t) => {
  const terminal = new xterm.Terminal({ cols: 80, rows: 24, allowProposedApi: true })
  const { ends, input } = terminalOf((written) => {
    terminal.write(written)
    return undefined
  })
  terminal.onData((answer) => input.write(answer))
  terminal.write('a chat')
  await t.rejects(showPictureUntilKeypress(ends, png), {
    message: /cannot show pictures\. Save it with \/save/,
  })
  const { active } = terminal.buffer
  t.equal(active.getLine(0)?.translateToString(true), 'a chat')
  t.equal(active.cursorX, 6)
})
