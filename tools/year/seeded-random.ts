/**
 * Seeded randomness, which can also replace the random sources of this process, so that the same seed gives the same
 * run. It must never be used for real secrets.
 */
import nodeCrypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

export interface SeededRandom {
  /** Returns a random integer from 0 up to, but not including, `bound`. */
  below(bound: number): number
  /** Returns true with a probability of 1 in `times`. */
  oneIn(times: number): boolean
  pick<Item>(items: readonly Item[]): Item | undefined
}

/** Returns a Mulberry32 generator of unsigned 32-bit integers. */
function mulberry32(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return (mixed ^ (mixed >>> 14)) >>> 0
  }
}

export function createSeededRandom(seed: number): SeededRandom {
  const next = mulberry32(seed)
  const below = (bound: number) => Math.floor((next() / 2 ** 32) * bound)
  return {
    below,
    oneIn: (times) => below(1_000_000) * times < 1_000_000,
    pick: (items) => items[below(items.length)],
  }
}

/**
 * Replaces the random sources of this process (`Math.random`, WebCrypto and `node:crypto`), so that random numbers and
 * keys derive from the seed.
 */
export function seedGlobalRandomness(seed: number): void {
  const next = mulberry32(seed)
  const fill = <View extends ArrayBufferView>(view: View): View => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
    for (let at = 0, number = 0; at < bytes.length; at++, number >>>= 8) {
      if (at % 4 === 0) number = next()
      bytes[at] = number
    }
    return view
  }
  Math.random = () => next() / 2 ** 32
  Object.defineProperty(globalThis.crypto, 'getRandomValues', { value: fill })
  const { subtle } = globalThis.crypto
  Object.defineProperty(subtle, 'generateKey', {
    value: (algorithm: EcKeyGenParams, isExtractable: boolean, usages: KeyUsage[]) =>
      deriveKeyPair(fill(new Uint8Array(32)), { algorithm, isExtractable, usages }),
  })
  Object.assign(nodeCrypto, {
    randomBytes: (length: number) => fill(Buffer.alloc(length)),
    randomInt: (from: number, to?: number) => {
      const [first, bound] = to === undefined ? [0, from] : [from, to]
      return first + Math.floor(((next() * 2 ** 21 + (next() >>> 11)) / 2 ** 53) * (bound - first))
    },
  })
  syncBuiltinESMExports()
}

/**
 * Derives a WebCrypto key pair from seeded bytes. It supports only P-256, the only kind of key that Rookery generates
 * with WebCrypto.
 */
async function deriveKeyPair(
  secret: Uint8Array,
  request: {
    readonly algorithm: EcKeyGenParams
    readonly isExtractable: boolean
    readonly usages: readonly KeyUsage[]
  },
): Promise<CryptoKeyPair> {
  const { algorithm, isExtractable, usages } = request
  if (algorithm.namedCurve !== 'P-256')
    throw new Error(`Nobody draws keys of ${algorithm.name} here.`)
  const curve = nodeCrypto.createECDH('prime256v1')
  curve.setPrivateKey(secret)
  const point = curve.getPublicKey()
  const x = point.subarray(1, 33).toString('base64url')
  const y = point.subarray(33).toString('base64url')
  const publicKey = { kty: 'EC', crv: 'P-256', x, y }
  const d = Buffer.from(secret).toString('base64url')
  const isPublic = (usage: KeyUsage) => usage === 'verify'
  const { subtle } = globalThis.crypto
  return {
    publicKey: await subtle.importKey('jwk', publicKey, algorithm, true, usages.filter(isPublic)),
    privateKey: await subtle.importKey(
      'jwk',
      { ...publicKey, d },
      algorithm,
      isExtractable,
      usages.filter((usage) => !isPublic(usage)),
    ),
  }
}
