/** What a browser lets the chat page and its workers do. Its server says so, and the page itself where a server cannot. */
import { nymApiUrls } from '../mixnet/settings.js'

/** How the page gets into the mixnet. */
export interface SiteMixnet {
  /** nym: the public network; local: one of one's own. */
  readonly kind: 'nym' | 'local'
  /** Of nym-api; those of the public network when absent. */
  readonly apiUrl?: string | readonly string[]
}

/** For all files. */
export const commonHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // The camera reads QR codes, and the microphone takes voice messages; everything else that tells of the user or the computer is out of reach.
  'permissions-policy': [
    'camera=(self)',
    'microphone=(self)',
    ...[
      ...['accelerometer', 'clipboard-read', 'display-capture', 'geolocation'],
      ...['gyroscope', 'hid', 'idle-detection', 'local-fonts', 'magnetometer'],
      ...['midi', 'payment', 'serial', 'usb', 'window-management', 'xr-spatial-tracking'],
    ].map((feature) => `${feature}=()`),
  ].join(', '),
  // It is asked for each time, and mostly has not changed.
  'cache-control': 'no-cache',
}

/** Content security policies. */
export interface Policies {
  /** Without what only a header can say. */
  readonly page: string
  readonly pageHeader: string
  /** Of the worker that runs the Nym client, which a browser takes from the header of its script. */
  readonly mixnetWorker: string
  readonly serviceWorker: string
}

export function policiesFor({ kind, apiUrl = nymApiUrls }: SiteMixnet): Policies {
  const apis = new Set([apiUrl].flat().map((url) => new URL(url).origin))
  const page = policy({
    'default-src': "'none'",
    'script-src': "'self'",
    'style-src': "'self'",
    'img-src': "'self' data: blob:",
    'media-src': 'blob:',
    'manifest-src': "'self'",
    'worker-src': "'self'",
    'connect-src': "'self'",
    'base-uri': "'none'",
    'form-action': "'none'",
  })
  // Many gateways have no TLS; a page that came by https cannot use those anyway.
  const gateways = `https: wss: ws:${kind === 'local' ? ' http:' : ''}`
  return {
    page,
    pageHeader: `${page}; frame-ancestors 'none'`,
    mixnetWorker: policy({
      'default-src': "'none'",
      'script-src': "'self' 'wasm-unsafe-eval'",
      'connect-src': ["'self'", gateways, ...apis].join(' '),
    }),
    serviceWorker: policy({ 'default-src': "'none'", 'connect-src': "'self'" }),
  }
}

function policy(directives: Readonly<Record<string, string>>): string {
  return Object.entries(directives)
    .map(([name, sources]) => `${name} ${sources}`)
    .join('; ')
}
