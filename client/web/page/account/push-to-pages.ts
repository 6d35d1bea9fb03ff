/**
 * Forwards a push from the service worker to open pages, which then fetch their messages. If no page does, the service
 * worker shows a generic notification.
 */
import { pushFetchTimeoutMs } from '../limits.js'

/**
 * The message that the service worker posts to pages on a push (`ring`). A page replies on the transferred port once it
 * has fetched.
 */
export interface PushMessageToPage {
  readonly kind: 'ring'
}

export interface PushTargetPage {
  readonly visibilityState: DocumentVisibilityState
  postMessage(message: PushMessageToPage, ports: Transferable[]): void
}

/** Returns the page store key of the record of this browser's push registration. */
export const pushRegistrationKey = (home: string) => `rung ${home}`

/** The tag of notifications that do not name a chat. */
export const genericNotificationTag = 'news'

/**
 * Asks all open pages to fetch their messages.
 * @returns Whether a page is visible or has fetched. That page then notifies the user itself.
 */
export async function askPagesToFetch(
  pages: readonly PushTargetPage[],
  timeoutMs = pushFetchTimeoutMs,
): Promise<boolean> {
  const isVisible = pages.some(({ visibilityState }) => visibilityState === 'visible')
  return new Promise((resolve) => {
    const channels = pages.map(() => new MessageChannel())
    const end = (haveFetched: boolean) => {
      clearTimeout(timer)
      for (const { port1 } of channels) port1.close()
      resolve(haveFetched)
    }
    const timer = setTimeout(() => end(false), timeoutMs)
    for (const [i, { port1, port2 }] of channels.entries()) {
      port1.onmessage = () => end(true)
      pages[i]?.postMessage({ kind: 'ring' }, [port2])
    }
    if (isVisible || pages.length === 0) end(isVisible)
  })
}
