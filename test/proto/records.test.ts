/** Tests the formats of record sets and name signatures against their vectors. */
import t from 'tap'
import { asciiBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { isSignatureOf, parseNameSignature } from '../../proto/records/name-signature.js'
import { isAuthorisedBy, openRecordSet } from '../../proto/records/record-set.js'
import { decodeRequest, decodeResponse, encodeRequest } from '../../proto/requests/requests.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import { loadVectors } from '../support/vectors.js'
import { makeRecordVectors } from './record-vectors.js'

const vectors = loadVectors('records') as ReturnType<typeof makeRecordVectors>
const registration = {
  ...vectors.registration,
  federationId: hexToBytes(vectors.registration.federationId),
  ownerKey: hexToBytes(vectors.registration.ownerKey),
  devices: vectors.registration.devices.map(hexToBytes),
}

function verdictOn(hex: string): string {
  try {
    const set = openRecordSet(hexToBytes(hex), registration, portableSignatures)
    return isAuthorisedBy(set, registration) ? 'valid' : 'unauthorised'
  } catch (error) {
    return error.code
  }
}

t.test('the vectors are current, and each set gets its verdict', async (t) => {
  t.strictSame(makeRecordVectors(), vectors)
  for (const { what, verdict, hex } of vectors.sets) t.equal(verdictOn(hex), verdict, what)
})

t.test('frames carry a set, also the largest one of the longest name', async (t) => {
  const stored = hexToBytes(vectors.sets[0].hex)
  const { id, body } = decodeRequest(hexToBytes(vectors.request))
  t.strictSame(body, { kind: 'records', name: 'shop', offered: stored })
  t.strictSame(decodeResponse(hexToBytes(vectors.response)).body, { kind: 'records', stored })
  const large = { ...body, name: 'n'.repeat(64), offered: new Uint8Array(4_096) }
  t.strictSame(decodeRequest(encodeRequest({ id, body: large, wantsReason: true })).body, large)
})

t.test('a name signature covers its content, federation, name and namespace', async (t) => {
  const { text, content } = vectors.signature
  const parsed = parseNameSignature(`${text.replace(/.{72}/g, '$&\r\n')}\n`)
  const holds = (changes: object, signed = content) =>
    isSignatureOf({ ...parsed, ...changes }, sha256(asciiBytes(signed)), portableSignatures)
  t.equal(holds({}), true)
  t.equal(holds({}, 'release 1.1'), false)
  for (const changes of [
    { name: 'shoe' },
    { namespace: 'login' },
    { federationId: new Uint8Array(32) },
  ])
    t.equal(holds(changes), false, Object.keys(changes)[0])
  for (const damaged of ['', text.slice(1), text.slice(0, -4), `${text}!`, text.repeat(9)])
    t.throws(() => parseNameSignature(damaged), { code: 'malformed' })
})
