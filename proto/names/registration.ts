/**
 * Registrations: an owner's signed statement of a name's keys, devices and home nodes. See docs/protocol/names.md,
 * "Registrations".
 */
import { asciiBytes, bytesToHex, uint32BigEndianBytes } from '../basics/bytes.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectSafeInteger,
  expectTimestampMs,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  devicesMax,
  hashBytes,
  homeNodesMax,
  nodeKeyBytes,
  nonceBytes,
  ownerKeyBytes,
  registrationBytesMax,
  signatureBytes,
  signedRegistrationBytesMax,
} from '../limits.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../signatures/domains.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import { markAsVerified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { expectNormalName } from './names.js'

export type Action = 'claim' | 'update' | 'rotate' | 'retire'
export type Scheme = 'native' | 'nymchat'

/** The content of a registration, before it is signed. */
export interface RegistrationContent {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly name: string
  readonly sequence: number
  /** The id of the registration that this one supersedes. Undefined at sequence 0. */
  readonly previous?: Uint8Array | undefined
  readonly action: Action
  readonly scheme: Scheme
  readonly ownerKey: Uint8Array
  readonly devices: readonly Uint8Array[]
  readonly homeNodes: readonly Uint8Array[]
  readonly issuedAtMs: number
  readonly nonce: Uint8Array
}

/** A decoded registration with its signatures and proof-of-work counter. */
export interface Registration extends RegistrationContent {
  /** The exact signed bytes. */
  readonly bytes: Uint8Array
  /** SHA-256(domain, bytes). It identifies the registration independently of its signature. */
  readonly id: Uint8Array
  readonly slot: Uint8Array
  readonly signature: Uint8Array
  /** The signature of the previous owner key. Only a key rotation has one. */
  readonly previousSignature?: Uint8Array | undefined
  readonly admissionCounter: number
}

const actions = new Map<Action, wire.Action>([
  ['claim', wire.Action.CLAIM],
  ['update', wire.Action.UPDATE],
  ['rotate', wire.Action.ROTATE],
  ['retire', wire.Action.RETIRE],
])
const schemes = new Map<Scheme, wire.Scheme>([
  ['native', wire.Scheme.NATIVE],
  ['nymchat', wire.Scheme.NYMCHAT],
])

function requireMapKeyForValue<Key, Value>(
  map: ReadonlyMap<Key, Value>,
  value: Value,
  what: string,
): Key {
  for (const [key, candidate] of map) if (candidate === value) return key
  throw new RefusedError('invalid-registration', `${what}: unknown value ${value}.`)
}

/** Returns the slot for a name's registration with this sequence number. Consensus decides each slot only once. */
export function nameSlotId(federationId: Uint8Array, name: string, sequence: number): Uint8Array {
  return domainSeparatedHash('slot', federationId, uint32BigEndianBytes(sequence), asciiBytes(name))
}

export function registrationId(bytes: Uint8Array): Uint8Array {
  return domainSeparatedHash('registration', bytes)
}

/**
 * Returns the bytes that the owner signs. A nymCHAT client can only sign a nonce of 32 hex digits, so in that scheme
 * the nonce is a hash of the registration (docs/protocol/nymchat.md, "A node as server").
 */
export function registrationSigningBytes(bytes: Uint8Array, scheme: Scheme): Uint8Array {
  return scheme === 'nymchat'
    ? asciiBytes(nymchatNonceOfRegistration(bytes))
    : domainSeparatedBytes('registration', bytes)
}

/** Returns the nonce of 32 hex digits that a nymCHAT client is asked to sign for this registration. */
export function nymchatNonceOfRegistration(bytes: Uint8Array): string {
  return bytesToHex(domainSeparatedHash('nymchat', bytes).subarray(0, 16))
}

export function encodeRegistration(content: RegistrationContent): Uint8Array {
  return encode(wire.Registration, {
    federationId: content.federationId,
    epoch: content.epoch,
    name: content.name,
    sequence: content.sequence,
    previous: content.previous ?? new Uint8Array(),
    action: actions.get(content.action) ?? 0,
    scheme: schemes.get(content.scheme) ?? 0,
    ownerKey: content.ownerKey,
    devices: [...content.devices],
    homeNodes: [...content.homeNodes],
    issuedAtMs: content.issuedAtMs,
    nonce: content.nonce,
    admission: wire.Admission.PROOF_OF_WORK,
  })
}

/** Signs a registration with the owner key and, for a key rotation, also with the previous owner key. */
export function signRegistration(
  content: RegistrationContent,
  owner: Signer,
  admissionCounter: number,
  previousOwner?: Signer,
): Registration {
  const bytes = encodeRegistration(content)
  const message = registrationSigningBytes(bytes, content.scheme)
  return readRegistration({
    registration: bytes,
    signature: owner.sign(message),
    previousSignature: previousOwner?.sign(message) ?? new Uint8Array(),
    admissionCounter,
  })
}

export function registrationToWire(one: Registration): wire.SignedRegistration.$Properties {
  return {
    registration: one.bytes,
    signature: one.signature,
    previousSignature: one.previousSignature ?? new Uint8Array(),
    admissionCounter: one.admissionCounter,
  }
}

export function encodeSignedRegistration(one: Registration): Uint8Array {
  return encode(wire.SignedRegistration, registrationToWire(one))
}

/**
 * Decodes a signed registration, without verifying it.
 * @throws RefusedError as `readRegistration` does.
 */
export function decodeSignedRegistration(bytes: Uint8Array): Registration {
  return readRegistration(
    decodeCanonical(
      wire.SignedRegistration,
      bytes,
      signedRegistrationBytesMax,
      'Signed registration',
    ),
  )
}

