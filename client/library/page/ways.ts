/** The way of a page into the mixnet, through the Nym SDK. */
import type { ConnectOptions } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import { ClientError } from '../../core/errors.js'
import { type BrowserCarrierOptions, openBrowserCarrier } from '../../mixnet/browser-carrier.js'
import type { CarrierEvents } from '../../mixnet/carrier.js'
import {
  openPassingBrowserCarrier,
  openSeparateBrowserCarrier,
} from '../../mixnet/separate-browser-carrier.js'
import { ackPatienceLocalMs, nymApiUrls } from '../../mixnet/settings.js'
import { type TrafficControl, type TrafficMode, trafficModeOf } from '../../mixnet/traffic-modes.js'

/** The way of a page into the mixnet. */
export interface PageMixnet
  extends Pick<BrowserCarrierOptions, 'preferredGateway' | 'forceTls' | 'coverTraffic'> {
  /** nym: the public network; local: a cluster of one's own, without dummy packets or delays. */
  readonly kind: 'nym' | 'local'
  /** How much cover traffic is sent: by default `balanced` on the public network, and `save-data` on a local one. */
  readonly trafficMode?: TrafficMode
  /** Of nym-api; needed for a local one. */
  readonly apiUrl?: string | readonly string[]
  /**
   * Where `rookery/worker.js` is served. Bundlers copy it for `new URL('rookery/worker.js', import.meta.url)`; docs/library.md says more.
   */
  readonly workerUrl: string | URL
}

export interface PageWaysOptions {
  /** Steers the carrier, in place of the mode that `mixnet` names. */
  readonly trafficControl: TrafficControl
  /** How long whoever opens them waits. */
  readonly timeoutMs?: number | undefined
  /** As in `OpeningParts`. */
  readonly goesOn?: boolean
  /** Told how the connection stands. */
  readonly onState?: CarrierEvents['onState']
}

/**
 * @param home keeps the mixnet address; undefined: it goes with the page
 * @throws ClientError `invalid-input`
 */
export function pageWays(
  mixnet: PageMixnet,
  home: string | undefined,
  { trafficControl, timeoutMs = timeoutMsDefault, goesOn = false, onState }: PageWaysOptions,
): Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'> {
  // It gives up before whoever waits for it: it knows the reason.
  const connectTimeoutMs = Math.ceil(0.9 * timeoutMs)
  const carrier = {
    ...carrierOptions(mixnet),
    connectTimeoutMs,
    trafficControl,
    // Whoever opens the home next sends what was not acknowledged.
    ...(goesOn && { closeGraceMs: 0 }),
  }
  return {
    openCarrier(asked) {
      const events: CarrierEvents = onState === undefined ? asked : { ...asked, onState }
      if (home === undefined) return openPassingBrowserCarrier(carrier, events)
      return openBrowserCarrier({ ...carrier, clientId: clientIdOf(home) }, events)
    },
    openSeparateCarrier: openSeparateBrowserCarrier(carrier),
  }
}

/** Returns the traffic mode that the options ask for. */
export function pageTrafficMode(mixnet: PageMixnet): TrafficMode {
  return trafficModeOf(mixnet, mixnet.kind === 'nym' ? 'balanced' : 'save-data')
}

/** As a home on disk keeps it, for whoever restores a backup there. */
export function mixnetSetting({ kind, apiUrl = [] }: PageMixnet): string {
  const urls = [apiUrl].flat().map((url) => new URL(url, location.href).href)
  return JSON.stringify({ kind, ...(urls.length > 0 && { apiUrl: urls }) })
}

/** Of the Nym client's identity that belongs to a home. */
export function clientIdOf(home: string): string {
  return `rookery-home-${home}`
}

function carrierOptions({ kind, apiUrl, ...options }: PageMixnet): BrowserCarrierOptions {
  if (kind === 'nym') return { apiUrl: apiUrl ?? nymApiUrls, ...options }
  if (apiUrl === undefined) {
    throw new ClientError('invalid-input', 'Mixnet: a local one needs its apiUrl.')
  }
  const tuning = { averageHopDelayMs: 0, ackPatienceMs: ackPatienceLocalMs }
  return { apiUrl, ...tuning, ...options }
}
