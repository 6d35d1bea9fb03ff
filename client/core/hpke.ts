/** Decrypts HPKE messages with a locally stored private key. hpke-suite.ts has the cipher suite. */
import type { CipherSuite } from '@hpke/core'

/**
 * Decrypts an HPKE message (base mode) that was sealed for one key.
 * @param encapsulated The encapsulated key, 65 bytes.
 * @param info The HPKE `info` to which the ciphertext is bound.
 * @returns The plaintext, or undefined if the message is damaged or was sealed for another key or `info`.
 */
export type Opener = (
  encapsulated: Uint8Array,
  sealed: Uint8Array,
  info: Uint8Array,
) => Promise<Uint8Array | undefined>

/**
 * Creates the HPKE decryption function for a P-256 private key. If the scalar is outside [1, n-1], that function throws
 * when it is used.
 * @param privateKey The secret scalar, 32 bytes big-endian. The returned function keeps a copy of it.
 */
export function createHpkeOpener(privateKey: Uint8Array): Opener {
  const privateBytes = copyToArrayBuffer(privateKey)
  let loading: Promise<{ suite: CipherSuite; recipientKey: CryptoKey }> | undefined
  const load = async () => {
    // The suite is loaded on demand, because most commands hold a key but decrypt nothing.
    const suite = (await import('./hpke-suite.js')).hpkeCipherSuite()
    return { suite, recipientKey: await suite.kem.deserializePrivateKey(privateBytes) }
  }
  return async (encapsulated, sealed, info) => {
    loading ??= load()
    const { suite, recipientKey } = await loading
    try {
      const opened = await suite.open(
        { recipientKey, enc: copyToArrayBuffer(encapsulated), info: copyToArrayBuffer(info) },
        copyToArrayBuffer(sealed),
      )
      return new Uint8Array(opened)
    } catch {
      return undefined
    }
  }
}

/** Copies the bytes into an ArrayBuffer of exactly their length, as @hpke/core requires. */
export function copyToArrayBuffer(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer
}
