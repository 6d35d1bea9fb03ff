/** Tests digests over ranges of the certified set. See docs/protocol/peer-wire.md, "Digest of a range". */
import { sha256 } from '@noble/hashes/sha2.js'
import t from 'tap'
import { rangeSetOf } from '../../cluster/rules/range-set.js'
import { asciiBytes, bytesToHex, compareBytes, concatBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { pair, somePairs } from './certified-pairs.js'

/**
 * A reference implementation of the digest without stored trees: leaf hashes are combined where the bits of their slots
 * diverge.
 */
function plainDigest(sorted: readonly CertifiedSlot[], bit = 0): Uint8Array {
  const [only] = sorted
  if (only === undefined) return sha256(new Uint8Array())
  if (sorted.length === 1) {
    const domain = concatBytes(Uint8Array.of(0xff), asciiBytes('rookery/1/certified-leaf\0'))
    const fields = [Uint8Array.of(10, 32), only.slot, Uint8Array.of(18, 32), only.id]
    return sha256(concatBytes(Uint8Array.of(0), domain, ...fields))
  }
  const isRight = ({ slot }: CertifiedSlot) => ((slot[bit >> 3] ?? 0) & (128 >> (bit & 7))) !== 0
  const left = sorted.filter((one) => !isRight(one))
  const right = sorted.filter(isRight)
  if (left.length === 0 || right.length === 0) return plainDigest(sorted, bit + 1)
  const sides = [plainDigest(left, bit + 1), plainDigest(right, bit + 1)]
  return sha256(concatBytes(Uint8Array.of(1), ...sides))
}

t.test(
  'a digest matches the reference implementation, regardless of insertion order',
  async (t) => {
    const sorted = [...somePairs].sort((a, b) => compareBytes(a.slot, b.slot))
    const set = rangeSetOf(somePairs)
    for (const prefix of ['', '0', '7f', 'a', 'ab', 'abcdef0123', 'abcdef01234', 'a'.repeat(63)]) {
      const inside = sorted.filter(({ slot }) => bytesToHex(slot).startsWith(prefix))
      t.strictSame(set.pairs(prefix), inside, `the pairs of '${prefix}', by rising slot`)
      t.strictSame(set.summary(prefix), { count: inside.length, digest: plainDigest(inside) })
    }
    t.strictSame(rangeSetOf(sorted).summary(''), set.summary(''))
    t.strictSame(rangeSetOf([...sorted].reverse()).summary(''), set.summary(''))
  },
)

t.test(
  'rejects a duplicate slot, and adding a pair leaves the original set unchanged',
  async (t) => {
    const set = rangeSetOf([pair('a'), pair('b')])
    const before = set.summary('')
    t.throws(() => set.with(pair('a')), RangeError)
    t.throws(() => set.with(pair('a', 'another')), RangeError)
    t.equal(set.with(pair('c')).count, 3)
    t.equal(set.count, 2)
    t.strictSame(set.summary(''), before)
    t.notSame(set.with(pair('c')).summary('').digest, before.digest)
  },
)
