/** Recovers a name from the recovery phrase of its owner key, and makes this home its only device. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { isRotationBy, type Registration } from '../../../proto/names/registration.js'
import { p256Signer, portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { hasPrivateKey } from '../../core/names/own-keys.js'
import { involvesPaper, ownerKeyLocationOf } from '../../store/paper-keys.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { NewKeyOptions } from '../interface/paper-keys.js'
import {
  dropOtherDevices,
  importOwnerKey,
  isKeyChangePending,
  type KeyReplacementStorage,
} from './lost-device.js'
import { keyToReplace, localOwnerKey, saveKeyToReplace } from './owner-key.js'
import { type Owner, withTypedKeys } from './paper-key.js'
import { requireRegistration } from './registrations.js'

/**
 * Returns the recovery phrase of the name's owner key, according to the locally stored registration. Makes no network
 * request.
 * @param name The name, in normal form.
 * @throws ClientError `not-owner`, HomeError `passphrase`
 */
export async function recoveryPhraseOf(
  storage: Pick<HomeStorage, 'keys' | 'memory' | 'setting'>,
  name: string,
): Promise<string> {
  const key = await localOwnerKey(storage, name)
  if (key !== undefined) {
    // Imported lazily, because the word list is large and few calls need it.
    const { formatRecoveryPhrase } = await import('./recovery-phrase.js')
    return formatRecoveryPhrase(key.privateKey)
  }
  if (involvesPaper(await ownerKeyLocationOf(storage, name))) {
    const message = `The owner key of '${name}' is on paper only, so no device can show its words.`
    throw new ClientError('not-owner', message, { isOnPaper: true })
  }
  const errorMessage = `This device does not have the owner key of '${name}'. Show the words on the device that has it.`
  throw new ClientError('not-owner', errorMessage)
}

/** Returns the name that a key owns or once owned, or undefined if it is none of the names that this home knows. */
export async function nameOfKey(
  { keys, memory }: Pick<HomeStorage, 'keys' | 'memory'>,
  privateKey: Uint8Array,
): Promise<string | undefined> {
  const { publicKey } = p256Signer(privateKey)
  const entries = await keys.list()
  const stored = entries.find((one) => equalBytes(one.publicKey, publicKey))
  if (stored !== undefined) return stored.name
  const names = new Set(entries.map(({ name }) => name))
  for (const name of names) {
    const known = (await memory.loadCertificate(name))?.registration
    if (known === undefined) continue
    if (equalBytes(known.ownerKey, publicKey) || isRotationBy(known, publicKey, portableSignatures))
      return name
  }
  return undefined
}

/**
 * Recovers a name from typed words. They may be those of a paper key, which a new home cannot know, so they are never stored.
 * @throws ClientError as `recoverNameAndRotateKey` and `withTypedKeys` do
 */
export async function recoverFromWords(
  owner: Owner,
  { words, privateKey }: { readonly words: string; readonly privateKey: Uint8Array },
  call: CallOptions & NewKeyOptions,
): Promise<void> {
  const { name } = owner
  const location = () => ownerKeyLocationOf(owner.storage, name)
  const isForPaper = call.newWords !== undefined
  const { storesNewKey = !isForPaper && !involvesPaper(await location()) } = call
  await withTypedKeys(owner, { ...call, words, storesNewKey }, async ({ storage, client }) => {
    const registration = await recoverNameAndRotateKey(storage, client, { name, privateKey }, call)
    // Words that were used before change nothing, so they have not put the key on paper either.
    if (isForPaper && (await location()) !== 'paper')
      await importOwnerKey(storage, registration, [privateKey], 'words')
  })
}

/**
 * Replaces the recovered owner key with a new one, and removes all other devices. A repeated call resumes an
 * interrupted recovery, or changes nothing.
 * @param name The name, in normal form.
 * @param privateKey The key that the recovery phrase encodes.
 * @throws ClientError `not-owner` (the key does not own this name), `superseded` (the key was replaced after the phrase
 *   was written down), `unknown-name`, `pending`, `timeout`, `unreachable`
 */
export async function recoverNameAndRotateKey(
  storage: KeyReplacementStorage,
  client: Pick<Client, 'lookup' | 'register' | 'rotate'>,
  { name, privateKey }: { readonly name: string; readonly privateKey: Uint8Array },
  call: CallOptions,
): Promise<Registration> {
  let current: Registration | undefined
  if (!(await isKeyChangePending(storage, name))) {
    const registration = await lookUpOrReclaim(storage, client, { name, privateKey }, call)
    const isReplaced = !equalBytes(registration.ownerKey, p256Signer(privateKey).publicKey)
    if (isReplaced && (await hasPrivateKey(storage.keys, registration.ownerKey))) {
      await saveKeyToReplace(storage, name, undefined)
      return registration
    }
    await importOwnerKey(storage, registration, [privateKey], 'words')
    current = registration
  }
  return dropOtherDevices(storage, client, name, call, current)
}

/**
 * Resumes a recovery or a `devices.lost` call that was interrupted before the owner key was replaced.
 * @returns False if there was nothing to resume, or if the name no longer belongs to the user.
 * @throws ClientError `pending`, `refused`, `timeout`, `unreachable`. The next call tries again.
 */
export async function resumeKeyReplacement(
  storage: KeyReplacementStorage & Pick<HomeStorage, 'setting'>,
  client: Pick<Client, 'lookup' | 'register' | 'rotate'>,
  name: string,
  call: CallOptions,
): Promise<boolean> {
  const key = keyToReplace(storage, name)
  const privateKey = key && (await storage.keys.privateKey(key))
  if (privateKey === undefined) return false
  try {
    await recoverNameAndRotateKey(storage, client, { name, privateKey }, call)
    return true
  } catch (error) {
    const isPermanent = error instanceof ClientError && permanentErrorCodes.has(error.code)
    if (!isPermanent) throw error
    await saveKeyToReplace(storage, name, undefined)
    return false
  }
}

const permanentErrorCodes: ReadonlySet<string> = new Set([
  'not-owner',
  'superseded',
  'unknown-name',
])

/** Returns the current registration of a name. If the name was retired with this key, it is registered again first. */
async function lookUpOrReclaim(
  storage: KeyReplacementStorage,
  client: Pick<Client, 'lookup' | 'register'>,
  { name, privateKey }: { readonly name: string; readonly privateKey: Uint8Array },
  call: CallOptions,
): Promise<Registration> {
  const found = await client.lookup(name, call)
  const isRetiredWithKey =
    found.status === 'retired' &&
    equalBytes(found.holder.ownerKey, p256Signer(privateKey).publicKey)
  if (!isRetiredWithKey) return requireRegistration(found)
  await saveKeyToReplace(storage, name, found.holder.ownerKey)
  await storage.keys.keep({ name, purpose: 'owner' }, privateKey)
  return (await client.register(name, call)).certificate.registration
}
