/** Tests the chat screen: what it renders, and what each key does. Keys are sent as the bytes that a terminal sends. */
import t from 'tap'
import type { ChatItem } from '../../client/tui/terminal/chat-port.js'
import { textWidthInColumns } from '../../client/tui/terminal/width.js'
import { chatItem, renderChat, untilRendered } from './render-chat.js'

t.test('shows the title, the messages with their states, and the input', async (t) => {
  const { rows, type, submitted } = renderChat(t, {
    items: [
      chatItem(0, 'hello'),
      chatItem(1, 'hi there', { isOwn: true, sender: 'alice', state: 'delivered' }),
      chatItem(2, 'bob joined', { kind: 'note' }),
    ],
  })
  t.equal(rows()[0], `bob${' '.repeat(31)}online`)
  t.match(
    rows().join('\n'),
    /── Sunday,? 29 November 2026 ─+\n12:00 bob hello\n12:01 alice hi there {2}delivered\n12:02 bob joined\n─{40}\n> /,
  )
  t.equal(rows().length, 12, 'as many as the terminal has')
  await type('good mornin')
  await type('g')
  t.equal(rows().at(-1)?.trimEnd(), '> good morning')
  await type('\r')
  t.strictSame(submitted, ['good morning'])
  t.match(rows().at(-1), /Write here/)
})

t.test('typing continues while messages arrive', async (t) => {
  const { rows, type, show, submitted } = renderChat(t)
  await type('I am wri')
  for (let i = 0; i < 20; i++) await show({ items: [chatItem(i, `message ${i}`)] })
  await type('ting\u001b[D\u001b[D\u001b[D\u001b[D\u001b[D')
  await show({ items: [chatItem(20, 'the last')] })
  await type('!')
  t.match(rows().join('\n'), /12:20 bob the last\n─+\n> I am wr!iting$/)
  await type('\r')
  t.strictSame(submitted, ['I am wr!iting'])
})

t.test(
  'pasted text is not sent, whatever its line endings, and Ctrl-J and Alt-Enter break lines',
  async (t) => {
    const { rows, type, submitted } = renderChat(t)
    await type('\u001b[200~one\rtwo\r\nthree\u001b[201~')
    t.strictSame(submitted, [])
    t.strictSame(
      rows()
        .slice(-3)
        .map((row) => row.trimEnd()),
      ['> one', '  two', '  three'],
    )
    await type('\u001b\rfour\nfive\r')
    t.strictSame(submitted, ['one\ntwo\nthree\nfour\nfive'])
  },
)

t.test('a paste that arrives byte by byte is treated as one paste', async (t) => {
  const { type, submitted } = renderChat(t)
  for (const byte of '\u001b[200~a\rb\u001b[201~') await type(byte)
  t.strictSame(submitted, [])
  await type('\r')
  t.strictSame(submitted, ['a\nb'])
})

t.test('editing works by grapheme, by word and by line', async (t) => {
  const { type, submitted } = renderChat(t)
  const family = '👩‍👩‍👧'
  await type(`a${family}é`)
  await type('\u007f\u007f')
  await type('b\r')
  await type(`x${family}y\u001b[D\u001b[D\u001b[D-\u001b[C\u001b[C=\r`)
  await type('one two three\u0017\u0017four\u0001zero \u0005!\r')
  await type('keep this\u001b[H\u001b[3~K\u001b[F.\r')
  await type('gone\u0015back\r')
  t.strictSame(submitted, ['ab', `-x${family}=y`, 'zero one four!', 'Keep this.', 'back'])
})

t.test('wide characters and emoji occupy the right number of columns', async (t) => {
  const { rows, type } = renderChat(t, {
    items: [
      chatItem(0, '漢字'.repeat(20)),
      chatItem(1, '👍'.repeat(30)),
      chatItem(2, 'e\u0301'.repeat(50)),
    ],
  })
  for (const row of rows()) t.ok(textWidthInColumns(row) <= 40, row)
  t.equal(rows().join('').match(/漢/g)?.length, 20, 'nothing is lost')
  t.equal(rows().join('').match(/👍/gu)?.length, 30)
  await type('漢字'.repeat(20))
  t.strictSame(rows().slice(-3).map(textWidthInColumns), [40, 40, 5 + 1])
})

