/** Registers a restored home in place of the devices on which its backup was made. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { deviceKeysOrOwnerKey } from '../../core/names/own-keys.js'
import { backedUpDeviceKeysOf, saveFormerDevices } from '../../store/former-devices.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { withDeviceAdded } from './listed-devices.js'
import { lookUpRegistration } from './registrations.js'

/**
 * Changes the registration of a name so that it lists this home's device, and none of the devices on which the backup
 * was made. Other devices are kept. Does nothing if the registration is already in that state.
 * @throws ClientError `not-owner` (this device does not have the owner key), `no-name` (it has no key of the name at
 *   all), `unknown-name`, `invalid-input` (too many devices), `pending`, `timeout`, `unreachable`
 */
export async function replaceBackedUpDevices(
  storage: Pick<HomeStorage, 'keys' | 'setting' | 'saveSettings'>,
  client: Pick<Client, 'lookup' | 'update'>,
  name: string,
  call: CallOptions,
): Promise<Registration> {
  const own = deviceKeysOrOwnerKey(await storage.keys.list(), name).at(-1)?.publicKey
  if (own === undefined)
    throw new ClientError('no-name', `This device does not have a key of '${name}'.`)
  const registration = await lookUpRegistration(client, name, call)
  const listed = keysAllowedToLogIn(registration)
  const former = backedUpDeviceKeysOf(storage, name)
  const remaining = listed.filter((key) => !former.some((one) => equalBytes(one, key)))
  const withOwn = withDeviceAdded(name, remaining, own)
  const isDone = withOwn === undefined && remaining.length === listed.length
  const result = isDone
    ? registration
    : (await client.update(name, { ...call, devices: withOwn ?? remaining })).certificate
        .registration
  if (former.length > 0) await saveFormerDevices(storage, name, [])
  return result
}
