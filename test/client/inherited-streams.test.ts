/** Tests the parser for the numbers that a backup or a history transfer passes on. */
import t from 'tap'
import { JsonReader } from '../../client/store/json-reader.js'
import { parseInheritedStreams } from '../../client/store/parse-inherited-streams.js'

const device = new Uint8Array(33).fill(2)
const id = new Uint8Array(16).fill(1)
const target = { what: 'version', writer: 'bob', id, editedAtMs: 7 }
const row = { number: 2 ** 32 - 1, tag: 5, previousTag: 0, atMs: 9, id, target }
const stream = { conversation: '@carol', device, readers: [{ device, first: 1 }], rows: [row] }
const parse = (account: object) => parseInheritedStreams(new JsonReader(account, 'account'))

t.test('valid streams are read unchanged, and an older backup has none', async (t) => {
  t.strictSame(parse({ streams: [stream, { ...stream, rows: [] }] }), [stream])
  t.strictSame(parse({}), [])
})

for (const [change, message] of [
  [{ number: 0 }, 'number is out of range.'],
  [{ number: 2 ** 32 }, 'number is out of range.'],
  [{ tag: -1 }, 'tag is out of range.'],
  [{ atMs: 0.5 }, 'atMs is no whole number.'],
  [{ id: device }, 'id does not have 16 bytes.'],
  [{ target: { ...target, what: 'vote' } }, 'target.what is no known word.'],
])
  t.test(`a row is refused if its ${message}`, async (t) => {
    t.throws(
      () => parse({ streams: [{ ...stream, rows: [{ ...row, ...change }] }] }),
      new RangeError(`account.streams[0].rows[0].${message}`),
    )
  })
