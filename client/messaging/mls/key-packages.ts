/**
 * Creates and verifies key packages, with which other members add this device to groups while it is offline (RFC 9420
 * section 10).
 */
import type { Capabilities, KeyPackage, Lifetime, PrivateKeyPackage } from 'ts-mls'
import {
  generateKeyPackageWithKey,
  makeKeyPackageRef,
  verifyKeyPackage,
} from 'ts-mls/keyPackage.js'
import { verifyLeafNodeSignatureKeyPackage } from 'ts-mls/leafNode.js'
import { decodeMlsMessage, encodeMlsMessage } from 'ts-mls/message.js'
import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { expectLength } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import { keyPackageBytesMax, keyPackageLifetimeMsMax } from '../../../proto/limits.js'
import { compressedKey } from './device-signatures.js'
import {
  credentialFromName,
  type DeviceMlsEngine,
  nameFromCredential,
  suiteName,
} from './engine.js'
import { groupMetadataType } from './group-metadata.js'
import { rolesType } from './roles.js'

export interface OwnKeyPackage {
  /** The encoded public package, to be published. */
  readonly package: Uint8Array
  /** The 32-byte reference by which a Welcome identifies the package. */
  readonly ref: Uint8Array
  /** The private keys. They must be kept secret, and deleted after use unless this is a last-resort package. */
  readonly secrets: Uint8Array
}

export interface OpenedKeyPackage {
  readonly name: string
  /** The device's public key: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
  /** The encoded package that was verified. */
  readonly bytes: Uint8Array
  readonly notAfterMs: number
  readonly isLastResort: boolean
}

/** The extension that marks a last-resort package, which may be used more than once (draft-ietf-mls-extensions). */
const lastResortType = 10
const secretsVersion = 1
const scalarBytes = 32
const dayMs = 86_400_000
/** The tolerated clock difference, which is the same as for the issue time of a registration. */
const toleranceMs = dayMs
/**
 * How long a last-resort package is still accepted outside its lifetime, so that a user who returns after months finds
 * the messages sent meanwhile. It is limited because a device that is unused for longer is probably lost, and its
 * finder could read them.
 */
export const lastResortToleranceMs = 365 * 86_400_000

/**
 * The capability of ordering commits by secret ids (order.ts). Like the following types, it is from the range for
 * private use.
 */
export const secretOrderType = 0xf52c
/** The capability of accepting text with tabs, and with the invisible characters that some scripts need. */
export const fullTextType = 0xf52d
/** The capability of handling message states that a recipient reports (`TextStateContent`), and rejoin requests. */
export const textStateType = 0xf52e
/** The capability of handling reactions, edits, deletions, lifetimes and attachments. */
export const messageUpdatesType = 0xf52f
/** The capability of accepting the requester's signature in a forwarded join request. */
export const signedRequestType = 0xf530
/** The capability of handling announced removals, and of marking unlisted devices in commits. */
export const removalType = 0xf532
/** The capability of handling forwarded messages and albums, and the marks and deletions of the user's other devices. */
export const albumsAndSyncType = 0xf533
/** The capability of accepting extensions in contents and in a group's metadata, and of answering gap requests. */
export const streamsType = 0xf534
/** The capability of letting any member maintain the devices of others, and of moving a group to another sequencer. */
export const upkeepType = 0xf535

/** The capabilities that this client announces in its key packages and leaves. */
export const capabilities: Capabilities = {
  versions: ['mls10'],
  ciphersuites: [suiteName],
  extensions: [
    ...[groupMetadataType, lastResortType, secretOrderType, fullTextType, textStateType],
    messageUpdatesType,
    signedRequestType,
    rolesType,
    removalType,
    albumsAndSyncType,
    streamsType,
    upkeepType,
  ],
  proposals: [],
  credentials: ['basic'],
}

/**
 * Creates a key package for this device.
 * @param lifetimeMs The lifetime from `nowMs`, between a day and `keyPackageLifetimeMsMax`. Rounding shortens it by up
 *   to a day.
 * @param isLastResort Whether a node may hand the package out repeatedly when it has no other.
 */
