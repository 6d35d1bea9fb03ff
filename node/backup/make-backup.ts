/**
 * Backs up a data directory, whether or not its node is running. Each database is read through a separate connection,
 * which sees a consistent snapshot and does not block the node.
 */

import {
  createReadStream,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs'
import { mkdtemp, open } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { longNameReason } from '../../client/platform/files/disk-errors.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import {
  fsyncDirectory,
  renameFile,
  temporaryPathOf,
} from '../../client/platform/system/file-system.js'
import {
  ensureFolderForPrivateFiles,
  NotPrivateError,
} from '../../client/platform/system/private-paths.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import {
  epochAsSoleMember,
  type Finding,
  inspectFiles,
  inspectFilesWithPauses,
} from '../damage/inspect.js'
import { describeFinding, needsRepair } from '../damage/remedies.js'
import { isSoleMember } from '../damage/sole-member.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { isKeyFileUnencrypted, openKeyFile, readPublicKey } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { openNameStore } from '../store/store.js'
import { programVersion } from '../version.js'
import { BackupError, backupChunkBytes, decryptBackup, encryptBackup } from './backup-file.js'
import {
  type BackedUpFile,
  type BackupMetadata,
  databaseNames,
  encodeBackupMetadata,
  invitationsName,
  isInEveryBackup,
  mailboxesName,
  ordersName,
  pollsName,
  smallFilePattern,
  storeName,
} from './content.js'
import { createProgressReporter, type OnProgress } from './progress.js'

/** The number of 4 KiB database pages to copy between checks of the abort signal. */
const pagesPerStep = 4_096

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

export interface MadeBackup extends BackupMetadata {
  readonly bytes: number
}

/**
 * Writes a backup file atomically. It checks the copied databases, and reads the file back, before it replaces another.
 * @throws BackupError, KeyFileError if the passphrase is missing or wrong, StoreFault, or the signal's reason
 */
export async function createBackupFile(options: MakeBackupOptions): Promise<MadeBackup> {
  const { paths, file, passphrase } = options
  const only = (name: string) =>
    isInEveryBackup(name) ||
    (name.startsWith('voting-') && name === `voting-${epochAsSoleMember(paths)}.key`)
  assertNoDamage(paths, inspectFiles(paths, { depth: 'header', passphrase, only }))
  if (!isKeyFileUnencrypted(paths.nodeKey, 'node key'))
    openKeyFile(paths.nodeKey, 'node key', passphrase)
  await assertTargetWritable(options)
  const tempDirectory = await withWriteErrors(file, () => mkdtemp(temporaryPathOf(file, '.new-')))
  try {
    hideFromOtherUsers(tempDirectory)
    await copyDatabases(options, tempDirectory)
    await checkCopies(options, tempDirectory)
    const { votingKeys, ...about } = readBackupMetadata(options, tempDirectory)
    const entries = collectFilesToBackUp(paths, tempDirectory, votingKeys)
    const metadata = { ...about, files: entries.map(({ name, bytes }) => ({ name, bytes })) }
    const made = join(tempDirectory, 'backup')
    const bytes = await withWriteErrors(file, () =>
      encryptAndWriteBackup(options, metadata, entries, made),
    )
    await assertReadsBack(made, options)
    await assertTargetWritable(options)
    await withWriteErrors(file, async () => renameFile(made, file))
    fsyncDirectory(dirname(file))
    return { ...metadata, bytes }
  } finally {
    rmSync(tempDirectory, { recursive: true, force: true })
  }
}

function assertNoDamage(paths: DataPaths, findings: readonly Finding[]): void {
  const messages = findings.filter(needsRepair).map((one) => describeFinding(paths, one))
  if (messages.length > 0) throw new BackupError(`No backup was made. ${messages.join('\n')}`)
}

