/** Decides whether the recovered directory continues a registration that was pinned before the recovery. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  isRotationBy,
  keysAllowedToLogIn,
  type Registration,
} from '../../../proto/names/registration.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import { fingerprintOf } from '../fingerprint.js'
import type { ConflictingRegistration, FederationRecoveryEvent, NameConflict } from './types.js'

export interface RecoveredHistory {
  /** The epoch of the first recovery after the pin. Each recovery from then on may have lost the pin. */
  readonly recoveryEpoch: number
  /** Whether the pin was certified in an epoch that a recovery has discarded. */
  readonly isPinFromFork: boolean
  readonly signatures: SignatureVerifier
}

/**
 * Whether `current` may replace `pinned` without asking the user. A higher sequence number is not enough: if a
 * revocation was lost, the holder of the revoked key can raise the number at will.
 */
export function continuesPin(
  pinned: Registration,
  current: Registration,
  { recoveryEpoch, isPinFromFork, signatures }: RecoveredHistory,
): boolean {
  if (equalBytes(current.id, pinned.id)) return true
  if (current.previous !== undefined && equalBytes(current.previous, pinned.id)) return true
  // Both are part of the one history that the former members decided. Members accept claims that name the previous
  // epoch, so a claim that names the last one before the recovery may have been signed afterwards.
  const isFromSameHistory = !isPinFromFork && current.epoch < recoveryEpoch - 1
  if (isFromSameHistory && current.sequence > pinned.sequence + 1) return true
  // The pinned owner has signed it later, and it revokes whatever the pin revokes. A repeated change looks like this.
  const isByPinnedOwner =
    equalBytes(current.ownerKey, pinned.ownerKey) ||
    isRotationBy(current, pinned.ownerKey, signatures)
  const isLater = current.issuedAtMs > pinned.issuedAtMs
  return isByPinnedOwner && isLater && extraDevicesOf(pinned, current).length === 0
}

/** Returns the keys that may log in according to a registration. A retired name has none. */
export function devicesOf(registration: Registration): readonly Uint8Array[] {
  return registration.action === 'retire' ? [] : keysAllowedToLogIn(registration)
}

/** Returns the devices that `other` lists and `one` does not. */
export function extraDevicesOf(one: Registration, other: Registration): readonly Uint8Array[] {
  const listed = devicesOf(one)
  return devicesOf(other).filter((key) => !listed.some((known) => equalBytes(known, key)))
}

export function describeConflict(
  pinned: Registration,
  current: Registration | undefined,
): Omit<NameConflict, 'canRepeat'> {
  return {
    name: pinned.name,
    kind: conflictKindOf(pinned, current),
    pinned: describeRegistration(pinned),
    current: current && describeRegistration(current),
    extraDevices: current === undefined ? [] : extraDevicesOf(pinned, current).map(fingerprintOf),
  }
}

function conflictKindOf(
  pinned: Registration,
  current: Registration | undefined,
): NameConflict['kind'] {
  if (current === undefined) return 'missing'
  if (!equalBytes(current.ownerKey, pinned.ownerKey)) return 'other-owner'
  return current.sequence < pinned.sequence ? 'older' : 'different'
}

function describeRegistration(registration: Registration): ConflictingRegistration {
  return {
    sequence: registration.sequence,
    isRetired: registration.action === 'retire',
    owner: fingerprintOf(registration.ownerKey),
    devices: devicesOf(registration).map(fingerprintOf),
  }
}

const directoryStates: Readonly<Record<NameConflict['kind'], string>> = {
  missing: 'does not have the name',
  'other-owner': 'has another owner key for',
  older: 'has an older registration of',
  different: 'has a different registration of',
}

/** Returns the event about a conflict. Its warning has the command that resolves it. */
export function conflictEventOf(conflict: NameConflict): FederationRecoveryEvent {
  const { name, kind, extraDevices, canRepeat } = conflict
  const devices = extraDevices.length > 0 ? ' It lists a device that may have been revoked.' : ''
  const advice = canRepeat
    ? `Repeat your lost changes: rookery federation repeat ${name}`
    : `Review it: rookery federation show ${name}`
  const sentence = `Since its recovery, the federation ${directoryStates[kind]} '${name}'.${devices} This device keeps using the registration that it knew. ${advice}`
  return { kind: 'name-conflict', conflict, sentence }
}
