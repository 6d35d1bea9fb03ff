/**
 * Creates, locks and opens the database of a home in a browser. Its passphrase unlocks it, and only one page at a time
 * can have it open.
 */
import { systemRandom } from '../../core/ports.js'
import { removeDatabase } from '../../mixnet/indexed-db-content.js'
import { type ScryptCost, saltBytes, scryptCostDefault } from '../../store/cipher.js'
import { HomeError } from '../../store/errors.js'
import { portableCipher } from '../../store/portable-sealing.js'
import {
  type KeyValueRow,
  openPageDatabase,
  type PageDatabase,
  runReadRequest,
  runWriteTransaction,
} from './database.js'
import { createPageVault, type PageVault } from './vault.js'

export interface PageHomeOptions {
  readonly name: string
  readonly passphrase: string
  readonly factory?: IDBFactory
  /**
   * The scrypt parameters of a new home, which set the cost of guessing its passphrase. A low cost is enough for a
   * passphrase that cannot be guessed, such as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
}

export interface HomeDatabase {
  readonly database: PageDatabase
  readonly vault: PageVault
}

interface VaultParameters {
  readonly salt: Uint8Array
  readonly cost: ScryptCost
  readonly probe: Uint8Array
}

const probeLabel = 'rookery passphrase probe'
/** The key of the row with the salt, the scrypt cost and the probe by which the passphrase is checked. */
const vaultRowKey = 'vault'
/** The key of the row that marks a home whose creation has not finished. */
const unfinishedRowKey = 'unfinished'
export const settingPrefix = 'setting '

/** The keys of the rows that describe the database itself, not its content. They are not copied to another home. */
export const databaseOwnRowKeys: readonly string[] = [vaultRowKey, unfinishedRowKey]

export function homeDatabaseName(name: string): string {
  return `rookery-home-${name}`
}

/**
 * Opens and unlocks the database of a home. The caller must hold the home's lock.
 * @throws HomeError `passphrase`
 */
export async function openHomeDatabase(options: PageHomeOptions): Promise<HomeDatabase> {
  const { name, factory = indexedDB } = options
  const database = await openDiscardingUnfinished(factory, name)
  try {
    return { database, vault: await unlockOrCreateVault(database, options) }
  } catch (error) {
    database.close()
    throw error
  }
}

/**
 * Creates a home atomically. Until it is finished it has a marker row, so a home whose creation was interrupted counts
 * as missing. The caller must hold the home's lock.
 * @param fill Writes the content of the new home, which is closed afterwards.
 * @throws HomeError `exists`, `passphrase`
 */
export async function makeHomeDatabase<Made>(
  options: PageHomeOptions,
  fill: (home: HomeDatabase) => Promise<Made>,
): Promise<Made> {
  const { name, factory = indexedDB } = options
  const database = await openEmptyHomeDatabase(factory, name)
  try {
    await runWriteTransaction(database, 'facts', (store) =>
      store.put({ name: unfinishedRowKey, content: true }),
    )
    const result = await fill({ database, vault: await unlockOrCreateVault(database, options) })
    await runWriteTransaction(database, 'facts', (store) => store.delete(unfinishedRowKey))
    database.close()
    return result
  } catch (error) {
    database.close()
    await removeDatabase(factory, homeDatabaseName(name))
    throw error
  }
}

/** Opens a home's database, and empties it first if its creation was interrupted. */
async function openDiscardingUnfinished(factory: IDBFactory, home: string): Promise<PageDatabase> {
  const database = await openPageDatabase(factory, homeDatabaseName(home))
  if ((await readMetadataValue(database, unfinishedRowKey)) === undefined) return database
  return deleteAndRecreateDatabase(factory, database)
}

/**
 * Opens an empty database for a new home. An existing one is overwritten only if it has neither an invite nor a key, as
 * after a failed first opening.
 * @throws HomeError `exists`
 */
async function openEmptyHomeDatabase(factory: IDBFactory, home: string): Promise<PageDatabase> {
  const database = await openDiscardingUnfinished(factory, home)
  const invite = await readMetadataValue(database, `${settingPrefix}invite`)
  const keys = await runReadRequest(database, 'keys', (store) => store.count())
  if (invite === undefined && keys === 0) return deleteAndRecreateDatabase(factory, database)
  database.close()
  throw new HomeError('exists', `The home '${home}' already exists in this browser.`)
}

async function deleteAndRecreateDatabase(
  factory: IDBFactory,
  database: PageDatabase,
): Promise<PageDatabase> {
  database.close()
  await removeDatabase(factory, database.name)
  return openPageDatabase(factory, database.name)
}

export async function readMetadataValue(database: PageDatabase, name: string): Promise<unknown> {
  const row = await runReadRequest<KeyValueRow | undefined>(database, 'facts', (store) =>
    store.get(name),
  )
  return row?.content
}

/**
 * Derives the vault from the passphrase. In a new home, it also stores the data by which the passphrase is checked
 * later.
 * @throws HomeError `passphrase`
 */
async function unlockOrCreateVault(
  database: PageDatabase,
  { passphrase, scryptCost = scryptCostDefault }: PageHomeOptions,
): Promise<PageVault> {
  if (passphrase === '') throw new HomeError('passphrase', 'The passphrase is empty.')
  const known = (await readMetadataValue(database, vaultRowKey)) as VaultParameters | undefined
  if (known === undefined) {
    const salt = systemRandom(saltBytes)
    const vault = createPageVault(await portableCipher.deriveKey(passphrase, salt, scryptCost))
    const probe = vault.seal(new Uint8Array(32), probeLabel)
    const content: VaultParameters = { salt, cost: scryptCost, probe }
    await runWriteTransaction(database, 'facts', (store) =>
      store.put({ name: vaultRowKey, content }),
    )
    return vault
  }
  const { salt, cost, probe } = known
  const vault = createPageVault(await portableCipher.deriveKey(passphrase, salt, cost))
  if (vault.unseal(probe, probeLabel) !== undefined) return vault
  throw new HomeError('passphrase', 'Wrong passphrase.')
}

/**
 * Takes the Web Lock of a home. Two pages with the same home open would encrypt with the same keys.
 * @returns A function that releases the lock. Other pages can open the home once it has resolved.
 * @throws HomeError `locked`
 */
export async function acquireHomeWebLock(name: string): Promise<() => Promise<void>> {
  if (navigator.locks === undefined) {
    const errorMessage = 'Rookery only works on pages loaded over https or from this computer.'
    throw new HomeError('locked', errorMessage)
  }
  return new Promise((resolve, reject) => {
    const lockReleased = navigator.locks.request(
      homeDatabaseName(name),
      { ifAvailable: true },
      async (lock): Promise<void> => {
        if (lock === null) {
          throw new HomeError('locked', `The home '${name}' is already open in another tab.`)
        }
        await new Promise<void>((release) => {
          resolve(async () => {
            release()
            await lockReleased
          })
        })
      },
    )
    lockReleased.catch(reject)
  })
}
