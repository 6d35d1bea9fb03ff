import { randomBytes } from 'node:crypto'
import { link, readFile, stat, unlink } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { openPrivateFile } from './append-log.js'

/** Another process holds the lock on the directory. */
export class DirectoryInUseError extends Error {
  override readonly name = 'DirectoryInUseError'
}

/**
 * The content of a lock file. The id distinguishes two locks of one process, and this process from an earlier one with
 * the same pid.
 */
interface LockOwner {
  readonly pid: number
  readonly host: string
  readonly id: string
}

/** Locking is retried, because other processes may be taking over the same stale lock, and each needs a moment. */
const attemptsMax = 100
const retryMs = 20
/** A takeover needs only a few system calls, so one that is older than this was interrupted by a crash. */
const takeoverMsMax = 10_000

/** The ids of the locks that this process holds or is acquiring. */
const heldLockIds = new Set<string>()

/**
 * Locks a directory, so that two processes on one machine cannot both write to it. A lock is taken over if its process
 * is gone, or if another machine left it in a shared or copied directory.
 * @returns a function that releases the lock
 * @throws DirectoryInUseError
 */
export async function lockDirectory(directory: string): Promise<() => Promise<void>> {
  const path = join(directory, 'lock')
  const owner: LockOwner = {
    pid: process.pid,
    host: hostname(),
    id: randomBytes(8).toString('hex'),
  }
  heldLockIds.add(owner.id)
  try {
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      if (await tryCreateLock(path, owner)) {
        return async () => {
          heldLockIds.delete(owner.id)
          await unlink(path).catch(ignoreFileNotFound)
        }
      }
      const text = await readFile(path, 'utf8').catch(ignoreFileNotFound)
      if (text === undefined) continue
      const pid = findLiveOwnerPid(text)
      if (pid !== undefined) throw inUseError(directory, path, pid)
      await removeStaleLock(path, text)
    }
    throw new DirectoryInUseError(`${directory} is being opened by another process`)
  } catch (error) {
    heldLockIds.delete(owner.id)
    throw error
  }
}

/**
 * Creates the lock file, or returns false if it exists. It is linked into place with its content, because an empty file
 * would look like a stale lock.
 */
async function tryCreateLock(path: string, owner: LockOwner): Promise<boolean> {
  const prepared = `${path}.${owner.id}`
  const file = await openPrivateFile(prepared, 'wx')
  try {
    await file.writeFile(JSON.stringify(owner))
    await file.close()
    await link(prepared, path)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  } finally {
    await unlink(prepared)
  }
}

/**
 * Removes a stale lock, one process at a time. Otherwise, if two processes found it stale, the slower one could remove
 * the new lock of the faster one.
 */
async function removeStaleLock(path: string, text: string): Promise<void> {
  const guard = `${path}.takeover`
  try {
    await (await openPrivateFile(guard, 'wx')).close()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    const made = await stat(guard).catch(ignoreFileNotFound)
    const isLeftOver = made !== undefined && Date.now() - made.mtimeMs > takeoverMsMax
    if (isLeftOver) await unlink(guard).catch(ignoreFileNotFound)
    else await pause(retryMs)
    return
  }
  try {
    // While the stale lock file exists, no other process can have created a new one.
    const current = await readFile(path, 'utf8').catch(ignoreFileNotFound)
    if (current === text) await unlink(path).catch(ignoreFileNotFound)
  } finally {
    await unlink(guard).catch(ignoreFileNotFound)
  }
}

function findLiveOwnerPid(text: string): number | undefined {
  let owner: Partial<Record<keyof LockOwner, unknown>>
  try {
    owner = JSON.parse(text) as typeof owner
  } catch {
    return undefined
  }
  const { pid, host, id } = owner
  if (typeof pid !== 'number' || host !== hostname()) return undefined
  if (pid === process.pid) return typeof id === 'string' && heldLockIds.has(id) ? pid : undefined
  try {
    process.kill(pid, 0)
    return pid
  } catch (error) {
    // EPERM means that the process is alive and belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM' ? pid : undefined
  }
}

function inUseError(directory: string, path: string, pid: number): DirectoryInUseError {
  return new DirectoryInUseError(
    `${directory} is in use by process ${pid}. If that process does not use it, delete ${path}`,
  )
}

function ignoreFileNotFound(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error
}
