/** Reads the device list of a registration, and computes the list after a device is added or removed. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import { ClientError } from '../../core/errors.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import { deviceKeysOrOwnerKey } from '../../core/names/own-keys.js'
import type { KeyEntry } from '../../core/ports.js'
import type { Device } from '../interface/devices.js'

type Listing = Pick<Registration, 'name' | 'ownerKey' | 'devices'>

/**
 * Returns the devices that a registration lists.
 * @param entries The keys stored in this home, which identify the current device.
 */
export function devicesInRegistration(
  registration: Listing,
  entries: readonly KeyEntry[],
): readonly Device[] {
  const own = deviceKeysOrOwnerKey(entries, registration.name)
  const here = new Set(own.map(({ publicKey }) => bytesToHex(publicKey)))
  return keysAllowedToLogIn(registration).map((key) => ({
    key,
    fingerprint: fingerprintOf(key),
    isHere: here.has(bytesToHex(key)),
    isOwner: equalBytes(key, registration.ownerKey),
  }))
}

/**
 * Returns the device keys with `key` added, or undefined if it is already listed.
 * @throws ClientError `invalid-input` if the name has the maximum number of devices
 */
export function withDeviceAdded(
  name: string,
  before: readonly Uint8Array[],
  key: Uint8Array,
): readonly Uint8Array[] | undefined {
  if (before.some((one) => equalBytes(one, key))) return undefined
  if (before.length < devicesMax) return [...before, key]
  throw new ClientError('invalid-input', {
    code: 'too-many-devices',
    name,
    limit: String(devicesMax),
  })
}

/**
 * Returns the device keys without `key`.
 * @throws ClientError `invalid-input` if that device is not listed, is the only one, or is this device
 */
export function withDeviceRemoved(
  registration: Listing,
  key: Uint8Array,
  entries: readonly KeyEntry[],
): readonly Uint8Array[] {
  const { name } = registration
  const before = devicesInRegistration(registration, entries)
  const removed = before.find((one) => equalBytes(one.key, key))
  if (removed === undefined) {
    throw new ClientError('invalid-input', `'${name}' has no such device.`)
  }
  if (before.length === 1) {
    throw new ClientError('invalid-input', { code: 'only-device', name })
  }
  if (removed.isHere) {
    throw new ClientError('invalid-input', { code: 'device-in-use' })
  }
  return before.filter((one) => one !== removed).map((one) => one.key)
}
