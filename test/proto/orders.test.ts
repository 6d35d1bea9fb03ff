import t from 'tap'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { encode } from '../../proto/codec.js'
import { catchRefusal } from '../../proto/errors.js'
import * as limits from '../../proto/limits.js'
import { decodeOrderEntry, encodeOrderEntry, type OrderEntry } from '../../proto/orders/entry.js'
import { supersedes } from '../../proto/orders/header.js'
import {
  decodeOrder,
  encodeOrder,
  encodeOrderProof,
  type Order,
  verifyOrder,
} from '../../proto/orders/order.js'
import { openMemberLabel, openNameOrder, openOrderProof } from '../../proto/orders/proof.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import * as wire from '../../proto/wire.js'
import { extendFederation, labelBytes, testFederation, testTimeMs } from '../support/federation.js'
import { signOrderWithKeys, testOrder, testOrderProof } from '../support/orders.js'
import { recoverFederation } from '../support/recovered-federation.js'

const four = testFederation(4)
const { chain, federationId, members } = four
const suspend = (name: string) => ({ kind: 'suspend', name, reason: 'spam' }) as const
const nodeKey = labelBytes('node')
const label = { kind: 'label', nodeKey, label: 'Café Zürich', contact: 'ops@example.org' } as const
const salt = labelBytes('salt', 16)
const codeOf = (run: () => unknown) => catchRefusal(run)?.code
const many = (count: number) => Array.from({ length: count }, (_, i) => suspend(`name${i}`))

t.test('a proof shows one entry with the time and id of its order, and no other', async (t) => {
  const entries: OrderEntry[] = [suspend('mallory'), { kind: 'lift', name: 'trent' }, label]
  const order = decodeOrder(encodeOrder(testOrder(four, entries)))
  t.strictSame(verifyOrder(order, chain, portableSignatures).entries, entries)
  for (const [index, entry] of entries.entries()) {
    const proof = encodeOrderProof(order, index)
    const expected = { ...entry, epoch: 0, issuedAtMs: testTimeMs, id: order.id }
    t.strictSame(openOrderProof(proof, chain, portableSignatures), expected)
    t.equal(Buffer.from(proof).includes('mallory'), index === 0)
  }
  const [ofName, ofMember] = [encodeOrderProof(order, 0), encodeOrderProof(order, 2)]
  t.equal(openNameOrder(ofName, 'mallory', chain, portableSignatures).kind, 'suspend')
  t.equal(openMemberLabel(ofMember, chain, portableSignatures).contact, label.contact)
  const otherSubjects = [
    () => openNameOrder(ofName, 'trent', chain, portableSignatures),
    () => openNameOrder(ofMember, 'trent', chain, portableSignatures),
    () => openMemberLabel(ofName, chain, portableSignatures),
  ]
  t.strictSame(otherSubjects.map(codeOf), ['malformed', 'malformed', 'malformed'])
})

t.test("an order needs a quorum of its own epoch's voting keys", async (t) => {
  const later = extendFederation(four)
  const header = { federationId, epoch: 0, issuedAtMs: testTimeMs }
  const signedBy = (keys: Parameters<typeof signOrderWithKeys>[2]) =>
    signOrderWithKeys(header, [suspend('mallory')], keys)
  const valid = testOrder(four, [suspend('mallory')])
  const three = members.slice(0, 3)
  const cases: [string, Order, string | undefined][] = [
    ['an earlier epoch', valid, undefined],
    ['two of four', { ...valid, approvals: valid.approvals.slice(1) }, 'bad-signature'],
    ['node keys', signedBy(three.map(({ node }) => node)), 'bad-signature'],
    ['keys of another epoch', signedBy(three.map((one) => one.voting(1))), 'bad-signature'],
    ['another time', { ...valid, issuedAtMs: testTimeMs + 1 }, 'bad-signature'],
    ['an unknown epoch', { ...valid, epoch: 2 }, 'unknown-epoch'],
    [
      'one member three times',
      { ...valid, approvals: three.flatMap(() => valid.approvals.slice(0, 1)) },
      'malformed',
    ],
  ]
  for (const [why, order, code] of cases) {
    const uses = [
      () => verifyOrder(decodeOrder(encodeOrder(order)), later.chain, portableSignatures),
      () => openOrderProof(encodeOrderProof(order, 0), later.chain, portableSignatures),
    ]
    t.strictSame(uses.map(codeOf), [code, code], why)
  }
  const foreign = testOrder({ ...four, federationId: labelBytes('other') }, [suspend('mallory')])
  const uses = [
    () => verifyOrder(foreign, chain, portableSignatures),
    () => openOrderProof(encodeOrderProof(foreign, 0), chain, portableSignatures),
  ]
  t.strictSame(uses.map(codeOf), ['wrong-federation', 'bad-signature'])
})

