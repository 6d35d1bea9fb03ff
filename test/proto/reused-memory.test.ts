/**
 * Encoding and hashing reuse buffers. These tests check that earlier content and earlier failures never leak into a
 * result.
 */
import { createHash } from 'node:crypto'
import t from 'tap'
import { asPlainUint8Array, concatBytes } from '../../proto/basics/bytes.js'
import { decodeCanonical, encode } from '../../proto/codec.js'
import { sha256, sha256OfParts } from '../../proto/signatures/sha256.js'
import * as wire from '../../proto/wire.js'

/** Lengths whose prefix takes one byte or two, and one that exceeds the size of a reused writer. */
const lengths = [0, 1, 100, 200, 3_000, 100_000, 200, 0]
const pathOf = (length: number) => [new Uint8Array(32).fill(7), new Uint8Array(length).fill(9)]

t.test('an encoding is unaffected by earlier and later ones', async (t) => {
  const encoded = lengths.map((length) => encode(wire.VoteProof, { path: pathOf(length) }))
  for (const [i, bytes] of encoded.entries()) {
    t.strictSame(bytes, wire.VoteProof.encode({ path: pathOf(lengths[i] ?? 0) }).finish())
    t.strictSame(
      decodeCanonical(wire.VoteProof, bytes, 200_000, 'Proof').path,
      pathOf(lengths[i] ?? 0),
    )
  }
})

t.test('a failed encoding does not affect the next', async (t) => {
  const proof = { leafCount: 3, path: pathOf(40) }
  const expected = encode(wire.VoteProof, proof)
  const registration = {
    registration: new Uint8Array(50),
    get signature(): Uint8Array {
      throw new Error('Not there')
    },
  }
  t.throws(() => encode(wire.Certificate, { registration }), /Not there/)
  t.strictSame(encode(wire.VoteProof, proof), expected)
  t.throws(() => decodeCanonical(wire.VoteProof, Uint8Array.of(0x0a, 9), 100, 'Proof'), /Proof/)
  t.strictSame(decodeCanonical(wire.VoteProof, expected, 100, 'Proof').path, proof.path)
})

t.test('an encoding nested within another corrupts neither', async (t) => {
  const inner = { leafCount: 5, path: pathOf(300) }
  const outer = {
    leafCount: 9,
    get path() {
      return [encode(wire.VoteProof, inner)]
    },
  }
  const innerBytes = wire.VoteProof.encode(inner).finish()
  const expected = wire.VoteProof.encode({ leafCount: 9, path: [innerBytes] }).finish()
  t.strictSame(encode(wire.VoteProof, outer), expected)
  t.strictSame(encode(wire.VoteProof, outer), expected)
})

t.test('the hash of several parts equals the hash of their concatenation', async (t) => {
  const parts = (length: number) => [
    Uint8Array.of(1),
    new Uint8Array(length).fill(length & 0xff),
    new Uint8Array(),
    Uint8Array.of(2, 3),
  ]
  for (const length of [0, 31, 64, 508, 509, 510, 2_000, 64, 0]) {
    const whole = concatBytes(...parts(length))
    const expected = asPlainUint8Array(createHash('sha256').update(whole).digest())
    t.strictSame(sha256OfParts(...parts(length)), expected, `${length}`)
    t.strictSame(sha256(whole), expected)
  }
  const first = sha256OfParts(Uint8Array.of(1))
  sha256OfParts(Uint8Array.of(2))
  t.strictSame(first, sha256(Uint8Array.of(1)), 'a hash is not the memory of the next')
})
