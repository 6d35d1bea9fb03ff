/** Tests rejoin requests: they have one encoding, are signed by their device, and fit their size limits. */
import t from 'tap'
import {
  decodeRejoinRequest,
  encodeRejoinRequest,
  type RejoinRequest,
} from '../../client/messaging/content/rejoin-request.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import {
  groupDevicesMax,
  rejoinClaimBytesMax,
  rejoinRequestBytesMax,
  timeMsMax,
} from '../../proto/limits.js'
import {
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'

const filled = (byte: number, length: number) => new Uint8Array(length).fill(byte)
const signer = p256Signer(p256PrivateKey(filled(7, 48)))
const federationId = filled(1, 32)

const request: RejoinRequest = {
  id: filled(2, 16),
  groupId: filled(3, 32),
  epoch: 4,
  epochAuthenticator: filled(5, 32),
  name: 'carol',
  deviceKey: signer.publicKey,
  sentAtMs: 1_800_000_000_000,
  turn: 2,
}

const decode = (bytes: Uint8Array, federation = federationId) =>
  decodeRejoinRequest(federation, portableSignatures, bytes)

t.test('a request survives a round trip, and its encoding is stable', async (t) => {
  const bytes = encodeRejoinRequest(federationId, signer, request)
  t.strictSame(decode(bytes), request)
  const claim = bytes.subarray(3, 3 + (bytes[1] ?? 0) - 128 + 128 * (bytes[2] ?? 0))
  t.equal(
    bytesToHex(sha256(claim)),
    'c70d35b94673963cf7836513a9b8550d6b8a99a2905389e84bb815a241284aad',
    'a changed claim is a changed protocol',
  )
})

t.test('the largest request fits the limits', async (t) => {
  const largest: RejoinRequest = {
    ...request,
    name: 'n'.repeat(64),
    epoch: Number.MAX_SAFE_INTEGER,
    sentAtMs: timeMsMax,
    turn: groupDevicesMax - 1,
  }
  const bytes = encodeRejoinRequest(federationId, signer, largest)
  t.strictSame(decode(bytes), largest)
  t.ok(bytes.length <= rejoinRequestBytesMax)
  t.ok(bytes.length - 70 <= rejoinClaimBytesMax)
  t.throws(() => decode(new Uint8Array(rejoinRequestBytesMax + 1)), { code: 'oversized' })
})

t.test('rejects a request that is changed or signed by another key', async (t) => {
  const bytes = encodeRejoinRequest(federationId, signer, request)
  t.throws(() => decode(bytes, filled(9, 32)), { code: 'bad-signature' }, 'of another federation')
  const other = p256Signer(p256PrivateKey(filled(8, 48)))
  const stolen = encodeRejoinRequest(federationId, other, request)
  t.throws(() => decode(stolen), { code: 'bad-signature' })
  for (const [what, odd] of [
    ['a name that is not normal', { name: 'Carol' }],
    ['a short group id', { groupId: filled(3, 31) }],
    ['a short id', { id: filled(3, 15) }],
    ['a turn beyond every group', { turn: groupDevicesMax }],
  ] as const) {
    const signed = encodeRejoinRequest(federationId, signer, { ...request, ...odd })
    t.ok(
      catchRefusal(() => decode(signed)),
      what,
    )
  }
  // Only `turn`, the last byte, is unsigned, because it differs for each recipient.
  for (let at = 0; at < bytes.length - 1; at++) {
    const changed = Uint8Array.from(bytes)
    changed[at] = (changed[at] ?? 0) ^ 1
    const refusal = catchRefusal(() => decode(changed))
    if (refusal === undefined) t.fail(`byte ${at} can be changed`)
  }
})
