/**
 * A user's home on disk: one folder, which only one process can open at a time. docs/command-line.md, "Home folder",
 * lists its files.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, rmdirSync, rmSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { ForbiddenError, osHomeDirectory, pathExists } from '../platform/files/folders.js'
import { renameFile } from '../platform/system/file-system.js'
import { ensurePrivateFolder, NotPrivateError } from '../platform/system/private-paths.js'
import type { ScryptCost } from './cipher.js'
import { assertIntact, openAndLockDatabase, scrubUntilClosed } from './database.js'
import { HomeError, lostHomeRemedy } from './errors.js'
import { createNymchatArchive } from './nymchat-archive.js'
import {
  listNymchatServerAddresses,
  type NymchatAccounts,
  openNymchatAccountStore,
} from './nymchat-store.js'
import type { PortableHome } from './portable-home.js'
import { createSealedKeys, type PassphraseSource, type SealedKeys } from './sealed-keys.js'
import { nativeCipher } from './sealing.js'
import { createSqliteClientStore } from './sqlite-client-store.js'
import { createSqliteMessageStore } from './sqlite-message-store.js'

export interface HomeOptions {
  /** The folder of the home. The default is `defaultHome()`. */
  readonly folder?: string | undefined
  /** Whether to create the home if it does not exist. Otherwise a missing home is an error. */
  readonly create: boolean
  readonly passphrase: PassphraseSource
  /** The cost of the key derivation for a new home. Lower it only in tests. */
  readonly scryptCost?: ScryptCost
  /** Aborts the wait for the keys to be unlocked. */
  readonly signal?: AbortSignal | undefined
}

/** An open home folder, with its keys, settings and messages. */
export interface Home extends PortableHome {
  readonly folder: string
  /** The path of the mixnet identity file, for `fileIdentityStore`. */
  readonly identityFile: string
  readonly keys: SealedKeys
  /**
   * Returns the stored accounts at the nymCHAT server with this mixnet address.
   * @throws HomeError `passphrase`
   */
  nymchat(server: string): Promise<NymchatAccounts>
  /**
   * Returns the mixnet addresses of the nymCHAT servers at which the home has accounts.
   * @throws HomeError `passphrase`
   */
  nymchatServers(): Promise<readonly string[]>
  /** Saves the settings atomically. They are durable when the call returns. */
  saveSettings(settings: Readonly<Record<string, string>>): void
  /** Closes the database and releases its lock. It is safe to call twice. */
  close(): void
}

const databaseName = 'rookery.db'
const identityName = 'mixnet-identity'

/** Returns the path of a home's mixnet identity. */
export function identityFileIn(folder: string): string {
  return join(folder, identityName)
}

/** Returns the path of `~/.rookery`, the folder in which the `rookery` command keeps its home by default. */
export function defaultHome(): string {
  return join(osHomeDirectory(), '.rookery')
}

/**
 * Returns whether a folder contains a home. If it does, `openRookery` needs no invite.
 * @param folder The folder to check. If undefined, `defaultHome()`.
 * @throws HomeError `permissions` if the current user may not access the folder
 */
export function hasHome(folder: string | undefined): boolean {
  try {
    return pathExists(join(resolve(folder ?? defaultHome()), databaseName), '--home')
  } catch (error) {
    if (!(error instanceof ForbiddenError)) throw error
    throw new HomeError('permissions', error.message, { cause: error })
  }
}

/**
 * Checks that a folder without a database has never had one, so that a lost home is not replaced without notice.
 * @throws HomeError `missing`
 */
export function assertDatabaseNotLost(folder: string): void {
  if (hasHome(folder) || !existsSync(identityFileIn(folder))) return
  throw new HomeError('missing', `${join(folder, databaseName)} is missing. ${lostHomeRemedy}`)
}

/**
 * Opens a home and locks it for this process.
 * @throws HomeError `missing`, `locked`, `permissions`, `damaged`
 */
