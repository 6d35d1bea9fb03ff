/** Tests detecting links inside the sentences of a message. */
import t from 'tap'
import { parseFormatting } from '../../client/messaging/content/text-formatting.js'
import { isolateRightToLeft, textDirectionOf } from '../../client/web/page/text-direction.js'
import { collapsedLengthOf, linkify } from '../../client/web/page/views/message-text.js'
import { findWebAddresses } from '../../client/web/page/web-addresses.js'

/** Returns the targets of the clickable links in `text`. */
function linksIn(text: string): string[] {
  const parts = linkify(text, findWebAddresses(text))
  const shown = parts.map((part) => (typeof part === 'string' ? part : part.props.children))
  t.equal(shown.join(''), text, 'nothing of the text is lost')
  return parts.flatMap((part) => (typeof part === 'string' ? [] : [part.props.href]))
}

t.test('a link excludes the punctuation around it', async (t) => {
  const cases = [
    ['see https://example.org.', ['https://example.org']],
    ['(https://example.org/a)', ['https://example.org/a']],
    ['https://example.org/a_(b)', ['https://example.org/a_(b)']],
    ['(see https://example.org/a_(b)).', ['https://example.org/a_(b)']],
    ['„https://example.org/?a=1&b=2“ oder?', ['https://example.org/?a=1&b=2']],
    ['http://a.example, http://b.example/x!', ['http://a.example', 'http://b.example/x']],
    ['https://example.org/größe', ['https://example.org/größe']],
    ['Https://Example.org HTTP://b.example', ['Https://Example.org', 'HTTP://b.example']],
    [
      'see www.example.org/a, or WWW.b.example.',
      ['https://www.example.org/a', 'https://WWW.b.example'],
    ],
    ['看www.example.org', ['https://www.example.org']],
    ['www. and www.example and me@www.example.org', []],
    ['awww.example.org', ['https://awww.example.org']],
    ['https://example.org/www.b.example', ['https://example.org/www.b.example']],
    ['（见 https://example.org/a）', ['https://example.org/a']],
    ['https://example.org，好吗？', ['https://example.org']],
    ['https://example.org/中文。好', ['https://example.org/中文']],
    ['「https://example.org/東京」、', ['https://example.org/東京']],
    [
      '[https://example.org] {http://a.example/{b}}',
      ['https://example.org', 'http://a.example/{b}'],
    ],
    ['https://example.org/a🎉 `http://b.example`', ['https://example.org/a', 'http://b.example']],
    ['https://example.org/\u202egpj.exe', ['https://example.org/']],
    ['https://', []],
    ['javascript:alert(1) and ftp://example.org', []],
    ['no link', []],
  ] as const
  for (const [text, links] of cases) t.strictSame(linksIn(text), links, text)
})

t.test('code blocks count as lines when a message is collapsed', async (t) => {
  const shownOf = (blocks: number) => collapsedLengthOf(parseFormatting('```a```b'.repeat(blocks)))
  t.equal(shownOf(8), 16, 'all of it')
  t.equal(shownOf(500), 16)
})

t.test('an address is linked whole', async (t) => {
  for (const url of [
    'https://photos.example/mia_',
    'https://a.example/x-',
    'https://a.example/wiki/Bose–Einstein',
    'https://my_blog.a.example/',
    'http://[::1]:80/#/bob',
    'http://localhost:7480/#/?rookery-group:abc',
    'https://例え.jp/a・b',
    'https://a.example/?to=https://b.example/@c',
    `https://a.example/${'a'.repeat(15_000)}`,
  ]) {
    t.strictSame(linksIn(`see:${url}?! Or看${url}`), [url, url], url.slice(0, 50))
  }
  for (const bare of [
    'example.org/menu',
    'Example.de',
    't.me/a',
    'a.social/@b',
    'www.a.md:8080/b',
    'müller.de',
    'пример.рф',
  ]) {
    t.strictSame(linksIn(`(${bare}), 请看${bare}。`), [`https://${bare}`, `https://${bare}`], bare)
  }
  t.strictSame(linksIn('https://a.org谢谢 b.org에서'), ['https://a.org', 'https://b.org'])
  const text = 'https://bank.example.org/a b.org'
  const [, cut, ...rest] = linkify(text.slice(0, 20), findWebAddresses(text))
  t.strictSame([cut.props.href, rest], ['https://bank.example.org/a', ['']], 'also if collapsed')
})

t.test('text stays text', async (t) => {
  for (const text of [
    'notes.md photo.zip clip.mov main.py run.sh lib.rs README.md#top photos.zip/a.jpg node.js',
    'user.name user.id done.It ok.so ASP.NET z.B. 1.2.3.4 12.30 //comment',
    'ann@example.org ann.de@example.org @ann.de /etc/a.org C:\\a.com',
    'https://bank.example@evil.org https://bank.example:x@evil.org p\u0430ypal.com/login',
  ])
    t.strictSame(linksIn(text), [], text)
})

// With quadratic time, these texts would take minutes.
t.test('hostile texts of ten times the length of a message are read', async (t) => {
  for (const part of ['a.', 'a-', 'www.', 'http://', 'a.de/(', '(', '字', '.de,', '@a']) {
    const text = `http://${part.repeat(160_000 / part.length)} example.org`
    t.equal(findWebAddresses(text).at(-1)?.url, 'https://example.org', part)
    t.equal(textDirectionOf(text.slice(4)), 'ltr')
  }
})

t.test('the first word of the sentence decides the direction', async (t) => {
  for (const start of [
    '',
    'https://a.example/b',
    'example.org/menu',
    'www.a.org',
    '@bob',
    '`ls`',
    'a.b@c.org',
    '1. 🎉',
  ]) {
    for (const word of ['שלום', 'مرحبا', 'ދިވެހި', '𞤀𞤣'])
      t.equal(textDirectionOf(`${start} ${word} ok`), 'rtl', start)
    t.equal(textDirectionOf(`${start} Hello. שלום`), 'ltr', start)
  }
  t.equal(textDirectionOf('https://a.example/שלום hello'), 'ltr')
  t.strictSame(['hi!', 'שלום!'].map(isolateRightToLeft), ['hi!', '\u2067שלום!\u2069'])
})