async function checkCopies(
  { paths, file, signal }: MakeBackupOptions,
  tempDirectory: string,
): Promise<void> {
  const inspect = (where: DataPaths, names: readonly string[]) =>
    inspectFilesWithPauses(where, { depth: 'content', only: (name) => names.includes(name) }, () =>
      signal.throwIfAborted(),
    )
  const findings = await withWriteErrors(file, () =>
    inspect(dataPaths(tempDirectory), databaseNames),
  )
  const damaged = findings.map((one) => one.file)
  if (damaged.length === 0) return
  assertNoDamage(paths, await inspect(paths, damaged))
  throw new BackupError(
    `No backup was made. The copy of ${damaged.join(', ')} is damaged, but the original is not. Check the disk of ${file}.`,
  )
}

/**
 * Reads a new backup to its end, which authenticates every byte.
 * @throws BackupError
 */
export async function assertReadsBack(
  path: string,
  { file, passphrase, signal }: Pick<MakeBackupOptions, 'file' | 'passphrase' | 'signal'>,
): Promise<void> {
  const written = await open(path, 'r')
  try {
    for await (const _ of decryptBackup(written, passphrase, `The new backup for ${file}`))
      signal.throwIfAborted()
  } finally {
    await written.close()
  }
}

/**
 * Checks that the target does not exist, or is a regular file that may be replaced.
 * @throws BackupError
 */
async function assertTargetWritable({ file, replace }: MakeBackupOptions): Promise<void> {
  const existing = await withWriteErrors(file, async () =>
    lstatSync(file, { throwIfNoEntry: false }),
  )
  if (existing === undefined) return
  if (!existing.isFile())
    throw new BackupError(`${file} is not a regular file. Nothing was changed.`)
  if (!replace) {
    throw new BackupError(`${file} already exists. To overwrite it, add --force.`)
  }
}

/** Runs `write`, and turns a system error into a BackupError that names the backup file. */
async function withWriteErrors<Result>(
  file: string,
  write: () => Promise<Result>,
): Promise<Result> {
  try {
    return await write()
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (typeof code !== 'string') throw cause
    const reason = code === 'ENAMETOOLONG' ? longNameReason : `${message}.`
    throw new BackupError(`${file} cannot be written: ${reason} Nothing was changed.`, { cause })
  }
}

/** Copies the databases. The names database comes last, because it may be newer than the mailboxes but never older. */
async function copyDatabases(options: MakeBackupOptions, tempDirectory: string): Promise<void> {
  const { paths, file } = options
  const databases = [
    { from: paths.orders, name: ordersName },
    { from: paths.invitations, name: invitationsName },
    { from: paths.polls, name: pollsName },
    { from: paths.mailboxes, name: mailboxesName },
    { from: paths.store, name: storeName },
  ]
  for (const { from, name } of databases) {
    if (!existsSync(from)) continue
    await withWriteErrors(file, () => copyDatabase(from, join(tempDirectory, name), name, options))
  }
}

/** Protects the copies, which are not encrypted yet. A disk without permissions, such as a USB stick, is accepted. */
function hideFromOtherUsers(tempDirectory: string): void {
  try {
    ensureFolderForPrivateFiles(tempDirectory)
  } catch (error) {
    if (!(error instanceof NotPrivateError)) throw error
  }
}

async function copyDatabase(
  from: string,
  to: string,
  name: string,
  { onProgress, signal }: MakeBackupOptions,
): Promise<void> {
  const reportProgress = createProgressReporter(`${name}: copied`, onProgress)
  const database = openSqlite(from, { readonly: true, fileMustExist: true })
  try {
    // Copy within one read transaction. Otherwise each write by the node would restart the copy.
    database.exec('BEGIN')
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    const pageBytes = Number(database.pragma('page_size', { simple: true }))
    await database.backup(to, {
      progress({ totalPages, remainingPages }) {
        signal.throwIfAborted()
        reportProgress((totalPages - remainingPages) * pageBytes, totalPages * pageBytes)
        return pagesPerStep
      },
    })
  } catch (cause) {
    // Only the copy is written to, so these errors concern the copy and not the source.
    const isOfCopy = /^SQLITE_(FULL|IOERR|CANTOPEN|READONLY)/.test(errorCodeOf(cause))
    if (isOfCopy || !errorCodeOf(cause).startsWith('SQLITE_')) throw cause
    const reason = (cause as Error).message
    throw new BackupError(`${from} cannot be read: ${reason}. No backup was made.`, { cause })
  } finally {
    database.close()
  }
}

