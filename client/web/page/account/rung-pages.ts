/**
 * Forwards a push from the service worker to open pages, which then fetch their messages. If no page does, the service
 * worker shows a generic notification.
 */

/**
 * The message that the service worker posts to pages on a push (`ring`). A page replies on the transferred port once it
 * has fetched.
 */
export interface RingMessage {
  readonly kind: 'ring'
}

export interface RungPage {
  readonly visibilityState: DocumentVisibilityState
  postMessage(message: RingMessage, ports: Transferable[]): void
}

/** Returns the page store key of the record of this browser's push registration. */
export const rungFact = (home: string) => `rung ${home}`

/** The tag of notifications that do not name a chat. */
export const unnamedTag = 'news'

/** The time to wait for a page to fetch. Pages that the browser has frozen never reply. */
const fetchMsMax = 10_000

/**
 * Asks all open pages to fetch their messages.
 * @returns Whether a page is visible or has fetched. That page then notifies the user itself.
 */
export async function havePagesFetch(
  pages: readonly RungPage[],
  msMax = fetchMsMax,
): Promise<boolean> {
  const isSeen = pages.some(({ visibilityState }) => visibilityState === 'visible')
  return new Promise((resolve) => {
    const channels = pages.map(() => new MessageChannel())
    const end = (haveFetched: boolean) => {
      clearTimeout(timer)
      for (const { port1 } of channels) port1.close()
      resolve(haveFetched)
    }
    const timer = setTimeout(() => end(false), msMax)
    for (const [i, { port1, port2 }] of channels.entries()) {
      port1.onmessage = () => end(true)
      pages[i]?.postMessage({ kind: 'ring' }, [port2])
    }
    if (isSeen || pages.length === 0) end(isSeen)
  })
}
