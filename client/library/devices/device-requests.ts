/**
 * Lets a home ask to become a device of a name. It creates a device key, and a code that passes this key to the device
 * with the owner key.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { Keys, Memory } from '../../core/ports.js'
import type { DeviceRequest } from '../interface/devices.js'
import { formatDeviceCode } from './device-code.js'
import { devicesInRegistration } from './listed-devices.js'

export interface DeviceRequestStorage {
  readonly keys: Pick<Keys, 'list' | 'create'>
  readonly memory: Pick<Memory, 'loadCertificate'>
  /** The id of the federation, 32 bytes. */
  readonly federationId: Uint8Array
}

/** Whether this device has an owner key of the name that, as far as it knows, has not been replaced. */
async function hasOwnerKey({ keys, memory }: DeviceRequestStorage, name: string): Promise<boolean> {
  const owners = (await keys.list()).filter((one) => one.name === name && one.purpose === 'owner')
  const currentOwnerKey = (await memory.loadCertificate(name))?.registration.ownerKey
  return owners.some(
    ({ publicKey }) => currentOwnerKey === undefined || equalBytes(publicKey, currentOwnerKey),
  )
}

/**
 * Returns the device code of the newest device key that this home has created for a name, or undefined if there is
 * none.
 */
export async function requestedDeviceCode(
  { keys, federationId }: Omit<DeviceRequestStorage, 'memory'>,
  name: string,
): Promise<string | undefined> {
  const entry = (await keys.list()).findLast((one) => one.name === name && one.purpose === 'device')
  return entry && formatDeviceCode({ federationId, name, key: entry.publicKey })
}

/**
 * Creates a device key unless there is one, and returns its device code.
 * @param name The name, in normal form.
 * @throws ClientError `invalid-input` if this device has the owner key
 */
export async function ensureDeviceKeyAndGetCode(
  storage: DeviceRequestStorage,
  name: string,
): Promise<string> {
  const { keys, federationId } = storage
  if (await hasOwnerKey(storage, name)) {
    const errorMessage = `This device already has the owner key of '${name}' and needs no request.`
    throw new ClientError('invalid-input', errorMessage)
  }
  const known = await requestedDeviceCode(storage, name)
  if (known !== undefined) return known
  const { publicKey } = await keys.create({ name, purpose: 'device' })
  return formatDeviceCode({ federationId, name, key: publicKey })
}

/**
 * Returns the device requests whose key is not in the locally stored registration of their name. Makes no network
 * request.
 */
export async function pendingDeviceRequests(
  storage: DeviceRequestStorage,
): Promise<readonly DeviceRequest[]> {
  const entries = await storage.keys.list()
  const names = [...new Set(entries.map(({ name }) => name))]
  const found = await Promise.all(
    names.map(async (name) => {
      if (await hasOwnerKey(storage, name)) return []
      const known = (await storage.memory.loadCertificate(name))?.registration
      const isListed =
        known !== undefined && devicesInRegistration(known, entries).some(({ isHere }) => isHere)
      const code = isListed ? undefined : await requestedDeviceCode(storage, name)
      return code === undefined ? [] : [{ name, code }]
    }),
  )
  return found.flat()
}
