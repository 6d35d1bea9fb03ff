/** Looks up the newest registration of a name, for the calls that show or change its devices and home nodes. */
import type { Registration } from '../../../proto/names/registration.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import type { LookupResult } from '../../core/names/lookup-result.js'
import { hasPrivateKey } from '../../core/names/own-keys.js'
import type { Owner } from './paper-key.js'

/**
 * Looks up the current registration of a name.
 * @param name The name, in normal form.
 * @throws ClientError `unknown-name`, `pending`, and the errors of a lookup
 */
export async function lookUpRegistration(
  client: Pick<Client, 'lookup'>,
  name: string,
  call: CallOptions,
): Promise<Registration> {
  return requireRegistration(await client.lookup(name, call))
}

/**
 * Returns the registration in a lookup result.
 * @throws ClientError `unknown-name` or `pending` if the name is not registered
 */
export function requireRegistration(found: LookupResult): Registration {
  if (found.status === 'held') return found.certificate.registration
  const { name } = found
  if (found.status === 'pending') {
    throw new ClientError('pending', { code: 'name-being-registered', name })
  }
  throw new ClientError('unknown-name', { code: 'name-not-registered', name })
}

/**
 * Looks up the current registration of a name whose owner key this device has.
 * @throws ClientError `not-owner`, and the errors of `lookUpRegistration`
 */
export async function lookUpOwnedRegistration(
  { client, storage: { keys }, name }: Owner,
  call: CallOptions,
): Promise<Registration> {
  const registration = await lookUpRegistration(client, name, call)
  if (await hasPrivateKey(keys, registration.ownerKey)) return registration
  throw new ClientError(
    'not-owner',
    `This device does not have the owner key of '${name}'. Run this command on the device that has it, or give its 24 words.`,
  )
}
