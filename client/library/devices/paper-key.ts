/**
 * Runs changes of a name with owner keys that the user has typed. Such a key stays in memory for one call, and never reaches the
 * home. See docs/protocol/names.md, "Paper keys".
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import { p256Signer } from '../../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import type { NameChangeResult, ServiceWishes } from '../../core/names/change-name.js'
import { hasPrivateKey, isOwnName } from '../../core/names/own-keys.js'
import {
  involvesPaper,
  isPaperKey,
  ownerKeyLocationOf,
  recordPaperKey,
} from '../../store/paper-keys.js'
import type { HomeKeys, PortableHome } from '../../store/portable-home.js'
import type { NewKeyOptions, WordsOptions } from '../interface/paper-keys.js'

type OwnerStorage = Pick<PortableHome, 'keys' | 'memory' | 'setting' | 'saveSettings'>

/** A home and a client, as far as the changes of one name need them. */
export interface Owner {
  readonly storage: OwnerStorage
  readonly client: Pick<Client, 'lookup' | 'register' | 'update' | 'rotate' | 'retire'>
  /** The name, in normal form. */
  readonly name: string
}

/**
 * Calls `work` with a home and a client that also have the typed keys.
 * @throws ClientError `invalid-input` (the words are no valid phrase, or `newWords` are not new), `not-owner`
 */
export async function withTypedKeys<Result>(
  owner: Owner,
  { words = [], newWords, storesNewKey }: WordsOptions & NewKeyOptions,
  work: (owner: Owner) => Promise<Result>,
): Promise<Result> {
  const { storage, client, name } = owner
  const typed = await Promise.all([words].flat().map(signerOfWords))
  const next = newWords === undefined ? undefined : await signerOfWords(newWords)
  if (next && storesNewKey) {
    throw new ClientError('invalid-input', 'Give either newWords or storesNewKey, not both.')
  }
  // A key that a home has ever stored may be in a backup.
  if (next && (await hasPrivateKey(holdInMemory(storage.keys, typed), next.publicKey)))
    throw notNewError()
  const keys = holdInMemory(storage.keys, next ? [...typed, next] : typed)
  const lend = <Call extends CallOptions>(call: Call | undefined) => ({ ...call, keys })
  const mayStore = storesNewKey ?? typed.length === 0
  try {
    return await work({
      name,
      storage: {
        keys,
        memory: storage.memory,
        setting: (key) => storage.setting(key),
        saveSettings: (changed) => storage.saveSettings(changed),
      },
      client: {
        lookup: (one, call) => client.lookup(one, call),
        register: (_, call) => registerUnlessOnPaper(owner, lend(call)),
        update: (_, call) => client.update(name, lend(call)),
        retire: (_, call) => client.retire(name, lend(call)),
        rotate: (_, call = {}) => rotate(owner, { keys, next, mayStore }, call),
      },
    })
  } catch (error) {
    if (!isNotOwner(error)) throw error
    throw (await explainMissingKey(owner, keys, { hasWords: typed.length > 0 })) ?? error
  }
}

async function signerOfWords(words: string): Promise<Signer> {
  // The word list is large, and most changes need no words.
  const { parseRecoveryPhrase } = await import('./recovery-phrase.js')
  return p256Signer(parseRecoveryPhrase(words))
}

/** Returns a key store that can also sign with the `held` keys, but neither stores nor reveals them. */
function holdInMemory(keys: HomeKeys, held: readonly Signer[]): HomeKeys {
  const find = (key: Uint8Array) => held.find(({ publicKey }) => equalBytes(publicKey, key))
  // The entries have no name, so that neither a new claim nor a login picks them as its key.
  const entries = held.map(({ publicKey }) => ({ publicKey, name: '', purpose: 'owner' as const }))
  return {
    ...keys,
    list: async () => [...(await keys.list()), ...entries],
    signer: async (key) => find(key) ?? keys.signer(key),
    async keep(label, privateKey) {
      if (!find(p256Signer(privateKey).publicKey)) await keys.keep(label, privateKey)
    },
  }
}

/** Registers a name. The user's own paper key does not count as another owner's. */
async function registerUnlessOnPaper(
  owner: Owner,
  call: CallOptions & { readonly keys: HomeKeys },
): Promise<NameChangeResult> {
  const { storage, client, name } = owner
  const lacksWords = async () =>
    (await ownerKeyLocationOf(storage, name)) === 'paper' &&
    !(await hasCurrentKey(owner, call.keys))
  const found = (await lacksWords()) ? await client.lookup(name, call) : undefined
  // The lookup may have found another owner key.
  if (found === undefined || !(await lacksWords())) return client.register(name, call)
  if (found.status === 'held' && (await isOwnName(storage, name))) {
    return { name, certificate: found.certificate, changed: false }
  }
  // A new claim of a retired name would get a stored key, and end the protection unnoticed.
  throw new ClientError('not-owner', `The owner key of '${name}' is on paper.`)
}

