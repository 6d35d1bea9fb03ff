/**
 * Creates the mixnet transports of a client in Node.js. Such a client sends requests and is answered through reply
 * blocks, so it needs no fixed address.
 */
import type { ConnectOptions } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import { ClientError } from '../../core/errors.js'
import { fileIdentityStore } from '../../mixnet/file-identity-store.js'
import {
  type CarrierConfiguration,
  checkCarrierConfiguration,
  configuredTrafficMode,
  openCarrier,
  openSeparateCarrier,
} from '../../mixnet/open-carrier.js'
import { TrafficControl } from '../../mixnet/traffic-modes.js'
import { CarrierError, type TransportEvents } from '../../mixnet/transport.js'
import type { Home } from '../../store/home.js'

/** Functions that open connections to a mixnet, for a program that provides its own. */
export type TransportFactories = Pick<ConnectOptions, 'openCarrier' | 'openSeparateCarrier'>

export interface ControlledTransportFactories extends Required<TransportFactories> {
  /** Controls the transport's traffic mode. Undefined for a nym-client, which has no traffic modes. */
  readonly trafficControl: TrafficControl | undefined
}

/**
 * Returns the functions that open the main transport and the separate, unlinkable ones.
 * @param home Stores the mixnet identity. If undefined, the identity is lost when the program ends.
 */
export function createTransportFactories(
  mixnet: CarrierConfiguration,
  home: Pick<Home, 'identityFile'> | undefined,
  timeoutMs = timeoutMsDefault,
): ControlledTransportFactories {
  const clientMixnet = forCommand(mixnet, timeoutMs)
  const identity = home && fileIdentityStore(home.identityFile)
  const mode = configuredTrafficMode(mixnet)
  const trafficControl = mode && new TrafficControl(mode)
  return {
    trafficControl,
    openCarrier: (events: TransportEvents) =>
      openCarrier(clientMixnet, events, identity, trafficControl),
    openSeparateCarrier: openSeparateCarrier(clientMixnet),
  }
}

/**
 * Adapts a mixnet configuration to a client: it must connect within the timeout, and it may change its address, because
 * nodes answer through reply blocks.
 */
export function forCommand(
  configuration: CarrierConfiguration,
  timeoutMs: number,
): CarrierConfiguration {
  // The transport times out before its caller does, because its error gives the more specific reason.
  const timeouts = { connectTimeoutMs: Math.ceil(0.9 * timeoutMs), waitMsMax: timeoutMs }
  return configuration.kind === 'nym-client'
    ? { ...timeouts, ...configuration }
    : { ...timeouts, mayMove: true, ...configuration }
}

/** Parses the mixnet setting of a home. @throws CarrierError `configuration` */
export function parseStoredMixnet(text: string): CarrierConfiguration {
  const configuration: unknown = JSON.parse(text)
  checkCarrierConfiguration(configuration)
  return configuration
}

/** Checks the option `mixnet` of a program. @throws ClientError `invalid-input` */
export function assertValidMixnet(mixnet: CarrierConfiguration): void {
  try {
    checkCarrierConfiguration(mixnet)
  } catch (cause) {
    if (!(cause instanceof CarrierError)) throw cause
    throw new ClientError('invalid-input', `Mixnet: ${cause.message}.`, {}, { cause })
  }
}
