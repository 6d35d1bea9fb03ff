import { createCipheriv, createHmac, hkdfSync } from 'node:crypto'
import {
  expandedSecretBytes,
  expandedSecretInfo,
  macBytes,
  payloadKeyBytes,
  payloadKeyInfo,
  payloadKeySalt,
} from './constants.js'
import { SphinxError } from './errors.js'

/** The keys that one hop derives from its shared secret. */
export interface HopSecrets {
  readonly streamKey: Buffer
  readonly macKey: Buffer
  /** 192 bytes. From version 259 on, the first 16 are the seed of the payload key. */
  readonly payloadKeyMaterial: Buffer
  readonly blindingFactor: Buffer
  readonly replayTag: Buffer
}

const noSalt = Buffer.alloc(0)
const zeroIv = Buffer.alloc(16)

export function expandSecret(shared: Uint8Array): HopSecrets {
  const bytes = Buffer.from(
    hkdfSync('sha256', shared, noSalt, expandedSecretInfo, expandedSecretBytes),
  )
  return {
    streamKey: bytes.subarray(0, 16),
    macKey: bytes.subarray(16, 32),
    payloadKeyMaterial: bytes.subarray(32, 224),
    blindingFactor: bytes.subarray(224, 256),
    replayTag: bytes.subarray(256, 288),
  }
}

/** Returns the MAC of a routing block: HMAC-SHA256, truncated to 16 bytes. */
export function routingMac(macKey: Uint8Array, routing: Uint8Array): Buffer {
  return createHmac('sha256', macKey).update(routing).digest().subarray(0, macBytes)
}

/** Encrypts or decrypts routing information with AES-128-CTR and a zero IV. */
export function applyHeaderStream(streamKey: Uint8Array, data: Uint8Array): Buffer {
  return createCipheriv('aes-128-ctr', streamKey, zeroIv).update(data)
}

/**
 * Whether a Sphinx version uses the payload key material directly, or derives the key from a seed. See
 * docs/protocol/nym.md, "Parts and sizes".
 */
export type PayloadKeyForm = 'explicit' | 'seed'

/**
 * Returns the key form of a Sphinx version. Like Nym's crate, it treats unknown versions, such as 260, as 259.
 * @throws SphinxError `UnsupportedVersion` for 1 and 257
 */
export function payloadKeyForm(version: number): PayloadKeyForm {
  if (version === 1 || version === 257) {
    throw new SphinxError('UnsupportedVersion', `Sphinx version ${version} is not supported`)
  }
  return version === 258 ? 'explicit' : 'seed'
}

/** Returns the 192-byte LIONESS key of a hop. */
export function payloadKey(form: PayloadKeyForm, material: Uint8Array): Buffer {
  if (form === 'explicit') return Buffer.from(material)
  const seed = material.subarray(0, 16)
  return Buffer.from(hkdfSync('sha256', seed, payloadKeySalt, payloadKeyInfo, payloadKeyBytes))
}
