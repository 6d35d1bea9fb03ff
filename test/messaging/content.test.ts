/** Tests message contents: each has exactly one encoding, and none may contain terminal control characters. */
import * as fc from 'fast-check'
import t from 'tap'
import {
  type Content,
  decodeContent,
  encodeContent,
} from '../../client/messaging/content/content.js'
import { isSingleEmoji } from '../../client/messaging/content/emoji.js'
import { decodeInner, encodeInner } from '../../client/messaging/content/inner-message.js'
import { stripProfilePicture } from '../../client/messaging/content/profile-picture.js'
import { sanitizeFileName } from '../../client/messaging/content/safe-file-name.js'
import { safetyNumber } from '../../client/messaging/content/safety-number.js'
import { toFallbackText } from '../../client/messaging/legacy/fallback-content.js'
import { bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import {
  captionLengthMax,
  contentBytesMax,
  fileNameLengthMax,
  filePreviewBytesMax,
  profilePictureBytesMax,
  profilePixelsMax,
  receiptIdsMax,
  systemMessageLengthMax,
  textLengthMax,
} from '../../proto/limits.js'
import { matches } from '../support/matches.js'
import { smallJpeg } from '../support/small-jpeg.js'

const filled = (byte: number, length: number) => new Uint8Array(length).fill(byte)
const id = filled(1, 16)
const text = { kind: 'text', id, text: 'hi', sentAtMs: 1_800_000_000_000 } as const
const ids = (count: number) => Array.from({ length: count }, (_, i) => filled(i + 1, 16))

const file = {
  id: filled(4, 32),
  key: filled(5, 32),
  node: filled(6, 32),
  size: 0,
  pieces: 1,
  type: 'text/plain',
  name: 'plan.txt',
}
const largestFile = {
  ...file,
  size: 2 ** 40,
  pieces: 2 ** 32 - 1,
  type: `image/${'x'.repeat(94)}`,
  name: '語'.repeat(fileNameLengthMax),
  preview: filled(7, filePreviewBytesMax),
  width: 2 ** 32 - 1,
  height: 2 ** 32 - 1,
  durationMs: 2 ** 32 - 1,
}

const counts = { messages: 0, allMessages: 0 }
const most = { messages: 2 ** 32 - 1, allMessages: 2 ** 32 - 1 }
const noPicture = new Uint8Array()
const profile = {
  kind: 'profile',
  id,
  displayName: 'Ann Bell',
  picture: noPicture,
  setAtMs: 5,
} as const

const contents: readonly Content[] = [
  text,
  { ...text, text: 'two\nlines, 👩\u200d👧, می\u200cخواهم', replyTo: filled(2, 16) },
  { ...text, text: '語'.repeat(textLengthMax), sentAtMs: 0 },
  { kind: 'receipt', ids: ids(1), knowsReactions: false },
  { kind: 'receipt', ids: ids(receiptIdsMax), knowsReactions: true },
  { kind: 'direct-address', address: 'abc.def@ghi', expiresAtMs: 1 },
  { kind: 'direct-address', address: '', expiresAtMs: 0 },
  { kind: 'group-note', note: 'renamed', text: 'Walks' },
  { kind: 'group-note', note: 'recreated', text: '', groupId: filled(3, 32) },
  { kind: 'group-note', note: 'recreated', text: '', groupId: filled(3, 32), isReported: true },
  { kind: 'group-note', note: 'removed', text: '', name: 'mallory' },
  { kind: 'history-note', note: 'messages-lost', text: 'x'.repeat(systemMessageLengthMax) },
  { kind: 'history-note', note: 'joined-later', text: '' },
  { kind: 'text-state', state: 'held', ids: ids(receiptIdsMax) },
  { kind: 'text-state', state: 'refused', ids: ids(1) },
  { kind: 'text-state', state: 'wanted', ids: [] },
  { kind: 'text-state', state: 'wanted', ids: ids(receiptIdsMax) },
  { kind: 'decision', decision: 'accepted', name: '', atMs: 1 },
  { kind: 'decision', decision: 'deleted', name: 'bob', atMs: 0 },
  { kind: 'decision', decision: 'unblocked', name: 'bob', atMs: 1_800_000_000_000 },
  { kind: 'reaction', id, writer: 'bob', of: filled(2, 16), emoji: '👩\u200d👧', sentAtMs: 5 },
  { kind: 'reaction', id, writer: 'bob', of: filled(2, 16), emoji: '', sentAtMs: 5 },
  { kind: 'lifetime', id, lifetime: { seconds: 86_400, setAtMs: 5 }, isKnown: true },
  { kind: 'lifetime', id, lifetime: { seconds: 0, setAtMs: 5 }, isKnown: false },
  { kind: 'text', id, text: 'soon gone', sentAtMs: 5, lifetime: { seconds: 60, setAtMs: 4 } },
  { kind: 'decision', decision: 'cleared', name: '', atMs: 5 },
  { kind: 'edit', id, of: filled(2, 16), text: 'ho', sentAtMs: 5, editedAtMs: 6 },
  { kind: 'deletion', id, of: filled(2, 16) },
  { kind: 'history', step: 'part', transfer: id, number: 1, file, ...counts, isLast: false },
  { kind: 'history', step: 'part', transfer: id, number: 2 ** 32 - 1, file, ...most, isLast: true },
  { kind: 'history', step: 'taken', transfer: id, number: 1 },
  { kind: 'history', step: 'stopped', transfer: id },
  profile,
  { ...profile, displayName: '', picture: smallJpeg() },
  {
    kind: 'group-link',
    id,
    link: { secret: filled(3, 16), entry: 'known' },
    setAtMs: 5,
    former: ['eve', 'bob'],
  },
  { kind: 'group-link', id, link: undefined, setAtMs: 5, former: [] },
  { kind: 'knock', id, name: 'eve', deviceKey: filled(2, 33), sentAtMs: 5 },
  { ...text, text: '', file },
  { ...text, text: '語'.repeat(captionLengthMax), replyTo: filled(2, 16), file: largestFile },
]

t.test('every kind of content survives encoding and decoding', async (t) => {
  for (const content of contents) t.strictSame(decodeContent(encodeContent(content)), content)
})

t.test('the encoding matches fixed bytes', async (t) => {
  // Derived from the schema without the encoder: field 1 of Content, then id, text and time.
  const expected = `0a1d0a10${'01'.repeat(16)}1202686918${'80a0f1c2b134'}`
  t.equal(bytesToHex(encodeContent(text)), expected)
  const receipt = { kind: 'receipt', ids: ids(1), knowsReactions: true } as const
  t.equal(bytesToHex(encodeContent(receipt)), `12140a10${'01'.repeat(16)}1001`)
})

t.test('both the encoder and the decoder reject invalid content', async (t) => {
  const odd: readonly [Content, string][] = [
    [{ ...text, text: '' }, 'malformed'],
    [{ ...text, text: 'x'.repeat(textLengthMax + 1) }, 'oversized'],
    [{ ...text, text: '語'.repeat(textLengthMax + 400) }, 'oversized'],
    [{ ...text, text: 'bell\u0007' }, 'malformed'],
    [{ ...text, text: 'red\u001b[31m' }, 'malformed'],
    [{ ...text, text: 'back\u202e' }, 'malformed'],
    [{ ...text, text: 'line\u2028' }, 'malformed'],
    [{ ...text, text: 'over\r' }, 'malformed'],
    [{ ...text, text: 'half \ud83d' }, 'malformed'],
    [{ ...text, id: filled(1, 15) }, 'malformed'],
    [{ ...text, replyTo: filled(1, 17) }, 'malformed'],
    [{ ...text, sentAtMs: 2 ** 53 - 1 }, 'malformed'],
    [{ kind: 'receipt', ids: [], knowsReactions: false }, 'malformed'],
    [{ kind: 'receipt', ids: ids(receiptIdsMax + 1), knowsReactions: false }, 'malformed'],
    [{ kind: 'receipt', ids: [id, id], knowsReactions: false }, 'malformed'],
    [{ kind: 'text-state', state: 'held', ids: [] }, 'malformed'],
    [{ kind: 'text-state', state: 'held', ids: [id, id] }, 'malformed'],
    [{ kind: 'text-state', state: 'wanted', ids: ids(receiptIdsMax + 1) }, 'malformed'],
    [{ kind: 'decision', decision: 'blocked', name: '', atMs: 1 }, 'invalid-name'],
    [{ kind: 'reaction', id, writer: 'bob', of: id, emoji: 'ok', sentAtMs: 5 }, 'malformed'],
    [{ kind: 'lifetime', id, lifetime: { seconds: 59, setAtMs: 5 }, isKnown: false }, 'malformed'],
    [{ ...text, lifetime: { seconds: 2_419_201, setAtMs: 5 } }, 'malformed'],
    [{ kind: 'reaction', id, writer: 'Bob', of: id, emoji: '👍', sentAtMs: 5 }, 'invalid-name'],
    [{ kind: 'edit', id, of: id, text: '', sentAtMs: 5, editedAtMs: 6 }, 'malformed'],
    [{ kind: 'deletion', id, of: filled(2, 15) }, 'malformed'],
    [{ kind: 'history', step: 'taken', transfer: id, number: 0 }, 'malformed'],
    [{ kind: 'history', step: 'stopped', transfer: filled(1, 15) }, 'malformed'],
    [{ ...profile, displayName: 'x'.repeat(41) }, 'oversized'],
    [{ ...profile, displayName: 'a\u202eb' }, 'malformed'],
    [{ ...profile, picture: new TextEncoder().encode('<svg/>') }, 'malformed'],
    [{ ...profile, picture: withNote(smallJpeg()) }, 'malformed'],
    [
      {
        kind: 'group-link',
        id,
        link: { secret: id.slice(1), entry: 'known' },
        setAtMs: 5,
        former: [],
      },
      'malformed',
    ],
    [{ kind: 'knock', id, name: 'Eve', deviceKey: filled(2, 33), sentAtMs: 5 }, 'invalid-name'],
    [{ ...text, text: 'x'.repeat(captionLengthMax + 1), file }, 'oversized'],
    [{ ...text, file: { ...file, key: id } }, 'malformed'],
    [{ ...text, file: { ...file, pieces: 0 } }, 'malformed'],
    [{ ...text, file: { ...file, type: 'plan' } }, 'malformed'],
    [{ ...text, file: { ...file, name: 'a\u202egpj.exe' } }, 'malformed'],
    [{ ...text, file: { ...file, preview: filled(1, filePreviewBytesMax + 1) } }, 'malformed'],
    [{ kind: 'direct-address', address: 'a', expiresAtMs: 0 }, 'malformed'],
    [{ kind: 'direct-address', address: '', expiresAtMs: 5 }, 'malformed'],
    [{ kind: 'direct-address', address: 'a\n', expiresAtMs: 5 }, 'malformed'],
    [{ kind: 'group-note', note: 'renamed', text: 'a\nb' }, 'malformed'],
    [{ kind: 'group-note', note: 'recreated', text: '', groupId: id }, 'malformed'],
    [{ kind: 'group-note', note: 'removed', text: '', name: '' }, 'invalid-name'],
    [{ kind: 'history-note', note: 'joined-later', text: 'x'.repeat(201) }, 'oversized'],
  ]
  for (const [content, code] of odd) {
    t.throws(() => encodeContent(content), { code }, JSON.stringify(content).slice(0, 80))
  }
  for (const hex of ['', '0a00', '3a00', '12140a10', `${bytesToHex(encodeContent(text))}00`]) {
    t.throws(() => decodeContent(Buffer.from(hex, 'hex')), { name: 'RefusedError' }, hex)
  }
  t.throws(() => decodeContent(new Uint8Array(contentBytesMax + 1)), { code: 'oversized' })
})

t.test('any bytes that decode are the canonical encoding', async (t) => {
  const frames = contents
    .filter((one) => !('text' in one) || one.text.length < 1_000)
    .map(encodeContent)
  const mutation = fc.tuple(fc.constantFrom(...frames), fc.nat(), fc.integer({ min: 1, max: 255 }))
  await fc.assert(
    fc.property(mutation, ([frame, at, flip]) => {
      const bytes = Uint8Array.from(frame)
      bytes[at % bytes.length] = (bytes[at % bytes.length] ?? 0) ^ flip
      let content: Content | undefined
      const refusal = catchRefusal(() => {
        content = decodeContent(bytes)
      })
      if (refusal !== undefined || content === undefined) return
      t.strictSame(encodeContent(content), bytes)
    }),
    { seed: 70, numRuns: 2_000 },
  )
})

t.test('a reaction must be a single emoji, from any version of Unicode', async (t) => {
  for (const one of [
    '👍',
    '👍🏽',
    '❤',
    '❤️',
    '🇩🇪',
    '3️⃣',
    '👩‍❤️‍💋‍👨',
    '🏴\u{e0067}\u{e0062}\u{e0065}\u{e006e}\u{e0067}\u{e007f}',
  ]) {
    t.ok(isSingleEmoji(one), one)
  }
  for (const none of ['', 'a', '👍👍', '👍 ', '3', '\u200d', '🇩', '👍\u{e0067}', '👩‍'.repeat(40)]) {
    t.notOk(isSingleEmoji(none), none)
  }
})

t.test('sanitises file names', async (t) => {
  for (const [given, name] of [
    ['plan.pdf', 'plan.pdf'],
    ['', ''],
    ['../../.bashrc', 'bashrc'],
    ['C:\\Users\\bob\\plan.pdf', 'plan.pdf'],
    ['holiday\u202egpj.exe', 'holidaygpj.exe'],
    ['a\n:b?.txt ', 'a__b_.txt'],
    ['con.txt', '_con.txt'],
    ['...', 'file'],
    ['Ätzend 語.tar.gz', 'Ätzend 語.tar.gz'],
    [`${'x'.repeat(300)}.tar.gz`, `${'x'.repeat(113)}.tar.gz`],
  ] as const) {
    t.equal(sanitizeFileName(given), name)
    t.equal(sanitizeFileName(name), name, 'again')
  }
})

t.test('older clients get a placeholder text for a file', async (t) => {
  const said = (type: string, name: string, words = '') =>
    toFallbackText({ ...text, text: words, file: { ...file, type, name } })
  t.strictSame(said('image/png', 'a.png'), { ...text, text: 'Photo: update to see it' })
  matches(t, said('application/pdf', 'plan.pdf'), { text: 'File "plan.pdf": update to see it' })
  matches(t, said('audio/ogg', ''), { text: 'Voice message: update to hear it' })
  matches(t, said('audio/ogg', 'a.ogg', 'Listen!'), {
    text: 'File "a.ogg": update to see it\nListen!',
  })
})

t.test('an inner message starts with its version and kind', async (t) => {
  const message = filled(9, 5)
  t.equal(bytesToHex(encodeInner(message)), '01010909090909')
  t.strictSame(decodeInner(encodeInner(message)), { kind: 'mls', message })
  t.strictSame(decodeInner(Uint8Array.of(2, 1, 0)), { kind: 'unknown', version: 2, number: 1 })
  t.strictSame(decodeInner(Uint8Array.of(1, 7, 0)), { kind: 'unknown', version: 1, number: 7 })
  for (const short of [[], [1], [1, 1]]) t.equal(decodeInner(Uint8Array.from(short)), undefined)
})

t.test('safety numbers are symmetric and depend on both keys and names', async (t) => {
  const [a, b] = [filled(2, 33), filled(3, 33)]
  const number = safetyNumber('ada', a, 'bob', b)
  t.equal(safetyNumber('bob', b, 'ada', a), number)
  t.match(number, /^(\d{5} ){11}\d{5}$/)
  // Computed independently of this code, with Python's hashlib.
  t.equal(number, '17879 35481 87824 77494 51805 17492 37322 44983 39595 66821 55578 40361')
  for (const other of [
    safetyNumber('ada', a, 'bob', filled(4, 33)),
    safetyNumber('ada', b, 'bob', a),
    safetyNumber('adam', a, 'bob', b),
  ]) {
    t.not(other, number)
  }
  t.throws(() => safetyNumber('Ada', a, 'bob', b), { code: 'invalid-name' })
  t.throws(() => safetyNumber('ada', filled(2, 32), 'bob', b), { code: 'malformed' })
})

/** Adds an EXIF segment with a location, as cameras do. */
function withNote(jpeg: Uint8Array): Uint8Array {
  const note = new TextEncoder().encode('Exif, 52.5 N 13.4 E')
  const head = Uint8Array.of(0xff, 0xe1, 0, note.length + 2)
  return concatBytes(jpeg.subarray(0, 2), head, note, jpeg.subarray(2))
}

t.test('a profile picture must be a small JPEG, and loses all extra data', async (t) => {
  const plain = smallJpeg()
  t.strictSame(stripProfilePicture(plain), plain)
  t.strictSame(stripProfilePicture(withNote(plain)), plain, 'without place and camera')
  t.strictSame(
    stripProfilePicture(concatBytes(plain, filled(1, 500))),
    plain,
    'nothing hides behind it',
  )
  t.ok(stripProfilePicture(smallJpeg(0, profilePixelsMax)))
  t.equal(stripProfilePicture(smallJpeg(0, profilePixelsMax + 1)), undefined, 'too many pixels')
  const first = plain.subarray(0, 2)
  const large = concatBytes(
    first,
    ...Array.from({ length: 80 }, () => tables(plain)),
    plain.subarray(2),
  )
  t.ok(large.length > profilePictureBytesMax)
  t.equal(stripProfilePicture(large), undefined, 'too many bytes')
  for (let length = 0; length < plain.length; length += 7) {
    t.equal(stripProfilePicture(plain.subarray(0, length)), undefined, `cut off at ${length}`)
  }
  await fc.assert(
    fc.property(fc.nat(plain.length - 1), fc.nat(255), (at, byte) => {
      const damaged = plain.slice()
      damaged[at] = byte
      const bare = stripProfilePicture(damaged)
      return bare === undefined || bare.length <= damaged.length
    }),
    { seed: 71 },
  )
})

/** Returns the first quantisation table segment. A JPEG may contain several of them. */
function tables(jpeg: Uint8Array): Uint8Array {
  const at = jpeg.findIndex((byte, i) => byte === 0xff && jpeg[i + 1] === 0xdb)
  const length = (jpeg[at + 2] ?? 0) * 256 + (jpeg[at + 3] ?? 0)
  return jpeg.subarray(at, at + 2 + length)
}
