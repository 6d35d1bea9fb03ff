/** Tests recovery phrases: every owner key survives a round trip, and typos are reported. */

import { p256 } from '@noble/curves/nist.js'
import * as fc from 'fast-check'
import t from 'tap'
import {
  findRecoveryPhraseProblem,
  formatRecoveryPhrase,
  parseRecoveryPhrase,
} from '../../client/library/devices/recovery-phrase.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'

const last = p256.Point.Fn.ORDER - 1n
const sample = 0x5b1de9d4c8a07f3366e2914bd0c7fa851902e6bb7d48f51c3aa96e0472d8cf13n
const keyOf = (scalar: bigint) => hexToBytes(scalar.toString(16).padStart(64, '0'))

t.test('every valid key is recovered from its phrase', async (t) => {
  const comesBack = (scalar: bigint) => {
    const key = keyOf(scalar)
    const words = formatRecoveryPhrase(key)
    const isSame = bytesToHex(parseRecoveryPhrase(words)) === bytesToHex(key)
    return isSame && words.split(' ').length === 24
  }
  for (const scalar of [1n, 2n, 255n, 1n << 200n, last]) t.ok(comesBack(scalar), `${scalar}`)
  await fc.assert(fc.property(fc.bigInt({ min: 1n, max: last }), comesBack), { seed: 1 })
})

t.test('rejects numbers that are not valid keys, even with a correct checksum', async (t) => {
  for (const scalar of [0n, last + 1n, (1n << 256n) - 1n]) {
    t.strictSame(findRecoveryPhraseProblem(formatRecoveryPhrase(keyOf(scalar))), {
      kind: 'checksum',
    })
  }
})

t.test('accepts abbreviated, numbered and upper-case words', async (t) => {
  const key = keyOf(sample)
  const words = formatRecoveryPhrase(key).split(' ')
  const typed = [
    words.map((word) => word.slice(0, 4)).join(' '),
    words.map((word, i) => `${i + 1}) ${word.toUpperCase()},`).join('\n'),
  ]
  for (const text of typed) t.strictSame(parseRecoveryPhrase(text), key, text)
})

t.test('reports a typo in the phrase', async (t) => {
  const words = formatRecoveryPhrase(keyOf(sample)).split(' ')
  const withWord = (place: number, word: string) => words.with(place - 1, word).join(' ')
  t.strictSame(findRecoveryPhraseProblem(withWord(7, 'abandom')), {
    kind: 'unknown',
    place: 7,
    word: 'abandom',
    nearest: 'abandon',
  })
  t.strictSame(findRecoveryPhraseProblem(words.slice(1).join(' ')), { kind: 'count', count: 23 })
  t.strictSame(findRecoveryPhraseProblem(''), { kind: 'count', count: 0 })
  const [first = '', second = ''] = words
  t.not(first, second)
  t.strictSame(findRecoveryPhraseProblem([second, first, ...words.slice(2)].join(' ')), {
    kind: 'checksum',
  })
  t.throws(() => parseRecoveryPhrase(withWord(1, 'zzz')), {
    code: 'invalid-input',
    message: /Word 1, 'zzz'/,
  })
})
