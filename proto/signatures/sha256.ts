/**
 * SHA-256, the protocol's only hash. The default implementation is plain JavaScript. A program whose platform has a
 * faster one installs it once at startup with `installSha256Implementation`. All implementations give the same result, so no other code
 * depends on the choice.
 */
import { sha256 as portable } from '@noble/hashes/sha2.js'
import { concatBytes } from '../basics/bytes.js'

export type Sha256 = (bytes: Uint8Array) => Uint8Array

let implementation: Sha256 = portable

/** Returns the SHA-256 of the bytes, which has 32 bytes. */
export const sha256: Sha256 = (bytes) => implementation(bytes)

/**
 * A reusable buffer in which parts are joined for hashing. Allocating an array of more than 64 bytes costs as much as
 * hashing it.
 */
const scratch = new Uint8Array(512)
/** Cached views of the start of `scratch`, indexed by length. */
const scratchViews: Uint8Array[] = []

/** Returns the SHA-256 of the concatenated parts, which has 32 bytes. */
export function sha256OfParts(...parts: readonly Uint8Array[]): Uint8Array {
  let length = 0
  for (const part of parts) length += part.length
  if (length > scratch.length) return sha256(concatBytes(...parts))
  let at = 0
  for (const part of parts) {
    scratch.set(part, at)
    at += part.length
  }
  let all = scratchViews[length]
  if (all === undefined) {
    all = scratch.subarray(0, length)
    scratchViews[length] = all
  }
  return sha256(all)
}

/**
 * Installs a faster implementation.
 * @throws RangeError if it gives a wrong hash for a test input.
 */
export function installSha256Implementation(faster: Sha256): void {
  const probe = Uint8Array.of(0xff, 0x00, 0x7f)
  const [expected, got] = [portable(probe), faster(probe)]
  if (got.length !== expected.length || expected.some((byte, i) => got[i] !== byte)) {
    throw new RangeError('This is not SHA-256')
  }
  implementation = faster
}
