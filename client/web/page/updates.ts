/** Handles new versions of the page. They download in the background, and become active when the user chooses. */
import { signal } from '@preact/signals'
import { updateIntervalMs } from './limits.js'

/** A function that activates the new version and reloads the page. Undefined if there is no new version. */
export const newVersion = signal<(() => void) | undefined>(undefined)

export function registerServiceWorker(): void {
  const { serviceWorker } = navigator
  if (serviceWorker === undefined) return
  const isFirst = serviceWorker.controller === null
  serviceWorker.addEventListener('controllerchange', () => {
    // The first service worker has the same version as the page that it takes over, so no reload is needed.
    if (!isFirst) location.reload()
  })
  serviceWorker.register('service-worker.js').then(watchForUpdates, () => {
    // The page works without a service worker, but then needs its server on each visit.
  })
}

function watchForUpdates(registration: ServiceWorkerRegistration): void {
  const checkWaitingWorker = () => {
    const { waiting } = registration
    if (waiting !== null && navigator.serviceWorker.controller !== null) {
      newVersion.value = () => waiting.postMessage('take over')
    }
  }
  checkWaitingWorker()
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', checkWaitingWorker)
  })
  // Checks explicitly, because the browser's own check waits until the page is idle, which can take minutes.
  const update = () => void registration.update().catch(() => {})
  update()
  setInterval(update, updateIntervalMs)
}
