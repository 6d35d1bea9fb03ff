/**
 * P-256 public keys in nymCHAT's format: the SubjectPublicKeyInfo (RFC 5480) of the uncompressed point, as PEM with 64
 * columns and a final newline, 178 characters in all. Each key has exactly one such PEM, so a node can rebuild it.
 */
import { p256 } from '@noble/curves/nist.js'
import { concatBytes, equalBytes, hexToBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { ownerKeyBytes } from '../limits.js'
import { base64Of, bytesOfBase64 } from './base64.js'

/** The size of an uncompressed point: 0x04, x, y. */
const pointBytes = 65
/** The DER bytes that precede the point: SEQUENCE { SEQUENCE { ecPublicKey, prime256v1 }, BIT STRING }. */
const prefix = hexToBytes('3059301306072a8648ce3d020106082a8648ce3d030107034200')
const pemPattern =
  /^-----BEGIN PUBLIC KEY-----\n([A-Za-z0-9+/]{64})\n([A-Za-z0-9+/]{58}==)\n-----END PUBLIC KEY-----\n$/

/**
 * Encodes a point as PEM.
 * @param point Uncompressed, 65 bytes. It is not checked to be on the curve.
 */
export function pemOfPoint(point: Uint8Array): string {
  if (point.length !== pointBytes) throw new RangeError(`A point has ${pointBytes} bytes`)
  const body = base64Of(concatBytes(prefix, point))
  const lines = [body.slice(0, 64), body.slice(64)]
  return `-----BEGIN PUBLIC KEY-----\n${lines.join('\n')}\n-----END PUBLIC KEY-----\n`
}

/**
 * Encodes a public key as PEM.
 * @param key SEC1 compressed, 33 bytes.
 * @throws RefusedError `malformed` if it is not a point on the curve.
 */
export function pemOfKey(key: Uint8Array): string {
  return pemOfPoint(decodeP256Point(key, ownerKeyBytes).toBytes(false))
}

/**
 * Parses a PEM and returns the key in SEC1 compressed form, 33 bytes.
 * @throws RefusedError `malformed` unless it is the canonical PEM of a point on P-256.
 */
export function keyOfPem(pem: string): Uint8Array {
  return decodeP256Point(pointOfPem(pem), pointBytes).toBytes(true)
}

/**
 * Returns the 65 bytes of the point in a PEM, without checking that the point is on the curve.
 * @throws RefusedError `malformed` unless the PEM is in canonical form.
 */
export function pointOfPem(pem: string): Uint8Array {
  const match = pemPattern.exec(pem)
  const der = bytesOfBase64(`${match?.[1] ?? ''}${match?.[2] ?? ''}`)
  const point = der?.subarray(prefix.length)
  if (der === undefined || point === undefined) throw invalidKeyError()
  if (!equalBytes(der.subarray(0, prefix.length), prefix)) throw invalidKeyError()
  if (point.length !== pointBytes) throw invalidKeyError()
  return point
}

function decodeP256Point(bytes: Uint8Array, length: number) {
  if (bytes.length !== length) throw invalidKeyError()
  try {
    return p256.Point.fromBytes(bytes)
  } catch {
    throw invalidKeyError()
  }
}

function invalidKeyError(): RefusedError {
  return new RefusedError('malformed', 'This is no P-256 key in the PEM of nymCHAT.')
}
