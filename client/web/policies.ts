/**
 * The security headers and content security policies of the chat page and its workers. The server sends them, and the
 * page repeats its policy in a meta tag for hosts that cannot.
 */
import { nymApiUrls } from '../mixnet/settings.js'

/** Describes how the page connects to the mixnet. */
export interface SiteMixnet {
  /** `nym` is the public network, and `local` is a self-hosted mixnet. */
  readonly kind: 'nym' | 'local'
  /** The URL or URLs of nym-api. They default to those of the public network. */
  readonly apiUrl?: string | readonly string[]
}

/** The HTTP headers that are sent with every file. */
export const commonHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // The camera scans QR codes and the microphone records voice messages. The other features that could reveal something
  // about the user or the computer are disabled.
  'permissions-policy': [
    'camera=(self)',
    'microphone=(self)',
    ...[
      ...['accelerometer', 'clipboard-read', 'display-capture', 'geolocation'],
      ...['gyroscope', 'hid', 'idle-detection', 'local-fonts', 'magnetometer'],
      ...['midi', 'payment', 'serial', 'usb', 'window-management', 'xr-spatial-tracking'],
    ].map((feature) => `${feature}=()`),
  ].join(', '),
  // The browser revalidates each file on every use, and usually finds it unchanged.
  'cache-control': 'no-cache',
}

/** The content security policies of the page and its workers. */
export interface ContentSecurityPolicies {
  /** The page's policy for its meta tag, without the directives that only work in a header. */
  readonly page: string
  readonly pageHeader: string
  /** The policy of the worker that runs the Nym client. Browsers take it from the header of the worker's script. */
  readonly mixnetWorker: string
  /** The HEIC decoder is WebAssembly, which the page itself may not run. */
  readonly heicWorker: string
  readonly serviceWorker: string
}

export function contentSecurityPoliciesFor({
  kind,
  apiUrl = nymApiUrls,
}: SiteMixnet): ContentSecurityPolicies {
  const apis = new Set([apiUrl].flat().map((url) => new URL(url).origin))
  const page = formatCspDirectives({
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
  // `ws:` is allowed because many gateways have no TLS. A page loaded over HTTPS cannot use those anyway.
  const gateways = `https: wss: ws:${kind === 'local' ? ' http:' : ''}`
  return {
    page,
    pageHeader: `${page}; frame-ancestors 'none'`,
    mixnetWorker: formatCspDirectives({
      'default-src': "'none'",
      'script-src': "'self' 'wasm-unsafe-eval'",
      'connect-src': ["'self'", gateways, ...apis].join(' '),
    }),
    heicWorker: formatCspDirectives({
      'default-src': "'none'",
      'script-src': "'self' 'wasm-unsafe-eval'",
      'connect-src': "'self'",
    }),
    serviceWorker: formatCspDirectives({ 'default-src': "'none'", 'connect-src': "'self'" }),
  }
}

function formatCspDirectives(directives: Readonly<Record<string, string>>): string {
  return Object.entries(directives)
    .map(([name, sources]) => `${name} ${sources}`)
    .join('; ')
}