t.test('text from other users cannot move the cursor or forge a line', async (t) => {
  const evil = 'ok\u001b[2J\u001b]0;title\u0007\r\u009b1A\u202egood\u2028x\u2066y'
  const { frame, rows } = renderChat(t, {
    title: `bob\u001b[31m\nforged`,
    status: 'online\u0007',
    items: [chatItem(0, evil, { sender: 'bob\n12:00 alice' }), chatItem(1, evil, { kind: 'note' })],
  })
  t.notMatch(frame().replaceAll('\n', ''), /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u)
  t.equal(rows().length, 12)
  t.match(frame(), /bob�12:00 alice ok�\[2J/)
})

t.test(
  'scrolling keeps its position, counts the messages below, and loads older ones',
  async (t) => {
    const items = Array.from({ length: 30 }, (_, i) => chatItem(i, `message ${i}`))
    const { rows, type, show, olderAsked } = renderChat(t, { items, hasOlder: true })
    t.match(rows().at(-3), /message 29/)
    await type('\u001b[5~')
    t.match(rows().at(-3), /message 21/)
    t.match(rows().at(-2), /── 8 more below/)
    const read = rows().slice(1, -2)
    await show({ items: [...items, chatItem(30, 'new'), chatItem(31, 'newer')] })
    t.strictSame(rows().slice(1, -2), read)
    t.match(rows().at(-2), /── 10 more below/)
    await show({
      items: [chatItem(-1, 'older'), ...items, chatItem(30, 'new'), chatItem(31, 'newer')],
    })
    t.strictSame(rows().slice(1, -2), read, 'also when older ones were loaded')
    for (let i = 0; i < 10; i++) await type('\u001b[5~')
    t.match(rows()[2], /11:59 bob older/)
    t.ok(olderAsked() > 0)
    await type('\u001b[6~')
    await type('\u001b[A')
    await type('\u001b')
    // A lone Esc is reported only after no further byte has followed it.
    while (!/newer/.test(rows().at(-3) ?? ''))
      await new Promise((resolve) => setTimeout(resolve, 50))
    t.match(rows().at(-2), /^─+$/)
  },
)

t.test(
  'adapts to a terminal that becomes smaller, wider, or too small for any content',
  async (t) => {
    const { rows, type, resize } = renderChat(t, {
      items: [chatItem(0, 'some words that do not fit into a narrow terminal')],
    })
    await type('and this is being typed')
    await resize(24, 12)
    for (const row of rows()) t.ok(textWidthInColumns(row) <= 24, row)
    t.match(
      rows().join(' ').replaceAll(/\s+/g, ' '),
      /some words that do not fit into a narrow terminal/,
    )
    await resize(90, 30)
    t.equal(rows().length, 30)
    t.match(rows().join('\n'), /some words that do not fit into a narrow terminal\n/)
    t.match(rows().at(-1), /and this is being typed/)
    await resize(3, 2)
    t.ok(rows().every((row) => textWidthInColumns(row) <= 3))
    await resize(40, 12)
    t.match(rows().at(-1), /and this is being typed/)
  },
)

t.test(
  'a message that could not be sent returns to the editor, before text typed since',
  async (t) => {
    const { rows, type, answer, submitted } = renderChat(t)
    let fail = (_: Error) => {}
    answer(
      () =>
        new Promise((_, reject) => {
          fail = reject
        }),
    )
    await type('first\r')
    await type('second')
    fail(new RangeError('The key of bob has changed.'))
    await untilRendered()
    t.match(rows().join('\n'), /The key of bob has changed\. *\n> first\n {2}second/)
    answer(async () => 'stay')
    await type('\r')
    t.strictSame(submitted, ['first', 'first\nsecond'])
  },
)

t.test(
  'quickly submitted messages are sent in order, and return to the editor in order',
  async (t) => {
    const { type, answer, submitted, ended } = renderChat(t)
    const fails: ((error: Error) => void)[] = []
    answer(() => new Promise((_, reject) => fails.push(reject)))
    await type('first\r')
    await type('second\r')
    await type('thi')
    t.strictSame(submitted, ['first'], 'the second waits for it')
    await type('\u0003')
    t.strictSame(ended, [], 'so does the end')
    fails[0]?.(new RangeError('The key of bob has changed.'))
    await untilRendered()
    t.strictSame(ended, ['first\nsecond\nthi'])

    const hurried = renderChat(t)
    hurried.answer(() => new Promise(() => {}))
    await hurried.type('never saved\r')
    await hurried.type('\u0003\u0003')
    t.strictSame(hurried.ended, ['never saved'], 'whoever insists does not wait')
  },
)

t.test('Ctrl-C, /quit and an abort return the unsent input, and a bug is reported', async (t) => {
  const left = renderChat(t)
  await left.type('unfinished\u0003')
  t.strictSame(left.ended, ['unfinished'])

  const quit = renderChat(t)
  quit.answer(async () => 'quit')
  await quit.type('/quit\r')
  t.strictSame(quit.ended, [''])

  const stop = new AbortController()
  const stopped = renderChat(t, {}, { signal: stop.signal, firstText: 'kept' })
  await stopped.type(' on')
  stop.abort()
  t.strictSame(stopped.ended, ['kept on'])

  const bugs: unknown[] = []
  const broken = renderChat(t, {}, { onEnd: (text, bug) => bugs.push(text, bug) })
  const bug = new TypeError('x')
  broken.answer(() => Promise.reject(bug))
  await broken.type('hello\r')
  t.strictSame(bugs, ['hello', bug])
})

t.test('long input shows the rows around the cursor', async (t) => {
  const { rows, type } = renderChat(t)
  await type(
    `\u001b[200~${Array.from({ length: 30 }, (_, i) => `line ${i}`).join('\r')}\u001b[201~`,
  )
  t.equal(rows().length, 12)
  t.match(rows().at(-1), /line 29/)
  for (let i = 0; i < 100; i++) await type('\u001b[D')
  t.match(rows().join('\n'), /line 1\d/)
  t.notMatch(rows().join('\n'), /line 29/)
})

/** Counts how often messages are laid out, by counting the reads of their `text`. */
function counted(items: readonly ChatItem[]) {
  let reads = 0
  const watched = items.map((item) => {
    const { text } = item
    return Object.defineProperty({ ...item }, 'text', {
      get() {
        reads += 1
        return text
      },
    })
  })
  const since = () => {
    const count = reads
    reads = 0
    return count
  }
  return { items: watched, since }
}

t.test('only visible messages are laid out, however many there are', async (t) => {
  const long = 'a long text of many words, 漢字 and 👩‍👩‍👧 '.repeat(400)
  for (const count of [20, 2_000]) {
    const { items, since } = counted(Array.from({ length: count }, (_, i) => chatItem(i, long)))
    const { rows, type, resize } = renderChat(t, { items })
    t.match(rows().at(-3), /👩‍👩‍👧/)
    t.equal(since(), 1, 'at first')
    await type('typing')
    await type('\u001b[5~\u001b[5~')
    t.equal(since(), 0, 'while typing and scrolling within it')
    await resize(60, 20)
    t.equal(since(), 1, 'after a change of size')
  }
  const { items, since } = counted(Array.from({ length: 500 }, (_, i) => chatItem(i, `text ${i}`)))
  const { type, show, rows } = renderChat(t, { items })
  t.equal(since(), 9)
  await type('\u001b[5~')
  t.equal(since(), 8, 'a page up: the texts of that page')
  await show({ items: [...items, chatItem(500, 'new')] })
  t.equal(since(), 0)
  t.match(rows().at(-2), /── 9 more below/)
})

t.test('tabs and indentation are kept, and lines break at Khmer word boundaries', async (t) => {
  const { rows, type, submitted } = renderChat(t, {
    items: [
      chatItem(0, 'if (a) {\n\treturn\n\t\tb\n}\n\n  two', { sender: 'b' }),
      chatItem(1, 'ab\u200b'.repeat(17), { sender: 'b' }),
    ],
  })
  t.strictSame(
    rows().slice(2, -2),
    [
      ...[
        '12:00 b',
        '      if (a) {',
        '          return',
        '              b',
        '      }',
        '',
        '        two',
      ],
      ...[`12:01 b ${'ab\u200b'.repeat(16)}`, '      ab\u200b'],
    ].slice(-8),
  )
  await type('\u001b[200~\tone\r\n\t\ttwo\u001b[201~\r')
  t.strictSame(submitted, ['\tone\n\t\ttwo'])
})
