/** Finds the user's names in a home, and the device key with which the home logs in as each. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn, type Registration } from '../../../proto/names/registration.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deviceKeysOrOwnerKey, isOwnName } from '../../core/names/own-keys.js'
import type { Keys, Memory } from '../../core/ports.js'
import { ownerKeyLocationOf } from '../../store/paper-keys.js'
import type { PortableHome } from '../../store/portable-home.js'

interface KeysAndMemory {
  readonly keys: Pick<Keys, 'list'>
  readonly memory: Memory
}

/** Returns the names as which this home has a key to act, now or once a pending change completes. */
export async function listNamesWithUsableKey(
  storage: Pick<PortableHome, 'keys' | 'memory' | 'setting'>,
): Promise<readonly string[]> {
  const names = [...new Set((await storage.keys.list()).map(({ name }) => name))].sort()
  // A restored home is not listed yet, but the words of its paper key can add it.
  const isUsable = async (name: string) =>
    (await isOwnName(storage, name)) || (await ownerKeyLocationOf(storage, name)) === 'paper'
  const areOwn = await Promise.all(names.map(isUsable))
  return names.filter((_, i) => areOwn[i])
}

/**
 * Returns the key with which this home may log in as a name. It checks the locally stored registration first, and then
 * looks the name up.
 * @param client Undefined when offline.
 * @returns Undefined if the name lists no key of this home.
 */
export async function findDeviceKey(
  storage: KeysAndMemory,
  name: string,
  client: Pick<Client, 'lookup'> | undefined,
  call: CallOptions,
): Promise<Uint8Array | undefined> {
  const stored = (await storage.memory.loadCertificate(name))?.registration
  const known = await findListedKey(storage, stored)
  if (known !== undefined) return known
  const found = await client?.lookup(name, call)
  return findListedKey(
    storage,
    found?.status === 'held' ? found.certificate.registration : undefined,
  )
}

async function findListedKey(
  { keys }: KeysAndMemory,
  registration: Registration | undefined,
): Promise<Uint8Array | undefined> {
  if (registration === undefined || registration.action === 'retire') return undefined
  const own = deviceKeysOrOwnerKey(await keys.list(), registration.name)
  const localKeys = new Set(own.map(({ publicKey }) => bytesToHex(publicKey)))
  return keysAllowedToLogIn(registration).find((key) => localKeys.has(bytesToHex(key)))
}