export async function makeKeyPackage(
  engine: DeviceMlsEngine,
  { nowMs, lifetimeMs, isLastResort }: KeyPackageOptions,
): Promise<OwnKeyPackage> {
  if (lifetimeMs < dayMs || lifetimeMs > keyPackageLifetimeMsMax) {
    throw new RangeError(`A key package lives from ${dayMs} to ${keyPackageLifetimeMsMax} ms.`)
  }
  const lifetime = lifetimeRoundedToDays(nowMs, lifetimeMs)
  const { publicPackage, privatePackage } = await generateOwnPackage(engine, lifetime, {
    isLastResort,
  })
  return {
    package: encodeKeyPackage(publicPackage),
    ref: await makeKeyPackageRef(publicPackage, engine.suite.hash),
    secrets: concatBytes(
      Uint8Array.of(secretsVersion),
      expectLength(privatePackage.initPrivateKey, scalarBytes, 'Init key'),
      expectLength(privatePackage.hpkePrivateKey, scalarBytes, 'Leaf key'),
    ),
  }
}

export interface KeyPackageOptions {
  readonly nowMs: number
  readonly lifetimeMs: number
  readonly isLastResort: boolean
}

/**
 * Returns a lifetime that is rounded to whole days. Home nodes can read it, and exact seconds would tell them, or
 * anyone who seizes their disks, when the device was online.
 * @param lifetimeMs At least a day.
 */
export function lifetimeRoundedToDays(nowMs: number, lifetimeMs: number): Lifetime {
  return {
    notBefore: startOfDaySeconds(Math.max(0, nowMs - toleranceMs)),
    notAfter: startOfDaySeconds(nowMs + lifetimeMs),
  }
}

export async function generateOwnPackage(
  engine: DeviceMlsEngine,
  lifetime: Lifetime,
  { isLastResort = false } = {},
): Promise<{ publicPackage: KeyPackage; privatePackage: PrivateKeyPackage }> {
  const extensions = isLastResort
    ? [{ extensionType: lastResortType, extensionData: new Uint8Array() }]
    : []
  const keys = { signKey: new Uint8Array(), publicKey: engine.mlsKey }
  const credential = credentialFromName(engine.name)
  return generateKeyPackageWithKey(
    credential,
    capabilities,
    lifetime,
    extensions,
    keys,
    engine.suite,
  )
}

/**
 * Decodes and verifies a key package from a node. It does not check that a certified registration lists the device;
 * `commit` does.
 * @param nowMs The time by the nodes' clocks.
 * @throws RefusedError `oversized`, `malformed`, `bad-signature`, or `stale` (outside its lifetime)
 */
export async function openKeyPackage(
  engine: DeviceMlsEngine,
  bytes: Uint8Array,
  nowMs: number,
): Promise<OpenedKeyPackage> {
  const keyPackage = decodeKeyPackage(bytes)
  const { leafNode } = keyPackage
  const name = nameFromCredential(leafNode.credential)
  const deviceKey = compressedKey(leafNode.signaturePublicKey)
  if (name === undefined) throw unusableKeyPackageError('its credential is not a name')
  if (deviceKey === undefined) throw unusableKeyPackageError('its signature key is no device key')
  expectCapabilities(leafNode.capabilities)
  const isLastResort = validateAndDetectLastResort(keyPackage)
  const { signature } = engine.suite
  if (
    !(await verifyLeafNodeSignatureKeyPackage(leafNode, signature)) ||
    !(await verifyKeyPackage(keyPackage, signature))
  ) {
    throw new RefusedError('bad-signature', 'A key package is not signed by its device.')
  }
  const notAfterMs = expectWithinLifetime(leafNode.lifetime, nowMs, isLastResort)
  return { name, deviceKey, bytes, notAfterMs, isLastResort }
}

function expectCapabilities(offered: Capabilities): void {
  const { versions, ciphersuites, extensions, credentials } = offered
  const isCapable =
    versions.includes('mls10') &&
    ciphersuites.includes(suiteName) &&
    extensions.includes(groupMetadataType) &&
    credentials.includes('basic')
  if (!isCapable) throw unusableKeyPackageError('its device cannot do what every group needs')
}

