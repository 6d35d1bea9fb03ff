/** Gives one test the storage of a browser, and restores the globals afterwards. */
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import type { Test } from 'tap'
import { emptyStorage } from '../web/page-interruption.js'

export function useFakeBrowser(t: Test): void {
  replace(t, globalThis, 'indexedDB', new IDBFactory())
  replace(t, globalThis, 'IDBKeyRange', IDBKeyRange)
  replace(t, globalThis, 'localStorage', emptyStorage())
  // Node.js has Web Locks only from version 24 on. These tests open one page at a time, so every lock is granted.
  const request = async (name: string, _options: unknown, work: (lock: object) => unknown) =>
    work({ name })
  replace(t, globalThis, 'navigator', { locks: { request } })
}

function replace(t: Test, target: object, key: string, value: unknown): void {
  const original = Object.getOwnPropertyDescriptor(target, key)
  Object.defineProperty(target, key, { value, configurable: true })
  t.teardown(() => {
    if (original === undefined) Reflect.deleteProperty(target, key)
    else Object.defineProperty(target, key, original)
  })
}
