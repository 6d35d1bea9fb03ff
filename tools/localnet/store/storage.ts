import { readFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { acquireExclusiveFileLock } from '../../../client/platform/sqlite/file-lock.js'
import { fsyncDirectory, renameFile } from '../../../client/platform/system/file-system.js'
import { ensureFolderForPrivateFiles } from '../../../client/platform/system/private-paths.js'
import type { GatewayStore, StoreLimits } from '../gateway/gateway-store.js'
import type { Clock } from '../network/counters.js'
import { openPrivateFile } from './append-log.js'
import { openLogStore } from './log-store.js'
import { createMemoryStore } from './memory-store.js'
import { decodeState, emptyState, encodeState, type NetworkState } from './network-state.js'

/** Persists a network's state and its gateways' stores. */
export interface NetworkStorage {
  readonly state: NetworkState
  saveState(): Promise<void>
  /**
   * Opens the store of one gateway.
   * @param clock The gateway's own clock.
   */
  openGatewayStore(
    nodeId: number,
    clock: Clock,
    onFault: (error: Error) => void,
  ): Promise<GatewayStore>
  /** Closes the storage and all gateway stores. */
  close(): Promise<void>
}

/** The data directory cannot be used. The message gives the reason. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
}

/**
 * Opens a network's storage.
 * @param directory The data directory. If undefined, everything is kept in memory.
 * @throws StorageError
 */
export async function openStorage(
  directory: string | undefined,
  limits: StoreLimits,
): Promise<NetworkStorage> {
  if (directory === undefined) {
    return {
      state: emptyState(),
      async saveState() {},
      openGatewayStore: async (_nodeId, clock) => createMemoryStore(limits, clock),
      async close() {},
    }
  }
  return withStorageError(directory, () => openDiskStorage(resolve(directory), limits))
}

export function mixnetLockPath(directory: string): string {
  return join(directory, 'lock')
}

async function openDiskStorage(directory: string, limits: StoreLimits): Promise<NetworkStorage> {
  ensureFolderForPrivateFiles(directory)
  const lock = acquireExclusiveFileLock(mixnetLockPath(directory))
  const statePath = join(directory, 'network.json')
  const stores: GatewayStore[] = []
  // Saves run one at a time, because they all use the same temporary file.
  let lastSave: Promise<void> = Promise.resolve()
  try {
    const state = await loadState(statePath)
    return {
      state,
      saveState() {
        const save = () => replaceFileAtomically(statePath, encodeState(state))
        lastSave = lastSave.then(save, save)
        return withStorageError(directory, () => lastSave)
      },
      openGatewayStore: (nodeId, clock, onFault) =>
        withStorageError(directory, async () => {
          const path = join(directory, `gateway-${nodeId}.log`)
          const store = await openLogStore(path, limits, clock, onFault)
          stores.push(store)
          return store
        }),
      async close() {
        for (const store of stores) await store.close()
        // A failure has already been reported to the caller of `saveState`.
        await lastSave.catch(() => {})
        lock.release()
      },
    }
  } catch (error) {
    lock.release()
    throw error
  }
}

async function loadState(path: string): Promise<NetworkState> {
  let text: string
  try {
    text = await readFile(path, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return emptyState()
    throw error
  }
  try {
    return decodeState(text)
  } catch (error) {
    throw new Error(`network.json is damaged: ${(error as Error).message}`)
  }
}

/** Replaces a file atomically, by writing a temporary file and renaming it. */
async function replaceFileAtomically(path: string, text: string): Promise<void> {
  const temporary = `${path}.new`
  const file = await openPrivateFile(temporary, 'w+')
  try {
    await file.writeFile(text)
    await file.sync()
  } finally {
    await file.close()
  }
  renameFile(temporary, path)
  fsyncDirectory(dirname(path))
}

async function withStorageError<T>(directory: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action()
  } catch (error) {
    const { message } = error as Error
    throw new StorageError(`the data directory ${directory} cannot be used: ${message}`, {
      cause: error,
    })
  }
}
