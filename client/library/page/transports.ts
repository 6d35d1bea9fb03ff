/** Creates the mixnet transports of a web page, which use the Nym SDK. */
import type { ConnectOptions } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import { ClientError } from '../../core/errors.js'
import { type BrowserCarrierOptions, openBrowserCarrier } from '../../mixnet/browser-carrier.js'
import {
  openPassingBrowserCarrier,
  openSeparateBrowserCarrier,
} from '../../mixnet/separate-browser-carrier.js'
import { localAckWaitMs, nymApiUrls } from '../../mixnet/settings.js'
import { type TrafficControl, type TrafficMode, trafficModeOf } from '../../mixnet/traffic-modes.js'
import type { TransportEvents } from '../../mixnet/transport.js'

/** The option `mixnet` of `openRookery` in a browser: how the page connects to the mixnet. */
export interface PageMixnet
  extends Pick<BrowserCarrierOptions, 'preferredGateway' | 'forceTls' | 'coverTraffic'> {
  /** `nym` for the public network, or `local` for your own cluster, which runs without dummy packets or delays. */
  readonly kind: 'nym' | 'local'
  /** How much cover traffic is sent: by default `balanced` on the public network, and `save-data` on a local one. */
  readonly trafficMode?: TrafficMode
  /** The URL of nym-api, or several. Required for a `local` mixnet. */
  readonly apiUrl?: string | readonly string[]
  /**
   * The URL at which `rookery/worker.js` is served. Vite and webpack copy the file if you write
   * `new URL('rookery/worker.js', import.meta.url)`; docs/library.md covers other bundlers.
   */
  readonly workerUrl: string | URL
}

export interface BrowserTransportOptions {
  /** Controls the transport's traffic mode, and overrides the mode in `mixnet`. */
  readonly trafficControl: TrafficControl
  /** How long the caller waits for a transport to open. */
  readonly timeoutMs?: number | undefined
  /** Whether the home will be opened again soon. If so, closing does not wait for acknowledgements. */
  readonly reopensSoon?: boolean
  /** Called when the state of the connection changes. */
  readonly onState?: TransportEvents['onState']
}

/**
 * Returns the functions that open the main transport and the separate, unlinkable ones.
 * @param home The home that keeps the mixnet address. If undefined, the address is lost when the page is closed.
 * @throws ClientError `invalid-input`
 */
export function browserTransportFactories(
  mixnet: PageMixnet,
  home: string | undefined,
  {
    trafficControl,
    timeoutMs = timeoutMsDefault,
    reopensSoon: goesOn = false,
    onState,
  }: BrowserTransportOptions,
): Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'> {
  // The transport times out before its caller does, because its error gives the more specific reason.
  const connectTimeoutMs = Math.ceil(0.9 * timeoutMs)
  const transportOptions = {
    ...transportOptionsOf(mixnet),
    connectTimeoutMs,
    trafficControl,
    // The next Rookery that opens the home resends whatever was not acknowledged.
    ...(goesOn && { closeGraceMs: 0 }),
  }
  return {
    openCarrier(givenEvents) {
      const events: TransportEvents = {
        ...givenEvents,
        onState(state, reason) {
          givenEvents.onState?.(state, reason)
          onState?.(state, reason)
        },
      }
      if (home === undefined) return openPassingBrowserCarrier(transportOptions, events)
      return openBrowserCarrier({ ...transportOptions, clientId: nymClientIdOf(home) }, events)
    },
    openSeparateCarrier: openSeparateBrowserCarrier(transportOptions),
  }
}

/** Returns the traffic mode that the options ask for. */
export function pageTrafficMode(mixnet: PageMixnet): TrafficMode {
  return trafficModeOf(mixnet, mixnet.kind === 'nym' ? 'balanced' : 'save-data')
}

/**
 * Returns the setting `mixnet` in the form that a home on disk uses, so that a backup of this home can be restored
 * there.
 */
export function serializeMixnetSetting({ kind, apiUrl = [] }: PageMixnet): string {
  const urls = [apiUrl].flat().map((url) => new URL(url, location.href).href)
  return JSON.stringify({ kind, ...(urls.length > 0 && { apiUrl: urls }) })
}

/** Returns the id under which the Nym client stores the mixnet identity of a home. */
export function nymClientIdOf(home: string): string {
  return `rookery-home-${home}`
}

/** @throws ClientError `invalid-input` */
export function transportOptionsOf({
  kind,
  apiUrl,
  ...options
}: PageMixnet): BrowserCarrierOptions {
  if (kind === 'nym') return { apiUrl: apiUrl ?? nymApiUrls, ...options }
  if (apiUrl === undefined) {
    throw new ClientError('invalid-input', 'Mixnet: a local one needs its apiUrl.')
  }
  const tuning = { averageHopDelayMs: 0, ackPatienceMs: localAckWaitMs }
  return { apiUrl, ...tuning, ...options }
}
