/** The encoding of a recovery: its record and the operators' signatures. See docs/protocol/recovery.md, "The record". */
import { bytesToHex } from '../basics/bytes.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectSafeInteger,
  expectTimestampMs,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import { hashBytes, membersMax, recoveryRecordBytesMax, signatureBytes } from '../limits.js'
import { domainSeparatedHash } from '../signatures/domains.js'
import * as wire from '../wire.js'

export interface RecoveryRecordContent {
  /** The id of the first manifest after the recovery. It also binds the federation and all earlier manifests. */
  readonly manifestId: Uint8Array
  /** The Merkle root of the base: the registrations that the recovered federation starts with. */
  readonly baseDigest: Uint8Array
  readonly baseCount: number
  /** When the record was made, by the clock of the operator who prepared it. No rule depends on it. */
  readonly preparedAtMs: number
}

export interface RecoveryRecord extends RecoveryRecordContent {
  /** The exact signed bytes. */
  readonly bytes: Uint8Array
  /** The 32-byte hash of the record, by which invites name it. */
  readonly id: Uint8Array
}

/** The signatures of one member of the last manifest before a recovery. */
export interface RecoveryApproval {
  readonly member: number
  readonly nodeSignature: Uint8Array
  /** Undefined if the member has lost its voting key. */
  readonly votingSignature: Uint8Array | undefined
}

export interface Recovery extends RecoveryRecord {
  /** Sorted by member index. */
  readonly approvals: readonly RecoveryApproval[]
}

export function createRecoveryRecord(content: RecoveryRecordContent): RecoveryRecord {
  return decodeRecoveryRecord(encode(wire.RecoveryRecord, content))
}

/**
 * Decodes a recovery record.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeRecoveryRecord(bytes: Uint8Array): RecoveryRecord {
  const one = decodeCanonical(wire.RecoveryRecord, bytes, recoveryRecordBytesMax, 'Recovery')
  return {
    bytes,
    id: domainSeparatedHash('recovery', bytes),
    manifestId: expectLength(one.manifestId, hashBytes, 'Manifest id'),
    baseDigest: expectLength(one.baseDigest, hashBytes, 'Base digest'),
    baseCount: expectSafeInteger(one.baseCount, 'Base count'),
    preparedAtMs: expectTimestampMs(one.preparedAtMs, 'Time'),
  }
}

export function recoveryToWire({ bytes, approvals }: Recovery): wire.Recovery.$Properties {
  return {
    record: bytes,
    approvals: approvals.map(({ member, nodeSignature, votingSignature }) => ({
      member,
      nodeSignature,
      votingSignature: votingSignature ?? new Uint8Array(),
    })),
  }
}

/**
 * Converts a recovery from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readRecovery(one: wire.Recovery.$Properties): Recovery {
  const approvals = one.approvals ?? []
  if (approvals.length > membersMax) {
    throw new RefusedError('malformed', 'Recovery: too many approvals.')
  }
  return {
    ...decodeRecoveryRecord(one.record ?? new Uint8Array()),
    approvals: approvals.map(({ member, nodeSignature, votingSignature }) => ({
      member: member ?? 0,
      nodeSignature: expectLength(nodeSignature ?? new Uint8Array(), signatureBytes, 'Approval'),
      votingSignature: votingSignature?.length
        ? expectLength(votingSignature, signatureBytes, 'Approval')
        : undefined,
    })),
  }
}

/** Returns the fingerprint that people compare: the first 20 bytes of a record's id, as ten groups of four hex digits. */
export function recoveryFingerprintOf(recoveryId: Uint8Array): string {
  return bytesToHex(recoveryId.subarray(0, 20)).replace(/.{4}(?!$)/g, '$&-')
}
