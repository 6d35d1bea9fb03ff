/**
 * The only cipher suite that Rookery's groups use, assembled from the primitives of ts-mls. Its `getCiphersuiteImpl`
 * would pull in all other suites, which web pages would then have to load.
 */
import { Aes128Gcm, HkdfSha256 } from '@hpke/core'
import type { CiphersuiteImpl, CiphersuiteName } from 'ts-mls'
import { makeHashImpl } from 'ts-mls/crypto/implementation/default/makeHashImpl.js'
import { makeKdfImpl } from 'ts-mls/crypto/implementation/default/makeKdfImpl.js'
import { makeGenericHpke } from 'ts-mls/crypto/implementation/hpke.js'
import { copyToArrayBuffer } from '../../core/hpke.js'
import { hpkeCipherSuite } from '../../core/hpke-suite.js'

export const suiteName = 'MLS_128_DHKEMP256_AES128GCM_SHA256_P256' satisfies CiphersuiteName

const algorithms = {
  kem: 'DHKEM-P256-HKDF-SHA256',
  kdf: 'HKDF-SHA256',
  aead: 'AES128GCM',
} as const

/**
 * Returns the implementation of the cipher suite.
 * @param own This device's signature implementation and source of randomness.
 */
export async function createMlsCipherSuite(
  own: Pick<CiphersuiteImpl, 'signature' | 'rng'>,
): Promise<CiphersuiteImpl> {
  return {
    name: suiteName,
    hash: makeHashImpl(crypto.subtle, 'SHA-256'),
    kdf: makeKdfImpl(new HkdfSha256()),
    hpke: await makeGenericHpke(algorithms, { encrypt, decrypt }, hpkeCipherSuite()),
    signature: own.signature,
    rng: own.rng,
  }
}

async function encrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  associated: Uint8Array,
  plain: Uint8Array,
): Promise<Uint8Array> {
  const [iv, data, aad] = [
    copyToArrayBuffer(nonce),
    copyToArrayBuffer(plain),
    copyToArrayBuffer(associated),
  ]
  return new Uint8Array(await aesGcmContextFor(key).seal(iv, data, aad))
}

async function decrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  associated: Uint8Array,
  sealed: Uint8Array,
): Promise<Uint8Array> {
  const [iv, data, aad] = [
    copyToArrayBuffer(nonce),
    copyToArrayBuffer(sealed),
    copyToArrayBuffer(associated),
  ]
  return new Uint8Array(await aesGcmContextFor(key).open(iv, data, aad))
}

function aesGcmContextFor(key: Uint8Array) {
  return new Aes128Gcm().createEncryptionContext(copyToArrayBuffer(key))
}
