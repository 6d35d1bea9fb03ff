/** Decrypts with HPKE where a private key is kept. hpke-suite.ts has the cipher suite. */
import type { CipherSuite } from '@hpke/core'

/**
 * Opens what was sealed for one key, in base mode.
 * @param encapsulated 65 bytes
 * @param info what the seal is bound to
 * @returns undefined: not sealed for this key or this info, or damaged
 */
export type Opener = (
  encapsulated: Uint8Array,
  sealed: Uint8Array,
  info: Uint8Array,
) => Promise<Uint8Array | undefined>

/**
 * @param privateKey the secret scalar, 32 bytes big-endian; a copy of it lives as long as the opener
 * @returns an opener that throws, once it is used, for a scalar outside [1, n-1]
 */
export function hpkeOpener(privateKey: Uint8Array): Opener {
  const privateBytes = exactBuffer(privateKey)
  let loading: Promise<{ suite: CipherSuite; recipientKey: CryptoKey }> | undefined
  const load = async () => {
    // Loaded on demand: most commands hold a key, but decrypt nothing.
    const suite = (await import('./hpke-suite.js')).sealingSuite()
    return { suite, recipientKey: await suite.kem.deserializePrivateKey(privateBytes) }
  }
  return async (encapsulated, sealed, info) => {
    loading ??= load()
    const { suite, recipientKey } = await loading
    try {
      const opened = await suite.open(
        { recipientKey, enc: exactBuffer(encapsulated), info: exactBuffer(info) },
        exactBuffer(sealed),
      )
      return new Uint8Array(opened)
    } catch {
      return undefined
    }
  }
}

/** A buffer that holds these bytes and no others, as @hpke/core wants it. */
export function exactBuffer(bytes: Uint8Array): ArrayBuffer {
  return Uint8Array.from(bytes).buffer
}
