/** The HPKE suite works in Firefox, whose WebCrypto cannot export a private key that was imported without its public point. */
import { DhkemP256HkdfSha256 } from '@hpke/core'
import { p256 } from '@noble/curves/nist.js'
import t from 'tap'
import { copyToArrayBuffer, createHpkeOpener } from '../../client/core/hpke.js'
import { hpkeCipherSuite } from '../../client/core/hpke-suite.js'

const { subtle } = crypto
const secrets = Array.from({ length: 8 }, (_, i) => new Uint8Array(32).fill(i + 1))

async function derivedBytes(kem: DhkemP256HkdfSha256, secret: Uint8Array): Promise<Uint8Array[]> {
  const { privateKey, publicKey } = await kem.deriveKeyPair(copyToArrayBuffer(secret))
  const keys = [await kem.serializePrivateKey(privateKey), await kem.serializePublicKey(publicKey)]
  return keys.map((key) => new Uint8Array(key))
}

t.test('derives the same keys under the limits of Firefox', async (t) => {
  const expected = await Promise.all(
    secrets.map((secret) => derivedBytes(new DhkemP256HkdfSha256(), secret)),
  )
  const bareKeys = new WeakSet<CryptoKey>()
  const importKey = subtle.importKey.bind(subtle)
  const exportKey = subtle.exportKey.bind(subtle)
  t.capture(subtle, 'importKey', async (...given: Parameters<typeof importKey>) => {
    const key = await importKey(...given)
    if (given[0] === 'pkcs8') bareKeys.add(key)
    return key
  })
  t.capture(subtle, 'exportKey', async (...given: Parameters<typeof exportKey>) => {
    if (bareKeys.has(given[1])) throw new Error('The operation failed.')
    return exportKey(...given)
  })
  const suite = hpkeCipherSuite()

  const signs = new Set(secrets.map((secret) => p256.getPublicKey(secret, true)[0]))
  t.equal(signs.size, 2, 'the keys have points of both signs')
  for (const [i, secret] of secrets.entries()) {
    const point = copyToArrayBuffer(p256.getPublicKey(secret, false))
    const recipientPublicKey = await suite.kem.deserializePublicKey(point)
    const { enc, ct } = await suite.seal(
      { recipientPublicKey },
      copyToArrayBuffer(Uint8Array.of(i)),
    )
    const opened = await createHpkeOpener(secret)(
      new Uint8Array(enc),
      new Uint8Array(ct),
      new Uint8Array(),
    )
    t.strictSame(opened, Uint8Array.of(i), 'a key decrypts')
    const derived = await derivedBytes(suite.kem as DhkemP256HkdfSha256, secret)
    t.strictSame(derived, expected[i], 'a derived pair is that of the library')
  }
})
