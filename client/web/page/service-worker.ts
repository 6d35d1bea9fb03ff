/**
 * The service worker. It caches the page so that it opens without its server, and handles pushes. All files of a
 * version are cached together, and the build supplies their names.
 */
import { loadPageValue } from './account/page-store.js'
import {
  askPagesToFetch,
  genericNotificationTag,
  type PushMessageToPage,
  type PushTargetPage,
} from './account/push-to-pages.js'
import type { Settings } from './account/settings.js'
import { fetchOrCached, fetchWithTimeout } from './fetch-with-timeout.js'
import { type PushNotificationTexts, pushNotificationTexts } from './i18n/push-translations.js'
import { serviceWorkerInstallTimeoutMs, serviceWorkerResponseTimeoutMs } from './limits.js'

declare const SITE_FILES: readonly string[]
declare const SITE_VERSION: string

interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void
}

interface FetchEvent extends ExtendableEvent {
  readonly request: Request
  respondWith(response: Promise<Response>): void
}

interface NotificationEvent extends ExtendableEvent {
  readonly notification: Notification
}

/** The message that a page receives when the user clicks a notification. */
export interface NotificationClick {
  readonly kind: 'notification-click'
  readonly href: string | undefined
}

interface PageClient extends PushTargetPage {
  readonly url: string
  focus(): Promise<unknown>
  navigate(url: string): Promise<unknown>
  postMessage(message: NotificationClick | PushMessageToPage, ports?: Transferable[]): void
}

interface WorkerScope {
  /** A hash of the server's HTTP headers. `client/web/site-files.ts` prepends it to this script. */
  readonly siteHeaders?: string
  readonly registration: ServiceWorkerRegistration
  skipWaiting(): Promise<void>
  readonly clients: {
    claim(): Promise<void>
    matchAll(options: { readonly type: 'window' }): Promise<readonly PageClient[]>
    openWindow(url: string): Promise<unknown>
  }
  addEventListener(
    kind: 'install' | 'activate' | 'push' | 'pushsubscriptionchange',
    listener: (event: ExtendableEvent) => void,
  ): void
  addEventListener(kind: 'fetch', listener: (event: FetchEvent) => void): void
  addEventListener(kind: 'notificationclick', listener: (event: NotificationEvent) => void): void
  addEventListener(kind: 'message', listener: (event: MessageEvent<unknown>) => void): void
}

const scope = self as unknown as WorkerScope
const prefix = 'rookery '
const headers = ` ${scope.siteHeaders ?? ''}`
const cacheName = prefix + SITE_VERSION + headers
/** The only file that the server may change at any time, so a fresh copy is preferred to the cached one. */
const configurationFile = 'configuration.json'

scope.addEventListener('install', (event) => event.waitUntil(precacheSiteFiles()))
scope.addEventListener('activate', (event) => event.waitUntil(activateAndRemoveOldCaches()))

/** The page sends `take over` when the user chooses to update to the new version. */
scope.addEventListener('message', ({ data }) => {
  if (data === 'take over') void scope.skipWaiting()
})

/** A push means that something has arrived in the mailbox. The push itself has no content. */
scope.addEventListener('push', (event) => event.waitUntil(notifyUnlessPageFetches('ring')))

/** The browser's push endpoint has changed, and only the page can register the new one with a node. */
scope.addEventListener('pushsubscriptionchange', (event) =>
  event.waitUntil(notifyUnlessPageFetches('renew')),
)

scope.addEventListener('notificationclick', (event) => {
  const { notification } = event
  notification.close()
  event.waitUntil(focusOrOpenPage(notification.data ?? undefined))
})

scope.addEventListener('fetch', (event) => {
  const { request } = event
  const url = new URL(request.url)
  if (request.method !== 'GET' || url.origin !== self.location.origin) return
  event.respondWith(
    url.pathname.endsWith(`/${configurationFile}`)
      ? respondNetworkFirst(request)
      : respondFromCache(request),
  )
})

/**
 * Shows a generic notification, unless a page is visible or fetches the messages. Without a page there is no Nym client
 * that could fetch them.
 */
async function notifyUnlessPageFetches(textKey: keyof PushNotificationTexts): Promise<void> {
  const pages = await scope.clients.matchAll({ type: 'window' })
  if (await askPagesToFetch(pages)) return
  const { language } = (await loadPageValue<Partial<Settings>>('settings').catch(() => {})) ?? {}
  const preferred = [language ?? [], navigator.languages].flat().map((tag) => tag.slice(0, 2))
  const texts =
    preferred.map((tag) => pushNotificationTexts[tag]).find((one) => one) ??
    pushNotificationTexts.en
  // The old notification is closed first, because a replacement would be silent.
  const shown = await scope.registration.getNotifications({ tag: genericNotificationTag })
  for (const notification of shown) notification.close()
  const options = { body: texts?.[textKey] ?? '', icon: 'icon.svg', tag: genericNotificationTag }
  await scope.registration.showNotification('Rookery', options)
}

/**
 * Focuses the page, or opens it.
 * @param href The URL fragment of the chat to show, or undefined if the notification names no chat.
 */
async function focusOrOpenPage(href: string | undefined): Promise<void> {
  const [page] = await scope.clients.matchAll({ type: 'window' })
  if (page === undefined) return void (await scope.clients.openWindow(`./${href ?? ''}`))
  // The page changes its route itself, because `navigate` would reload it.
  page.postMessage({ kind: 'notification-click', href })
  await page.focus()
}

async function precacheSiteFiles(): Promise<void> {
  const files = ['./', configurationFile, ...SITE_FILES.filter((file) => file !== 'index.html')]
  const cache = await caches.open(cacheName)
  const signal = AbortSignal.timeout(serviceWorkerInstallTimeoutMs)
  await cache.addAll(files.map((file) => new Request(file, { cache: 'no-cache', signal })))
  if (await hasOtherHeaders()) await scope.skipWaiting()
}

async function activateAndRemoveOldCaches(): Promise<void> {
  const haveHeadersChanged = await hasOtherHeaders()
  await removeOldVersions()
  await scope.clients.claim()
  if (!haveHeadersChanged) return
  // The reloads are not awaited, because pages load only after this worker has become active.
  for (const page of await scope.clients.matchAll({ type: 'window' })) void page.navigate(page.url)
}

/**
 * Returns whether an older cache was stored with other headers. The open page then has an old content security policy,
 * which may block the mixnet that it is now configured to use.
 */
async function hasOtherHeaders(): Promise<boolean> {
  const names = await caches.keys()
  return names.some((name) => name.startsWith(prefix) && !name.endsWith(headers))
}

async function removeOldVersions(): Promise<void> {
  const names = await caches.keys()
  const old = names.filter((name) => name.startsWith(prefix) && name !== cacheName)
  await Promise.all(old.map((name) => caches.delete(name)))
}

async function respondFromCache(request: Request): Promise<Response> {
  const cache = await caches.open(cacheName)
  const cached = await cache.match(request, { ignoreSearch: true })
  // A new Response takes the URL of the request, including the query from which a worker reads its startup options.
  return cached === undefined
    ? fetchWithTimeout(request, serviceWorkerResponseTimeoutMs)
    : new Response(cached.body, cached)
}

async function respondNetworkFirst(request: Request): Promise<Response> {
  return fetchOrCached(request, await caches.open(cacheName), serviceWorkerResponseTimeoutMs)
}
