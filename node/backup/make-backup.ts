/**
 * Makes a backup of a data directory, whether its node runs or not: databases are read through connections of their own,
 * which see one moment of them and keep nobody waiting.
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

/** Pages of 4 KiB that are copied before it looks whether to stop. */
const pagesAtOnce = 4_096

export interface MakeBackupOptions {
  readonly paths: DataPaths
  readonly file: string
  /** Of the node; its keys, and the whole file, are under it. */
  readonly passphrase: Uint8Array | undefined
  /** Whether the file may take the place of another. */
  readonly replace: boolean
  readonly nowMs: number
  readonly onProgress: OnProgress
  /** Of the file's passphrase; less is for tests. */
  readonly costLog2?: number | undefined
  /** Ends it; nothing is left then. */
  readonly signal: AbortSignal
}

export interface MadeBackup extends BackupFacts {
  readonly bytes: number
}

/**
 * The file is there whole or not at all.
 * @throws BackupError, KeyFileError for a passphrase that is missing or wrong, StoreFault, the signal's reason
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

/** @throws BackupError */
async function expectPlace({ file, replace }: MakeBackupOptions): Promise<void> {
  const there = await lstat(file).catch(() => undefined)
  if (there === undefined) return
  if (!there.isFile()) throw new BackupError(`${file} is not a regular file. Nothing was changed.`)
  if (!replace) {
    throw new BackupError(`${file} already exists. To overwrite it, add --force.`)
  }
}

/** What the system says of the place where the backup should go, in a sentence. */
async function writing<Result>(file: string, write: () => Promise<Result>): Promise<Result> {
  try {
    return await write()
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (typeof code !== 'string') throw cause
    throw new BackupError(`${file} cannot be written: ${message}. Nothing was changed.`, { cause })
  }
}

/** Names last: they may know more than the mailboxes, never less. */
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
    // In one read transaction: otherwise each write of the node would restart the copy.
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
    // Of the two, only the copy is written to.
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

/** Read from the copy, so that they match it. */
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

/** The small ones are read at once, so that they are of one moment too. */
function partsOf({ directory }: DataPaths, place: string, votingKeys: readonly string[]): Part[] {
  const names = readdirSync(directory).filter((name) => smallFile.test(name))
  // The list of mixnet addresses before their identities: a node that moves adds the identity first.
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

/** @returns how long it is */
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
