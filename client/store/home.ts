/** A user's home: one folder, which one process opens. README.md lists its files. */
import { randomBytes } from 'node:crypto'
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
} from 'node:fs'
import { join, resolve } from 'node:path'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { ForbiddenError, homeFolder, isThere } from '../platform/files/folders.js'
import type { ScryptCost } from './cipher.js'
import { openDatabase, scrubUntilClosed } from './database.js'
import { HomeError } from './errors.js'
import { nymchatArchive } from './nymchat-archive.js'
import { type NymchatAccounts, nymchatAccounts, nymchatServers } from './nymchat-memory.js'
import type { PortableHome } from './portable-home.js'
import { type PassphraseSource, type SealedKeys, sealedKeys } from './sealed-keys.js'
import { nativeCipher } from './sealing.js'
import { sqliteMemory } from './sqlite-memory.js'
import { sqliteMessageMemory } from './sqlite-message-memory.js'

export interface HomeOptions {
  /** `defaultHome()` when absent. */
  readonly folder?: string | undefined
  /** Makes the home when there is none; otherwise that is an error. */
  readonly create: boolean
  readonly passphrase: PassphraseSource
  /** For keys of a new home; lower it in tests only. */
  readonly scryptCost?: ScryptCost
  /** Whoever waits for its keys to be opened stops when it fires. */
  readonly signal?: AbortSignal | undefined
}

/** An open home folder, with its keys, settings and messages. */
export interface Home extends PortableHome {
  readonly folder: string
  /** File of the mixnet identity, for `fileIdentityStore`. */
  readonly identityFile: string
  readonly keys: SealedKeys
  /** What is remembered of a nymCHAT server, by its mixnet address. @throws HomeError `passphrase` */
  nymchat(server: string): Promise<NymchatAccounts>
  /** Mixnet addresses of the nymCHAT servers that the home has names at. @throws HomeError `passphrase` */
  nymchatServers(): Promise<readonly string[]>
  /** All or none are saved, and durable when it returns. */
  saveSettings(settings: Readonly<Record<string, string>>): void
  /** Gives the lock back. Safe to call twice. */
  close(): void
}

const databaseName = 'rookery.db'

/** `~/.rookery`, where the command line keeps its home unless it is told another folder. */
export function defaultHome(): string {
  return join(homeFolder(), '.rookery')
}

/**
 * Whether there is a home in a folder: then `openRookery` needs no invite.
 * @param folder `defaultHome()` when undefined @throws HomeError `permissions`: it is somebody else's
 */
export function hasHome(folder: string | undefined): boolean {
  try {
    return isThere(join(resolve(folder ?? defaultHome()), databaseName), '--home')
  } catch (error) {
    if (!(error instanceof ForbiddenError)) throw error
    throw new HomeError('permissions', error.message, { cause: error })
  }
}

/** @throws HomeError `missing`, `locked`, `permissions`, `damaged` */
export function openHome(options: HomeOptions): Home {
  const folder = resolve(options.folder ?? defaultHome())
  const path = join(folder, databaseName)
  if (!options.create && !hasHome(folder)) {
    const sentence = `There is no home in ${folder}. Create one: rookery init INVITE`
    throw new HomeError('missing', sentence)
  }
  prepareFolder(folder)
  const database = openDatabase(path)
  const { passphrase, scryptCost, signal } = options
  const keys = sealedKeys({
    database,
    passphrase,
    signal,
    ...(scryptCost && { cost: scryptCost }),
  })
  return {
    folder,
    identityFile: join(folder, 'mixnet-identity'),
    cipher: nativeCipher,
    keys,
    memory: sqliteMemory(database),
    nymchatArchive: nymchatArchive(database, keys),
    async messages(name, deviceKey) {
      const account = `${name} ${bytesToHex(deviceKey)}`
      return sqliteMessageMemory(database, await keys.vault(), account)
    },
    nymchat: async (server) => nymchatAccounts(database, await keys.vault(), { server }),
    nymchatServers: async () => nymchatServers(database, await keys.vault()),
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
    close: scrubUntilClosed(database),
  }
}

/**
 * Makes a home that is there whole, or not at all, whatever interrupts it: in a folder of its own first, and inside of its place,
 * since that may be a volume, or a link to another disk.
 * @param make gets the folder to make it in, and closes it
 * @throws HomeError `exists`: there is one by now
 */
export async function makeHomeWhole<Made>(
  folder: string,
  make: (inside: string) => Promise<Made>,
): Promise<Made> {
  const isNew = !existsSync(folder)
  prepareFolder(folder)
  const inside = join(folder, `.new-${bytesToHex(randomBytes(4))}`)
  try {
    const made = await make(inside)
    expectNoHome(folder)
    const others = readdirSync(inside).filter((name) => name !== databaseName)
    // With its database it is a home.
    for (const name of [...others, databaseName]) renameSync(join(inside, name), join(folder, name))
    rmSync(inside, { recursive: true })
    return made
  } catch (error) {
    rmSync(inside, { recursive: true, force: true })
    if (isNew && readdirSync(folder).length === 0) rmdirSync(folder)
    throw error
  }
}

/** Checks that a new home can be created in the folder. @throws HomeError `exists` */
export function expectNoHome(folder: string): void {
  if (!hasHome(folder)) return
  const sentence = `There is already a home in ${folder}. Use --home with another folder.`
  throw new HomeError('exists', sentence)
}

/** What file systems put into a new volume. */
const notOurs = ['lost+found']

/**
 * Made for its owner only. A folder that holds something already is not changed behind its owner's back.
 * @throws HomeError `permissions`
 */
function prepareFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  if (process.platform === 'win32') return
  if ((statSync(folder).mode & 0o077) === 0) return
  if (readdirSync(folder).some((name) => !notOurs.includes(name))) {
    const sentence = `Other users can read ${folder}, which must be private because it holds your keys. Run: chmod 700 ${folder}`
    throw new HomeError('permissions', sentence)
  }
  chmodSync(folder, 0o700)
}
