/**
 * Simulates a page that is closed at some point, or whose disk is full from then on. Runs in Node.js, with
 * fake-indexeddb in place of the browser's database.
 */

/** Returns a fake `localStorage`. As in browsers, its items are its own properties. */
export function emptyStorage(): Storage {
  const methods = {
    getItem(this: Record<string, string>, key: string) {
      return Object.hasOwn(this, key) ? this[key] : null
    },
    setItem(this: Record<string, string>, key: string, value: string) {
      this[key] = value
    },
    removeItem(this: Record<string, string>, key: string) {
      delete this[key]
    },
  }
  return Object.create(methods) as Storage
}

const writing = ['put', 'add', 'delete', 'clear'] as const

export interface Interruption {
  readonly hasCome: boolean
  /** Ends the interruption, so that the next page can use the storage normally. */
  end(): void
}

/**
 * Interrupts the page's storage after a number of writes.
 * @param steps The number of writes that still succeed.
 * @param kind With `closed`, no further operation completes. With `full`, nothing new can be saved.
 */
export function interruptAfter(steps: number, kind: 'closed' | 'full'): Interruption {
  const { prototype: store } = IDBObjectStore
  const { prototype: factory } = IDBFactory
  const { prototype: database } = IDBDatabase
  const storage = Object.getPrototypeOf(localStorage) as Storage
  const undo: (() => void)[] = []
  let left = steps
  const count = () => {
    left -= 1
  }
  const refuse = () => {
    if (left >= 0) return
    if (kind === 'full') throw new DOMException('There is no space left.', 'QuotaExceededError')
    throw new Error('This page has ended')
  }
  /**
   * Wraps a storage method so that it can be interrupted.
   * @param isNew Whether the method needs free space.
   */
  const watch = <Key extends string>(
    owner: { [K in Key]: unknown },
    key: Key,
    isWrite: boolean,
    isNew: boolean,
  ) => {
    const original = owner[key] as (...words: unknown[]) => unknown
    const watched = function (this: unknown, ...words: unknown[]) {
      if (isWrite) count()
      if (isNew || kind === 'closed') refuse()
      return original.apply(this, words)
    }
    Object.assign(owner, { [key]: watched })
    undo.push(() => Object.assign(owner, { [key]: original }))
  }
  for (const key of writing) watch(store, key, true, key === 'put' || key === 'add')
  watch(factory, 'open', false, false)
  watch(factory, 'deleteDatabase', true, false)
  watch(database, 'transaction', false, false)
  watch(storage, 'setItem', true, true)
  watch(storage, 'removeItem', true, false)
  return {
    get hasCome() {
      return left < 0
    },
    end() {
      for (const back of undo) back()
    },
  }
}
