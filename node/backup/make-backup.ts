/**
 * Backs up a data directory, whether or not its node is running. Each database is read through a separate connection,
 * which sees a consistent snapshot and does not block the node.
 */
import { createReadStream, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { lstat, mkdtemp, open, rename } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { newestOf } from '../../proto/members/manifest.js'
import type { DataPaths } from '../keys/data-directory.js'
import { syncDirectory } from '../keys/durable-file.js'
import { isPlain, openKeyFile, publicKeyOf } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { openChain } from '../membership/federation.js'
import { openStore } from '../store/store.js'
import { programVersion } from '../version.js'
import { BackupError, pieceBytes, sealBackup } from './backup-file.js'
import {
  type BackedUpFile,
  type BackupFacts,
  databaseNames,
  encodeFacts,
  invitationsName,
  mailboxesName,
  pollsName,
  smallFile,
  storeName,
} from './content.js'
import { type OnProgress, progressOf } from './progress.js'

/** The number of 4 KiB database pages to copy between checks of the abort signal. */
const pagesAtOnce = 4_096

export interface MakeBackupOptions {
  readonly paths: DataPaths
  readonly file: string
  /** The node's passphrase. It protects the node's keys, and also encrypts the backup. */
  readonly passphrase: Uint8Array | undefined
  /** Whether an existing file may be overwritten. */
  readonly replace: boolean
  readonly nowMs: number
  readonly onProgress: OnProgress
  /** The scrypt cost for the backup's passphrase. Lower values are for tests. */
  readonly costLog2?: number | undefined
  /** Cancels the backup, leaving no files behind. */
  readonly signal: AbortSignal
}

export interface MadeBackup extends BackupFacts {
  readonly bytes: number
}

/**
 * Writes a backup file atomically.
 * @throws BackupError, KeyFileError if the passphrase is missing or wrong, StoreFault, or the signal's reason
 */
export async function makeBackup(options: MakeBackupOptions): Promise<MadeBackup> {
  const { paths, file, passphrase } = options
  if (!isPlain(paths.nodeKey, 'node key')) openKeyFile(paths.nodeKey, 'node key', passphrase)
  await expectPlace(options)
  const place = await writing(file, () => mkdtemp(`${file}.new-`))
  try {
    await copyDatabases(options, place)
    const { votingKeys, ...about } = factsOf(options, place)
    const parts = partsOf(paths, place, votingKeys)
    const facts = { ...about, files: parts.map(({ name, bytes }) => ({ name, bytes })) }
    const made = join(place, 'backup')
    const bytes = await writing(file, () => writeBackup(options, facts, parts, made))
    await expectPlace(options)
    await writing(file, () => rename(made, file))
    syncDirectory(dirname(file))
    return { ...facts, bytes }
  } finally {
    rmSync(place, { recursive: true, force: true })
  }
}

/**
 * Checks that the target does not exist, or is a regular file that may be replaced.
 * @throws BackupError
 */
async function expectPlace({ file, replace }: MakeBackupOptions): Promise<void> {
  const there = await lstat(file).catch(() => undefined)
  if (there === undefined) return
  if (!there.isFile()) throw new BackupError(`${file} is not a regular file. Nothing was changed.`)
  if (!replace) {
    throw new BackupError(`${file} already exists. To overwrite it, add --force.`)
  }
}

/** Runs `write`, and turns a system error into a BackupError that names the backup file. */
async function writing<Result>(file: string, write: () => Promise<Result>): Promise<Result> {
  try {
    return await write()
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (typeof code !== 'string') throw cause
    throw new BackupError(`${file} cannot be written: ${message}. Nothing was changed.`, { cause })
  }
}

/** Copies the databases. The names database comes last, because it may be newer than the mailboxes but never older. */
async function copyDatabases(options: MakeBackupOptions, place: string): Promise<void> {
  const { paths, file } = options
  const databases = [
    { from: paths.invitations, name: invitationsName },
    { from: paths.polls, name: pollsName },
    { from: paths.mailboxes, name: mailboxesName },
    { from: paths.store, name: storeName },
  ]
  for (const { from, name } of databases) {
    if (!existsSync(from)) continue
    await writing(file, () => copyDatabase(from, join(place, name), name, options))
  }
}

async function copyDatabase(
  from: string,
  to: string,
  name: string,
  { onProgress, signal }: MakeBackupOptions,
): Promise<void> {
  const tell = progressOf(`${name}: copied`, onProgress)
  const database = openSqlite(from, { readonly: true, fileMustExist: true })
  try {
    // Copy within one read transaction. Otherwise each write by the node would restart the copy.
    database.exec('BEGIN')
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    const pageBytes = Number(database.pragma('page_size', { simple: true }))
    await database.backup(to, {
      progress({ totalPages, remainingPages }) {
        signal.throwIfAborted()
        tell((totalPages - remainingPages) * pageBytes, totalPages * pageBytes)
        return pagesAtOnce
      },
    })
  } catch (cause) {
    // Only the copy is written to, so these errors concern the copy and not the source.
    const isOfCopy = /^SQLITE_(FULL|IOERR|CANTOPEN|READONLY)/.test(codeOf(cause))
    if (isOfCopy || !codeOf(cause).startsWith('SQLITE_')) throw cause
    const reason = (cause as Error).message
    throw new BackupError(`${from} cannot be read: ${reason}. No backup was made.`, { cause })
  } finally {
    database.close()
  }
}

function codeOf(error: unknown): string {
  return String((error as { code?: unknown }).code)
}

/** Returns the backup's metadata. It is read from the copied database, so that it matches the copy. */
function factsOf(
  { paths, nowMs }: MakeBackupOptions,
  place: string,
): Omit<BackupFacts, 'files'> & { readonly votingKeys: readonly string[] } {
  const nodeKey = publicKeyOf(paths.nodeKey, 'node key')
  const store = openStore(join(place, storeName), { readonly: true })
  try {
    const { manifest } = newestOf(openChain(store.manifests(), nodeSignatures))
    const { epoch, members } = manifest
    const isOnlyMember =
      members.length === 1 && members.every((one) => equalBytes(one.nodeKey, nodeKey))
    return {
      madeAtMs: nowMs,
      program: programVersion,
      epoch,
      isOnlyMember,
      federationId: bytesToHex(manifest.federationId),
      nodeKey: bytesToHex(nodeKey),
      names: store.counts().names,
      votingKeys: isOnlyMember ? [basename(paths.votingKey(epoch))] : [],
    }
  } finally {
    store.close()
  }
}

interface Part extends BackedUpFile {
  readonly content: () => Iterable<Uint8Array> | AsyncIterable<Uint8Array>
}

/** Lists the files to back up. The small files are read right away, so that they too are from a single moment. */
function partsOf({ directory }: DataPaths, place: string, votingKeys: readonly string[]): Part[] {
  const names = readdirSync(directory).filter((name) => smallFile.test(name))
  // Sorting reads the list of mixnet addresses before their identities. A moving node writes the identity first, so
  // every listed identity exists.
  const small = [...names.sort(), ...votingKeys].map((name): Part => {
    const content = readFileSync(join(directory, name))
    return { name, bytes: content.length, content: () => [content] }
  })
  const databases = databaseNames.flatMap((name): Part[] => {
    const path = join(place, name)
    if (!existsSync(path)) return []
    const content = () => createReadStream(path, { highWaterMark: pieceBytes })
    return [{ name, bytes: statSync(path).size, content }]
  })
  return [...small, ...databases]
}

/** Encrypts and writes the backup file, and returns its size in bytes. */
async function writeBackup(
  { passphrase, costLog2, onProgress, signal }: MakeBackupOptions,
  facts: BackupFacts,
  parts: readonly Part[],
  path: string,
): Promise<number> {
  const file = await open(path, 'wx', 0o600)
  try {
    const allBytes = parts.reduce((sum, { bytes }) => sum + bytes, 0)
    const tell = progressOf('backup: written', onProgress)
    let bytes = 0
    for await (const piece of sealBackup(contentOf(facts, parts), passphrase, costLog2)) {
      signal.throwIfAborted()
      await file.writeFile(piece)
      bytes += piece.length
      tell(bytes, allBytes)
    }
    await file.sync()
    return bytes
  } finally {
    await file.close()
  }
}

async function* contentOf(facts: BackupFacts, parts: readonly Part[]): AsyncGenerator<Uint8Array> {
  yield encodeFacts(facts)
  for (const { content } of parts) yield* content()
}
