/**
 * Computes WebCrypto's HMACs on this thread. MLS derives every key with them, and handing each to another thread and
 * through the deterministic scheduler costs far more than the hash itself. The results are the same.
 */
import { createHmac } from 'node:crypto'

class HmacKey {
  constructor(
    readonly hash: string,
    readonly secret: Buffer,
  ) {}

  digestOf(data: BufferSource): Buffer {
    return createHmac(this.hash, this.secret).update(bytesOf(data)).digest()
  }
}

function bytesOf(data: BufferSource): Uint8Array {
  return ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data)
}

/** Call this after `installSimulatedTime`. */
export function computeHmacsOnThisThread(): void {
  const { subtle } = globalThis.crypto
  const { importKey, sign, verify } = subtle
  Object.assign(subtle, {
    async importKey(
      format: string,
      data: BufferSource,
      algorithm: HmacImportParams,
      ...others: unknown[]
    ): Promise<unknown> {
      const { name, hash } = algorithm
      if (format === 'raw' && name === 'HMAC' && typeof hash === 'string' && data.byteLength > 0)
        return new HmacKey(hash.replace('SHA-', 'sha'), Buffer.from(bytesOf(data)))
      return Reflect.apply(importKey, subtle, [format, data, algorithm, ...others])
    },
    async sign(
      algorithm: AlgorithmIdentifier,
      key: CryptoKey,
      data: BufferSource,
    ): Promise<ArrayBuffer> {
      if (key instanceof HmacKey) return new Uint8Array(key.digestOf(data)).buffer
      return sign.call(subtle, algorithm, key, data)
    },
    async verify(
      algorithm: AlgorithmIdentifier,
      key: CryptoKey,
      mac: BufferSource,
      data: BufferSource,
    ): Promise<boolean> {
      if (key instanceof HmacKey) return key.digestOf(data).equals(bytesOf(mac))
      return verify.call(subtle, algorithm, key, mac, data)
    },
  })
}
