/**
 * Blind BLS multi-signatures over BLS12-381. Each signer signs a blinded point that reveals nothing about the message.
 * The unblinded sum of their answers is an ordinary BLS signature by all of them. See docs/protocol/polls.md,
 * "Tickets".
 */
import { bls12_381 as bls } from '@noble/curves/bls12-381.js'
import { concatBytes } from '../basics/bytes.js'
import { expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { blsKeyBytes, blsSignatureBytes, keyProofBytes } from '../limits.js'
import { domainSeparatedHash } from '../signatures/domains.js'

/**
 * The hash-to-curve domain (RFC 9380). It is the suite of Ethereum's signatures, so that any BLS library can verify a
 * ticket.
 */
const DST = 'BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_'
const keys = bls.G1.Point
const signatures = bls.G2.Point
const { Fr } = bls.fields
/** The number of random bytes from which a scalar is derived. It is large enough to make the modulo bias negligible. */
export const scalarSeedBytes = 48

type KeyPoint = InstanceType<typeof keys>
type SignaturePoint = InstanceType<typeof signatures>

export interface BlindSigner {
  readonly secret: bigint
  /** A compressed G1 point of 48 bytes. */
  readonly publicKey: Uint8Array
}

/** Returns the signer whose secret is the sum of one share for each seed. @param seeds 48 secret bytes each */
export function blindSignerFromSeeds(
  ...seeds: readonly [Uint8Array, ...Uint8Array[]]
): BlindSigner {
  const secret = seeds.reduce((sum, seed) => Fr.add(sum, deriveNonZeroScalar(seed)), 0n)
  return { secret, publicKey: keys.BASE.multiply(secret).toBytes() }
}

/** Derives a non-zero scalar from a seed. */
function deriveNonZeroScalar(seed: Uint8Array): bigint {
  return (bytesToBigInt(expectLength(seed, scalarSeedBytes, 'Seed')) % (Fr.ORDER - 1n)) + 1n
}

function bytesToBigInt(bytes: Uint8Array): bigint {
  return bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
}

// ---------------------------------------------------------------- keys

/**
 * Creates a Schnorr proof of knowledge of a key's secret. Without it, a dishonest member could choose a key that
 * cancels the others (a rogue-key attack). A BLS signature of the key would prove nothing, because blind signers sign
 * any point.
 * @param context Binds the proof to the key's purpose.
 * @param seed 48 random bytes.
 */
export function proveKeyPossession(
  { secret, publicKey }: BlindSigner,
  context: Uint8Array,
  seed: Uint8Array,
): Uint8Array {
  const random = deriveNonZeroScalar(seed)
  const commitment = keys.BASE.multiply(random).toBytes()
  const answer = Fr.add(random, Fr.mul(schnorrChallengeOf(context, publicKey, commitment), secret))
  return concatBytes(commitment, Fr.toBytes(answer))
}

export function isKeyProven(
  publicKey: Uint8Array,
  context: Uint8Array,
  proof: Uint8Array,
): boolean {
  if (proof.length !== keyProofBytes) return false
  const key = tryDecodePublicKeyPoint(publicKey)
  const commitment = tryDecodePublicKeyPoint(proof.subarray(0, blsKeyBytes))
  const answer = bytesToBigInt(proof.subarray(blsKeyBytes))
  if (key === undefined || commitment === undefined || answer === 0n || answer >= Fr.ORDER) {
    return false
  }
  const challenge = schnorrChallengeOf(context, publicKey, proof.subarray(0, blsKeyBytes))
  if (challenge === 0n) return false
  // All inputs are public, so constant-time multiplication is not needed.
  return keys.BASE.multiplyUnsafe(answer).equals(commitment.add(key.multiplyUnsafe(challenge)))
}

function schnorrChallengeOf(context: Uint8Array, key: Uint8Array, commitment: Uint8Array): bigint {
  return bytesToBigInt(domainSeparatedHash('poll-key', context, key, commitment)) % Fr.ORDER
}

// ---------------------------------------------------------------- blind signing

export interface BlindedMessage {
  /** The blinded point of 96 bytes, which reveals nothing about the message. */
  readonly point: Uint8Array
  /** The secret blinding factor of 32 bytes, which `unblind` needs. */
  readonly factor: Uint8Array
}

/**
 * Blinds a message for signing.
 * @param seed 48 random bytes.
 */
export function blind(message: Uint8Array, seed: Uint8Array): BlindedMessage {
  const factor = deriveNonZeroScalar(seed)
  return { point: hashToPoint(message).multiply(factor).toBytes(), factor: Fr.toBytes(factor) }
}

/**
 * Signs a blinded point.
 * @throws RefusedError `malformed` unless it is a non-zero point of the subgroup.
 */
export function signBlinded({ secret }: BlindSigner, point: Uint8Array): Uint8Array {
  return decodeBlindedPointOrRefuse(point).multiply(secret).toBytes()
}

/**
 * Validates a blinded point.
 * @throws RefusedError `malformed` unless it is a non-zero point of the subgroup.
 */
export function expectValidBlindedPoint(point: Uint8Array): void {
  decodeBlindedPointOrRefuse(point)
}

function decodeBlindedPointOrRefuse(point: Uint8Array): SignaturePoint {
  const blinded = tryDecodeSignaturePoint(point)
  if (blinded === undefined) throw new RefusedError('malformed', 'This is no blinded message.')
  return blinded
}

/** Whether `answer` is the blind signature of `point` under this public key. */
export function isValidBlindSignature(
  publicKey: Uint8Array,
  point: Uint8Array,
  answer: Uint8Array,
): boolean {
  const blinded = tryDecodeSignaturePoint(point)
  return blinded !== undefined && verifyJointBlsSignature([publicKey], blinded, answer)
}

/**
 * Adds the signers' answers and removes the blinding, which gives their joint signature.
 * @throws RefusedError `malformed`
 */
export function combineAndUnblindSignatures(
  answers: readonly Uint8Array[],
  { factor }: BlindedMessage,
): Uint8Array {
  return sumSignaturePoints(answers)
    .multiply(Fr.inv(bytesToBigInt(factor)))
    .toBytes()
}

/** Adds the answers of all shares of a secret, which gives the secret's own answer. Returns undefined if one is not a point. */
export function combineBlindSignatureShares(
  answers: readonly Uint8Array[],
): Uint8Array | undefined {
  try {
    return sumSignaturePoints(answers).toBytes()
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function sumSignaturePoints(answers: readonly Uint8Array[]): SignaturePoint {
  const points = answers.map(tryDecodeSignaturePoint)
  const sum = points.reduce<SignaturePoint>((before, point) => {
    if (point === undefined) throw new RefusedError('malformed', 'This is no signed point.')
    return before.add(point)
  }, signatures.ZERO)
  if (sum.is0()) throw new RefusedError('malformed', 'These answers cancel each other.')
  return sum
}

// ---------------------------------------------------------------- verification

/**
 * Whether the holders of all these BLS keys have jointly signed the message. The caller must have verified the keys'
 * proofs. This takes about 15 ms, so nodes use a native library instead.
 */
export function isSignedBy(
  publicKeys: readonly Uint8Array[],
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  return verifyJointBlsSignature(publicKeys, hashToPoint(message), signature)
}

function verifyJointBlsSignature(
  publicKeys: readonly Uint8Array[],
  message: SignaturePoint,
  signature: Uint8Array,
): boolean {
  const signed = tryDecodeSignaturePoint(signature)
  const points = publicKeys.map(tryDecodePublicKeyPoint)
  let sum = keys.ZERO
  for (const point of points) {
    if (point === undefined) return false
    sum = sum.add(point)
  }
  if (signed === undefined || sum.is0()) return false
  return bls.longSignatures.verify(signed, message, sum)
}

function hashToPoint(message: Uint8Array): SignaturePoint {
  return bls.G2.hashToCurve(message, { DST })
}

/** Decodes a public key. Returns undefined if it is the identity, or is not a point of the subgroup. */
function tryDecodePublicKeyPoint(bytes: Uint8Array): KeyPoint | undefined {
  return bytes.length === blsKeyBytes ? tryDecodePoint(() => keys.fromBytes(bytes)) : undefined
}

function tryDecodeSignaturePoint(bytes: Uint8Array): SignaturePoint | undefined {
  return bytes.length === blsSignatureBytes
    ? tryDecodePoint(() => signatures.fromBytes(bytes))
    : undefined
}

function tryDecodePoint<Point extends { is0(): boolean; isTorsionFree(): boolean }>(
  read: () => Point,
): Point | undefined {
  try {
    const point = read()
    return point.is0() || !point.isTorsionFree() ? undefined : point
  } catch {
    return undefined
  }
}
