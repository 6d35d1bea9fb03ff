import { gcmsiv } from '@noble/ciphers/aes.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { base64 } from '@scure/base'

const nonceBytes = 12

/** The keys with which a client authenticates to its gateway. */
export interface GatewayKeys {
  readonly identitySeed: Uint8Array
  /** The gateway's identity key in base58. */
  readonly gateway: string
  readonly gatewayKey: Uint8Array
}

/** Makes a fresh `authenticateV2` frame (docs/protocol/nym.md, "Authentication"). */
export function buildAuthenticationFrame(
  keys: GatewayKeys,
  protocolVersion: number,
  unixSeconds: number,
  nonce: Uint8Array,
): string {
  const identity = ed25519.getPublicKey(keys.identitySeed)
  const ciphertext = gcmsiv(keys.gatewayKey, nonce).encrypt(identity)
  const timestamp = new Uint8Array(8)
  new DataView(timestamp.buffer).setBigUint64(0, BigInt(unixSeconds))
  const signed = Uint8Array.of(protocolVersion, ...identity, ...ciphertext, ...nonce, ...timestamp)
  return JSON.stringify({
    type: 'authenticateV2',
    protocolVersion,
    clientIdentity: [...identity],
    addressCiphertext: base64.encode(ciphertext),
    nonce: base64.encode(nonce),
    requestUnixTimestamp: unixSeconds,
    requestSignature: [...ed25519.sign(signed, keys.identitySeed)],
  })
}

const headBytes = 2 + nonceBytes

/** Returns the plaintext of a binary frame (docs/protocol/nym.md, "Packets"), or undefined if it does not decrypt. */
export function decryptFrame(frame: Uint8Array, key: Uint8Array): Uint8Array | undefined {
  try {
    return gcmsiv(key, frame.subarray(2, headBytes)).decrypt(frame.subarray(headBytes))
  } catch {
    return undefined
  }
}

/** Re-encrypts a binary frame with another key. A frame that does not decrypt is returned unchanged. */
export function reencryptFrame(frame: Uint8Array, from: Uint8Array, to: Uint8Array): Uint8Array {
  const plaintext = decryptFrame(frame, from)
  if (plaintext === undefined) return frame
  const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
  const sealed = new Uint8Array(frame.length)
  sealed.set(frame.subarray(0, 2))
  sealed.set(nonce, 2)
  sealed.set(gcmsiv(to, nonce).encrypt(plaintext), headBytes)
  return sealed
}
