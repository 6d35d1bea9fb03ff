/** The cipher for homes on disk, which uses the native crypto module of Node.js. */
import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto'
import { unlessAborted } from '../core/deadlines.js'
import { type Cipher, nonceBytes, type ScryptCost, sealingKeyBytes, tagBytes } from './cipher.js'

export const nativeCipher: Cipher = { deriveKey: deriveSealingKey, seal, unseal }

/**
 * Returns the native cipher with an abortable key derivation: `deriveKey` throws ClientError `aborted` when the signal
 * aborts.
 */
export function cipherWithAbortableKdf(signal: AbortSignal | undefined): Cipher {
  return {
    ...nativeCipher,
    deriveKey: (passphrase, salt, cost) =>
      unlessAborted(deriveSealingKey(passphrase, salt, cost), signal),
  }
}

let runningDerivations = 0

/** Whether a key derivation is still running. It cannot be cancelled, and `process.exit` waits for it. */
export function isDerivingKey(): boolean {
  return runningDerivations > 0
}

/** Implements `Cipher.deriveKey`. */
export async function deriveSealingKey(
  passphrase: string,
  salt: Uint8Array,
  cost: ScryptCost,
): Promise<Uint8Array> {
  runningDerivations += 1
  try {
    return await deriveScryptKey(passphrase, salt, cost)
  } finally {
    runningDerivations -= 1
  }
}

function deriveScryptKey(
  passphrase: string,
  salt: Uint8Array,
  { costLog2, blockSize, parallelism }: ScryptCost,
): Promise<Uint8Array> {
  const N = 2 ** costLog2
  const options = { N, r: blockSize, p: parallelism, maxmem: 256 * (N + parallelism) * blockSize }
  return new Promise((resolve, reject) => {
    scrypt(passphrase.normalize('NFKC'), salt, sealingKeyBytes, options, (error, key) => {
      if (error === null) resolve(new Uint8Array(key))
      else reject(error)
    })
  })
}

/** Implements `Cipher.seal`. */
export function seal(sealingKey: Uint8Array, content: Uint8Array, label: string): Uint8Array {
  const nonce = randomBytes(nonceBytes)
  const cipher = createCipheriv('aes-256-gcm', sealingKey, nonce)
  cipher.setAAD(Buffer.from(label))
  return Buffer.concat([nonce, cipher.update(content), cipher.final(), cipher.getAuthTag()])
}

/** Implements `Cipher.unseal`. */
export function unseal(
  sealingKey: Uint8Array,
  sealed: Uint8Array,
  label: string,
): Uint8Array | undefined {
  if (sealed.length < nonceBytes + tagBytes) return undefined
  const nonce = sealed.subarray(0, nonceBytes)
  const decipher = createDecipheriv('aes-256-gcm', sealingKey, nonce, { authTagLength: tagBytes })
  decipher.setAAD(Buffer.from(label))
  decipher.setAuthTag(sealed.subarray(sealed.length - tagBytes))
  try {
    const content = decipher.update(sealed.subarray(nonceBytes, sealed.length - tagBytes))
    return new Uint8Array(Buffer.concat([content, decipher.final()]))
  } catch {
    return undefined
  }
}
