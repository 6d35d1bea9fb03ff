/** The encryption of secrets at rest: AES-256-GCM under a key that scrypt derives from a passphrase. */

/**
 * The parameters of scrypt (RFC 7914), which set the cost of guessing a passphrase. Each attempt needs 128 * blockSize
 * * 2^costLog2 bytes of memory, and `parallelism` multiplies the work.
 */
export interface ScryptCost {
  readonly costLog2: number
  readonly blockSize: number
  readonly parallelism: number
}

/**
 * The default cost needs 128 MiB, and takes a third of a second in Node.js or a few seconds in a browser. That is
 * expensive for guessing, but acceptable once per command.
 */
export const scryptCostDefault: ScryptCost = { costLog2: 17, blockSize: 8, parallelism: 1 }

/** The highest cost that a backup may specify, which is twice what any version writes. */
const backupMemoryMax = 2 * scryptMemoryBytesOf(scryptCostDefault)

/** Returns the memory that scrypt needs in bytes, multiplied by its parallelism. */
export function scryptMemoryBytesOf({ costLog2, blockSize, parallelism }: ScryptCost): number {
  return 128 * blockSize * 2 ** costLog2 * parallelism
}

/**
 * Whether a cost read from a file is within the limit. A tampered file could otherwise make the program compute for
 * minutes, or run out of memory.
 */
export function isAcceptableCost(cost: ScryptCost): boolean {
  const { costLog2, blockSize, parallelism } = cost
  return (
    Math.min(costLog2, blockSize, parallelism) >= 1 && scryptMemoryBytesOf(cost) <= backupMemoryMax
  )
}

export const saltBytes = 16
export const sealingKeyBytes = 32
export const nonceBytes = 12
export const tagBytes = 16
/** The number of bytes that encryption adds to the content. */
export const sealOverheadBytes = nonceBytes + tagBytes

/**
 * Key derivation and authenticated encryption. Node.js uses a fast native implementation (`sealing.ts`), and browsers
 * use one in plain JavaScript (`portable-sealing.ts`).
 */
export interface Cipher {
  /**
   * Derives a key from a passphrase with scrypt.
   * @param passphrase It is normalized here (NFKC), so that different keyboards produce the same key.
   * @returns The 32-byte key.
   * @throws RangeError if there is not enough memory
   */
  deriveKey(passphrase: string, salt: Uint8Array, cost: ScryptCost): Promise<Uint8Array>
  /**
   * Encrypts the content to nonce || ciphertext || tag. The label is authenticated, so that one encrypted key cannot be
   * substituted for another.
   */
  seal(sealingKey: Uint8Array, content: Uint8Array, label: string): Uint8Array
  /** Decrypts the output of `seal`. Returns undefined if the key or label is wrong, or the data was changed. */
  unseal(sealingKey: Uint8Array, sealed: Uint8Array, label: string): Uint8Array | undefined
}
