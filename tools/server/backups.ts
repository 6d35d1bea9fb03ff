/** Makes a backup every night, deletes the oldest ones, and reports whether that works. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { copyFile, open, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { fsyncDirectory } from '../../client/platform/system/file-system.js'
import { assertReadsBack, createBackupFile } from '../../node/backup/make-backup.js'
import { readExistingPassphrase } from '../../node/cli/passphrases.js'
import { withBackupRecord } from '../../node/damage/records.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { readPublicKey } from '../../node/keys/key-file.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { dayMs } from '../../proto/basics/days.js'
import { nodeOptionsOf } from './secrets.js'
import type { ServerFolders } from './settings.js'

const hourMs = 3_600_000
/** A backup is due at 03:00 UTC. */
const dueTimeOfDayMs = 3 * hourMs
/** The wait after a failure. An attempt copies all databases, so it must not repeat at once. */
const retryMs = hourMs
/** A day, and two hours for making the next backup. */
const newestAgeMsMax = dayMs + 2 * hourMs

/** A backup's name has the first digits of the node key and the time in UTC. */
const namePattern = /^rookery-([\da-f]{8})-(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z\.backup$/

export interface StoredBackup {
  readonly name: string
  /** The first eight digits of the node key. */
  readonly node: string
  readonly madeAtMs: number
}

/** Returns the nightly backups in a folder, newest first. Files with other names are ignored. */
export function listBackups(folder: string): StoredBackup[] {
  return readdirSync(folder)
    .flatMap((name) => {
      const [, node, day, ...time] = namePattern.exec(name) ?? []
      const madeAtMs = Date.parse(`${day}T${time.join(':')}Z`)
      return node === undefined || Number.isNaN(madeAtMs) ? [] : [{ name, node, madeAtMs }]
    })
    .sort((a, b) => b.madeAtMs - a.madeAtMs)
}

export interface NightlyBackupOptions {
  readonly folders: ServerFolders
  /** How many backups of this node stay in the folder. */
  readonly kept: number
  readonly clock: () => number
  readonly log: (line: string) => void
  readonly signal: AbortSignal
  /** The scrypt cost for the passphrase. Lower values are for tests. */
  readonly costLog2?: number
}

/**
 * Returns a function that makes a backup if this node has none since the last 03:00 UTC. A new server, or one that was
 * off at that time, therefore makes one at once. A failure is logged and recorded for `describeBackupProblem`.
 */
export function createNightlyBackup(options: NightlyBackupOptions): () => Promise<void> {
  const { folders, clock, log, signal } = options
  let failedAtMs = Number.NEGATIVE_INFINITY
  return async () => {
    const nowMs = clock()
    if (Math.abs(nowMs - failedAtMs) < retryMs) return
    try {
      if (isBackupDue(folders, nowMs)) {
        const name = await withBackupRecord({ paths: dataPaths(folders.data), nowMs, signal }, () =>
          storeBackup(options, nowMs),
        )
        deleteOldBackups(options, name)
        log(`Wrote the backup ${name}.`)
      }
      rmSync(failureFileOf(folders), { force: true })
    } catch (error) {
      if (signal.aborted) return
      if (!(error instanceof Error)) throw error
      failedAtMs = nowMs
      const failure = `The backup of ${new Date(nowMs).toISOString()} failed, and is retried hourly: ${error.message}`
      log(failure)
      recordFailure(options, failure)
    }
  }
}

/** Returns why the backups cannot be relied on, or undefined if the newest is recent and no attempt has failed since. */
export function describeBackupProblem(folders: ServerFolders, nowMs: number): string | undefined {
  const failure = failureFileOf(folders)
  if (existsSync(failure)) return readFileSync(failure, 'utf8') || 'The last backup failed.'
  const newest = newestOwnBackup(folders, nowMs)
  if (newest === undefined) return 'There is no backup of this node yet.'
  if (nowMs - newest.madeAtMs <= newestAgeMsMax) return undefined
  return `The newest backup is from ${new Date(newest.madeAtMs).toISOString()}.`
}

function isBackupDue(folders: ServerFolders, nowMs: number): boolean {
  const dueMs = nowMs - ((nowMs - dueTimeOfDayMs) % dayMs)
  return (newestOwnBackup(folders, nowMs)?.madeAtMs ?? 0) < dueMs
}

/** Backups dated in the future do not count, or a clock that was once wrong would suspend all backups. */
function newestOwnBackup(folders: ServerFolders, nowMs: number): StoredBackup | undefined {
  return listOwnBackups(folders).find(({ madeAtMs }) => madeAtMs <= nowMs)
}

function listOwnBackups(folders: ServerFolders): StoredBackup[] {
  const own = nodeKeyPrefixOf(folders)
  return listBackups(folders.backups).filter(({ node }) => node === own)
}

function nodeKeyPrefixOf({ data }: ServerFolders): string {
  return bytesToHex(readPublicKey(dataPaths(data).nodeKey, 'node key')).slice(0, 8)
}

/**
 * Writes a backup into the host's folder, and returns its name. The backup is assembled elsewhere, because that needs
 * unencrypted copies of the databases, and operators copy the host's folder to other machines.
 */
async function storeBackup(
  { folders, signal, costLog2 }: NightlyBackupOptions,
  nowMs: number,
): Promise<string> {
  const node = nodeKeyPrefixOf(folders)
  const name = `rookery-${node}-${new Date(nowMs).toISOString().replace(/:|\.\d+/g, '')}.backup`
  const workFolder = join(folders.scratch, 'work')
  const assembled = join(workFolder, name)
  // Both temporary paths are the same every night, so the leftovers of a killed attempt do not pile up.
  const partial = join(folders.backups, `.rookery-${node}.partial`)
  rmSync(workFolder, { recursive: true, force: true })
  mkdirSync(workFolder, { recursive: true, mode: 0o700 })
  try {
    const passphrase = readExistingPassphrase(nodeOptionsOf(folders))
    await createBackupFile({
      paths: dataPaths(folders.data),
      file: assembled,
      passphrase,
      replace: false,
      nowMs,
      onProgress: () => {},
      costLog2,
      signal,
    })
    await copyDurably(assembled, partial)
    await assertReadsBack(partial, { file: folders.backups, passphrase, signal })
    await rename(partial, join(folders.backups, name))
    fsyncDirectory(folders.backups)
    return name
  } finally {
    rmSync(workFolder, { recursive: true, force: true })
    rmSync(partial, { force: true })
  }
}

async function copyDurably(from: string, to: string): Promise<void> {
  await copyFile(from, to)
  const file = await open(to, 'r+')
  try {
    await file.sync()
  } finally {
    await file.close()
  }
}

/** Deletes this node's oldest backups. The one just made stays, whatever the dates of the others. */
function deleteOldBackups({ folders, kept }: NightlyBackupOptions, justMade: string): void {
  const others = listOwnBackups(folders).filter(({ name }) => name !== justMade)
  for (const { name } of others.slice(kept - 1)) rmSync(join(folders.backups, name))
}

function recordFailure({ folders, log }: NightlyBackupOptions, failure: string): void {
  try {
    mkdirSync(folders.scratch, { recursive: true, mode: 0o700 })
    writeFileSync(failureFileOf(folders), failure)
  } catch (error) {
    // This happens on a full disk. The health check then fails when the newest backup becomes too old.
    log(`The failure could not be recorded: ${String(error)}`)
  }
}

function failureFileOf({ scratch }: ServerFolders): string {
  return join(scratch, 'failure')
}
