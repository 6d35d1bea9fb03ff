/** The native BLS verifier gives the same results as the portable one. */
import t from 'tap'
import { loadBlsVerifier } from '../../client/platform/native/bls-verifier.js'
import { asciiBytes, concatBytes } from '../../proto/basics/bytes.js'
import {
  blind,
  blindSignerFromSeeds,
  combineAndUnblindSignatures,
  isSignedBy,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import { labelBytes } from '../support/federation.js'

t.test('the native and the portable verifier agree', async (t) => {
  const { check, fault } = loadBlsVerifier()
  t.equal(fault, undefined, 'there is native code for this platform')
  t.not(check, isSignedBy)
  const signers = [0, 1, 2].map((i) => blindSignerFromSeeds(labelBytes(`signer ${i}`, 48)))
  const keys = signers.map(({ publicKey }) => publicKey)
  const [key = new Uint8Array()] = keys
  const message = asciiBytes('a ticket')
  const blinded = blind(message, labelBytes('blind', 48))
  const signature = combineAndUnblindSignatures(
    signers.map((one) => signBlinded(one, blinded.point)),
    blinded,
  )
  // The same point with the opposite sign, so that the two keys sum to zero.
  const opposite = key.with(0, (key[0] ?? 0) ^ 0x20)
  const zero = (length: number) => new Uint8Array(length).with(0, 0xc0)
  const outside = new Uint8Array(96).with(0, 0x80).with(95, 2)
  const cases: readonly [boolean, readonly Uint8Array[], Uint8Array, Uint8Array][] = [
    [true, keys, message, signature],
    [true, [...keys].reverse(), message, signature],
    [false, keys.slice(1), message, signature],
    [false, [...keys, key], message, signature],
    [false, keys, asciiBytes('another'), signature],
    [false, keys, message, signature.with(50, (signature[50] ?? 0) ^ 1)],
    [false, keys, message, zero(96)],
    [false, keys, message, outside],
    [false, keys, message, signature.subarray(1)],
    [false, keys, message, concatBytes(signature, signature)],
    [false, [], message, signature],
    [false, [key, opposite], message, zero(96)],
    [false, [key, opposite], message, signature],
    [false, [...keys, zero(48)], message, signature],
    [false, [...keys, new Uint8Array(48)], message, signature],
    [false, [key.subarray(1)], message, signature],
  ]
  for (const [i, [holds, ...given]] of cases.entries()) {
    t.equal(check(...given), holds, `native, case ${i}`)
    t.equal(isSignedBy(...given), holds, `portable, case ${i}`)
  }
})

t.test('without native code, the portable verifier is used', async (t) => {
  const missing = new Error('no such module')
  const { check, fault } = loadBlsVerifier(() => {
    throw missing
  })
  t.equal(check, isSignedBy)
  t.equal(fault, missing)
})
