/** Tests which characters in user text are kept, removed or replaced. */
import * as fc from 'fast-check'
import t from 'tap'
import {
  type Content,
  decodeContent,
  encodeContent,
} from '../../client/messaging/content/content.js'
import { expectShowableText, toShowable } from '../../client/messaging/content/showable.js'
import {
  adaptContentForOlderClients,
  adaptTextForOlderClients,
} from '../../client/messaging/legacy/older-client-text.js'

/** Texts that must stay unchanged. Invisible characters are written as escapes. */
const written: readonly (readonly [what: string, text: string])[] = [
  // From Unicode's emoji-sequences.txt and emoji-zwj-sequences.txt.
  ['flag of Scotland', '\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
  ['flag of Wales', '\u{1f3f4}\u{e0067}\u{e0062}\u{e0077}\u{e006c}\u{e0073}\u{e007f}'],
  ['rainbow flag', '\u{1f3f3}\ufe0f\u200d\u{1f308}'],
  ['family', '\u{1f469}\u200d\u{1f469}\u200d\u{1f467}'],
  ['keycap', '1\ufe0f\u20e3'],
  // Names of days and regions, and numbers, from Unicode's CLDR as `Intl` formats them.
  ['Persian, Tuesday', 'سه\u200cشنبه'],
  ['Sinhala, Sri Lanka', 'ශ්\u200dරී ලංකාව'],
  ['Khmer, United Kingdom', 'ចក្រភព\u200bអង់គ្លេស'],
  ['Arabic, minus one', '\u061c-١'],
  ['Hebrew, minus one', '\u200e-1'],
  // From the Unicode Standard, chapters 9.2 and 12.1.
  ['Arabic, end of a verse', '\u06dd١٢'],
  ['Hindi, half letters', 'क्\u200dष'],
  ['Thai, where words end', 'ภาษา\u200bไทย'],
  ['German, where a word may be parted', 'Donau\u00addampf\u00adschiff'],
  ['a quotation in the other direction', 'he said \u2067שלום!\u2069, and \u202bעולם\u202c'],
  ['one within another', '\u2066a \u2067ב \u202ac\u202c\u2069\u2069'],
  ['indentation', 'if a:\n\treturn  b\n    \t'],
]

t.test('sender and receiver keep the characters that scripts, emoji and code need', async (t) => {
  for (const [what, text] of written) {
    t.equal(toShowable(text, 'paragraphs'), text, what)
    const content: Content = { kind: 'text', id: new Uint8Array(16), text, sentAtMs: 1 }
    t.strictSame(decodeContent(encodeContent(content)), content, what)
  }
})

/** Languages whose words have invisible characters in CLDR, and a few that have none. */
const languages = [
  ...[
    'ar',
    'as',
    'bn',
    'ckb',
    'de',
    'el',
    'en',
    'fa',
    'gu',
    'he',
    'hi',
    'hu',
    'ja',
    'km',
    'kn',
    'ko',
  ],
  ...[
    'lo',
    'ml',
    'mn',
    'mr',
    'my',
    'ne',
    'or',
    'pa',
    'ps',
    'ru',
    'sd',
    'si',
    'ta',
    'te',
    'th',
    'ur',
  ],
]

t.test('keeps the names of all regions and days in many languages', async (t) => {
  let hasInvisible = 0
  for (const language of languages) {
    const region = new Intl.DisplayNames(language, { type: 'region' })
    const day = new Intl.DateTimeFormat(language, { dateStyle: 'full' })
    const number = new Intl.NumberFormat(language, { style: 'currency', currency: 'EUR' })
    const words = [day.format(0), number.format(-1)]
    for (let i = 0; i < 26 * 26; i++) {
      const code = String.fromCharCode(65 + Math.floor(i / 26), 65 + (i % 26))
      words.push(region.of(code) ?? code)
    }
    const text = words.join('\n')
    t.equal(toShowable(text, 'paragraphs'), text, language)
    if (/\p{Cf}/u.test(text)) hasInvisible += 1
  }
  t.ok(hasInvisible >= 5, `${hasInvisible} languages have some`)
})

const changed: readonly (readonly [what: string, typed: string, shown: string])[] = [
  [
    'line ends of Windows, old Macs, Word and the web',
    'a\r\nb\rc\vd\u2028e\u0085f',
    'a\nb\nc\nd\ne\nf',
  ],
  ['a byte-order mark', '\ufeffhello', 'hello'],
  ['words in tags', 'hi\u{e0069}\u{e0067}\u{e006e}\u{e006f}\u{e0072}\u{e0065}', 'hi'],
  ['words in tags behind a flag', '\u{1f3f4}\u{e0061}\u{e0062}', '\u{1f3f4}'],
  ['deprecated characters', 'a\u206ab', 'ab'],
  ['terminal escapes', '\u001b[2J\u009b1A\u0007', '\ufffd[2J\ufffd1A\ufffd'],
  ['half a character', 'a\ud83d', 'a\ufffd'],
  ['an override', 'photo\u202egpj.exe', 'photo\ufffdgpj.exe'],
  ['an override that ends', 'a\u202ebc\u202cd', 'a\ufffdbcd'],
  ['an embedding without end', 'a \u202bb', 'a \ufffdb'],
  ['an isolate that ends in the next paragraph', '\u2067a\nb\u2069', '\ufffda\nb'],
  ['an embedding that an isolate ends', '\u2066a\u202bb\u2069c\u202c', '\u2066a\ufffdb\u2069c'],
  ['ends without a beginning', 'a\u202cb\u2069', 'ab'],
]

t.test(
  'replaces deceptive characters, removes hidden ones, and rejects texts that contain them',
  async (t) => {
    for (const [what, typed, shown] of changed) {
      t.equal(toShowable(typed, 'paragraphs'), shown, what)
      const refused = { code: 'malformed' }
      t.throws(() => expectShowableText(typed, 100, 'paragraphs', 'Text'), refused, what)
    }
    t.equal(toShowable('a\nb\tc \u2067ד\u2069\u202e', 'line'), 'a\ufffdb c ד\ufffd', 'a title')
  },
)

t.test(
  'sanitised text is valid, and text that older clients could send stays unchanged',
  async () => {
    const marks = fc.constantFrom(
      ...['\u202a', '\u202b', '\u202c', '\u202d', '\u202e', '\u2066', '\u2067', '\u2068', '\u2069'],
      ...['\n', '\r', '\ufeff', '\u{1f3f4}', '\u{e0067}', '\u{e007f}', 'a', 'ב'],
    )
    const texts = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 50 }),
      fc.string({ unit: marks, maxLength: 30 }),
    )
    for (const shape of ['line', 'paragraphs'] as const) {
      const property = fc.property(texts, (typed) => {
        const shown = toShowable(typed, shape)
        expectShowableText(shown, shown.length, shape, 'Text')
        const before = typed.replace(/(?![\u200c\u200d])\p{Cf}|[\p{Cc}\p{Zl}\p{Zp}\p{Cs}]/gu, '')
        return toShowable(before, shape) === before
      })
      await fc.assert(property, { seed: 71, numRuns: 2_000 })
    }
  },
)

t.test('older clients get only characters that they can show', async (t) => {
  const text = { kind: 'text', id: new Uint8Array(16), sentAtMs: 1 } as const
  const said = (typed: string) => {
    const content = adaptContentForOlderClients({ ...text, text: typed })
    return content.kind === 'text' ? content.text : undefined
  }
  for (const [, typed] of written) {
    t.notMatch(said(typed), /\t|(?![\u200c\u200d])\p{Cf}/u)
  }
  t.equal(said('if a:\n\tb'), 'if a:\n    b')
  t.equal(said('\u00ad'), '\ufffd', 'a text is never empty')
  t.equal(said('\t'.repeat(16_000)), ' '.repeat(16_000))
  const receipt: Content = { kind: 'receipt', ids: [text.id], knowsReactions: false }
  t.equal(adaptContentForOlderClients(receipt), receipt)
  t.equal(adaptTextForOlderClients('\u{1f3f4}\u{e0067}\u{e007f} Fans'), '\u{1f3f4} Fans')
})