/** Validates the extensions and keys of a package, and returns whether it is a last-resort package. */
function validateAndDetectLastResort(keyPackage: KeyPackage): boolean {
  const { extensions, leafNode, initKey } = keyPackage
  const [extension, ...others] = extensions
  const isKnown = extension === undefined || extension.extensionType === lastResortType
  const isEmpty = extension === undefined || extension.extensionData.length === 0
  if (!isKnown || !isEmpty || others.length > 0 || leafNode.extensions.length > 0) {
    throw unusableKeyPackageError('it has an extension that is not known')
  }
  const keysDiffer = !equalBytes(initKey, leafNode.hpkePublicKey)
  if (!keysDiffer || !compressedKey(initKey) || !compressedKey(leafNode.hpkePublicKey)) {
    throw unusableKeyPackageError('its keys are not two points of P-256')
  }
  return extension !== undefined
}

/** Checks that `nowMs` is within a package's lifetime, and returns its end in ms since 1970. */
function expectWithinLifetime(
  { notBefore, notAfter }: Lifetime,
  nowMs: number,
  isLastResort: boolean,
): number {
  const spanMs = (notAfter - notBefore) * 1000n
  if (spanMs <= 0n || spanMs > BigInt(keyPackageLifetimeMsMax + toleranceMs + 1_000)) {
    throw unusableKeyPackageError('it lives longer than 90 days')
  }
  const [fromMs, untilMs] = [Number(notBefore) * 1000, Number(notAfter) * 1000]
  const moreMs = isLastResort ? lastResortToleranceMs : 0
  if (nowMs >= fromMs - moreMs && nowMs <= untilMs + moreMs) return untilMs
  const reason = isLastResort
    ? 'The device has not been online for more than a year.'
    : 'A key package has expired or is not valid yet. Check the clocks of both devices.'
  throw new RefusedError('stale', reason)
}

/**
 * Returns the end of a key package's lifetime, in ms since 1970.
 * @throws RefusedError as `decodeKeyPackage` does
 */
export function keyPackageExpiryMs(bytes: Uint8Array): number {
  return Number(decodeKeyPackage(bytes).leafNode.lifetime.notAfter) * 1000
}

/**
 * Decodes a key package and checks its encoding, but verifies no signature.
 * @throws RefusedError `oversized` or `malformed`
 */
export function decodeKeyPackage(bytes: Uint8Array): KeyPackage {
  if (bytes.length > keyPackageBytesMax) {
    const reason = `Key package: ${bytes.length} bytes, at most ${keyPackageBytesMax}.`
    throw new RefusedError('oversized', reason)
  }
  const keyPackage = decodedOrUndefined(bytes)
  if (keyPackage === undefined) throw unusableKeyPackageError('it is not in its one exact encoding')
  if (keyPackage.cipherSuite !== suiteName)
    throw unusableKeyPackageError('it is of another cipher suite')
  return keyPackage
}

function decodedOrUndefined(bytes: Uint8Array): KeyPackage | undefined {
  try {
    const [message, length] = decodeMlsMessage(bytes, 0) ?? []
    if (message?.wireformat !== 'mls_key_package' || length !== bytes.length) return undefined
    return equalBytes(encodeMlsMessage(message), bytes) ? message.keyPackage : undefined
  } catch {
    // The decoder throws if a length field points beyond the end.
    return undefined
  }
}

/**
 * Decodes the private keys of one of our key packages.
 * @throws RefusedError `malformed` if `makeKeyPackage` did not produce them
 */
export function decodePrivateKeyPackage(secrets: Uint8Array): PrivateKeyPackage {
  expectLength(secrets, 1 + 2 * scalarBytes, 'Secrets of a key package')
  if (secrets[0] !== secretsVersion) {
    throw new RefusedError('unsupported-version', 'Secrets of a key package, of another version.')
  }
  return {
    initPrivateKey: secrets.slice(1, 1 + scalarBytes),
    hpkePrivateKey: secrets.slice(1 + scalarBytes),
    signaturePrivateKey: new Uint8Array(),
  }
}

function encodeKeyPackage(keyPackage: KeyPackage): Uint8Array {
  return encodeMlsMessage({ version: 'mls10', wireformat: 'mls_key_package', keyPackage })
}

/** Returns the start of the UTC day that contains `ms`, in seconds since 1970. */
function startOfDaySeconds(ms: number): bigint {
  return BigInt((Math.floor(ms / dayMs) * dayMs) / 1000)
}

function unusableKeyPackageError(fault: string): RefusedError {
  return new RefusedError('malformed', `A key package cannot be used: ${fault}.`)
}
