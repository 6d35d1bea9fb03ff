/** The devices that a registration lists, and what it may list next. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import { loginKeys, type Registration } from '../../../proto/names/registration.js'
import { ClientError } from '../../core/errors.js'
import { fingerprintOf } from '../../core/fingerprint.js'
import { deviceKeysOf } from '../../core/names/own-keys.js'
import type { KeyEntry } from '../../core/ports.js'
import type { Device } from '../rookery.js'

type Listing = Pick<Registration, 'name' | 'ownerKey' | 'devices'>

/** @param entries the keys that are here */
export function devicesIn(registration: Listing, entries: readonly KeyEntry[]): readonly Device[] {
  const own = deviceKeysOf(entries, registration.name)
  const here = new Set(own.map(({ publicKey }) => bytesToHex(publicKey)))
  return loginKeys(registration).map((key) => ({
    key,
    fingerprint: fingerprintOf(key),
    isHere: here.has(bytesToHex(key)),
    isOwner: equalBytes(key, registration.ownerKey),
  }))
}

/**
 * @returns undefined: it is listed already
 * @throws ClientError `invalid-input`: there is no room
 */
export function devicesWith(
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

/** @throws ClientError `invalid-input` for one that is not listed, the only one, and the one that is here */
export function devicesWithout(
  registration: Listing,
  key: Uint8Array,
  entries: readonly KeyEntry[],
): readonly Uint8Array[] {
  const { name } = registration
  const before = devicesIn(registration, entries)
  const gone = before.find((one) => equalBytes(one.key, key))
  if (gone === undefined) {
    throw new ClientError('invalid-input', `'${name}' has no such device.`)
  }
  if (before.length === 1) {
    throw new ClientError('invalid-input', { code: 'only-device', name })
  }
  if (gone.isHere) {
    throw new ClientError('invalid-input', { code: 'device-in-use' })
  }
  return before.filter((one) => one !== gone).map((one) => one.key)
}
