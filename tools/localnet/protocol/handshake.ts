import { randomBytes } from 'node:crypto'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import {
  nonceBytes,
  SealError,
  seal,
  tagBytes,
  unseal,
} from '../../../client/mixnet/wire/sealed-frame.js'
import { type EncryptionKeyPair, sharedSecret } from '../../../client/mixnet/wire/sphinx/keys.js'
import { type SigningKeyPair, signBytes, verifyBytes } from './signing-keys.js'

/**
 * The gateway's state during a registration handshake. The handshake is a key exchange in which each side signs the
 * ephemeral keys and encrypts its signature with the new shared key. See docs/protocol/nym.md, "Registration".
 */
export interface PendingHandshake {
  readonly clientIdentity: Buffer
  readonly clientEphemeral: Buffer
  readonly gatewayEphemeral: Buffer
  /** The AES-256-GCM-SIV key that client and gateway share after the handshake. */
  readonly sharedKey: Buffer
}

/** A handshake has failed. The message is the one that a real gateway sends. */
export class HandshakeError extends Error {
  override readonly name = 'HandshakeError'
}

export const malformedRequest = 'sent request was malformed'

const initBytes = 80
const finalizationBytes = 64 + tagBytes + nonceBytes

/**
 * Answers the client's first handshake message.
 * @param ephemeral A key pair generated for this handshake only.
 * @returns the state to keep, and the 124 bytes to send
 * @throws HandshakeError
 */
export function answerHandshake(
  init: Buffer,
  gateway: SigningKeyPair,
  ephemeral: EncryptionKeyPair,
  nonce: Buffer = randomBytes(nonceBytes),
): { readonly pending: PendingHandshake; readonly answer: Buffer } {
  if (init.length !== initBytes) throw new HandshakeError(malformedRequest)
  const clientIdentity = Buffer.from(init.subarray(0, 32))
  const clientEphemeral = Buffer.from(init.subarray(32, 64))
  const salt = init.subarray(64)
  const sharedKey = deriveSharedKey(ephemeral, clientEphemeral, salt)
  const gatewayEphemeral = ephemeral.rawPublicKey
  const signature = signBytes(
    gateway.privateKey,
    Buffer.concat([gatewayEphemeral, clientEphemeral]),
  )
  return {
    pending: { clientIdentity, clientEphemeral, gatewayEphemeral, sharedKey },
    answer: Buffer.concat([gatewayEphemeral, seal(sharedKey, nonce, signature), nonce]),
  }
}

/**
 * Verifies the client's second handshake message, which proves that it has the shared key and its identity key.
 * @throws HandshakeError
 */
export function verifyFinalHandshakeMessage(pending: PendingHandshake, finalization: Buffer): void {
  if (finalization.length !== finalizationBytes) {
    throw new HandshakeError('received response was malformed:')
  }
  const nonce = finalization.subarray(finalizationBytes - nonceBytes)
  const sealed = finalization.subarray(0, finalizationBytes - nonceBytes)
  let signature: Buffer
  try {
    signature = unseal(pending.sharedKey, nonce, sealed)
  } catch (error) {
    if (error instanceof SealError) throw new HandshakeError(error.message)
    throw error
  }
  const signed = Buffer.concat([pending.clientEphemeral, pending.gatewayEphemeral])
  if (!verifyBytes(pending.clientIdentity, signed, signature)) {
    throw new HandshakeError('received invalid signature')
  }
}

function deriveSharedKey(ephemeral: EncryptionKeyPair, theirs: Buffer, salt: Buffer): Buffer {
  try {
    const shared = sharedSecret(ephemeral.privateKey, theirs)
    return Buffer.from(hkdf(blake3, shared, salt, undefined, 32))
  } catch {
    // Real gateways accept a low-order key. OpenSSL refuses it, and no honest client generates one.
    throw new HandshakeError(malformedRequest)
  }
}
