/** Replaces the slowest cryptography of a client with native code, and HPKE with a stand-in. */
import { createECDH, hash, randomBytes } from 'node:crypto'
import type { p256 } from '@noble/curves/nist.js'
import type { hpkeCipherSuite } from '../../client/core/hpke-suite.js'
import type { Cipher } from '../../client/store/cipher.js'
import { seal, unseal } from '../../client/store/sealing.js'
import { bytesOf, type PlainKey, synchronousSubtle } from './synchronous-webcrypto.js'

/** The cryptography of one build of the client. */
export interface ClientCrypto {
  readonly p256: typeof p256
  readonly hpkeCipherSuite: typeof hpkeCipherSuite
  readonly portableCipher: Cipher
}

export function isCryptoSpedUp(): boolean {
  return Object.is(crypto.subtle.digest, synchronousSubtle.digest)
}

/** Call this for all builds in the process or for none, because the stand-in cannot open real HPKE. */
export function speedUpClientCrypto(build: ClientCrypto): void {
  Object.assign(crypto.subtle, synchronousSubtle)
  Object.assign(build.portableCipher, { seal, unseal })
  Object.assign(Object.getPrototypeOf(build.hpkeCipherSuite()), standInHpke)
  multiplyBasePointNatively(build.p256)
}

/** Lets OpenSSL compute public keys and the points of signatures. The results are the same. Returns a function that undoes this. */
export function multiplyBasePointNatively({ Point }: typeof p256): () => void {
  type CurvePoint = typeof Point.BASE
  const { multiply } = Point.BASE
  const curve = createECDH('prime256v1')
  Object.assign(Object.getPrototypeOf(Point.BASE), {
    multiply(this: CurvePoint, scalar: bigint): CurvePoint {
      if (this !== Point.BASE || !Point.Fn.isValidNot0(scalar)) return multiply.call(this, scalar)
      curve.setPrivateKey(Point.Fn.toBytes(scalar))
      const hex = curve.getPublicKey('hex')
      return Point.fromAffine({
        x: BigInt(`0x${hex.slice(2, 66)}`),
        y: BigInt(`0x${hex.slice(66)}`),
      })
    },
  })
  return () => Object.assign(Object.getPrototypeOf(Point.BASE), { multiply })
}

const encapsulatedBytes = 65
const tagBytes = 16

/**
 * Has the sizes of HPKE, and opens a message only with the recipient's private key, and only if no input has changed.
 * It gives no secrecy, because its keystream is a hash of public values. The simulated attackers do not exploit that.
 */
const standInHpke = {
  async seal(
    { recipientPublicKey, info }: { recipientPublicKey: PlainKey; info?: ArrayBuffer },
    content: ArrayBuffer,
    associated?: ArrayBuffer,
  ): Promise<{ enc: ArrayBuffer; ct: ArrayBuffer }> {
    const enc = new Uint8Array(randomBytes(encapsulatedBytes)).fill(4, 0, 1).buffer
    const secret = secretOf(recipientPublicKey, enc, info)
    const masked = applyKeystream(secret, bytesOf(content))
    return {
      enc,
      ct: new Uint8Array(Buffer.concat([masked, tagOf(secret, masked, associated)])).buffer,
    }
  },
  async open(
    { recipientKey, enc, info }: { recipientKey: PlainKey; enc: ArrayBuffer; info?: ArrayBuffer },
    sealed: ArrayBuffer,
    associated?: ArrayBuffer,
  ): Promise<ArrayBuffer> {
    const secret = secretOf(recipientKey, enc, info)
    const masked = bytesOf(sealed).subarray(0, -tagBytes)
    const isIntact = tagOf(secret, masked, associated).equals(bytesOf(sealed).subarray(-tagBytes))
    if (!isIntact || recipientKey.jwk?.d === undefined)
      throw new Error('The key does not open this message.')
    return applyKeystream(secret, masked).buffer
  },
}

function secretOf(key: PlainKey, encapsulated: ArrayBuffer, info?: ArrayBuffer): string {
  return hash('sha256', Buffer.concat([key.bytes, bytesOf(encapsulated), bytesOf(info)]), 'binary')
}

function applyKeystream(secret: string, bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return bytes.map((byte, at) => byte ^ secret.charCodeAt(at % secret.length))
}

function tagOf(secret: string, masked: Uint8Array, associated?: ArrayBuffer): Buffer {
  const input = Buffer.concat([Buffer.from(secret, 'binary'), masked, bytesOf(associated)])
  return Buffer.from(hash('sha256', input, 'binary').slice(0, tagBytes), 'binary')
}
