import {
  type CipherGCMTypes,
  createCipheriv,
  createDecipheriv,
  getCiphers,
  randomBytes,
} from 'node:crypto'
import { gcmsiv } from '@noble/ciphers/aes.js'

/**
 * A binary websocket frame consists of kind, flag, nonce, and AES-256-GCM-SIV ciphertext with its tag. See
 * docs/protocol/nym.md, "Packets".
 */
export const nonceBytes = 12
export const tagBytes = 16
const headBytes = 2 + nonceBytes

/** Newer versions of Node.js have this cipher, with the interface of GCM. It is much faster than JavaScript. */
const nativeCipher = getCiphers().find((name) => name === 'aes-256-gcm-siv') as
  | CipherGCMTypes
  | undefined

/** The kind of frame in which a gateway pushes a message from the mixnet to a client. */
export const pushedMessageKind = 1

/** A frame or ciphertext cannot be decrypted. The message is the one that a real gateway sends. */
export class SealError extends Error {
  override readonly name = 'SealError'
}

/**
 * Encrypts with AES-256-GCM-SIV, without associated data.
 * @returns the ciphertext followed by the tag
 */
export function seal(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Uint8Array {
  // OpenSSL computes the tag while it processes data, so empty texts are left to JavaScript.
  if (nativeCipher === undefined || plaintext.length === 0)
    return gcmsiv(key, nonce).encrypt(plaintext)
  const cipher = createCipheriv(nativeCipher, key, nonce)
  return Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()])
}

/**
 * Decrypts the output of `seal`.
 * @throws SealError if the tag is invalid or the nonce has the wrong length
 */
export function unseal(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Buffer {
  if (nonce.length !== nonceBytes) {
    throw new SealError('the provided nonce (or legacy IV) did not have the expected length')
  }
  try {
    if (nativeCipher !== undefined && sealed.length > tagBytes) {
      const cipher = createDecipheriv(nativeCipher, key, nonce).setAuthTag(
        sealed.subarray(-tagBytes),
      )
      const plaintext = cipher.update(sealed.subarray(0, -tagBytes))
      cipher.final()
      return plaintext
    }
    const plaintext = gcmsiv(key, nonce).decrypt(sealed)
    return Buffer.from(plaintext.buffer, plaintext.byteOffset, plaintext.byteLength)
  } catch {
    throw new SealError('failed to either encrypt or decrypt provided message')
  }
}

export interface OpenedFrame {
  /** The frame kind. In frames from a client, it is the version of the mix packet. */
  readonly kind: 1 | 2
  readonly plaintext: Buffer
}

/**
 * Parses and decrypts a binary frame between client and gateway. A frame may be flagged as unencrypted, and real
 * gateways accept that.
 * @throws SealError
 */
export function parseAndDecryptFrame(key: Uint8Array, frame: Buffer): OpenedFrame {
  const [kind = 0, flag = 0] = frame
  if (frame.length < 2) throw new SealError('the request is too short')
  if (flag > 1) throw new SealError('the encryption flag had an unexpected value')
  if (frame.length < headBytes) throw new SealError('the request is too short')
  if (kind !== 1 && kind !== 2) {
    throw new SealError(`received request with an unknown kind: ${kind}`)
  }
  const content = frame.subarray(headBytes)
  const plaintext = flag === 1 ? unseal(key, frame.subarray(2, headBytes), content) : content
  return { kind, plaintext }
}

/** Returns the plaintext of a frame from a gateway, or undefined if it is not sealed with this key. */
export function tryDecryptFrame(frame: Uint8Array, key: Uint8Array): Buffer | undefined {
  try {
    return unseal(key, frame.subarray(2, headBytes), frame.subarray(headBytes))
  } catch {
    return undefined
  }
}

export function sealFrame(key: Uint8Array, kind: number, plaintext: Uint8Array): Buffer {
  const nonce = randomBytes(nonceBytes)
  return Buffer.concat([Buffer.from([kind, 1]), nonce, seal(key, nonce, plaintext)])
}
