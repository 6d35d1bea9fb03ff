import { base58 } from '@scure/base'
import { quoteTruncated, truncateMiddle } from '../../proto/basics/truncate.js'
import { gatewayKeyOf } from './address.js'
import { bestGateway } from './gateway-choice.js'
import { type NymWasmTransportOptions, openNymWasmTransport } from './nym-wasm-transport.js'
import { openLaneAt } from './sdk-transport.js'
import {
  localAckWaitMs,
  messageBytesMaxDefault,
  nymApiUrls,
  replySurbsMax,
  timerMsMax,
} from './settings.js'
import {
  isTrafficMode,
  type TrafficChoice,
  type TrafficControl,
  type TrafficMode,
  trafficModeOf,
  trafficModes,
} from './traffic-modes.js'
import {
  CarrierError,
  type IdentityStore,
  type ServerTransport,
  type TransportEvents,
} from './transport.js'

export { nymApiUrls }

/** The options that every kind of mixnet transport accepts. */
export interface CommonCarrierConfiguration {
  /** The timeout for the first connection, in milliseconds. */
  readonly connectTimeoutMs?: number
  /** How long a send waits while the network is unreachable, in milliseconds. */
  readonly waitMsMax?: number
  /** The maximum size of a message, in bytes. */
  readonly messageBytesMax?: number
}

interface WasmCarrierConfiguration extends CommonCarrierConfiguration, TrafficChoice {
  /**
   * The base58 key of the gateway for a new identity, and with `mayMove` also for an existing one. `best` selects a
   * reliable gateway, with wss if one offers it.
   */
  readonly preferredGateway?: string
  /** Whether to connect to the gateway over wss only. */
  readonly forceTls?: boolean
  /**
   * Whether the client may move to another gateway if its own is unreachable. That changes its address, so set this
   * only if the client makes requests and its address is not published.
   */
  readonly mayMove?: boolean
  /**
   * Whether to send cover traffic, a steady stream with dummy packets that hides from an observer when messages are
   * sent. `true` equals the `trafficMode` `maximum`, and `false` equals `save-data`. A node gains nothing from it,
   * because its address is public.
   */
  readonly coverTraffic?: boolean
  readonly replySurbsKeptMin?: number
}

/**
 * The configuration of the mixnet transport (the carrier). `kind` selects one of these:
 * - `nym`: the public Nym network, by default in the traffic mode `balanced`.
 * - `local`: a private network, by default without cover traffic or mix delays.
 * - `nym-client`: a separately running native nym-client, or a compatible program.
 *
 * If `apiUrl` lists several URLs of nym-api, the first one that responds is used.
 */
export type CarrierConfiguration =
  | ({
      readonly kind: 'nym'
      readonly apiUrl?: string | readonly string[]
    } & WasmCarrierConfiguration)
  | ({
      readonly kind: 'local'
      readonly apiUrl: string | readonly string[]
      readonly averageHopDelayMs?: number
      readonly ackPatienceMs?: number
    } & WasmCarrierConfiguration)
  | ({ readonly kind: 'nym-client'; readonly url?: string } & CommonCarrierConfiguration)

/** The default URLs: the public network's nym-api, and a native nym-client on this machine. */
export const nymApiUrlDefault = 'https://validator.nymtech.net/api'
export const nymClientUrlDefault = 'ws://127.0.0.1:1977'

/**
 * The highest allowed `messageBytesMax`. For larger messages the WASM client computes for minutes and never frees the
 * memory (docs/protocol/nym.md, "Settings").
 */
const messageBytesCeiling = 4 * 1024 * 1024

const commonOptions = ['kind', 'connectTimeoutMs', 'waitMsMax', 'messageBytesMax']
const wasmOptions = [
  ...commonOptions,
  'apiUrl',
  'preferredGateway',
  'forceTls',
  'coverTraffic',
  'trafficMode',
  'mayMove',
  'replySurbsKeptMin',
]
const optionsOf: Record<CarrierConfiguration['kind'], readonly string[]> = {
  nym: wasmOptions,
  local: [...wasmOptions, 'averageHopDelayMs', 'ackPatienceMs'],
  'nym-client': [...commonOptions, 'url'],
}

