import t from 'tap'
import { concatBytes } from '../../proto/basics/bytes.js'
import { encode } from '../../proto/codec.js'
import * as limits from '../../proto/limits.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import {
  decodeRequest,
  decodeResponse,
  encodeRequest,
  encodeResponse,
} from '../../proto/requests/requests.js'
import * as wire from '../../proto/wire.js'
import { labelBytes } from '../support/federation.js'

const id = labelBytes('request', 16)
const fileId = labelBytes('file')
const piece = new Uint8Array(100).fill(7)
const shelve = { name: 'alice', fileId, number: 1, pieces: 2, piece }

const request = (one: wire.Request.$Properties) =>
  concatBytes(Uint8Array.of(1), encode(wire.Request, { id, ...one }))
const response = (one: wire.Response.$Properties) =>
  concatBytes(Uint8Array.of(1), encode(wire.Response, { requestId: id, ...one }))

t.test('accepts file requests at their limits, and refuses them beyond', async (t) => {
  const long = new Uint8Array(limits.fileChunkBytesMax + 1)
  const right: [string, wire.Request.$Properties][] = [
    ['the last of 1,024 pieces', { shelve: { ...shelve, number: 1_023, pieces: 1_024 } }],
    ['a longest piece', { shelve: { ...shelve, piece: long.subarray(1) } }],
    ['to take the last piece', { takePiece: { fileId, number: 1_023, bytesMax: 65_000 } }],
  ]
  for (const [what, one] of right) t.ok(decodeRequest(request(one)), what)
  const wrong: [string, wire.Request.$Properties, string][] = [
    ['for nobody', { shelve: { ...shelve, name: '' } }, 'invalid-name'],
    ['a short id', { shelve: { ...shelve, fileId: id } }, 'malformed'],
    ['a file of no pieces', { shelve: { ...shelve, number: 0, pieces: 0 } }, 'malformed'],
    ['1,025 pieces', { shelve: { ...shelve, pieces: 1_025 } }, 'malformed'],
    ['a piece after the last', { shelve: { ...shelve, number: 2 } }, 'malformed'],
    ['no piece', { shelve: { ...shelve, piece: new Uint8Array() } }, 'malformed'],
    ['a long piece', { shelve: { ...shelve, piece: long } }, 'oversized'],
    ['to take of no file', { takePiece: { bytesMax: 1 } }, 'malformed'],
    ['to take number 1,024', { takePiece: { fileId, number: 1_024, bytesMax: 1 } }, 'malformed'],
    ['to take nothing', { takePiece: { fileId } }, 'malformed'],
    ['to take 65,001 bytes', { takePiece: { fileId, bytesMax: 65_001 } }, 'malformed'],
    ['the state of no file', { shelfState: {} }, 'malformed'],
  ]
  for (const [what, one, code] of wrong) {
    t.throws(() => decodeRequest(request(one)), { name: 'RefusedError', code }, what)
  }
})

t.test('refuses malformed file responses', async (t) => {
  const isThere = Uint8Array.of(0b11)
  t.ok(decodeResponse(response({ shelfState: { pieces: 2, isThere, untilMs: 5 } })))
  const wrong: [string, wire.Response.$Properties, string][] = [
    ['kept beyond any date', { shelve: { untilMs: 8.64e15 + 1 } }, 'malformed'],
    ['a long piece', { takePiece: { piece: new Uint8Array(65_001) } }, 'oversized'],
    ['pieces of no file', { shelfState: { isThere } }, 'malformed'],
    ['no file until a time', { shelfState: { untilMs: 5 } }, 'malformed'],
    ['1,025 pieces', { shelfState: { pieces: 1_025, isThere: new Uint8Array(129) } }, 'malformed'],
    ['too few bits', { shelfState: { pieces: 9, isThere } }, 'malformed'],
    ['a piece after the last', { shelfState: { pieces: 1, isThere } }, 'malformed'],
  ]
  for (const [what, one, code] of wrong) {
    t.throws(() => decodeResponse(response(one)), { name: 'RefusedError', code }, what)
  }
})

t.test('the first chunk is the lowest bit of the bitmap', async (t) => {
  const isThere = Array.from({ length: 10 }, (_, i) => i === 0 || i === 9)
  const bytes = encodeResponse({
    requestId: id,
    body: { kind: 'shelf-state', file: { isThere, untilMs: 5 } },
  })
  const { shelfState } = wire.Response.decode(bytes.subarray(1))
  t.strictSame([...(shelfState?.isThere ?? [])], [0b1, 0b10])
})

t.test(
  'the largest chunk fits into a request, and its response into the reply blocks of one request',
  async (t) => {
    const largest = new Uint8Array(limits.fileChunkBytesMax)
    const name = 'n'.repeat(limits.nameLengthLimit)
    const pieces = limits.fileChunksMax
    const asked = encodeRequest({
      id,
      body: { kind: 'shelve', name, fileId, number: pieces - 1, pieces, piece: largest },
    })
    t.ok(asked.length <= limits.requestBytesMax, `${asked.length} bytes`)
    const answer = encodeResponse({ requestId: id, body: { kind: 'take-piece', piece: largest } })
    t.equal(countReplyPackets(answer.length), 41)
    t.ok(limits.fileChunksMax * limits.fileChunkBytesMax > limits.fileBytesMax)
  },
)