function errorCodeOf(error: unknown): string {
  return String((error as { code?: unknown }).code)
}

/** Returns the backup's metadata. It is read from the copied database, so that it matches the copy. */
function readBackupMetadata(
  { paths, nowMs }: MakeBackupOptions,
  tempDirectory: string,
): Omit<BackupMetadata, 'files'> & { readonly votingKeys: readonly string[] } {
  const nodeKey = readPublicKey(paths.nodeKey, 'node key')
  const store = openNameStore(join(tempDirectory, storeName), { readonly: true })
  try {
    const { manifest } = newestManifestOf(verifyStoredChain(store.manifests(), nodeSignatures))
    const { epoch } = manifest
    const isOnlyMember = isSoleMember(store.manifests(), nodeKey)
    const votingKey = paths.votingKey(epoch)
    return {
      madeAtMs: nowMs,
      program: programVersion,
      epoch,
      isOnlyMember,
      federationId: bytesToHex(manifest.federationId),
      nodeKey: bytesToHex(nodeKey),
      names: store.counts().names,
      votingKeys: isOnlyMember && existsSync(votingKey) ? [basename(votingKey)] : [],
    }
  } finally {
    store.close()
  }
}

interface BackupEntry extends BackedUpFile {
  readonly content: () => Iterable<Uint8Array> | AsyncIterable<Uint8Array>
}

/** Lists the files to back up. The small files are read right away, so that they too are from a single moment. */
function collectFilesToBackUp(
  { directory }: DataPaths,
  tempDirectory: string,
  votingKeys: readonly string[],
): BackupEntry[] {
  const names = readdirSync(directory).filter((name) => smallFilePattern.test(name))
  // Sorting reads the list of mixnet addresses before their identities. A moving node writes the identity first, so
  // every listed identity exists.
  const small = [...names.sort(), ...votingKeys].map((name): BackupEntry => {
    const content = readFileSync(join(directory, name))
    return { name, bytes: content.length, content: () => [content] }
  })
  const databases = databaseNames.flatMap((name): BackupEntry[] => {
    const path = join(tempDirectory, name)
    if (!existsSync(path)) return []
    const content = () => createReadStream(path, { highWaterMark: backupChunkBytes })
    return [{ name, bytes: statSync(path).size, content }]
  })
  return [...small, ...databases]
}

/** Encrypts and writes the backup file, and returns its size in bytes. */
async function encryptAndWriteBackup(
  { passphrase, costLog2, onProgress, signal }: MakeBackupOptions,
  metadata: BackupMetadata,
  entries: readonly BackupEntry[],
  path: string,
): Promise<number> {
  const file = await open(path, 'wx', 0o600)
  try {
    const allBytes = entries.reduce((sum, { bytes }) => sum + bytes, 0)
    const reportProgress = createProgressReporter('backup: written', onProgress)
    let bytes = 0
    for await (const chunk of encryptBackup(
      streamBackupPlaintext(metadata, entries),
      passphrase,
      costLog2,
    )) {
      signal.throwIfAborted()
      await file.writeFile(chunk)
      bytes += chunk.length
      reportProgress(bytes, allBytes)
    }
    await file.sync()
    return bytes
  } finally {
    await file.close()
  }
}

async function* streamBackupPlaintext(
  metadata: BackupMetadata,
  entries: readonly BackupEntry[],
): AsyncGenerator<Uint8Array> {
  yield encodeBackupMetadata(metadata)
  for (const { content } of entries) yield* content()
}
