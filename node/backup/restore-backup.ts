/** Restores a data directory from a backup. Everything comes back, except for state that must not be used twice. */

import { existsSync, rmSync } from 'node:fs'
import { type FileHandle, mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import { fileKindOf } from '../damage/files.js'
import { inspectFilesWithPauses } from '../damage/inspect.js'
import { needsRepair } from '../damage/remedies.js'
import { eraseAllVotingKeys } from '../damage/set-aside.js'
import { markIncomplete } from '../damage/sole-member.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { openKeyFile } from '../keys/key-file.js'
import { nodeSignatures } from '../keys/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'
import { prepareNewDataDirectory } from '../membership/new-data-directory.js'
import { openNameStore } from '../store/store.js'
import { BackupError, decryptBackup } from './backup-file.js'
import {
  type BackupMetadata,
  ContentReader,
  databaseNames,
  invitationsName,
  mailboxesName,
  pollsName,
  storeName,
} from './content.js'
import { createProgressReporter, type OnProgress } from './progress.js'
import { invalidateUsedState } from './used-state.js'

export interface BackupSource {
  readonly file: string
  readonly passphrase: Uint8Array | undefined
  readonly onProgress: OnProgress
  /** Cancels the work, leaving no files behind. */
  readonly signal: AbortSignal
}

export interface RestoreOptions extends BackupSource {
  readonly directory: string
  /**
   * The operator's confirmation that the node still is the only member of its federation, runs nowhere else, and has
   * certified nothing since the backup.
   */
  readonly onlyMember: boolean
  /** Restores the only member without its voting key, so that it cannot give away a name that the backup lacks. */
  readonly withoutVote?: boolean
  /** Leaves out the damaged files that a node can do without. Earlier versions did not check what they backed up. */
  readonly skipDamaged?: boolean
}

/**
 * Restores a backup. The directory ends up with a complete node or with none.
 * @throws BackupError, InitialiseError if the directory already holds a node, KeyFileError, StoreFault, or the signal's
 *   reason
 */
export async function restoreBackup(options: RestoreOptions): Promise<BackupMetadata> {
  const { file: path, directory, passphrase } = options
  const file = await openBackupFile(path)
  try {
    const content = new ContentReader(decryptBackup(file, passphrase, path), path)
    const metadata = await content.readMetadata()
    assertRestoreConfirmed(metadata, options)
    const isNew = !existsSync(directory)
    prepareNewDataDirectory(directory, metadata.epoch)
    const stagingDirectory = join(directory, 'restoring')
    // Remove the leftovers of an interrupted restore.
    rmSync(stagingDirectory, { recursive: true, force: true })
    try {
      await withWriteErrors(directory, () =>
        extractFilesToStaging(metadata, content, stagingDirectory, options),
      )
      await checkRestoredFiles(dataPaths(stagingDirectory), metadata, options)
      prepareRestoredData(stagingDirectory, metadata, options)
      moveIntoDataDirectory(metadata, stagingDirectory, directory)
    } catch (error) {
      rmSync(stagingDirectory, { recursive: true, force: true })
      if (isNew) rmSync(directory, { recursive: true, force: true })
      throw error
    }
    return metadata
  } finally {
    await file.close()
  }
}

/**
 * Writes the files of a backup into a new folder, without checking their content.
 * @throws BackupError
 */
export async function extractBackup(source: BackupSource, folder: string): Promise<BackupMetadata> {
  const file = await openBackupFile(source.file)
  try {
    const content = new ContentReader(
      decryptBackup(file, source.passphrase, source.file),
      source.file,
    )
    const metadata = await content.readMetadata()
    await withWriteErrors(folder, () => extractFilesToStaging(metadata, content, folder, source))
    return metadata
  } finally {
    await file.close()
  }
}

/** @throws BackupError if the backup was made of damaged files */
async function checkRestoredFiles(
  staged: DataPaths,
  { isOnlyMember }: BackupMetadata,
  options: RestoreOptions,
): Promise<void> {
  const { passphrase, signal, skipDamaged, withoutVote, onProgress } = options
  const only = (name: string) => !(withoutVote && name.startsWith('voting-'))
  const findings = await inspectFilesWithPauses(
    staged,
    { depth: 'content', passphrase, only },
    () => signal.throwIfAborted(),
  )
  for (const { file, state } of findings.filter(needsRepair)) {
    const { loss, key } = fileKindOf(file) ?? {}
    const problem = `${file} is ${state} in the backup ${options.file}.`
    if (skipDamaged && loss !== undefined) {
      for (const suffix of ['', '-wal', '-shm'])
        rmSync(join(staged.directory, file + suffix), { force: true })
      onProgress(`${problem} It is left out: ${loss}.`)
    } else if (skipDamaged && file === storeName && (withoutVote || !isOnlyMember)) {
      onProgress(
        `${problem} Before you start the node, run: rookery-node ${isOnlyMember ? 'repair names.sqlite --without-vote' : 'refill'}`,
      )
    } else {
      const flags =
        isOnlyMember && loss === undefined ? '--skip-damaged --without-vote' : '--skip-damaged'
      const otherwise =
        key === 'node key' ? '' : ` If there is none, restore the rest with ${flags}.`
      throw new BackupError(`${problem} Nothing was changed. Use an earlier backup.${otherwise}`)
    }
  }
}

async function openBackupFile(path: string): Promise<FileHandle> {
  try {
    return await open(path, 'r')
  } catch (cause) {
    throw new BackupError(`${path} cannot be read: ${(cause as Error).message}`, { cause })
  }
}

/**
 * Requires the operator's confirmation to restore a federation's only member.
 * @throws BackupError
 */
function assertRestoreConfirmed(
  { isOnlyMember, madeAtMs }: BackupMetadata,
  { onlyMember, withoutVote }: RestoreOptions,
): void {
  if (!isOnlyMember || onlyMember || withoutVote) return
  const made = new Date(madeAtMs).toISOString()
  throw new BackupError(
    `This node was the only member of its federation at ${made}. Names that were ` +
      'registered later are not in the backup, so names could get two owners. If the data directory still exists, use ' +
      'rookery-node repair on it. Otherwise add --without-vote: the node then serves its names and messages, and gives no name ' +
      'away. Use --only-member only if the node has not run since the backup. Nothing was changed.',
  )
}

async function withWriteErrors(directory: string, write: () => Promise<void>): Promise<void> {
  try {
    await write()
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (typeof code !== 'string') throw cause
    throw new BackupError(`${directory} cannot be written: ${message}. Nothing was changed.`, {
      cause,
    })
  }
}

async function extractFilesToStaging(
  { files }: BackupMetadata,
  content: ContentReader,
  stagingDirectory: string,
  { onProgress, signal }: BackupSource,
): Promise<void> {
  await mkdir(stagingDirectory, { mode: 0o700 })
  const allBytes = files.reduce((sum, { bytes }) => sum + bytes, 0)
  const reportProgress = createProgressReporter('restored', onProgress)
  let done = 0
  for (const { name, bytes } of files) {
    const file = await open(join(stagingDirectory, name), 'wx', 0o600)
    try {
      for await (const chunk of content.streamNextBytes(bytes)) {
        signal.throwIfAborted()
        await file.writeFile(chunk)
        done += chunk.length
        reportProgress(done, allBytes)
      }
      await file.sync()
    } finally {
      await file.close()
    }
  }
  await content.assertFullyRead()
}

/**
 * Opens the restored key and databases once, so that incompatible data is refused before the directory becomes a node.
 * Also invalidates the key packages, voucher numbers and polls that may have been used since the backup.
 */
function prepareRestoredData(
  stagingDirectory: string,
  { isOnlyMember }: BackupMetadata,
  { passphrase, withoutVote }: RestoreOptions,
): void {
  const paths = dataPaths(stagingDirectory)
  openKeyFile(paths.nodeKey, 'node key', passphrase)
  const store = openNameStore(paths.store)
  try {
    verifyStoredChain(store.manifests(), nodeSignatures)
  } finally {
    store.close()
  }
  for (const name of databaseNames) invalidateUsedState(paths, name)
  if (isOnlyMember && withoutVote) {
    eraseAllVotingKeys(paths)
    markIncomplete(paths.store)
  }
}

/**
 * Moves the restored files into the data directory. The store comes last, because a directory counts as a node's only
 * once it has a store.
 */
function moveIntoDataDirectory(
  { files }: BackupMetadata,
  stagingDirectory: string,
  directory: string,
): void {
  const names = new Set([
    ...files.map(({ name }) => name).filter((name) => existsSync(join(stagingDirectory, name))),
    mailboxesName,
    invitationsName,
    pollsName,
  ])
  names.delete(storeName)
  fsyncDirectory(stagingDirectory)
  for (const name of names) renameFile(join(stagingDirectory, name), join(directory, name))
  fsyncDirectory(directory)
  renameFile(join(stagingDirectory, storeName), join(directory, storeName))
  fsyncDirectory(directory)
  rmSync(stagingDirectory, { recursive: true, force: true })
}
