/**
 * The MLS configuration of one device (RFC 9420, through ts-mls): its identity, its signer, and how it validates
 * credentials. The engine has no state: groups are values (`Group`) that the functions of this folder take and return.
 */
import type { CiphersuiteImpl, ClientConfig, Credential } from 'ts-mls'
import { defaultKeyPackageEqualityConfig } from 'ts-mls/keyPackageEqualityConfig.js'
import { asciiBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { catchRefusal } from '../../../proto/errors.js'
import { nameLengthLimit } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type { SignatureVerifier, Signer } from '../../../proto/signatures/signatures.js'
import type { RandomBytes } from '../../core/ports.js'
import { keptMessageKeysMax, keptMessageKeysMin } from '../runtime/limits.js'
import { compressedKey, createMlsSignatureProvider, uncompressedKey } from './device-signatures.js'
import { createMlsCipherSuite } from './suite.js'

export { suiteName } from './suite.js'

/**
 * Whether a certified registration lists the key (33 bytes, compressed) as a device of the name. It is called for every
 * member when a group is joined, and when a commit of ours adds one. If it throws, the calling function rethrows the
 * error and leaves the group unchanged, so nothing is decided while the answer is unknown.
 */
export type IsCertified = (name: string, deviceKey: Uint8Array) => boolean | Promise<boolean>

export interface EngineDeps {
  /** Our name, in normal form. */
  readonly name: string
  /** This device's P-256 signer, whose key the certified registration lists. */
  readonly signer: Signer
  readonly signatures: SignatureVerifier
  /** The source of secrets and nonces. Key pairs come from WebCrypto, which has its own randomness. */
  readonly random: RandomBytes
  readonly isCertified: IsCertified
}

export interface DeviceMlsEngine {
  readonly name: string
  readonly signer: Signer
  readonly signatures: SignatureVerifier
  /** This device's public key: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
  /** The same key as MLS encodes it: SEC1 uncompressed, 65 bytes. */
  readonly mlsKey: Uint8Array
  readonly suite: CiphersuiteImpl
  readonly config: ClientConfig
}

/** Wraps an error of `isCertified` on its way through ts-mls, so that it is not mistaken for an invalid message. */
export class CertificationUnknown extends Error {
  override readonly name = 'CertificationUnknown'
}

/**
 * Returns how many old keys ts-mls keeps in a group with this number of devices.
 * - Five epochs: a message may be overtaken by that many commits, each of which takes seconds to pass the sequencer.
 *   Each epoch adds a copy of the tree to every saved state (2 KB with ten members).
 * - 1,024 generations with two devices, down to 64 with 32 or more: that many messages of one sender and epoch may
 *   arrive after a later one. A device that was offline fetches its home nodes in turn, and each may hold hundreds of
 *   messages older than those of the previous one. In groups, every receipt for another member also leaves an unused
 *   key. `keptKeysMin` raises the limit for a sender whose earlier messages are missing, which costs up to 41 KB.
 * - 1,000 ratchet steps: that many messages of one sender and epoch may be lost for good, as in an expired mailbox,
 *   before the next one becomes unreadable. A member that lies about its generation costs us about 150 ms.
 */
export function keyRetentionLimitsFor(members: number, keptKeysMin = 0) {
  return {
    retainKeysForEpochs: 5,
    retainKeysForGenerations: Math.max(
      keptMessageKeysMin,
      keptKeysMin,
      Math.floor(keptMessageKeysMax / members),
    ),
    maximumForwardRatchetSteps: 1_000,
  }
}

/**
 * Creates the engine of a device.
 * @throws RefusedError if the name is not in normal form, or the key is not a point of the curve
 */
export async function createDeviceMlsEngine(deps: EngineDeps): Promise<DeviceMlsEngine> {
  expectNormalName(deps.name)
  return {
    name: deps.name,
    signer: deps.signer,
    signatures: deps.signatures,
    deviceKey: deps.signer.publicKey,
    mlsKey: uncompressedKey(deps.signer.publicKey),
    suite: await createMlsCipherSuite({
      signature: createMlsSignatureProvider(deps.signer),
      rng: { randomBytes: (length) => deps.random(length) },
    }),
    config: {
      keyRetentionConfig: keyRetentionLimitsFor(2),
      // `openKeyPackage` checks the lifetime of a key package, by the caller's clock.
      lifetimeConfig: { maximumTotalLifetime: 0n, validateLifetimeOnReceive: false },
      keyPackageEqualityConfig: defaultKeyPackageEqualityConfig,
      // MLS adds no padding, because the envelope does.
      paddingConfig: { kind: 'alwaysPad', paddingLength: 0 },
      authService: {
        validateCredential: (credential, key) =>
          validateCredential(deps.isCertified, credential, key),
      },
    },
  }
}

async function validateCredential(
  isCertified: IsCertified,
  credential: Credential,
  key: Uint8Array,
): Promise<boolean> {
  const name = nameFromCredential(credential)
  const deviceKey = compressedKey(key)
  if (name === undefined || deviceKey === undefined) return false
  try {
    return await isCertified(name, deviceKey)
  } catch (cause) {
    throw new CertificationUnknown('Could not check whether a device belongs to a name.', { cause })
  }
}

export function credentialFromName(name: string): Credential {
  return { credentialType: 'basic', identity: asciiBytes(name) }
}

/**
 * Returns the name in a basic credential. Returns undefined for any other credential, and for a name that is not in
 * normal form.
 */
export function nameFromCredential(credential: Credential): string | undefined {
  if (credential.credentialType !== 'basic' || !('identity' in credential)) return undefined
  const { identity } = credential
  if (identity.length > nameLengthLimit || identity.some((byte) => byte > 0x7e)) return undefined
  const name = String.fromCharCode(...identity)
  return catchRefusal(() => expectNormalName(name)) === undefined ? name : undefined
}

export function isOwnLeaf(engine: DeviceMlsEngine, key: Uint8Array): boolean {
  return equalBytes(engine.mlsKey, key)
}
