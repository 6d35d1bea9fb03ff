/** Tests blind signatures against published vectors, to show that any BLS library can verify tickets. */
import { readFileSync } from 'node:fs'
import { bls12_381 as bls } from '@noble/curves/bls12-381.js'
import { hexToBytes } from '@noble/hashes/utils.js'
import t from 'tap'
import { loadBlsVerifier } from '../../client/platform/native/bls-verifier.js'
import {
  blind,
  blindSignerFromSeeds,
  combineAndUnblindSignatures,
  expectValidBlindedPoint,
  isSignedBy,
  scalarSeedBytes,
  signBlinded,
} from '../../proto/polls/blind-signatures.js'
import { labelBytes } from '../support/federation.js'

interface Vectors {
  readonly hashes: {
    readonly domain: string
    readonly cases: readonly {
      readonly message: string
      readonly x: string[]
      readonly y: string[]
    }[]
  }
  readonly signatures: {
    readonly signers: readonly { readonly secret: string; readonly publicKey: string }[]
    readonly cases: readonly {
      readonly signers: readonly number[]
      readonly message: string
      readonly signature: string
    }[]
    readonly noPoint: string
  }
}

const { hashes, signatures } = JSON.parse(
  readFileSync(new URL('../../../test/vectors/bls.json', import.meta.url), 'utf8'),
) as Vectors

t.test('messages hash to the curve points of RFC 9380', async (t) => {
  t.equal(hashes.cases.length, 5)
  for (const { message, x, y } of hashes.cases) {
    const hashed = bls.G2.hashToCurve(new TextEncoder().encode(message), { DST: hashes.domain })
    const point = hashed.toAffine()
    const written = ({ c0, c1 }: typeof point.x) =>
      [c0, c1].map((part) => part.toString(16).padStart(96, '0'))
    t.strictSame([written(point.x), written(point.y)], [x, y], message.slice(0, 20))
  }
})

t.test('unblinded signatures match the published ones', async (t) => {
  const signers = signatures.signers.map(({ secret, publicKey }) => {
    // A seed is the secret minus 1, because secrets start at 1 and seeds at 0.
    const seed = (BigInt(`0x${secret}`) - 1n).toString(16).padStart(2 * scalarSeedBytes, '0')
    const signer = blindSignerFromSeeds(hexToBytes(seed))
    t.strictSame(signer.publicKey, hexToBytes(publicKey))
    return signer
  })
  const checks = [isSignedBy, loadBlsVerifier().check]
  t.not(checks[0], checks[1], 'nodes have a check of their own')
  for (const one of signatures.cases) {
    const message = hexToBytes(one.message)
    const asked = signers.filter((_, i) => one.signers.includes(i))
    const blinded = blind(message, labelBytes('factor', scalarSeedBytes))
    const signature = combineAndUnblindSignatures(
      asked.map((signer) => signBlinded(signer, blinded.point)),
      blinded,
    )
    t.strictSame(signature, hexToBytes(one.signature))
    const keys = asked.map(({ publicKey }) => publicKey)
    const [other = new Uint8Array()] = signers.map(({ publicKey }) => publicKey).reverse()
    for (const check of checks) {
      t.ok(check(keys, message, signature))
      t.notOk(check([...keys, other], message, signature), 'nobody has signed who has not')
    }
  }
})

t.test('refuses the published invalid point', async (t) => {
  const noPoint = hexToBytes(signatures.noPoint)
  t.equal(noPoint.length, 96)
  t.throws(() => expectValidBlindedPoint(noPoint), { code: 'malformed' })
})
