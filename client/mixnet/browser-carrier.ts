/** Implements the mixnet transport for browsers: Nym's SDK runs in web workers, and keeps its identity in IndexedDB. */

import type { BrowserWorkerStart } from './browser-messages.js'
import { connectBufferingEarlyFrames } from './early-frames.js'
import { bestGateway } from './gateway-choice.js'
import type { DirectoryHistory } from './network-directory.js'
import { SdkTransport } from './sdk-transport.js'
import type { SdkTransportOptions } from './sdk-transport-options.js'
import { CarrierError, type ClientTransport, type TransportEvents } from './transport.js'
import type { StartThreads } from './worker-messages.js'

export interface BrowserCarrierOptions extends SdkTransportOptions {
  /** The URL of the bundled browser-worker.ts, relative to the page. */
  readonly workerUrl: string | URL
  /**
   * The name under which the identity is stored in IndexedDB, so that the address survives a reload. It defaults to
   * `rookery`.
   */
  readonly clientId?: string
  /** The base58 key of the gateway to use, or `best`. If that gateway fails, another one is used. */
  readonly preferredGateway?: string
  /** Whether to connect to the gateway over wss only. A page loaded over https needs this for remote gateways. */
  readonly forceTls?: boolean
}

/**
 * The gateways at which this page has failed to connect since its last success there. A page opens several transports
 * in succession, and later ones avoid these gateways.
 */
const failedGateways = new Set<string>()
const directoryHistory: DirectoryHistory = {}

/**
 * Opens a mixnet transport in a browser. Only one page at a time may use an identity. A page's address is never
 * published, so the transport moves to another gateway if its own fails.
 * @throws CarrierError `disconnected`, `identity`, `configuration` (another page is using this identity)
 */
export async function openBrowserCarrier(
  options: BrowserCarrierOptions,
  events: TransportEvents,
): Promise<ClientTransport> {
  const { clientId = 'rookery', preferredGateway, workerUrl } = options
  const onClosed = await lockIdentity(clientId)
  const choice =
    preferredGateway === bestGateway ? { preferred: bestGateway } : { suggested: preferredGateway }
  const platform = {
    clientId,
    wish: { ...choice, mayMove: true },
    startThreads: webWorkerStarter(new URL(workerUrl, document.baseURI)),
    failedGateways,
    directoryHistory,
    watchNetwork,
    onClosed,
  }
  return connectBufferingEarlyFrames(events, (held) => new SdkTransport(options, platform, held))
}

/** Phones cut the connections of a hidden page, so the user's return counts as a change of the network too. */
function watchNetwork(onChange: () => void, signal: AbortSignal): void {
  for (const type of ['online', 'offline']) addEventListener(type, onChange, { signal })
  document.addEventListener('visibilitychange', () => document.hidden || onChange(), { signal })
  const { connection } = navigator as { readonly connection?: EventTarget }
  connection?.addEventListener('change', onChange, { signal })
}

function webWorkerStarter(url: URL): StartThreads {
  return (start, { onMessage, onEnd }) => {
    const startWorker = (first: BrowserWorkerStart): Worker => {
      const worker = new Worker(url)
      worker.onerror = (event) => onEnd(event.message ?? 'its script cannot be loaded')
      worker.postMessage(first, first.pacerPort ? [first.pacerPort] : [])
      return worker
    }
    const channel = start.hasPacerThread ? new MessageChannel() : undefined
    const sdk = startWorker({ start, pacerPort: channel?.port1 })
    const pacer = channel && startWorker({ pacerPort: channel.port2 })
    sdk.onmessage = ({ data }) => onMessage(data)
    return {
      post: (message) => sdk.postMessage(message),
      async terminate() {
        sdk.terminate()
        pacer?.terminate()
      },
    }
  }
}

/** Returns the name of the Web Lock that a page holds while it uses an identity. */
export function identityLock(clientId: string): string {
  return `rookery-mixnet-${clientId}`
}

/**
 * Acquires the lock on an identity, and returns a function that releases it. Two pages with one identity would keep
 * disconnecting each other from the gateway.
 */
function lockIdentity(clientId: string): Promise<() => void> {
  if (navigator.locks === undefined) return Promise.resolve(() => {})
  return new Promise((resolve, reject) => {
    const held = navigator.locks.request(identityLock(clientId), { ifAvailable: true }, (lock) => {
      if (lock !== null) return new Promise<void>((release) => resolve(release))
      const text = `another page of this browser is using the mixnet identity ${clientId}`
      reject(new CarrierError('configuration', text))
      return undefined
    })
    held.catch(reject)
  })
}
