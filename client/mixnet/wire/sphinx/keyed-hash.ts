import { blake2b } from '@noble/hashes/blake2.js'
import { createBLAKE2b } from 'hash-wasm'

/**
 * BLAKE2b-256 with a 64-byte key. LIONESS needs two such hashes for every hop, each with a fresh key, and node:crypto
 * does not offer it.
 *
 * The implementation in hash-wasm is fast, but creating a keyed hasher costs more than the hash itself. So a single
 * hasher is reused, and each new key is written into its saved state, where the key is the first block. That layout is
 * an internal detail of hash-wasm. When this module loads, it searches for the key's offset and checks the results
 * against noble, and it falls back to noble if they differ.
 */
export type KeyedHash = (key: Uint8Array, data: Uint8Array) => Uint8Array

const keyBytes = 64

export function portableKeyedHash(key: Uint8Array, data: Uint8Array): Uint8Array {
  return blake2b(data, { key, dkLen: 32 })
}

async function savedStateKeyedHash(): Promise<KeyedHash> {
  const marker = Uint8Array.from({ length: keyBytes }, (_, i) => 255 - 3 * i)
  const hasher = await createBLAKE2b(256, marker)
  hasher.init()
  const state = hasher.save()
  const keyOffset = Buffer.from(state).indexOf(marker)
  if (keyOffset < 0) throw new Error('the saved state does not hold the key as one block')
  return (key, data) => {
    state.set(key, keyOffset)
    return hasher.load(state).update(data).digest('binary')
  }
}

/** Whether `hash` gives the same results as noble, including for changing keys and for data that spans many blocks. */
export function agreesWithPortable(hash: KeyedHash): boolean {
  for (const [fill, length] of [
    [1, 1],
    [2, 128],
    [3, 2033],
    [4, 32753],
    [1, 6],
  ] as const) {
    const key = Uint8Array.from({ length: keyBytes }, (_, i) => i * 7 + fill)
    const data = Uint8Array.from({ length }, (_, i) => i * 11 + fill)
    if (Buffer.compare(hash(key, data), portableKeyedHash(key, data)) !== 0) return false
  }
  return true
}

async function bestKeyedHash(): Promise<KeyedHash> {
  try {
    const hash = await savedStateKeyedHash()
    return agreesWithPortable(hash) ? hash : portableKeyedHash
  } catch {
    return portableKeyedHash
  }
}

/** The fastest working implementation. It takes a 64-byte key and returns 32 bytes. */
export const keyedHash: KeyedHash = await bestKeyedHash()
