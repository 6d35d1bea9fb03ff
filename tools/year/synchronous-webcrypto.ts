/**
 * Computes the part of WebCrypto that Rookery uses on this thread. Handing an operation to another thread, and through
 * the deterministic scheduler, costs far more than the operation itself. The results are the same.
 */
import {
  createCipheriv,
  createDecipheriv,
  createECDH,
  createHmac,
  hash,
  hkdfSync,
  randomBytes,
} from 'node:crypto'
import { nodeSignatures } from '../../node/keys/signatures.js'

/** Takes the place of a `CryptoKey`. */
export interface PlainKey {
  /** The secret of a symmetric key, or the uncompressed public point of either key of a P-256 pair. */
  readonly bytes: Uint8Array
  readonly jwk?: JsonWebKey
}

const tagBytes = 16

export function bytesOf(data: BufferSource = new Uint8Array()): Uint8Array {
  if (data instanceof Uint8Array) return data
  return ArrayBuffer.isView(data)
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data)
}

function bufferOf(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer
}

function hmacOf(key: PlainKey, data: BufferSource): Buffer {
  return createHmac('sha256', key.bytes).update(bytesOf(data)).digest()
}

function cipherNameOf({ bytes }: PlainKey): 'aes-128-gcm' | 'aes-256-gcm' {
  return bytes.length === 16 ? 'aes-128-gcm' : 'aes-256-gcm'
}

function expectAlgorithm(algorithm: AlgorithmIdentifier, expected: string): void {
  const name = typeof algorithm === 'string' ? algorithm : algorithm.name
  if (name !== expected) throw new Error(`The simulation does not implement ${name}.`)
}

const curve = createECDH('prime256v1')

function privateKeyOf(scalar: Uint8Array): PlainKey {
  curve.setPrivateKey(scalar)
  const bytes = curve.getPublicKey()
  const [x, y] = [bytes.toString('base64url', 1, 33), bytes.toString('base64url', 33)]
  return {
    bytes,
    jwk: { kty: 'EC', crv: 'P-256', x, y, d: Buffer.from(scalar).toString('base64url') },
  }
}

/** The further operations of HPKE. The year replaces HPKE, and so does not need them. */
export const synchronousHpkeOperations = {
  async generateKey(
    algorithm: AlgorithmIdentifier,
  ): Promise<Record<'publicKey' | 'privateKey', PlainKey>> {
    expectAlgorithm(algorithm, 'ECDH')
    const privateKey = privateKeyOf(randomBytes(32))
    return { publicKey: { bytes: privateKey.bytes }, privateKey }
  },
  async deriveBits(
    algorithm: HkdfParams | { readonly name: string; readonly public: PlainKey },
    key: PlainKey,
    bits: number,
  ): Promise<ArrayBuffer> {
    expectAlgorithm(algorithm, 'public' in algorithm ? 'ECDH' : 'HKDF')
    if (!('public' in algorithm))
      return hkdfSync(
        'sha256',
        key.bytes,
        bytesOf(algorithm.salt),
        bytesOf(algorithm.info),
        bits / 8,
      )
    curve.setPrivateKey(key.jwk?.d ?? '', 'base64url')
    return bufferOf(curve.computeSecret(algorithm.public.bytes))
  },
}

export const synchronousSubtle = {
  async importKey(format: string, data: BufferSource | JsonWebKey): Promise<PlainKey> {
    if (format === 'raw') return { bytes: Buffer.from(bytesOf(data as BufferSource)) }
    // The HPKE library writes a fixed header, and then the scalar.
    if (format === 'pkcs8') return privateKeyOf(bytesOf(data as BufferSource).subarray(-32))
    expectAlgorithm(format, 'jwk')
    const jwk = data as JsonWebKey
    const coordinates = [jwk.x, jwk.y].map((text = '') => Buffer.from(text, 'base64url'))
    return { bytes: Buffer.concat([Uint8Array.of(4), ...coordinates]), jwk }
  },
  async exportKey(format: string, key: PlainKey): Promise<ArrayBuffer | JsonWebKey> {
    return format === 'raw' ? bufferOf(key.bytes) : { ...key.jwk }
  },
  async digest(algorithm: AlgorithmIdentifier, data: BufferSource): Promise<ArrayBuffer> {
    expectAlgorithm(algorithm, 'SHA-256')
    return bufferOf(hash('sha256', bytesOf(data), 'buffer'))
  },
  async sign(
    algorithm: AlgorithmIdentifier,
    key: PlainKey,
    data: BufferSource,
  ): Promise<ArrayBuffer> {
    expectAlgorithm(algorithm, 'HMAC')
    return bufferOf(hmacOf(key, data))
  },
  async verify(
    algorithm: AlgorithmIdentifier,
    key: PlainKey,
    signature: BufferSource,
    data: BufferSource,
  ): Promise<boolean> {
    if (algorithm === 'HMAC') return hmacOf(key, data).equals(bytesOf(signature))
    expectAlgorithm(algorithm, 'ECDSA')
    const compressed = Buffer.from(key.bytes.subarray(0, 33))
    compressed[0] = 2 + ((key.bytes[64] ?? 0) & 1)
    return nodeSignatures.verifyP256(compressed, bytesOf(data), bytesOf(signature))
  },
  async encrypt(algorithm: AesGcmParams, key: PlainKey, data: BufferSource): Promise<ArrayBuffer> {
    expectAlgorithm(algorithm, 'AES-GCM')
    const cipher = createCipheriv(cipherNameOf(key), key.bytes, bytesOf(algorithm.iv))
    cipher.setAAD(bytesOf(algorithm.additionalData))
    const sealed = new Uint8Array(data.byteLength + tagBytes)
    sealed.set(cipher.update(bytesOf(data)))
    cipher.final()
    sealed.set(cipher.getAuthTag(), data.byteLength)
    return sealed.buffer
  },
  async decrypt(algorithm: AesGcmParams, key: PlainKey, data: BufferSource): Promise<ArrayBuffer> {
    expectAlgorithm(algorithm, 'AES-GCM')
    const sealed = bytesOf(data)
    const decipher = createDecipheriv(cipherNameOf(key), key.bytes, bytesOf(algorithm.iv), {
      authTagLength: tagBytes,
    })
    decipher.setAAD(bytesOf(algorithm.additionalData)).setAuthTag(sealed.subarray(-tagBytes))
    const content = decipher.update(sealed.subarray(0, -tagBytes))
    decipher.final()
    return bufferOf(content)
  },
}