interface Rotation {
  /** The stored and the typed keys. */
  readonly keys: HomeKeys
  /** The new paper key, if the user has written one down. */
  readonly next: Signer | undefined
  /** Whether a new key may be stored instead. */
  readonly mayStore: boolean
}

/** Rotates the owner key, and resolves only with a certificate whose key is where the caller wants it. */
async function rotate(
  owner: Owner,
  { keys, next, mayStore }: Rotation,
  given: CallOptions & ServiceWishes,
): Promise<NameChangeResult> {
  const { storage, client, name } = owner
  if (!next && !mayStore) {
    const message =
      'Say where to keep the new owner key: on paper (newWords) or on this device (storesNewKey).'
    throw new ClientError('invalid-input', message)
  }
  const create = next ? () => adoptPaperKey(owner, next, given.devices) : keys.create
  const call = { ...given, keys: { ...keys, create } }
  const result = await client.rotate(name, call).catch(async (error: unknown) => {
    if (!isNotOwner(error) || !(await hasCurrentKey(owner, keys))) throw error
    // The draft needs a sheet that the user has not typed, and may have lost. It must not block the owner, so the two compete.
    await storage.memory.dropDraft(name)
    return client.rotate(name, call)
  })
  const { ownerKey } = result.certificate.registration
  const isDone = next
    ? equalBytes(ownerKey, next.publicKey)
    : await hasPrivateKey(storage.keys, ownerKey)
  // Otherwise the call has only completed an earlier rotation to another key.
  return isDone ? result : client.rotate(name, call)
}

/**
 * Checks and records a paper key just before it signs. The stored certificate is then the one that the rotation follows.
 * @param devices The devices that the rotation lists, if it changes them.
 */
async function adoptPaperKey(
  { storage, name }: Owner,
  next: Signer,
  devices: readonly Uint8Array[] | undefined,
): Promise<Signer> {
  const current = (await storage.memory.loadCertificate(name))?.registration
  if (current === undefined) throw new TypeError('A rotation follows a stored certificate.')
  const isCurrent = equalBytes(current.ownerKey, next.publicKey)
  if (isCurrent && !isPaperKey(storage, name, next.publicKey)) throw notNewError()
  const stored = (await storage.keys.list()).filter(({ purpose }) => purpose === 'owner')
  const ownerKeys = [current.ownerKey, next.publicKey, ...stored.map((one) => one.publicKey)]
  const listed = keysAllowedToLogIn({ ...current, devices: devices ?? current.devices })
  if (listed.some((key) => ownerKeys.some((one) => equalBytes(one, key)))) {
    const message = `A device of '${name}' logs in with an owner key. Make a backup, and then replace all devices together with the key: rookery devices lost --paper`
    throw new ClientError('invalid-input', message)
  }
  await recordPaperKey(storage, name, next.publicKey)
  return next
}

async function hasCurrentKey({ storage, name }: Owner, keys: HomeKeys): Promise<boolean> {
  const current = (await storage.memory.loadCertificate(name))?.registration
  return current !== undefined && hasPrivateKey(keys, current.ownerKey)
}

/** Returns an error that says which words a change needs, or undefined if it has failed for another reason. */
async function explainMissingKey(
  owner: Owner,
  keys: HomeKeys,
  { hasWords }: { readonly hasWords: boolean },
): Promise<ClientError | undefined> {
  const { storage, name } = owner
  const location = await ownerKeyLocationOf(storage, name)
  const details = involvesPaper(location) ? { isOnPaper: true } : {}
  const error = (message: string) => new ClientError('not-owner', message, details)
  if (location === 'pending') {
    return error(
      `A change of the owner key of '${name}' is not confirmed yet. Give the 24 words of each sheet, old and new.`,
    )
  }
  if (await hasCurrentKey(owner, keys)) return undefined
  if (hasWords) return error(`These words do not belong to '${name}'. Use your newest sheet.`)
  if (location !== 'paper') return undefined
  return error(`The owner key of '${name}' is on paper. This change needs its 24 words.`)
}

function isNotOwner(error: unknown): boolean {
  return error instanceof ClientError && error.code === 'not-owner'
}

function notNewError(): ClientError {
  return new ClientError('invalid-input', 'These words are not new. A paper key needs new words.')
}
