/** The carrier of a page: Nym's SDK in web workers, with its identity in the browser's IndexedDB. */
import type { BrowserWorkerStart } from './browser-messages.js'
import { type Asker, CarrierError, type CarrierEvents } from './carrier.js'
import { openConnected } from './early-frames.js'
import { bestGateway } from './gateway-choice.js'
import type { StartThreads } from './nym-wasm-messages.js'
import { SdkCarrier, type SdkCarrierOptions } from './sdk-carrier.js'

export interface BrowserCarrierOptions extends SdkCarrierOptions {
  /** Where browser-worker.ts is served, bundled; relative to the page. */
  readonly workerUrl: string | URL
  /** Names the identity in this browser's IndexedDB, so that the address survives a reload. */
  readonly clientId?: string
  /** For a new identity: base58 key of its gateway, unless that one fails. */
  readonly preferredGateway?: string
  /** Connect to the gateway by wss only: needed for gateways elsewhere when the page came by https. */
  readonly forceTls?: boolean
}

/** Gateways that took no client of this page since one last connected there. A page opens one carrier after the other. */
const failedGateways = new Set<string>()

/**
 * Opens the Nym SDK in a browser. One page at a time may use an identity. Nobody is told the address of a page, so it takes
 * another gateway when its own fails.
 * @throws CarrierError `disconnected`, `identity`, `configuration` (another page has this identity)
 */
export async function openBrowserCarrier(
  options: BrowserCarrierOptions,
  events: CarrierEvents,
): Promise<Asker> {
  const { clientId = 'rookery', preferredGateway, workerUrl } = options
  const onClosed = await takeIdentity(clientId)
  const choice =
    preferredGateway === bestGateway ? { preferred: bestGateway } : { suggested: preferredGateway }
  const platform = {
    clientId,
    wish: { ...choice, mayMove: true },
    startThreads: webWorkers(new URL(workerUrl, document.baseURI)),
    failedGateways,
    onClosed,
  }
  return openConnected(events, (held) => new SdkCarrier(options, platform, held))
}

function webWorkers(url: URL): StartThreads {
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

/** The lock that a page holds while it uses an identity. */
export function identityLock(clientId: string): string {
  return `rookery-mixnet-${clientId}`
}

/** Two pages with one identity would take turns in throwing each other off the gateway. */
function takeIdentity(clientId: string): Promise<() => void> {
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