export function openHome(options: HomeOptions): Home {
  const folder = resolve(options.folder ?? defaultHome())
  const path = join(folder, databaseName)
  assertDatabaseNotLost(folder)
  if (!options.create && !hasHome(folder)) {
    const errorMessage = `There is no home in ${folder}. Create one: rookery init INVITE`
    throw new HomeError('missing', errorMessage)
  }
  ensurePrivateHomeFolder(folder)
  const identityFile = identityFileIn(folder)
  const database = openAndLockDatabase(path, {
    mayBeNew: options.create && !existsSync(identityFile),
  })
  const { passphrase, scryptCost, signal } = options
  const keys = createSealedKeys({
    database,
    passphrase,
    signal,
    ...(scryptCost && { cost: scryptCost }),
  })
  return {
    folder,
    identityFile,
    cipher: nativeCipher,
    keys,
    memory: createSqliteClientStore(database),
    nymchatArchive: createNymchatArchive(database, keys),
    async messages(name, deviceKey) {
      const account = `${name} ${bytesToHex(deviceKey)}`
      return createSqliteMessageStore(database, await keys.vault(), account)
    },
    nymchat: async (server) => openNymchatAccountStore(database, await keys.vault(), { server }),
    nymchatServers: async () => listNymchatServerAddresses(database, await keys.vault()),
    setting(key) {
      const row = database
        .prepare<[string], { value: string }>('SELECT value FROM settings WHERE key = ?')
        .get(key)
      return row?.value
    },
    saveSettings(settings) {
      const insert = database.prepare('INSERT OR REPLACE INTO settings VALUES (?, ?)')
      database.transaction(() => {
        for (const [key, value] of Object.entries(settings)) insert.run(key, value)
      })()
    },
    storedBytes: async () => statSync(path).size,
    checkIntegrity: () => assertIntact(database, 'integrity_check'),
    close: scrubUntilClosed(database),
  }
}

/**
 * Creates a home atomically, so that an interruption leaves no partial home. The home is built in a temporary folder
 * inside the target, because the target may be a volume or a link to another disk.
 * @param make Creates the home in the given folder, and closes it.
 * @throws HomeError `exists` if a home has appeared in the target meanwhile
 */
export async function createHomeAtomically<Made>(
  folder: string,
  make: (stagingFolder: string) => Promise<Made>,
): Promise<Made> {
  const isNew = !existsSync(folder)
  ensurePrivateHomeFolder(folder)
  const stagingFolder = join(folder, `.new-${bytesToHex(randomBytes(4))}`)
  try {
    const made = await make(stagingFolder)
    assertNoHome(folder)
    const others = readdirSync(stagingFolder).filter((name) => name !== databaseName)
    // Move the database last, because its presence is what makes the folder a home.
    for (const name of [...others, databaseName])
      renameFile(join(stagingFolder, name), join(folder, name))
    rmSync(stagingFolder, { recursive: true })
    return made
  } catch (error) {
    rmSync(stagingFolder, { recursive: true, force: true })
    if (isNew && readdirSync(folder).length === 0) rmdirSync(folder)
    throw error
  }
}

/** Checks that a new home can be created in the folder. @throws HomeError `exists` */
export function assertNoHome(folder: string): void {
  if (!hasHome(folder)) return
  const errorMessage = `There is already a home in ${folder}. Use --home with another folder.`
  throw new HomeError('exists', errorMessage)
}

/** @deprecated Use `createHomeAtomically`. */
export const makeHomeWhole: typeof createHomeAtomically = createHomeAtomically

/** @deprecated Use `assertNoHome`. */
export const expectNoHome: typeof assertNoHome = assertNoHome

/** @throws HomeError `permissions` if the folder is open to other users, and cannot be made private */
function ensurePrivateHomeFolder(folder: string): void {
  try {
    ensurePrivateFolder(folder)
  } catch (error) {
    if (!(error instanceof NotPrivateError)) throw error
    throw new HomeError('permissions', error.message, { cause: error })
  }
}