/**
 * Opens the mixnet transport that a configuration describes (Node.js only). A nym-client has its own identity and
 * traffic settings, so `identityStore` and `trafficControl` are ignored for it.
 * @param trafficControl Controls the traffic mode at run time, in place of the configuration's `trafficMode`.
 * @throws CarrierError `configuration`, and the errors of opening the selected transport
 */
export async function openCarrier(
  configuration: CarrierConfiguration,
  events: TransportEvents,
  identityStore?: IdentityStore,
  trafficControl?: TrafficControl,
): Promise<ServerTransport> {
  checkCarrierConfiguration(configuration)
  if (configuration.kind === 'nym-client') {
    // This is loaded on demand, so that commands start without the WebSocket library.
    const { openNymClientTransport } = await import('./nym-client-transport.js')
    return openNymClientTransport(
      { ...configuration, url: configuration.url ?? nymClientUrlDefault },
      events,
    )
  }
  const options = wasmTransportOptionsOf(configuration, identityStore)
  return openNymWasmTransport({ ...options, ...(trafficControl && { trafficControl }) }, events)
}

/**
 * Returns the traffic mode that a configuration asks for, or undefined for a nym-client, which has its own settings.
 */
export function configuredTrafficMode(
  configuration: CarrierConfiguration,
): TrafficMode | undefined {
  if (configuration.kind === 'nym-client') return undefined
  return trafficModeOf(configuration, configuration.kind === 'nym' ? 'balanced' : 'save-data')
}

/**
 * Returns a function that opens an additional lane of the user's transport: the same connection and packet stream, with
 * different sender tags. If that transport has no lanes, the function opens a separate client at the same gateway,
 * without dummy packets. Returns undefined for a nym-client, which has only one set of tags.
 */
export function openSeparateCarrier(
  configuration: CarrierConfiguration,
): ((events: TransportEvents, ownAddress: string) => Promise<ServerTransport>) | undefined {
  if (configuration.kind === 'nym-client') return undefined
  const { preferredGateway: _chosen, ...others } = configuration
  const separate = { ...others, mayMove: true, trafficMode: 'save-data' } as const
  checkCarrierConfiguration(separate)
  return async (events, ownAddress) => {
    const lane = openLaneAt(ownAddress, events)
    if (lane !== undefined) return lane
    const suggestedGateway = gatewayKeyOf(ownAddress)
    return openNymWasmTransport(
      { ...wasmTransportOptionsOf(separate, undefined), suggestedGateway },
      events,
    )
  }
}

/** Checks a mixnet configuration. @throws CarrierError `configuration`, naming the option and what it may be */
export function checkCarrierConfiguration(
  configuration: unknown,
): asserts configuration is CarrierConfiguration {
  if (typeof configuration !== 'object' || configuration === null) {
    throw configurationError('a carrier configuration is an object')
  }
  const options = configuration as Record<string, unknown>
  const { kind } = options
  if (kind !== 'nym' && kind !== 'local' && kind !== 'nym-client') {
    throw configurationError(`kind must be nym, local or nym-client, not ${quoteTruncated(kind)}`)
  }
  for (const name of Object.keys(options)) {
    if (!optionsOf[kind].includes(name))
      throw configurationError(`the kind ${kind} has no option ${truncateMiddle(name)}`)
  }
  checkOptionalIntegerInRange(options, 'connectTimeoutMs', 1, timerMsMax)
  checkOptionalIntegerInRange(options, 'waitMsMax', 0, timerMsMax)
  checkOptionalIntegerInRange(options, 'messageBytesMax', 1, messageBytesCeiling)
  checkOptionalIntegerInRange(options, 'replySurbsKeptMin', 0, replySurbsMax)
  checkOptionalIntegerInRange(options, 'averageHopDelayMs', 0, 60_000)
  checkOptionalIntegerInRange(options, 'ackPatienceMs', 100, 600_000)
  checkOptionalBoolean(options, 'forceTls')
  checkOptionalBoolean(options, 'coverTraffic')
  checkOptionalBoolean(options, 'mayMove')
  if (options.trafficMode !== undefined && !isTrafficMode(options.trafficMode)) {
    throw configurationError(
      `trafficMode must be one of ${trafficModes.join(', ')}, not ${quoteTruncated(options.trafficMode)}`,
    )
  }
  checkUrlOrUrlListOption(options, 'apiUrl', ['http:', 'https:'], {
    isRequired: kind === 'local',
  })
  checkUrlOption(options, 'url', ['ws:', 'wss:'], { isRequired: false })
  checkPreferredGateway(options.preferredGateway)
}

