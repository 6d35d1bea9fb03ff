import { Aes128Gcm, CipherSuite, DhkemP256HkdfSha256, HkdfSha256 } from '@hpke/core'
import { p256 } from '@noble/curves/nist.js'
import { asciiBytes } from '../../proto/basics/bytes.js'

/** Returns the RFC 9180 suite for the P-256 keys of registrations: DHKEM(P-256, HKDF-SHA256), HKDF-SHA256, AES-128-GCM. */
export function hpkeCipherSuite(): CipherSuite {
  return new CipherSuite({ kem: new P256Kem(), kdf: new HkdfSha256(), aead: new Aes128Gcm() })
}

const scalarBytes = 32
const empty = new Uint8Array()

/**
 * Gives WebCrypto every private key together with its public point. @hpke/core imports the bare scalar, and Firefox cannot export
 * such a key. The library then guesses the sign of the point, so that half of all keys cannot decrypt there.
 */
class P256Kem extends DhkemP256HkdfSha256 {
  override async deserializePrivateKey(key: ArrayBufferLike | ArrayBufferView): Promise<CryptoKey> {
    const scalar = asUint8Array(key)
    const point = p256.getPublicKey(scalar, false)
    const jwk = {
      kty: 'EC',
      crv: 'P-256',
      d: base64url(scalar),
      x: base64url(point.subarray(1, 1 + scalarBytes)),
      y: base64url(point.subarray(1 + scalarBytes)),
    }
    return this.importKey('jwk', jwk, false)
  }

  /** Implements DeriveKeyPair of RFC 9180, section 7.1.3. */
  override async deriveKeyPair(ikm: ArrayBufferLike | ArrayBufferView): Promise<CryptoKeyPair> {
    const secret = await this._kdf.labeledExtract(empty, asciiBytes('dkp_prk'), asUint8Array(ikm))
    for (let counter = 0; counter < 256; counter++) {
      const info = Uint8Array.of(counter)
      const scalar = asUint8Array(
        await this._kdf.labeledExpand(secret, asciiBytes('candidate'), info, scalarBytes),
      )
      if (!p256.utils.isValidSecretKey(scalar)) continue
      const privateKey = await this.deserializePrivateKey(scalar)
      return { privateKey, publicKey: await this._prim.derivePublicKey(privateKey) }
    }
    throw new Error('No P-256 key can be derived from this secret.')
  }
}

function asUint8Array(bytes: ArrayBufferLike | ArrayBufferView): Uint8Array {
  return ArrayBuffer.isView(bytes)
    ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    : new Uint8Array(bytes)
}

function base64url(bytes: Uint8Array): string {
  const padded = btoa(String.fromCharCode(...bytes))
  return padded.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}
