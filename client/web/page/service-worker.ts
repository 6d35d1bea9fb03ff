/**
 * The service worker. It caches the page so that it opens without its server, and handles pushes. All files of a
 * version are cached together, and the build supplies their names. Only the large media converters wait for their first use.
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
declare const ON_DEMAND_FILES: readonly string[]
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
/** WebKit allows 30 seconds from a push to its notification, and two steps come before it. */
const notificationStepTimeoutMs = 2_000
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

/**
 * A push means that something has arrived in the mailbox. Its content is always the same.
 *
 * WebKit cancels a subscription at the third push for which this worker shows no notification or rejects
 * (`maxSilentPushCount`), even if a page is visible. Only Chromium and Firefox are known to allow that while a page is
 * open. Their namesakes on iOS use WebKit, and call themselves CriOS and FxiOS.
 */
scope.addEventListener('push', (event) => {
  const allowsSilence = /(Chrome|Firefox)\//.test(navigator.userAgent)
  event.waitUntil(allowsSilence ? notifyUnlessPageFetches('ring') : notifyAndAskPagesToFetch())
})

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
  if (await askPagesToFetch(await openPages()).catch(() => false)) return
  await showGenericNotification(textKey, { isSilent: false })
}

/** Shows a generic notification at once, without sound if a page is visible. Open pages fetch meanwhile. */
async function notifyAndAskPagesToFetch(): Promise<void> {
  const pages = await openPages()
  const isSilent = pages.some(({ visibilityState }) => visibilityState === 'visible')
  await Promise.all([
    showGenericNotification('ring', { isSilent }),
    askPagesToFetch(pages).catch(() => {}),
  ])
}

async function openPages(): Promise<readonly PageClient[]> {
  return (await unlessFailedOrSlow(scope.clients.matchAll({ type: 'window' }))) ?? []
}

async function showGenericNotification(
  textKey: keyof PushNotificationTexts,
  { isSilent }: { readonly isSilent: boolean },
): Promise<void> {
  const tag = genericNotificationTag
  const [settings, shown = []] = await Promise.all([
    unlessFailedOrSlow(loadPageValue<Partial<Settings>>('settings')),
    unlessFailedOrSlow(scope.registration.getNotifications({ tag })),
  ])
  const preferred = [settings?.language ?? [], navigator.languages].flat()
  const texts =
    preferred.map((language) => pushNotificationTexts[language.slice(0, 2)]).find((one) => one) ??
    pushNotificationTexts.en
  // The old notification is closed first, because a replacement would be silent.
  for (const notification of shown) notification.close()
  await scope.registration.showNotification('Rookery', {
    body: texts?.[textKey] ?? '',
    icon: 'icon.svg',
    tag,
    ...(isSilent && { silent: true }),
  })
}

/**
 * Returns undefined if a step before a notification fails or takes too long, so that the notification is still shown. A
 * frozen page can hold the lock of the settings for any time.
 */
function unlessFailedOrSlow<Result>(step: Promise<Result>): Promise<Result | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, notificationStepTimeoutMs, undefined)
    void step.then(resolve, () => resolve(undefined)).finally(() => clearTimeout(timer))
  })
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
  if (cached !== undefined) return new Response(cached.body, cached)
  if (!ON_DEMAND_FILES.some((file) => request.url.endsWith(`/${file}`)))
    return fetchWithTimeout(request, serviceWorkerResponseTimeoutMs)
  // WebKit would refuse the page's own request for a worker, because this script's policy allows no workers.
  const response = await fetchWithTimeout(
    new Request(request.url, { cache: 'no-cache' }),
    serviceWorkerResponseTimeoutMs,
  )
  // The file is still usable if the disk is full.
  if (response.ok) await cache.put(request, response.clone()).catch(() => {})
  return response
}

async function respondNetworkFirst(request: Request): Promise<Response> {
  return fetchOrCached(request, await caches.open(cacheName), serviceWorkerResponseTimeoutMs)
}
