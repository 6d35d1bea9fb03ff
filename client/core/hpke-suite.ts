import { Aes128Gcm, CipherSuite, DhkemP256HkdfSha256, HkdfSha256 } from '@hpke/core'

/** Returns the RFC 9180 suite for the P-256 keys of registrations: DHKEM(P-256, HKDF-SHA256), HKDF-SHA256, AES-128-GCM. */
export function sealingSuite(): CipherSuite {
  return new CipherSuite({
    kem: new DhkemP256HkdfSha256(),
    kdf: new HkdfSha256(),
    aead: new Aes128Gcm(),
  })
}
