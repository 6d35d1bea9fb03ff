/** Record sets: the signed, numbered and expiring records of a name. See docs/protocol/records.md. */
import { equalBytes } from '../basics/bytes.js'
import { dayMs } from '../basics/days.js'
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../codec.js'
import { RefusedError } from '../errors.js'
import { ownerKeyBytes, recordSetBytesMax, signatureBytes } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import { keysAllowedToLogIn, type Registration } from '../names/registration.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier, Signer } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { expectValidRecord, type NameRecord } from './record-values.js'

export const recordLifetimeMs = { min: 3_600_000, default: 7 * dayMs, max: 90 * dayMs } as const
export const recordSetNumberMax = 2 ** 32 - 1
/** A set that is dated further ahead is refused, because it would outlast its lifetime. */
export const recordClockSkewMsMax = 600_000

export interface RecordSetContent {
  readonly name: string
  readonly ownerKey: Uint8Array
  /** The sequence number of the newest registration that the signer knew. */
  readonly sequence: number
  /** Counts the sets, from 1. It may start again under a new registration. */
  readonly number: number
  readonly issuedAtMs: number
  readonly expiresAtMs: number
  readonly records: readonly NameRecord[]
}

export interface RecordSet extends RecordSetContent {
  readonly device: Uint8Array
  readonly signature: Uint8Array
  /** The encoding, with the signature. */
  readonly bytes: Uint8Array
}

type Owner = Pick<Registration, 'ownerKey' | 'devices' | 'sequence' | 'action'>

function encodeSet(
  content: RecordSetContent,
  device: Uint8Array,
  signature: Uint8Array = new Uint8Array(),
): Uint8Array {
  return encode(wire.RecordSet, { ...content, records: [...content.records], device, signature })
}

/** @throws RefusedError `malformed`, `oversized` */
export function signRecordSet(
  federationId: Uint8Array,
  content: RecordSetContent,
  signer: Signer,
): RecordSet {
  const signed = domainSeparatedBytes('records', federationId, encodeSet(content, signer.publicKey))
  return decodeRecordSet(encodeSet(content, signer.publicKey, signer.sign(signed)))
}

/** @throws RefusedError `malformed`, `oversized`, `invalid-name` */
export function decodeRecordSet(bytes: Uint8Array): RecordSet {
  const message = decodeCanonical(wire.RecordSet, bytes, recordSetBytesMax, 'The records')
  const issuedAtMs = expectTimestampMs(message.issuedAtMs, 'Records issued at')
  const expiresAtMs = expectTimestampMs(message.expiresAtMs, 'Records expire at')
  const lifetimeMs = expiresAtMs - issuedAtMs
  if (lifetimeMs < recordLifetimeMs.min || lifetimeMs > recordLifetimeMs.max)
    throw new RefusedError('malformed', 'The lifetime of records must be from an hour to 90 days.')
  if (message.number === 0) throw new RefusedError('malformed', 'Record sets are numbered from 1.')
  return {
    name: expectNormalName(message.name),
    ownerKey: expectLength(message.ownerKey, ownerKeyBytes, 'Owner key'),
    sequence: message.sequence,
    number: message.number,
    issuedAtMs,
    expiresAtMs,
    records: message.records.map(({ type, value }) =>
      expectValidRecord({ type: type ?? '', value: value ?? '' }),
    ),
    device: expectLength(message.device, ownerKeyBytes, 'Device key'),
    signature: expectLength(message.signature, signatureBytes, 'Signature'),
    bytes,
  }
}

/**
 * Decodes a set, and checks that its device has signed it for this name. The caller must still check `isAuthorisedBy`.
 * @throws RefusedError `bad-signature`, and as `decodeRecordSet`
 */
export function openRecordSet(
  bytes: Uint8Array,
  { federationId, name }: Pick<Registration, 'federationId' | 'name'>,
  signatures: SignatureVerifier,
): RecordSet {
  const set = decodeRecordSet(bytes)
  const signed = domainSeparatedBytes('records', federationId, encodeSet(set, set.device))
  if (set.name === name && signatures.verifyP256(set.device, signed, set.signature)) return set
  throw new RefusedError('bad-signature', 'The records are not signed for this name.')
}

/** Whether a set was made under this registration, or under an earlier one with the same owner key. A new claim inherits no set. */
export function isOfOwner(set: RecordSet, { ownerKey, sequence, action }: Owner): boolean {
  const isInTime = action === 'claim' ? set.sequence === sequence : set.sequence <= sequence
  return isInTime && equalBytes(set.ownerKey, ownerKey)
}

export function isAuthorisedBy(set: RecordSet, registration: Owner): boolean {
  return (
    isOfOwner(set, registration) &&
    keysAllowedToLogIn(registration).some((key) => equalBytes(key, set.device))
  )
}

/** Orders sets. Removing a device takes a new registration, so no number of that device outranks the sets after its removal. */
export function compareRecordSets(a: RecordSetContent, b: RecordSetContent): number {
  return a.sequence - b.sequence || a.number - b.number
}
