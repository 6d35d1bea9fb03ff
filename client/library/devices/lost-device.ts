/**
 * Secures a name after a device was lost or stolen. A single registration replaces the owner key and removes all
 * devices except this one.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { showTime } from '../../../proto/basics/show-time.js'
import { isRotationBy, type Registration } from '../../../proto/names/registration.js'
import { p256Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { hasPrivateKey } from '../../core/names/own-keys.js'
import { saveFormerDevices } from '../../store/former-devices.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { lostDeviceAttemptsMax } from '../limits.js'
import { devicesInRegistration } from './listed-devices.js'
import { saveKeyToReplace } from './owner-key.js'
import { lookUpRegistration } from './registrations.js'

export type KeyReplacementStorage = Pick<HomeStorage, 'keys' | 'memory' | 'saveSettings'>

/**
 * Replaces the owner key and removes every device except this one, including devices that this home does not know of.
 * @param name The name, in normal form.
 * @param current The registration, if the caller has just looked it up. Otherwise it is looked up here.
 * @throws ClientError `not-owner` (this device does not have the owner key, or the key was replaced elsewhere),
 *   `unknown-name`, `pending`, `timeout`, `unreachable`
 */
export async function dropOtherDevices(
  storage: KeyReplacementStorage,
  client: Pick<Client, 'lookup' | 'rotate'>,
  name: string,
  call: CallOptions,
  current?: Registration,
): Promise<Registration> {
  // If a change of the owner key is already in progress, `rotate` resumes it first, and its outcome shows the state of
  // the name.
  if (!(await isKeyChangePending(storage, name))) {
    const registration = current ?? (await lookUpRegistration(client, name, call))
    await assertHasOwnerKey(storage, registration)
    await saveKeyToReplace(storage, name, registration.ownerKey)
  }
  const devices = [await deviceToKeep(storage, name)]
  for (let attempt = 1; ; attempt++) {
    try {
      const { certificate } = await client.rotate(name, { ...call, devices })
      await saveFormerDevices(storage, name, [])
      await saveKeyToReplace(storage, name, undefined)
      return certificate.registration
    } catch (error) {
      const isOvertaken = error instanceof ClientError && error.code === 'superseded'
      if (!isOvertaken || attempt === lostDeviceAttemptsMax) throw error
    }
  }
}

/** Whether a change other than an update is unfinished. The repair of home nodes can leave an update that nobody asked for. */
export async function isKeyChangePending(
  { memory }: KeyReplacementStorage,
  name: string,
): Promise<boolean> {
  const draft = await memory.loadDraft(name)
  return draft !== undefined && draft.action !== 'update'
}

/** @throws ClientError `not-owner` unless this device has the registration's owner key */
async function assertHasOwnerKey(
  { keys }: KeyReplacementStorage,
  registration: Registration,
): Promise<void> {
  const { name, ownerKey } = registration
  if (await hasPrivateKey(keys, ownerKey)) return
  const hadOwnerKey = (await keys.list()).some(
    (one) => one.name === name && one.purpose === 'owner',
  )
  const errorMessage = hadOwnerKey
    ? `'${name}' has a new owner key, which this device does not have. If you replaced it yourself, use the device with the new key, or its 24 words. Otherwise, somebody else took over the name.`
    : `This device does not have the owner key of '${name}'. Use the device that has it, a backup, or your 24 recovery words.`
  throw new ClientError('not-owner', errorMessage)
}

/**
 * Returns the device key that this home keeps using, and creates one if needed. It is never an owner key, which the
 * lost device may also have.
 */
async function deviceToKeep(
  { keys, memory }: KeyReplacementStorage,
  name: string,
): Promise<Uint8Array> {
  const own = (await keys.list()).filter((one) => one.name === name && one.purpose === 'device')
  const registration = (await memory.loadCertificate(name))?.registration
  const listed =
    registration && devicesInRegistration(registration, own).find(({ isHere }) => isHere)
  const key = listed?.key ?? own.at(-1)?.publicKey
  return key ?? (await keys.create({ name, purpose: 'device' })).publicKey
}

/** The error messages for an imported key that is not the name's current owner key, by the source of the key. */
const importErrorMessages = {
  backup: {
    other: (name: string) => `This backup does not have the owner key of '${name}'.`,
    replaced: 'The key in this backup',
  },
  words: {
    other: (name: string) => `These words do not belong to '${name}'.`,
    replaced: 'The key of these words',
  },
} as const

/**
 * Stores an owner key from a backup or recovery phrase if it is the name's current one, and otherwise changes nothing.
 * The key is first recorded as due for replacement, because having it does not yet make this home a device of the name.
 * @param keys The candidate private keys.
 * @param source Where the keys come from, which selects the error messages.
 * @throws ClientError `not-owner` (none of the keys is known to have ever owned the name), `superseded` (the key has
 *   been replaced)
 */
export async function importOwnerKey(
  storage: Pick<HomeStorage, 'keys' | 'saveSettings'>,
  registration: Registration,
  keys: readonly Uint8Array[],
  source: keyof typeof importErrorMessages,
): Promise<void> {
  const { name, ownerKey, issuedAtMs } = registration
  const matchingKey = keys.find((key) => equalBytes(p256Signer(key).publicKey, ownerKey))
  if (matchingKey !== undefined) {
    await saveKeyToReplace(storage, name, ownerKey)
    return storage.keys.keep({ name, purpose: 'owner' }, matchingKey)
  }
  const isReplaced = keys.some((key) => {
    return isRotationBy(registration, p256Signer(key).publicKey, portableSignatures)
  })
  const { other, replaced } = importErrorMessages[source]
  if (!isReplaced) throw new ClientError('not-owner', other(name))
  const errorMessage = `${replaced} was replaced on ${showTime(issuedAtMs)}. If that was not you, somebody with a lost device took over the name.`
  throw new ClientError('superseded', errorMessage)
}