t.test('a recovery invalidates the orders of earlier epochs', async (t) => {
  const recovered = recoverFederation(four)
  const codes = [four, recovered].flatMap((federation) => {
    const order = testOrder(federation, [suspend('mallory')])
    return [
      codeOf(() => verifyOrder(order, recovered.chain, portableSignatures)),
      codeOf(() => openOrderProof(encodeOrderProof(order, 0), recovered.chain, portableSignatures)),
    ]
  })
  t.strictSame(codes, ['old-epoch', 'old-epoch', undefined, undefined])
})

t.test('a proof cannot be moved to another entry', async (t) => {
  const proof = wire.OrderProof.decode(testOrderProof(four, suspend('mallory')))
  proof.entry = encodeOrderEntry(suspend('alice'), salt)
  const forged = encode(wire.OrderProof, proof)
  t.throws(() => openOrderProof(forged, chain, portableSignatures), { code: 'bad-signature' })
})

t.test('the later epoch wins, then the later time, and then the higher id', async (t) => {
  const rank = (issuedAtMs: number, id: number) => ({ epoch: 1, issuedAtMs, id: Uint8Array.of(id) })
  const others = [undefined, rank(4, 9), rank(5, 4), rank(5, 5), rank(5, 6), rank(6, 0)]
  const outcomes = others.map((other) => supersedes(rank(5, 5), other))
  t.strictSame(outcomes, [true, true, true, false, false, false])
  t.equal(supersedes(rank(5, 5), { ...rank(9, 9), epoch: 0 }), true)
  t.equal(supersedes(rank(5, 5), { ...rank(1, 1), epoch: 2 }), false)
})

t.test('an order has 1 to 256 entries about different subjects', async (t) => {
  for (const entries of [[], many(257), [suspend('bob'), { kind: 'lift', name: 'bob' } as const]])
    t.throws(() => testOrder(four, entries), { code: 'malformed' })
  t.equal(encodeOrderProof(testOrder(four, many(1)), 0).length, 246)
  t.equal(encodeOrderProof(testOrder(four, many(256)), 0).length, 519)
})

t.test('the largest entries and orders fit their limits', async (t) => {
  const longest = { ...label, label: '語'.repeat(40), contact: '語'.repeat(100) }
  const entries = many(256).map((_, i) => ({ ...longest, nodeKey: labelBytes(`node ${i}`) }))
  const signature = labelBytes('signature', 64)
  const approvals = Array.from({ length: limits.membersMax }, (_, member) => ({
    member,
    signature,
  }))
  const order = { ...testOrder(four, entries, limits.timeMsMax), approvals }
  t.equal(bytesToHex(decodeOrder(encodeOrder(order)).id), bytesToHex(order.id))
  t.ok(encodeOrderProof(order, 255).length <= limits.orderProofBytesMax)
})

t.test('malformed entries are refused, and unknown reasons are not', async (t) => {
  const decode = (fields: wire.OrderEntry.$Properties) =>
    decodeOrderEntry(encode(wire.OrderEntry, { salt, ...fields }))
  t.strictSame(decode({ name: 'bob', reason: 99 }), { ...suspend('bob'), reason: 'other' })
  t.strictSame(decode({ nodeKey }), { ...label, label: '', contact: '' })
  const unsafe = ['\n', '\x1b', '\x7f', '\x9b', '\u202e', '\u2066', '\u200b', '\u2028', '\u061c']
  const malformed = [
    {},
    { name: 'bob', salt: new Uint8Array(15) },
    { name: 'bob', nodeKey },
    { name: 'bob', label: 'a' },
    { nodeKey, reason: 1 },
    { nodeKey, contact: 'a' },
    { nodeKey, label: 'a'.repeat(41) },
    { nodeKey, label: 'a', contact: 'a'.repeat(101) },
    ...unsafe.flatMap((text) => [
      { nodeKey, label: `a${text}` },
      { nodeKey, label: 'a', contact: text },
    ]),
  ]
  for (const fields of malformed) t.throws(() => decode(fields), { code: 'malformed' })
  t.throws(() => decode({ name: 'Bob' }), { code: 'invalid-name' })
})
