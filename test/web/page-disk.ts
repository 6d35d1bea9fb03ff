/** Simulates a slow or full disk underneath a page. */
import type { Page } from 'playwright-core'

declare global {
  var releaseDisk: (() => void) | undefined
}

/** Blocks all writes to the page's storage until `freeDisk` is called or the page closes. */
export function holdDisk(page: Page): Promise<void> {
  return page.evaluate(async () => {
    let isHeld = true
    globalThis.releaseDisk = () => {
      isHeld = false
    }
    for (const { name = '' } of await indexedDB.databases()) {
      if (!name.startsWith('rookery-home-')) continue
      const database = await new Promise<IDBDatabase>((resolve) => {
        const request = indexedDB.open(name)
        request.onsuccess = () => resolve(request.result)
      })
      // Keep one transaction busy with endless requests, so that all others wait for it.
      const store = database.transaction(['messages'], 'readwrite').objectStore('messages')
      await new Promise<void>((resolve) => {
        const hold = () => {
          store.count().onsuccess = () => {
            resolve()
            if (isHeld) hold()
            else database.close()
          }
        }
        hold()
      })
    }
  })
}

/** Makes all writes fail until `freeDisk` is called. This function runs inside the page. */
export function fillDiskNow(): void {
  const { put } = IDBObjectStore.prototype
  const { setItem } = Storage.prototype
  globalThis.releaseDisk = () => {
    IDBObjectStore.prototype.put = put
    Storage.prototype.setItem = setItem
  }
  const refuse = () => {
    throw new DOMException('There is no space left.', 'QuotaExceededError')
  }
  IDBObjectStore.prototype.put = refuse
  Storage.prototype.setItem = refuse
}

export function fillDisk(page: Page): Promise<void> {
  return page.evaluate(fillDiskNow)
}

export function freeDisk(page: Page): Promise<void> {
  return page.evaluate(() => globalThis.releaseDisk?.())
}
