/** Stores the changes of the user's names that are not reviewed yet, or whose warnings are not dismissed. */
import { createKeyedMutex } from '../../core/keyed-mutex.js'
import type { HomeStorage } from '../homes/storage-location.js'

export type WatchStorage = Pick<HomeStorage, 'keys' | 'memory' | 'setting' | 'saveSettings'>

/** A change that this device did not sign. The properties are stored. */
export interface StoredChange {
  /** The signed registrations before and after the change, in hex. */
  readonly before: string
  readonly after: string
  readonly noticedAtMs: number
  /** True once the change is known to come from none of the name's devices. Until then it raises no warning. */
  readonly isForeign?: true
}

const changesSetting = 'changes of own names'
const mutexes = new WeakMap<object, ReturnType<typeof createKeyedMutex>>()

export function storedChangesOf(storage: WatchStorage): readonly StoredChange[] {
  return JSON.parse(storage.setting(changesSetting) ?? '[]')
}

export async function saveChanges(
  storage: WatchStorage,
  changes: readonly StoredChange[],
): Promise<void> {
  await storage.saveSettings({ [changesSetting]: JSON.stringify(changes) })
}

/** Runs work on the stored changes one at a time, since each home node pushes the same certificate. */
export function withChangesLocked<T>({ keys }: WatchStorage, work: () => Promise<T>): Promise<T> {
  const mutex = mutexes.get(keys) ?? createKeyedMutex()
  mutexes.set(keys, mutex)
  return mutex('', work)
}
