/** The way into the mixnet of somebody who asks and is not written to directly (Node). */
import type { ConnectOptions } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import type { CarrierEvents } from '../../mixnet/carrier.js'
import { fileIdentityStore } from '../../mixnet/file-identity-store.js'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
  configuredTrafficMode,
  openCarrier,
  openSeparateCarrier,
} from '../../mixnet/open-carrier.js'
import { TrafficControl } from '../../mixnet/traffic-modes.js'
import type { Home } from '../../store/home.js'

/** Functions that open connections to a mixnet, for a program that provides its own. */
export type Ways = Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'>

export interface ControlledWays extends Required<Ways> {
  /** Steers the carrier. Undefined for a nym-client, which has no traffic modes. */
  readonly trafficControl: TrafficControl | undefined
}

/** @param home keeps who we are in the mixnet; undefined: that is forgotten */
export function waysInto(
  mixnet: CarrierConfiguration,
  home: Pick<Home, 'identityFile'> | undefined,
  timeoutMs = timeoutMsDefault,
): ControlledWays {
  const opened = forCommand(mixnet, timeoutMs)
  const identity = home && fileIdentityStore(home.identityFile)
  const mode = configuredTrafficMode(mixnet)
  const trafficControl = mode && new TrafficControl(mode)
  return {
    trafficControl,
    openCarrier: (events: CarrierEvents) => openCarrier(opened, events, identity, trafficControl),
    openSeparateCarrier: openSeparateCarrier(opened),
  }
}

/** Within its time, and from any address, since nodes answer by reply blocks. */
export function forCommand(
  configuration: CarrierConfiguration,
  timeoutMs: number,
): CarrierConfiguration {
  // It gives up before whoever waits for it: it knows the reason.
  const within = { connectTimeoutMs: Math.ceil(0.9 * timeoutMs), waitMsMax: timeoutMs }
  return configuration.kind === 'nym-client'
    ? { ...within, ...configuration }
    : { ...within, mayMove: true, ...configuration }
}

/** Parses the mixnet setting of a home. @throws CarrierError `configuration` */
export function storedMixnet(text: string): CarrierConfiguration {
  const configuration: unknown = JSON.parse(text)
  checkCarrierConfiguration(configuration)
  return configuration
}