/** Returns the options of the SDK transport for a configuration, with the defaults of its kind. */
export function wasmTransportOptionsOf(
  configuration: Exclude<CarrierConfiguration, { kind: 'nym-client' }>,
  identityStore: IdentityStore | undefined,
): NymWasmTransportOptions {
  const { kind, ...options } = configuration
  const shared = {
    ...options,
    messageBytesMax: options.messageBytesMax ?? messageBytesMaxDefault,
    ...(identityStore && { identityStore }),
  }
  if (kind === 'nym') return { ...shared, apiUrl: options.apiUrl ?? nymApiUrls }
  return {
    ...shared,
    apiUrl: configuration.apiUrl,
    trafficMode: trafficModeOf(configuration, 'save-data'),
    averageHopDelayMs: configuration.averageHopDelayMs ?? 0,
    ackPatienceMs: configuration.ackPatienceMs ?? localAckWaitMs,
  }
}

function checkOptionalIntegerInRange(
  options: Record<string, unknown>,
  name: string,
  min: number,
  max: number,
): void {
  const value = options[name]
  if (value === undefined) return
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return
  throw configurationError(
    `${name} must be an integer from ${min} to ${max}, not ${quoteTruncated(value)}`,
  )
}

function checkOptionalBoolean(options: Record<string, unknown>, name: string): void {
  const value = options[name]
  if (value === undefined || typeof value === 'boolean') return
  throw configurationError(`${name} must be true or false, not ${quoteTruncated(value)}`)
}

/** Checks that an option is a URL or a non-empty list of URLs. */
function checkUrlOrUrlListOption(
  options: Record<string, unknown>,
  name: string,
  protocols: readonly string[],
  { isRequired }: { readonly isRequired: boolean },
): void {
  const value = options[name]
  const urls = Array.isArray(value) && value.length > 0 ? value : [value]
  for (const one of urls) checkUrlOption({ [name]: one }, name, protocols, { isRequired })
}

function checkUrlOption(
  options: Record<string, unknown>,
  name: string,
  protocols: readonly string[],
  { isRequired }: { readonly isRequired: boolean },
): void {
  const value = options[name]
  if (value === undefined && !isRequired) return
  const url = typeof value === 'string' && URL.canParse(value) ? new URL(value) : undefined
  if (url !== undefined && protocols.includes(url.protocol)) return
  const forms = protocols.map((protocol) => `${protocol}//…`).join(' or ')
  throw configurationError(`${name} must be a URL ${forms}, not ${quoteTruncated(value)}`)
}

/** Whether a value can select a gateway: `best`, or a gateway's key in base58. */
export function isGatewayName(value: unknown): boolean {
  if (value === bestGateway) return true
  const isText = typeof value === 'string' && /^[1-9A-HJ-NP-Za-km-z]{32,44}$/.test(value)
  return isText && base58.decode(value).length === 32
}

function checkPreferredGateway(value: unknown): void {
  if (value === undefined || isGatewayName(value)) return
  throw configurationError(
    `preferredGateway must be ${bestGateway} or base58 of 32 bytes, not ${quoteTruncated(value)}`,
  )
}

function configurationError(text: string): CarrierError {
  return new CarrierError('configuration', text)
}
