/**
 * The interface for verifying signatures. All implementations must accept exactly the same signatures. Otherwise a
 * dishonest member could make certificates that nodes accept and clients refuse (docs/protocol/README.md,
 * "Signature validity").
 * - Ed25519 follows RFC 8032, section 5.1.7, without the cofactor, as OpenSSL does. It requires that s < L, that the
 *   key and R are canonically encoded and not of small order, and that the encoding of [s]B - [h]A equals R. Here h is
 *   first reduced modulo L, which matters for keys of mixed order. Node.js accepts an R of small order before version
 *   24.19, and refuses it from then on. An honest signer never produces one.
 * - P-256 with SHA-256 follows FIPS 186-5. It requires that r and s are in [1, n-1], and that the key is a SEC1
 *   compressed point on the curve. Both low and high s are valid.
 *
 * Neither method throws. A malformed key or signature gives false.
 */
export interface SignatureVerifier {
  /**
   * Verifies an Ed25519 signature.
   * @param publicKey 32 bytes.
   * @param signature R || s, 64 bytes.
   */
  verifyEd25519(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean
  /**
   * Verifies a P-256 signature.
   * @param publicKey 33 bytes.
   * @param signature r || s, 64 bytes.
   */
  verifyP256(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean
}

/** Signs with one private key. */
export interface Signer {
  /** The public key: 32 bytes for Ed25519, or 33 bytes (SEC1 compressed) for P-256. */
  readonly publicKey: Uint8Array
  /** Returns the signature of a message, which has 64 bytes. */
  sign(message: Uint8Array): Uint8Array
}

/** A value whose signatures have been verified. Only a successful verification returns this type. */
export type Verified<Value> = Value & { readonly __verified: true }

export function markAsVerified<Value>(value: Value): Verified<Value> {
  return value as Verified<Value>
}
