/**
 * Secures a name after a device was lost or stolen. A single registration replaces the owner key and removes all
 * devices except this one.
 */
import { bytesToHex, equalBytes, hexToBytes } from '../../../proto/basics/bytes.js'
import { isRotationBy, type Registration } from '../../../proto/names/registration.js'
import { p256Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { isOurs } from '../../core/names/own-keys.js'
import { showTime } from '../../core/show-time.js'
import { saveFormerDevices } from '../../store/former-devices.js'
import type { Place } from '../homes/storage-location.js'
import { devicesIn } from './listed-devices.js'
import { heldNow } from './registrations.js'

export type LosingPlace = Pick<Place, 'keys' | 'memory' | 'saveSettings'>

/**
 * The name of the setting that records the owner key to be replaced. It is saved before anything else changes and
 * cleared at the end, so that an interrupted replacement can resume.
 */
const noteOf = (name: string) => `owner key to replace of ${name}`

/** Returns the public owner key whose replacement is unfinished, or undefined if no replacement is in progress. */
export function keyToReplace(place: Pick<Place, 'setting'>, name: string): Uint8Array | undefined {
  const key = place.setting(noteOf(name)) ?? ''
  return key === '' ? undefined : hexToBytes(key)
}

/**
 * Records the owner key that is about to be replaced.
 * @param key The public key. Undefined clears the record, once the key has been replaced or cannot be.
 */
export async function noteKeyToReplace(
  place: Pick<Place, 'saveSettings'>,
  name: string,
  key: Uint8Array | undefined,
): Promise<void> {
  await place.saveSettings({ [noteOf(name)]: key === undefined ? '' : bytesToHex(key) })
}

/**
 * The maximum number of attempts to replace the key. A thief with the lost device can change the registration at the
 * same time, and win the race several times.
 */
const attemptsMax = 10

/**
 * Replaces the owner key and removes every device except this one, including devices that this home does not know of.
 * @param name The name, in normal form.
 * @param current The registration, if the caller has just looked it up. Otherwise it is looked up here.
 * @throws ClientError `not-owner` (this device does not have the owner key, or the key was replaced elsewhere),
 *   `unknown-name`, `pending`, `timeout`, `unreachable`
 */
export async function dropOtherDevices(
  place: LosingPlace,
  client: Pick<Client, 'lookup' | 'rotate'>,
  name: string,
  call: CallOptions,
  held?: Registration,
): Promise<Registration> {
  // If a registration change is already in progress, `rotate` resumes it first, and its outcome shows the state of the
  // name.
  if ((await place.memory.loadDraft(name)) === undefined) {
    const registration = held ?? (await heldNow(client, name, call))
    await expectOwned(place, registration)
    await noteKeyToReplace(place, name, registration.ownerKey)
  }
  const devices = [await deviceToKeep(place, name)]
  for (let attempt = 1; ; attempt++) {
    try {
      const { certificate } = await client.rotate(name, { ...call, devices })
      await saveFormerDevices(place, name, [])
      await noteKeyToReplace(place, name, undefined)
      return certificate.registration
    } catch (error) {
      const isOvertaken = error instanceof ClientError && error.code === 'superseded'
      if (!isOvertaken || attempt === attemptsMax) throw error
    }
  }
}

/** @throws ClientError `not-owner` unless this device has the registration's owner key */
async function expectOwned({ keys }: LosingPlace, registration: Registration): Promise<void> {
  const { name, ownerKey } = registration
  if (await isOurs(keys, ownerKey)) return
  const hadOne = (await keys.list()).some((one) => one.name === name && one.purpose === 'owner')
  const sentence = hadOne
    ? `'${name}' has a new owner key, which this device does not have. If you replaced it yourself, use the device with the new key. Otherwise, somebody else took over the name.`
    : `This device does not have the owner key of '${name}'. Use the device that has it, a backup, or your 24 recovery words.`
  throw new ClientError('not-owner', sentence)
}

/**
 * Returns the device key that this home keeps using, and creates one if needed. It is never an owner key, which the
 * lost device may also have.
 */
async function deviceToKeep({ keys, memory }: LosingPlace, name: string): Promise<Uint8Array> {
  const own = (await keys.list()).filter((one) => one.name === name && one.purpose === 'device')
  const registration = (await memory.loadCertificate(name))?.registration
  const listed = registration && devicesIn(registration, own).find(({ isHere }) => isHere)
  const key = listed?.key ?? own.at(-1)?.publicKey
  return key ?? (await keys.create({ name, purpose: 'device' })).publicKey
}

/** The error messages for an imported key that is not the name's current owner key, by the source of the key. */
const sentences = {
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
export async function takeOwnerKey(
  place: Pick<Place, 'keys' | 'saveSettings'>,
  registration: Registration,
  keys: readonly Uint8Array[],
  from: keyof typeof sentences,
): Promise<void> {
  const { name, ownerKey, issuedAtMs } = registration
  const holding = keys.find((key) => equalBytes(p256Signer(key).publicKey, ownerKey))
  if (holding !== undefined) {
    await noteKeyToReplace(place, name, ownerKey)
    return place.keys.keep({ name, purpose: 'owner' }, holding)
  }
  const isReplaced = keys.some((key) => {
    return isRotationBy(registration, p256Signer(key).publicKey, portableSignatures)
  })
  const { other, replaced } = sentences[from]
  if (!isReplaced) throw new ClientError('not-owner', other(name))
  const sentence = `${replaced} was replaced on ${showTime(issuedAtMs)}. If that was not you, somebody with a lost device took over the name.`
  throw new ClientError('superseded', sentence)
}
