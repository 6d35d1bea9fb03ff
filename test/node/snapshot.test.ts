import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { encodeSnapshotWithHash, verifySnapshot } from '../../node/names/snapshot.js'
import { encodeCertificate } from '../../proto/names/certificate.js'
import { certify, claimName, extendFederation, testFederation } from '../support/federation.js'
import { matches } from '../support/matches.js'

const first = testFederation(1)
const federation = extendFederation(first)
const certificates = ['ada', 'bob', 'cleo'].map((name) =>
  encodeCertificate(certify(federation, claimName(federation, name))),
)
const source = {
  manifests: () => [...federation.chain],
  certificates: () => certificates.values(),
}
const bytes = Buffer.concat([...encodeSnapshotWithHash(source)])

async function* chunks(whole: Uint8Array, length: number) {
  for (let at = 0; at < whole.length; at += length) yield whole.subarray(at, at + length)
}
const verify = (whole: Uint8Array, federationId?: Uint8Array) =>
  verifySnapshot(chunks(whole, 100), nodeSignatures, federationId)

t.test('a snapshot verifies, however it is chunked', async (t) => {
  for (const length of [1, 7, 100, bytes.length]) {
    const facts = await verifySnapshot(chunks(bytes, length), nodeSignatures, first.federationId)
    matches(t, facts, { certificates: 3, epoch: 1, federationId: first.federationId })
  }
})

t.test('a snapshot without names verifies', async (t) => {
  const empty = Buffer.concat([
    ...encodeSnapshotWithHash({ ...source, certificates: () => [].values() }),
  ])
  matches(t, await verify(empty), { certificates: 0 })
})

t.test('detects any corruption or truncation', async (t) => {
  for (let at = 0; at < bytes.length; at += 13) {
    const changed = Buffer.from(bytes)
    changed[at] = (changed[at] ?? 0) ^ 0x20
    await t.rejects(verify(changed), { name: 'SnapshotError' }, `byte ${at}`)
  }
  for (const length of [0, 10, 16, 200, bytes.length - 1]) {
    await t.rejects(verify(bytes.subarray(0, length)), { name: 'SnapshotError' }, `${length} bytes`)
  }
  await t.rejects(verify(Buffer.concat([bytes, Buffer.of(0)])), { message: /extra data/ })
  await t.rejects(verify(Buffer.from('not this')), { name: 'SnapshotError' })
  await t.rejects(verify(bytes, new Uint8Array(32)), { message: /another federation/ })
})

t.test('reports an invalid manifest chain as such', async (t) => {
  const other = extendFederation(testFederation(1, undefined, 'other'))
  const manifests = () => [first.chain[0], ...other.chain.slice(1)]
  for (const certificates of [source.certificates, () => [].values()]) {
    const whole = Buffer.concat([...encodeSnapshotWithHash({ manifests, certificates })])
    await t.rejects(verify(whole), { name: 'SnapshotError', message: /The chain of manifests/ })
  }
})

t.test("detects a forged certificate even if the snapshot's hash is right", async (t) => {
  const other = testFederation(1, undefined, 'other')
  const forged = encodeCertificate(certify(other, claimName(other, 'ada')))
  const whole = Buffer.concat([
    ...encodeSnapshotWithHash({
      ...source,
      certificates: () => [...certificates, forged].values(),
    }),
  ])
  await t.rejects(verify(whole), { name: 'SnapshotError', message: /Certificate 4 is not valid/ })
})