/**
 * Converts a registration from its wire form and validates its shape: lengths, counts, the normal form of its name, and
 * the requirements of its action and scheme. It does not check signatures, proof of work, grammar or the predecessor.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`, `invalid-registration`
 */
export function readRegistration(
  signed: wire.SignedRegistration.$Properties | null | undefined,
): Registration {
  const { registration, signature, previousSignature, admissionCounter } = expectPresent(
    signed,
    'Signed registration',
  )
  const bytes = registration ?? new Uint8Array()
  const decoded = decodeCanonical(wire.Registration, bytes, registrationBytesMax, 'Registration')
  const action = requireMapKeyForValue(actions, decoded.action, 'Action')
  const one: Registration = {
    bytes,
    id: registrationId(bytes),
    federationId: expectLength(decoded.federationId, hashBytes, 'Federation id'),
    epoch: decoded.epoch,
    name: decoded.name,
    sequence: decoded.sequence,
    previous: decoded.previous.length === 0 ? undefined : decoded.previous,
    action,
    scheme: requireMapKeyForValue(schemes, decoded.scheme, 'Scheme'),
    ownerKey: expectLength(decoded.ownerKey, ownerKeyBytes, 'Owner key'),
    devices: decoded.devices,
    homeNodes: decoded.homeNodes,
    issuedAtMs: expectTimestampMs(decoded.issuedAtMs, 'Time of issue'),
    nonce: expectLength(decoded.nonce, nonceBytes, 'Nonce'),
    slot: nameSlotId(decoded.federationId, expectNormalName(decoded.name), decoded.sequence),
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Signature'),
    previousSignature: previousSignature?.length ? previousSignature : undefined,
    admissionCounter: expectSafeInteger(admissionCounter, 'Admission counter'),
  }
  if (decoded.admission !== wire.Admission.PROOF_OF_WORK) {
    throw new RefusedError('invalid-registration', `Admission: unknown kind ${decoded.admission}.`)
  }
  expectWellFormedRegistration(one)
  return one
}

function expectWellFormedRegistration(one: Registration): void {
  const fault = describeShapeProblem(one)
  if (fault !== undefined) throw new RefusedError('invalid-registration', fault)
}

function describeShapeProblem(one: Registration): string | undefined {
  if (one.devices.length > devicesMax) return `At most ${devicesMax} devices.`
  if (one.devices.some((key) => key.length !== ownerKeyBytes)) {
    return `A device key has ${ownerKeyBytes} bytes.`
  }
  if (one.homeNodes.length > homeNodesMax) return `At most ${homeNodesMax} home nodes.`
  if (one.homeNodes.some((key) => key.length !== nodeKeyBytes)) {
    return `A home node's key has ${nodeKeyBytes} bytes.`
  }
  if (hasDuplicates(one.devices)) return 'A device is listed twice.'
  if (hasDuplicates(one.homeNodes)) return 'A home node is listed twice.'
  if (one.sequence === 0 && one.action !== 'claim') return 'Sequence 0 is a claim.'
  if (one.sequence === 0 && one.previous !== undefined) return 'Sequence 0 supersedes nothing.'
  if (one.sequence > 0 && one.previous?.length !== hashBytes) {
    return 'A later registration names the one that it supersedes.'
  }
  if (one.action === 'rotate') {
    if (one.previousSignature?.length !== signatureBytes) {
      return 'A rotation is signed by the old key and the new one.'
    }
  } else if (one.previousSignature !== undefined) {
    return 'Only a rotation has a second signature.'
  }
  if (one.scheme === 'nymchat' && !isNymchatShape(one)) {
    return 'Scheme nymchat is for a first claim without devices and with exactly one home node.'
  }
  return undefined
}

function isNymchatShape(one: Registration): boolean {
  return (
    one.action === 'claim' &&
    one.sequence === 0 &&
    one.devices.length === 0 &&
    one.homeNodes.length === 1
  )
}

function hasDuplicates(keys: readonly Uint8Array[]): boolean {
  return new Set(keys.map(bytesToHex)).size < keys.length
}

/**
 * Verifies the owner's signature. The second signature of a key rotation is checked in cluster/rules/validity.ts, which
 * knows the superseded registration.
 * @throws RefusedError `bad-signature`
 */
export function verifyOwnerSignature(
  one: Registration,
  signatures: SignatureVerifier,
): Verified<Registration> {
  const message = registrationSigningBytes(one.bytes, one.scheme)
  if (!signatures.verifyP256(one.ownerKey, message, one.signature)) {
    throw new RefusedError('bad-signature', "The registration is not signed by its owner's key.")
  }
  return markAsVerified(one)
}

/**
 * Whether this is a key rotation that `supersededKey` has also signed, which proves that the holder of that key
 * authorised it.
 */
export function isRotationBy(
  one: Registration,
  supersededKey: Uint8Array,
  signatures: SignatureVerifier,
): boolean {
  const { action, bytes, scheme, previousSignature } = one
  if (action !== 'rotate' || previousSignature === undefined) return false
  const message = registrationSigningBytes(bytes, scheme)
  return signatures.verifyP256(supersededKey, message, previousSignature)
}

/** Returns the keys that may log in: the device keys, or the owner key if no device is listed. */
export function keysAllowedToLogIn(
  one: Pick<Registration, 'devices' | 'ownerKey'>,
): readonly Uint8Array[] {
  return one.devices.length > 0 ? one.devices : [one.ownerKey]
}
