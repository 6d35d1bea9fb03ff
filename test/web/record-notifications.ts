import type { Page } from 'playwright-core'

/** Makes the page hidden, and records its notifications on the root element: their texts, and how many are open. */
export function recordNotifications(page: Page): Promise<void> {
  return page.evaluate(() => {
    const { dataset } = document.documentElement
    const shown = new Map<string, Partial<Notification>>()
    const note = () => {
      dataset.shown = String(shown.size)
    }
    Object.defineProperty(document, 'visibilityState', { value: 'hidden', configurable: true })
    const { prototype } = ServiceWorkerRegistration
    prototype.showNotification = async (title, options) => {
      const { body, tag = '' } = options ?? {}
      // Safari silently replaces an open notification with the same tag, so that one does not count as a new alert.
      if (!shown.has(tag)) dataset.told = `${dataset.told ?? ''}${title}: ${body} `
      const close = () => {
        shown.delete(tag)
        note()
      }
      shown.set(tag, { tag, close })
      note()
    }
    prototype.getNotifications = async (filter) =>
      [...shown.values()].filter(({ tag }) => !filter?.tag || tag === filter.tag) as Notification[]
  })
}
