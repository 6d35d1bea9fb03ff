/** The records by which a node notices that a file has gone, or that a backup has failed. */
import { readFileSync } from 'node:fs'
import type { DataPaths } from '../keys/data-directory.js'
import { writeDurably } from '../keys/durable-file.js'

/** The content of `files.json`. */
export interface Inventory {
  /** The public node key in hex, which identifies the node's backups when `node.key` is lost. */
  readonly nodeKey: string
  /** The files that the node has had. Many are created on first use, so their absence alone says nothing. */
  readonly files: readonly string[]
  /** The files that the last check has found damaged. The next start checks them in full. */
  readonly damaged: readonly string[]
}

/** The content of `last-backup.json`. */
export interface BackupRecord {
  /** The time of the last backup that succeeded, in ISO 8601. */
  readonly madeAt: string | null
  /** The reason why the last attempt failed, or null if it succeeded. */
  readonly failure: string | null
}

/** Returns the fields of a JSON file. A missing or damaged file has none. */
export function readFields(path: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(readFileSync(path, 'utf8')) }
  } catch {
    return {}
  }
}

export function readInventory(paths: DataPaths): Inventory | undefined {
  const { nodeKey, files, damaged } = readFields(paths.inventory)
  if (typeof nodeKey !== 'string' || !Array.isArray(files) || !Array.isArray(damaged))
    return undefined
  return { nodeKey, files: files.map(String), damaged: damaged.map(String) }
}

export function writeInventory(paths: DataPaths, inventory: Inventory): void {
  if (JSON.stringify(readInventory(paths)) !== JSON.stringify(inventory))
    tryWrite(paths.inventory, inventory)
}

/** Records that a file was removed or replaced on purpose. */
export function forgetFile(paths: DataPaths, file: string): void {
  const inventory = readInventory(paths)
  if (inventory === undefined) return
  const without = (names: readonly string[]) => names.filter((name) => name !== file)
  writeInventory(paths, {
    ...inventory,
    files: without(inventory.files),
    damaged: without(inventory.damaged),
  })
}

export function readBackupRecord(paths: DataPaths): BackupRecord | undefined {
  const { madeAt, failure } = readFields(paths.lastBackup)
  const isTime =
    madeAt === null || (typeof madeAt === 'string' && !Number.isNaN(Date.parse(madeAt)))
  return isTime && (failure === null || typeof failure === 'string')
    ? { madeAt, failure }
    : undefined
}

/** Runs a backup, including its delivery, and records the outcome for the node's status unless it was interrupted. */
export async function withBackupRecord<Result>(
  {
    paths,
    nowMs,
    signal,
  }: { readonly paths: DataPaths; readonly nowMs: number; readonly signal: AbortSignal },
  backUp: () => Promise<Result>,
): Promise<Result> {
  const time = new Date(nowMs).toISOString()
  try {
    const result = await backUp()
    tryWrite(paths.lastBackup, { madeAt: time, failure: null })
    return result
  } catch (error) {
    if (!signal.aborted && error instanceof Error) {
      const failure = `The backup of ${time} failed: ${error.message}`
      tryWrite(paths.lastBackup, { madeAt: readBackupRecord(paths)?.madeAt ?? null, failure })
    }
    throw error
  }
}

/** A full or read-only disk must not keep a node from being backed up or stopped, so such an error is ignored. */
function tryWrite(path: string, record: Inventory | BackupRecord): void {
  try {
    // The node must be able to read the record of a backup that root has made.
    const mode = 'failure' in record && process.getuid?.() === 0 ? 0o644 : 0o600
    writeDurably(path, `${JSON.stringify(record)}\n`, { replace: true, mode })
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error
  }
}
