import { gcmsiv } from '@noble/ciphers/aes.js'
import { ed25519, x25519 } from '@noble/curves/ed25519.js'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { base58 } from '@scure/base'
import type { GatewayKeys } from './gateway-authentication.js'
import type { GatewayText } from './gateway-text-frames.js'

const keyBytes = 32
const saltBytes = 16
const nonceBytes = 12
const sealedSignatureBytes = 64 + 16
/** The protocol version that the Nym client sends in its own registration. */
const handshakeVersion = 3

/** The client side of the registration handshake with a gateway. `greeting` is its first message. */
export interface GatewayHandshake {
  readonly greeting: string
  /**
   * Verifies the gateway's response. Returns our next message and the new shared key.
   * @throws Error if the response is malformed or comes from another gateway
   */
  follow(answer: GatewayText): { readonly text: string; readonly gatewayKey: Uint8Array }
}

/**
 * Starts a handshake that registers a client again at a gateway that has lost its database. It uses the client's
 * existing keys, so the address stays the same (docs/protocol/nym.md, "Registration").
 */
export function createGatewayHandshake({ identitySeed, gateway }: GatewayKeys): GatewayHandshake {
  const identity = ed25519.getPublicKey(identitySeed)
  const { secretKey, publicKey: ours } = x25519.keygen()
  const salt = crypto.getRandomValues(new Uint8Array(saltBytes))
  return {
    greeting: handshakePayloadJson([...identity, ...ours, ...salt]),
    follow({ data }) {
      const answer = Uint8Array.from(data as number[])
      if (answer.length !== keyBytes + sealedSignatureBytes + nonceBytes) {
        throw new Error('the gateway answers a registration with something else')
      }
      const theirs = answer.subarray(0, keyBytes)
      const sealed = answer.subarray(keyBytes, keyBytes + sealedSignatureBytes)
      const shared = x25519.getSharedSecret(secretKey, theirs)
      const gatewayKey = hkdf(blake3, shared, salt, undefined, keyBytes)
      const signature = gcmsiv(gatewayKey, answer.subarray(-nonceBytes)).decrypt(sealed)
      if (!ed25519.verify(signature, Uint8Array.of(...theirs, ...ours), base58.decode(gateway))) {
        throw new Error('the gateway is another one than that of this identity')
      }
      const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes))
      const proof = ed25519.sign(Uint8Array.of(...ours, ...theirs), identitySeed)
      const text = handshakePayloadJson([...gcmsiv(gatewayKey, nonce).encrypt(proof), ...nonce])
      return { text, gatewayKey }
    },
  }
}

function handshakePayloadJson(data: readonly number[]): string {
  return JSON.stringify({ type: 'handshakePayload', protocol_version: handshakeVersion, data })
}
