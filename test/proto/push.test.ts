import t from 'tap'
import { concatBytes } from '../../proto/basics/bytes.js'
import { encode } from '../../proto/codec.js'
import * as limits from '../../proto/limits.js'
import { decodePushFrame, encodePushFrame } from '../../proto/requests/push.js'
import { decodeRequest, decodeResponse } from '../../proto/requests/requests.js'
import * as wire from '../../proto/wire.js'
import { labelBytes } from '../support/federation.js'

const id = labelBytes('request', 16)
const secret = labelBytes('secret')
const request = (one: wire.Request.$Properties) =>
  concatBytes(Uint8Array.of(1), encode(wire.Request, { id, ...one }))
const response = (one: wire.Response.$Properties) =>
  concatBytes(Uint8Array.of(1), encode(wire.Response, { requestId: id, ...one }))

t.test('accepts push requests at their limits, and refuses them beyond', async (t) => {
  const address = `https://push.example/${'a'.repeat(limits.pushAddressLengthMax - 21)}`
  t.ok(decodeRequest(request({ leavePushAddress: { secret, address } })), 'a longest address')
  const wrong: [string, wire.Request.$Properties][] = [
    ['a longer address', { leavePushAddress: { secret, address: `${address}a` } }],
    ['an address with a line break', { leavePushAddress: { secret, address: 'https://a/\n' } }],
    ['an address without a secret', { leavePushAddress: { address } }],
    ['a short secret', { leavePushAddress: { secret: id, address } }],
    ['a number without a node', { leaveRingNumber: { number: secret } }],
    ['a node without a number', { leaveRingNumber: { node: secret } }],
    ['a short number', { leaveRingNumber: { node: secret, number: id } }],
  ]
  for (const [what, one] of wrong) {
    t.throws(() => decodeRequest(request(one)), { name: 'RefusedError', code: 'malformed' }, what)
  }
})

t.test('refuses malformed push responses and push frames', async (t) => {
  const short = response({ ringKey: { key: new Uint8Array(33).fill(2) } })
  t.throws(() => decodeResponse(short), { code: 'malformed' }, 'a compressed key')
  const never = response({ leavePushAddress: { untilMs: 8.64e15 + 1 } })
  t.throws(() => decodeResponse(never), { code: 'malformed' }, 'kept beyond any date')
  t.strictSame(decodePushFrame(encodePushFrame(secret)), secret)
  t.equal(encodePushFrame(secret).length, limits.pushFrameBytes)
  t.throws(() => decodePushFrame(encodePushFrame(id)), { code: 'malformed' })
  t.throws(() => decodePushFrame(new Uint8Array(limits.pushFrameBytes + 1)), { code: 'oversized' })
})
