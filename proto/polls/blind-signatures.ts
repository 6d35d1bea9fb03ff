/**
 * Blind BLS signatures of several signers over BLS12-381: each signs a point that tells nothing of the message, and the sum of
 * their answers, unblinded, is an ordinary BLS signature by all of them. docs/protocol/polls.md, "Tickets".
 */
import { bls12_381 as bls } from '@noble/curves/bls12-381.js'
import { concatBytes } from '../basics/bytes.js'
import { expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { blsKeyBytes, blsSignatureBytes, keyProofBytes } from '../limits.js'
import { domainHash } from '../signatures/signing.js'

/** RFC 9380 with the suite of Ethereum's signatures, so that every BLS library can check a ticket. */
const DST = 'BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_'
const keys = bls.G1.Point
const signatures = bls.G2.Point
const { Fr } = bls.fields
/** Random bytes of a secret: so many that no remainder is likelier than another. */
export const scalarSeedBytes = 48

type KeyPoint = InstanceType<typeof keys>
type SignaturePoint = InstanceType<typeof signatures>

export interface BlindSigner {
  readonly secret: bigint
  /** 48 bytes. */
  readonly publicKey: Uint8Array
}

/** Returns the signer whose secret is the sum of one share for each seed. @param seeds 48 secret bytes each */
export function blindSigner(...seeds: readonly [Uint8Array, ...Uint8Array[]]): BlindSigner {
  const secret = seeds.reduce((sum, seed) => Fr.add(sum, scalarOf(seed)), 0n)
  return { secret, publicKey: keys.BASE.multiply(secret).toBytes() }
}

/** From 1 on. */
function scalarOf(seed: Uint8Array): bigint {
  return (numberOf(expectLength(seed, scalarSeedBytes, 'Seed')) % (Fr.ORDER - 1n)) + 1n
}

function numberOf(bytes: Uint8Array): bigint {
  return bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
}

// ---------------------------------------------------------------- keys

/**
 * Shows that somebody knows the secret of a key (Schnorr): without it, a liar could choose a key that cancels others. A BLS signature
 * of the key would not do, since blind signers sign any point.
 * @param context what the key is for
 * @param seed 48 random bytes
 */
export function proveKey(
  { secret, publicKey }: BlindSigner,
  context: Uint8Array,
  seed: Uint8Array,
): Uint8Array {
  const random = scalarOf(seed)
  const commitment = keys.BASE.multiply(random).toBytes()
  const answer = Fr.add(random, Fr.mul(challengeOf(context, publicKey, commitment), secret))
  return concatBytes(commitment, Fr.toBytes(answer))
}

export function isKeyProven(
  publicKey: Uint8Array,
  context: Uint8Array,
  proof: Uint8Array,
): boolean {
  if (proof.length !== keyProofBytes) return false
  const key = keyPoint(publicKey)
  const commitment = keyPoint(proof.subarray(0, blsKeyBytes))
  const answer = numberOf(proof.subarray(blsKeyBytes))
  if (key === undefined || commitment === undefined || answer === 0n || answer >= Fr.ORDER) {
    return false
  }
  const challenge = challengeOf(context, publicKey, proof.subarray(0, blsKeyBytes))
  if (challenge === 0n) return false
  // What everybody can see needs no constant time.
  return keys.BASE.multiplyUnsafe(answer).equals(commitment.add(key.multiplyUnsafe(challenge)))
}

function challengeOf(context: Uint8Array, key: Uint8Array, commitment: Uint8Array): bigint {
  return numberOf(domainHash('poll-key', context, key, commitment)) % Fr.ORDER
}

// ---------------------------------------------------------------- signing what is not seen

export interface Blinded {
  /** 96 bytes, which tell nothing of the message. */
  readonly point: Uint8Array
  /** 32 bytes that undo it. */
  readonly factor: Uint8Array
}

/** @param seed 48 random bytes */
export function blind(message: Uint8Array, seed: Uint8Array): Blinded {
  const factor = scalarOf(seed)
  return { point: hashed(message).multiply(factor).toBytes(), factor: Fr.toBytes(factor) }
}

/** @throws RefusedError `malformed` for anything but a point of the group */
export function signBlinded({ secret }: BlindSigner, point: Uint8Array): Uint8Array {
  return blindedPoint(point).multiply(secret).toBytes()
}

/** @throws RefusedError `malformed` for anything but a point of the group */
export function expectBlinded(point: Uint8Array): void {
  blindedPoint(point)
}

function blindedPoint(point: Uint8Array): SignaturePoint {
  const blinded = signaturePoint(point)
  if (blinded === undefined) throw new RefusedError('malformed', 'This is no blinded message.')
  return blinded
}

/** Whether it is what the owner of this key answers to this point. */
export function isAnswerOf(publicKey: Uint8Array, point: Uint8Array, answer: Uint8Array): boolean {
  const blinded = signaturePoint(point)
  return blinded !== undefined && isPaired([publicKey], blinded, answer)
}

/**
 * The signature by all who gave these answers.
 * @throws RefusedError `malformed`
 */
export function unblind(answers: readonly Uint8Array[], { factor }: Blinded): Uint8Array {
  return sumOf(answers)
    .multiply(Fr.inv(numberOf(factor)))
    .toBytes()
}

/** Adds the answers of all shares of a secret, which gives the secret's own answer. Returns undefined if one is not a point. */
export function combineAnswers(answers: readonly Uint8Array[]): Uint8Array | undefined {
  try {
    return sumOf(answers).toBytes()
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function sumOf(answers: readonly Uint8Array[]): SignaturePoint {
  const points = answers.map(signaturePoint)
  const sum = points.reduce<SignaturePoint>((before, point) => {
    if (point === undefined) throw new RefusedError('malformed', 'This is no signed point.')
    return before.add(point)
  }, signatures.ZERO)
  if (sum.is0()) throw new RefusedError('malformed', 'These answers cancel each other.')
  return sum
}

// ---------------------------------------------------------------- checking

/**
 * Whether the owners of all these keys have signed the message. Their proofs were checked before.
 * Slow (some 15 ms): nodes use a native library.
 */
export function isSignedBy(
  publicKeys: readonly Uint8Array[],
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  return isPaired(publicKeys, hashed(message), signature)
}

function isPaired(
  publicKeys: readonly Uint8Array[],
  message: SignaturePoint,
  signature: Uint8Array,
): boolean {
  const signed = signaturePoint(signature)
  const points = publicKeys.map(keyPoint)
  let sum = keys.ZERO
  for (const point of points) {
    if (point === undefined) return false
    sum = sum.add(point)
  }
  if (signed === undefined || sum.is0()) return false
  return bls.longSignatures.verify(signed, message, sum)
}

function hashed(message: Uint8Array): SignaturePoint {
  return bls.G2.hashToCurve(message, { DST })
}

/** Undefined for what is not of the group, or its zero. */
function keyPoint(bytes: Uint8Array): KeyPoint | undefined {
  return bytes.length === blsKeyBytes ? pointIn(() => keys.fromBytes(bytes)) : undefined
}

function signaturePoint(bytes: Uint8Array): SignaturePoint | undefined {
  return bytes.length === blsSignatureBytes ? pointIn(() => signatures.fromBytes(bytes)) : undefined
}

function pointIn<Point extends { is0(): boolean; isTorsionFree(): boolean }>(
  read: () => Point,
): Point | undefined {
  try {
    const point = read()
    return point.is0() || !point.isTorsionFree() ? undefined : point
  } catch {
    return undefined
  }
}
